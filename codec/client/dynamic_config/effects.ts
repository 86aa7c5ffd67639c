/** An effect of {@linkcode DynamicConfig}: the `describe` action, or an event. */
export type DynamicConfigEffect =
  | DynamicConfigEvent
  /**
   * Send the request from {@linkcode createDescribeRequest} to any broker, then report `described`
   * or `describeFailed`. `resourceName` is the client ID, or empty for the default of all clients.
   */
  | {
    readonly seq: number;
    readonly type: "describe";
    readonly resourceType: number;
    readonly resourceName: string;
    readonly keys: null;
  };

/** An event for the application. `seq` numbers all effects of a machine, starting at 0. */
export type DynamicConfigEvent =
  & { readonly seq: number }
  & (
    /**
     * New values are in effect. Times are in milliseconds, and `acks=all` is -1. `source` is the
     * client ID's config, the default for all clients, or the application's static config.
     */
    | {
      readonly type: "applied";
      readonly changes: readonly {
        readonly key: string;
        readonly oldValue: number;
        readonly newValue: number;
        readonly source: "client" | "default" | "static";
      }[];
    }
    /**
     * An entry has no effect. `source` means that it is not a client config, `parse` that its value
     * is invalid, `locked` that idempotence requires `acks=all`, and `broker-managed` that the
     * consumer uses `group.protocol=consumer`.
     */
    | {
      readonly type: "ignored";
      readonly key: string;
      readonly reason:
        | "unknown"
        | "sensitive"
        | "null"
        | "source"
        | "parse"
        | "locked"
        | "broker-managed";
    }
    /**
     * The session timeout and heartbeat interval in `candidate` are invalid together, or the group
     * coordinator rejected them (`join-rejected`).
     */
    | {
      readonly type: "rejected";
      readonly reason:
        | "parse"
        | "heartbeat-not-positive"
        | "heartbeat-not-below-session"
        | "join-rejected";
      readonly candidate: { readonly [key: string]: number | string };
    }
    /** These keys have returned to their static values. */
    | { readonly type: "reverted"; readonly keys: readonly string[] }
    /** The session timeout has changed. Send JoinGroup again, after any that is in flight. */
    | { readonly type: "rejoin" }
    /** The consumer may send its first JoinGroup. Emitted exactly once per consumer. */
    | {
      readonly type: "gateOpened";
      readonly reason:
        | "described"
        | "failed"
        | "timeout"
        | "disabled"
        | "off"
        | "stopped"
        | "broker-managed";
    }
    /** The broker does not support client configs. Polling stops and the current values stay. */
    | {
      readonly type: "disabled";
      readonly reason: "invalid-request" | "unsupported-version" | "other-resource";
    }
    /** Something worth logging, described in `detail`. */
    | {
      readonly type: "warning";
      readonly code: "GENERATED_CLIENT_ID" | "ACKS_0" | "UNSUPPORTED" | "DESCRIBE_ERROR";
      readonly detail: string;
    }
  );

/** The event of one type. */
export type EventOf<Type> = Extract<DynamicConfigEvent, { readonly type: Type }>;
