import type { ClientError } from "../errors/client_error.ts";
import type { DynamicConfigEvent } from "../dynamic_config/events.ts";
import type { ClientEvent } from "../cluster_client/client.ts";

/**
 * An event of a producer or a consumer. It includes the events of its cluster client, such as
 * `disconnected` and `allNodesDown`.
 */
export type CommonEvent =
  | ClientEvent
  /** A request has failed, and will be sent again. */
  | { readonly type: "retrying"; readonly seq: number; readonly error: ClientError }
  /** The cluster has set an option, or a value was not applied (KIP-649). */
  | { readonly type: "dynamicConfig"; readonly seq: number; readonly detail: DynamicConfigEvent };
