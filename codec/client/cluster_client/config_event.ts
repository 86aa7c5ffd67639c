/** The `detail` of a `dynamicConfig` event (KIP-649). */
export type DynamicConfigEvent =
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
  /** The follower has stopped, so these keys have returned to their static values. */
  | { readonly type: "reverted"; readonly keys: readonly string[] }
  /** The session timeout has changed. Send JoinGroup again, after any that is in flight. */
  | { readonly type: "rejoin" }
  /**
   * Polling has stopped until the client rebootstraps, and the current values stay. The broker
   * does not support client configs, denied the probe, or described another resource.
   */
  | { readonly type: "disabled"; readonly reason: "unsupported" | "denied" | "other-resource" }
  /** Something worth logging, described in `detail`. */
  | {
    readonly type: "warning";
    readonly code: "ACKS_0" | "UNSUPPORTED" | "DESCRIBE_ERROR";
    readonly detail: string;
  };

/** The event of one type. */
export type EventOf<Type> = Extract<DynamicConfigEvent, { readonly type: Type }>;
