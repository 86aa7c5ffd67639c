// The building blocks of producers, consumers and admin tools.

export {
  type Assignment,
  decodeAssignment,
  decodeSubscription,
  encodeAssignment,
  encodeSubscription,
  type Subscription,
} from "../../protocol/consumer/consumer_protocol.ts";
export {
  type Assignor,
  assignRange,
  assignRoundRobin,
  type GroupMember,
  type MemberAssignment,
} from "./assignors.ts";
export { groupByLeader, type LeaderGroup, type TopicPartition } from "./group_by_leader.ts";
export { type Partitioner, partitionForKey } from "./partitioner.ts";
export { assignSticky } from "./sticky_assignor.ts";
