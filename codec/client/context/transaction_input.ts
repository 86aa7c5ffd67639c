// The interface between a producer's transaction and the consumer whose records are its `input`.
// The consumer implements it, and the producer calls it. Neither client imports the other, so an
// application that uses only one of them does not bundle both.

import type { TopicPartition } from "../cluster/partitions.ts";

/** Identifies a group member to the coordinator, which rejects the commits of former members. */
export interface MemberIdentity {
  readonly groupId: string;
  readonly memberId: string;
  readonly generationIdOrMemberEpoch: number;
  readonly groupInstanceId: string | null;
}

/** The offset to commit for a partition: that of the next record to read. */
export interface PartitionOffset extends TopicPartition {
  readonly offset: bigint;
  /**
   * The leader epoch of the record before `offset`, or -1. The consumer that resumes from this
   * offset uses it to detect that the log has been truncated.
   */
  readonly leaderEpoch: number;
  /**
   * The ID of the topic from which the records were read. By the time of the commit, the topic may
   * have been deleted and created again with the same name.
   */
  readonly topicId?: string | undefined;
}

/** Lets a transaction commit offsets with the identity that a consumer has in its group. */
export interface CommitAuthority {
  /**
   * Calls `commit` with the member's current identity and a timeout for its request. It calls
   * `commit` again after a transient error, or if a rebalance has changed the identity meanwhile.
   */
  commitAsMember(
    commit: (member: MemberIdentity, timeoutMs: number) => Promise<unknown>,
    deadlineMs: number,
  ): Promise<void>;
}

export type TransactionOutcome = "committed" | "aborted" | "unknown";

/** Consecutive records of one partition, as the input of a transaction. */
export interface TransactionInput {
  readonly group: CommitAuthority;
  readonly offset: PartitionOffset;
  /**
   * Called when the application requests the transaction. From now until `end`, nothing but this
   * transaction may commit past these records, because it may still abort.
   *
   * @param inputs All inputs of the transaction, including this one.
   */
  begin(inputs: readonly TransactionInput[]): void;
  /**
   * Called before the transaction writes its offsets. It waits for the consumer's own commits of
   * the partition, and holds back further commits until `end`. Kafka keeps whichever offset was
   * written last. So if a plain commit came between TxnOffsetCommit and EndTxn, its offset would
   * replace the transaction's, even though the transaction commits later.
   *
   * @throws {ClientError} At the deadline.
   */
  beginCommit(deadlineMs: number): Promise<void>;
  /**
   * Checks that no other instance has committed the input. One call covers all inputs from the same
   * consumer. It waits for pending offsets, so call it before the transaction writes any.
   *
   * @param producer An object that identifies the transaction's producer.
   * @throws {ClientError} At the deadline, or with `STALE_RECORD`, which fails the consumer too.
   */
  checkNotReplaced(producer: object, deadlineMs: number): Promise<void>;
  /**
   * Refreshes stale metadata, so that `checkCurrent` notices a topic that was deleted and created
   * again. One call covers the `offsets` of all inputs from the same consumer.
   */
  confirmTopics(offsets: readonly PartitionOffset[]): Promise<void>;
  /**
   * If the partition's position is out of range, waits until the leader has said whether the log has
   * lost the records, so that `checkCurrent` knows.
   *
   * @throws {ClientError} At the deadline.
   */
  checkPosition(deadlineMs: number): Promise<void>;
  /**
   * Checks that the transaction may still commit these records.
   *
   * @throws {ClientError} If the partition is no longer assigned, if the records will be delivered
   *   again, or if an earlier record is unfinished or is the input of another open transaction.
   */
  checkCurrent(): void;
  /**
   * Tells the consumer the transaction's outcome. After a commit, the records are finished. After
   * an abort, the consumer delivers them again, starting with the first. If the outcome is unknown,
   * the consumer fetches the group's committed offset to find out where to continue.
   */
  end(outcome: TransactionOutcome): void;
}

/**
 * Turns records of one partition into the inputs of one transaction, in the order of their offsets.
 */
export type InputFactory = (records: readonly object[]) => TransactionInput[];

/**
 * How the producer finds the consumer of a record. For each assigned partition, a consumer with a
 * `groupId` registers an `InputFactory` here. The key is the `signal` that all the records of that
 * partition share.
 */
export const inputFactories: WeakMap<AbortSignal, InputFactory> = /* @__PURE__ */ new WeakMap();
