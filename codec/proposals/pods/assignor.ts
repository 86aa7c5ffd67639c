import { groupBy } from "../../protocol/group_by.ts";
import {
  aFunction,
  anInteger,
  required,
  validateOptions,
} from "../../protocol/options/validate.ts";
import { anInterval, isCanary } from "./canary.ts";
import { anArray, MAX_PARTITIONS, rejectDuplicates } from "./cluster.ts";

/** A member of a consumer group, as the group leader sees it. */
export interface PodMember {
  /** The member ID. */
  readonly memberId: string;
  /** The topics that the member subscribes to. */
  readonly topics: readonly string[];
  /** The member's `client.id`. */
  readonly clientId?: string | null;
  /** The `group.instance.id` of a static member. */
  readonly groupInstanceId?: string | null;
}

interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

interface Consumer {
  readonly member: PodMember;
  readonly isCanary: boolean;
  readonly assigned: TopicPartition[];
}

/**
 * Assigns canary partitions to the canary members of a consumer group, and the other partitions to
 * the other members. If only one kind of member subscribes to a topic, it receives all partitions.
 *
 * Each partition goes to the eligible member that has the fewest so far. Members of the same kind
 * with the same subscriptions therefore differ by at most one partition.
 *
 * @param options `topics` lists the partition count of each topic to assign, `interval` is
 *   `canary.partition.interval`, and `isCanary` identifies the canary members.
 * @returns One assignment per member, in the order of `members`, with topics sorted by name.
 *   `assignedPartitions` has the shape of the same field of `ConsumerProtocolAssignment`.
 * @throws {OptionsError} If an option is invalid, a member or topic is listed twice, or there are
 *   more than 1,000,000 partitions or subscriptions in total.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { assignMembers } from "kafka-wire/pods";
 *
 * const [regular, canary] = assignMembers({
 *   members: [
 *     { memberId: "a", clientId: "billing", topics: ["orders"] },
 *     { memberId: "b", clientId: "billing-canary", topics: ["orders"] },
 *   ],
 *   topics: [{ name: "orders", partitions: 6 }],
 *   interval: 5,
 *   isCanary: ({ clientId }) => clientId.endsWith("-canary"),
 * });
 * assert.deepEqual(regular?.assignedPartitions, [{ topic: "orders", partitions: [0, 1, 2, 3, 5] }]);
 * assert.deepEqual(canary?.assignedPartitions, [{ topic: "orders", partitions: [4] }]);
 * ```
 */
export function assignMembers<Member extends PodMember>(options: {
  readonly members: readonly Member[];
  readonly topics: readonly { readonly name: string; readonly partitions: number }[];
  readonly interval: number;
  readonly isCanary: (member: Member) => boolean;
}): readonly {
  readonly memberId: string;
  readonly assignedPartitions: readonly {
    readonly topic: string;
    readonly partitions: readonly number[];
  }[];
}[] {
  validateOptions(options, {
    members: anArray,
    topics: anArray,
    interval: anInterval(),
    isCanary: required(aFunction),
  });
  const { members, topics, interval } = options;
  validateGroup(members, topics);

  const consumers = members.map((member): Consumer => ({
    member,
    isCanary: interval > 0 && Boolean(options.isCanary(member)),
    assigned: [],
  }));
  // Sorting makes the result independent of the order of members and topics.
  const subscriptions = [...consumers]
    .sort((a, b) => a.member.memberId < b.member.memberId ? -1 : 1)
    .flatMap((consumer) =>
      Array.from(new Set(consumer.member.topics), (topic) => ({ topic, consumer }))
    );
  const subscriptionsByTopic = groupBy(subscriptions, ({ topic }) => topic);

  for (const { name, partitions } of [...topics].sort((a, b) => a.name < b.name ? -1 : 1)) {
    const subscribers = subscriptionsByTopic.get(name)?.map(({ consumer }) => consumer);
    if (subscribers === undefined) continue;
    const all = Array.from({ length: partitions }, (_, partition) => ({ topic: name, partition }));
    for (const canary of [true, false]) {
      const preferred = subscribers.filter((consumer) => consumer.isCanary === canary);
      distribute(
        all.filter(({ partition }) => isCanary(partition, interval) === canary),
        preferred.length > 0 ? preferred : subscribers,
      );
    }
  }

  return consumers.map(({ member: { memberId }, assigned }) => ({
    memberId,
    assignedPartitions: Array.from(groupBy(assigned, ({ topic }) => topic), ([topic, group]) => ({
      topic,
      partitions: group.map(({ partition }) => partition).sort((a, b) => a - b),
    })),
  }));
}

function validateGroup(
  members: readonly PodMember[],
  topics: readonly { readonly name: string; readonly partitions: number }[],
): void {
  rejectDuplicates("members", members.map(({ memberId }) => memberId));
  rejectDuplicates("topics", topics.map(({ name }) => name));
  const aCount = required(anInteger(0, MAX_PARTITIONS));
  for (const { partitions } of topics) validateOptions({ partitions }, { partitions: aCount });
  validateOptions({
    "partition total": topics.reduce((sum, { partitions }) => sum + partitions, 0),
    "subscription total": members.reduce((sum, { topics }) => sum + topics.length, 0),
  }, { "partition total": aCount, "subscription total": aCount });
}

/** Assigns each partition to the consumer that has the fewest. */
function distribute(partitions: readonly TopicPartition[], consumers: readonly Consumer[]): void {
  const loads = consumers.map(({ assigned }) => assigned).sort((a, b) => a.length - b.length);
  let next = 0;
  for (const partition of partitions) {
    // Each round adds one partition to the least loaded consumers, which keeps `loads` sorted.
    if (next === loads.length || loads[next]!.length >= loads[0]!.length) next = 0;
    loads[next++]!.push(partition);
  }
}
