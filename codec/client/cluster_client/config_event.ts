/**
 * The `detail` of a `dynamicConfig` event (KIP-649).
 *
 * @experimental
 */
export type DynamicConfigEvent =
  /**
   * New values are in effect. Times are in milliseconds, and `acks=all` is -1. `source` is where a
   * value comes from: the cluster's config for this client ID (`client`), the cluster's default for
   * all clients (`default`), or the application's options (`static`).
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
   * The cluster has returned a config entry that the client does not apply. `reason` says why:
   *
   * - `unknown`: KIP-649 does not define the key.
   * - `sensitive`, `null`: the broker has hidden the value, or there is none.
   * - `source`: the entry is neither set for this client ID nor the default for all clients.
   * - `parse`: the value is invalid.
   * - `locked`: idempotence requires `acks=all`.
   * - `broker-managed`: with `group.protocol=consumer`, the broker controls this setting.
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
  /**
   * The client has stopped following the cluster's config, so these keys have returned to the
   * values in the application's options.
   */
  | { readonly type: "reverted"; readonly keys: readonly string[] }
  /**
   * The session timeout has changed, and the coordinator learns of that only from a JoinGroup. The
   * library's consumer joins again by itself. If you use `followConfig` in a consumer of your own,
   * send a new JoinGroup, after any that is in flight.
   */
  | { readonly type: "rejoin" }
  /**
   * The client has stopped polling for its config until it rebootstraps, and keeps the current
   * values. The broker does not support KIP-649 (`unsupported`), has denied the ListConfigResources
   * request that checks for support (`denied`), or has described a different resource than the one
   * requested (`other-resource`).
   */
  | { readonly type: "disabled"; readonly reason: "unsupported" | "denied" | "other-resource" }
  /** Something worth logging, described in `detail`. */
  | {
    readonly type: "warning";
    readonly code: "ACKS_0" | "UNSUPPORTED" | "DESCRIBE_ERROR";
    readonly detail: string;
  };

/** The `DynamicConfigEvent` with the given `type`. */
export type EventOf<Type> = Extract<DynamicConfigEvent, { readonly type: Type }>;
