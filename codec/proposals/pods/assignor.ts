import { formatPartition } from "../../client/cluster/partitions.ts";
import type { Assignor, GroupMember } from "../../client/consumer/group/assignors.ts";
import { assignAmong } from "../../client/consumer/group/sticky_assignor.ts";
import { formatList } from "../../protocol/format_list.ts";
import { type CanaryOptions, isCanary, validateCanaryOptions } from "./canary.ts";

/**
 * Returns an assignor for a consumer's `partitionAssignmentStrategy`. It assigns canary partitions
 * to the canary members of a classic group, and the other partitions to the other members. If only
 * one kind of member subscribes to a topic, it receives all partitions. Within those limits, the
 * assignor is cooperative, balanced and sticky, like Kafka's `CooperativeStickyAssignor`.
 *
 * Every member of the group must use it, with the same interval. To move a running group over, list
 * it before the old assignors in the regular members, and alone in a canary member. A canary member
 * emits `unexpectedAssignment` if it gets a regular partition of a topic that has canaries.
 *
 * Its protocol name is `"canary"`, and its user data is one byte: 1 for a canary member, and 0 for
 * any other.
 *
 * @throws {OptionsError} If an option is missing, unknown or out of range.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { canaryAssignor } from "kafka-wire/pods";
 *
 * const assignor = canaryAssignor({ interval: 5, canary: true });
 * const [regular, canary] = assignor([
 *   { memberId: "a", topics: ["orders"] },
 *   { memberId: "b", topics: ["orders"], userData: assignor.userData },
 * ], () => 6);
 * assert.deepEqual(regular?.assignedPartitions, [{ topic: "orders", partitions: [0, 1, 2, 3, 5] }]);
 * assert.deepEqual(canary?.assignedPartitions, [{ topic: "orders", partitions: [4] }]);
 * ```
 *
 * @experimental
 */
export function canaryAssignor(options: CanaryOptions): Assignor {
  validateCanaryOptions(options);
  const { interval, canary } = options;
  const isCanaryMember = ({ userData }: GroupMember) => interval > 0 && userData?.[0] === 1;
  const assign: Assignor = (members, countPartitions) =>
    assignAmong(
      members,
      countPartitions,
      ({ partitions, ranks }, ranked) =>
        [true, false].map((kind) => {
          const preferred = ranks.filter((rank) => isCanaryMember(ranked[rank]!) === kind);
          return {
            partitions: partitions.filter((partition) => isCanary(partition, interval) === kind),
            ranks: preferred.length > 0 ? preferred : ranks,
          };
        }),
    );
  // A function's name is read-only, so Object.assign cannot set it.
  Object.defineProperty(assign, "name", { value: "canary" });
  const checkAssignment: Assignor["checkAssignment"] = (partitions, countPartitions) => {
    const regular = partitions.filter(({ topic, partition }) =>
      !isCanary(partition, interval) && countPartitions(topic) >= interval
    );
    if (!canary || interval < 1 || regular.length === 0) return undefined;
    return `This canary member has been assigned the regular partitions ` +
      `${formatList(regular.map(formatPartition))}. Either no regular member reads them, or a ` +
      "member does not use the canary assignor, as with group.protocol=consumer.";
  };
  const userData = Uint8Array.of(Number(canary));
  return Object.assign(assign, { isCooperative: true, userData, checkAssignment });
}
