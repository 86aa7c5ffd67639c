/**
 * The parts for building your own Kafka client: the state machines, the dialer for the runtime's
 * sockets, and building blocks for producers and consumers. The ready-made clients are in
 * `kafka-wire`.
 *
 * @module
 */
export * from "./cluster/mod.ts";
export * from "./connection/mod.ts";
export { socketDialer } from "./dialers/socket_dialer.ts";

// The building blocks of producers, consumers and admin tools
export {
  type Assignment,
  decodeAssignment,
  decodeSubscription,
  encodeAssignment,
  encodeSubscription,
  type Subscription,
} from "../protocol/consumer/consumer_protocol.ts";
export {
  type Assignor,
  assignRange,
  assignRoundRobin,
  type GroupMember,
  type MemberAssignment,
} from "./consumer/assignors.ts";
export { groupByLeader, type LeaderGroup, type TopicPartition } from "./cluster/partitions.ts";
export { type Partitioner, partitionForKey } from "./producer/partitioner.ts";
export { assignSticky } from "./consumer/sticky_assignor.ts";
