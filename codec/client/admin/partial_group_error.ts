import { formatList } from "../../protocol/format_list.ts";
import { checkUsage } from "../../protocol/wire/errors.ts";
import { quote } from "../../protocol/wire/escape.ts";
import { formatPartition, type TopicPartition } from "../cluster/partitions.ts";
import { ClientError } from "../errors/client_error.ts";
import type { GroupDescription } from "./types.ts";

/**
 * Thrown by `describeGroup` when the lag of some partitions is unknown, usually because their
 * leader is down. If `describeGroup` returned only the other partitions, the sum of their lags
 * could be mistaken for the lag of the whole group. The `reason` and `errorCode` are those of the
 * first partition in `unavailable`.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { connectAdmin, PartialGroupError } from "kafka-wire";
 * import { FakeCluster, memoryDial } from "kafka-wire/testing";
 *
 * const topics = [{ name: "orders", assignments: [[1], [2]] }];
 * const cluster = new FakeCluster({ brokers: 2, topics });
 * const { brokers, bootstrapServers } = cluster;
 * const admin = await connectAdmin({ dialer: memoryDial(brokers), bootstrapServers });
 * await admin.resetOffsets("billing", { topic: "orders", to: "start" });
 * cluster.stop(2);
 *
 * const error = await admin.describeGroup("billing", { timeoutMs: 500 }).catch((error) => error);
 * assert.ok(error instanceof PartialGroupError);
 * assert.deepEqual(error.partial.offsets.map(({ partition }) => partition), [0]);
 * assert.deepEqual(error.unavailable.map(({ partition }) => partition), [1]);
 * await admin.close();
 * ```
 */
export class PartialGroupError extends ClientError {
  /** Always `"PartialGroupError"`. */
  override readonly name: string = "PartialGroupError";
  /** The group with all of its members. Its `offsets` lack the partitions in `unavailable`. */
  readonly partial: GroupDescription;
  /** The partitions whose lag is unknown, sorted by topic and index. There is at least one. */
  readonly unavailable: readonly (TopicPartition & {
    /** The committed offset, or `undefined` if there is none or it could not be read either. */
    readonly committed: bigint | undefined;
    /** Why the lag is unknown. If a broker has not responded, the error's `nodeId` names it. */
    readonly error: ClientError;
  })[];

  /**
   * Creates the error from the partial description, and the partitions that are missing from it.
   */
  constructor(partial: GroupDescription, unavailable: PartialGroupError["unavailable"]) {
    const isValid = partial?.groupId !== undefined && unavailable?.[0]?.error !== undefined;
    checkUsage(isValid, "new PartialGroupError(description, [{ topic, partition, error }])");
    const { topic, partition, error } = unavailable[0]!;
    const names = unavailable.map(formatPartition);
    super(`${names[0]} is unavailable: ${error.problem}`, {
      ...error,
      cause: error.cause,
      action: `describe all of group ${quote(partial.groupId)}`,
      outcome: `The lag of ${formatList(names)} is unknown.`,
      topic,
      partition,
    });
    this.partial = partial;
    this.unavailable = unavailable;
  }
}
