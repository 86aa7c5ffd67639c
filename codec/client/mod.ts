/**
 * The state machines {@linkcode Connection} and {@linkcode Cluster}, and other parts for writing or
 * configuring a client: SASL, dialers, the reader of Java's properties files, and helpers for
 * partitions and groups. Each message has its own module, such as `kafka-wire/messages/metadata`.
 * The ready-made clients are in `kafka-wire`.
 *
 * @module
 */

// Open sockets
export { socketDialer } from "./dialers/socket_dialer.ts";
export { webSocketDialer, type WebSocketLike } from "./dialers/web_socket_dialer.ts";
export { workersDialer, type WorkersSocket } from "./dialers/workers_dialer.ts";

// Read Java's properties
export { type ClientProperties, readClientProperties } from "./properties/read.ts";

// Drive the Connection machine
export type { FailureReason, FatalReason } from "./machine/failure.ts";
export {
  type CommandResult,
  type Machine,
  type RejectionReason,
  type Tick,
  timerDelayMs,
} from "./machine/machine.ts";
export { Connection } from "./connection/connection.ts";
export type {
  ConnectionAction,
  ConnectionEffect,
  ConnectionEvent,
  ConnectionState,
  FailureDetail,
  RequestFailureReason,
  ResponseEvent,
  VersionTable,
} from "./connection/effects.ts";
export { isRetriable } from "./connection/failure.ts";
export type {
  ConnectionCommand,
  ConnectionInput,
  ConnectionReport,
  SendCommand,
} from "./connection/inputs.ts";
export type { ConnectionOptions, NodeOptions } from "./connection/options.ts";

// Drive the Cluster machine
export { Cluster } from "./cluster/cluster.ts";
export type {
  CallCompletedEvent,
  CallFailedEvent,
  ClusterConnectionEvent,
  ClusterEffect,
  ClusterEvent,
} from "./cluster/effects.ts";
export type { CallCommand, ClusterInput, Route } from "./cluster/inputs.ts";
export type { ClusterOptions, WithBootstrapControllers } from "./cluster/options.ts";
export type { ClusterNode, ClusterPartition, ClusterView } from "./cluster/view.ts";

// Build requests and read responses
export { type Api, DecodeError } from "../protocol/wire/mod.ts";
export { ConfigResourceType } from "../protocol/enums.ts";
export { createSendCommand, readResponse } from "./connection/calls.ts";
export { ClientError } from "./errors/client_error.ts";
export { throwOnError } from "./errors/response_errors.ts";

// Log in with SASL from either machine
export { createSaslHandler, type SaslHandlerOptions } from "./driver/sasl_handler.ts";

// Work with partitions and groups
export { groupByLeader, type LeaderGroup } from "./cluster/partitions.ts";
export { partitionForKey } from "./producer/partitioner.ts";
export type { GroupMember, MemberAssignment } from "./consumer/group/assignors.ts";
export {
  type Assignment,
  decodeAssignment,
  decodeSubscription,
  type Subscription,
} from "../protocol/consumer/consumer_protocol.ts";
