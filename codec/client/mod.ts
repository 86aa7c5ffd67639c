/**
 * The parts around the ready-made clients of `kafka-wire`: dialers, the readers of Java's properties,
 * the state machines with their helpers, and building blocks for other clients.
 *
 * @module
 */

// Open sockets
export { socketDialer } from "./dialers/socket_dialer.ts";
export { webSocketDialer } from "./dialers/web_socket_dialer.ts";
export { workersDialer } from "./dialers/workers_dialer.ts";

// Read Java's properties
export { readClientProperties } from "./properties/read.ts";

// Drive the `Connection` machine
export type { FailureReason } from "./machine/failure.ts";
export { type CommandResult, type Machine, timerDelayMs } from "./machine/machine.ts";
export { createSendCommand, readResponse } from "./connection/calls.ts";
export { Connection } from "./connection/connection.ts";
export type {
  ConnectionAction,
  ConnectionEffect,
  ConnectionEvent,
  ConnectionState,
  RequestFailureReason,
  VersionTable,
} from "./connection/effects.ts";
export { isRetriable } from "./connection/failure.ts";
export type {
  ConnectionCommand,
  ConnectionInput,
  ConnectionReport,
  SendCommand,
} from "./connection/inputs.ts";
export type { ConnectionOptions } from "./connection/options.ts";

// Drive the `Cluster` machine
export { Cluster } from "./cluster/cluster.ts";
export type { ClusterEffect, ClusterEvent } from "./cluster/effects.ts";
export type { CallCommand, ClusterInput, Route } from "./cluster/inputs.ts";
export type { ClusterOptions } from "./cluster/options.ts";
export type { ClusterNode, ClusterPartition, ClusterView } from "./cluster/view.ts";

// Work with partitions and groups
export { groupByLeader } from "./cluster/partitions.ts";
export { partitionForKey } from "./producer/partitioner.ts";
export type { GroupMember, MemberAssignment } from "./consumer/group/assignors.ts";
export {
  type Assignment,
  decodeAssignment,
  decodeSubscription,
  type Subscription,
} from "../protocol/consumer/consumer_protocol.ts";
