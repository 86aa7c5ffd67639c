import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { OffsetCommit } from "../../protocol/messages/offset-commit.ts";
import { OffsetFetch } from "../../protocol/messages/offset-fetch.ts";
import { ClientError } from "../client_error.ts";
import {
  addContext,
  createResponseError,
  formatPartition,
  hasErrorCode,
  isTransient,
} from "../common/errors.ts";
import { nestByTopic, toCommitTopics } from "../common/topics.ts";
import type { PartitionOffset, TransactionInput } from "../common/transaction_input.ts";
import { throwOnError } from "../toolkit/response_errors.ts";
import type { Assignment } from "./assignment.ts";
import type { ConsumerContext } from "./context.ts";
import type { Turn } from "./delivery.ts";
import { describeReadError, getResult } from "./leader_requests.ts";
import type { Membership } from "./membership.ts";
import type { AssignedPartition } from "./partition.ts";
import type { Positions } from "./positions.ts";
import { FetchedRecord } from "./record.ts";

/** The first version of OffsetFetch that can wait for open transactions (KIP-447). */
const FIRST_STABLE_VERSION = 7;

/** Reads and writes the committed offsets of a group. */
export class Committer {
  readonly #context: ConsumerContext;
  readonly #assignment: Assignment;
  readonly #membership: Membership;
  readonly #positions: Positions;
  readonly #groupId: string;
  /** Commits are sent one at a time, so that the retry of one cannot undo the next. */
  #lastCommit: Promise<unknown> = Promise.resolve();
  /** The transactions that have not ended, by the first record of each of their inputs. */
  readonly #transactions = new Map<FetchedRecord, object>();

  constructor(
    context: ConsumerContext,
    assignment: Assignment,
    membership: Membership,
    positions: Positions,
  ) {
    this.#context = context;
    this.#assignment = assignment;
    this.#membership = membership;
    this.#positions = positions;
    this.#groupId = context.settings.groupId!;
  }

  /** Starts the background tasks. */
  start(): void {
    this.#context.spawn(() => this.#fetchWhenNeeded());
    if (this.#context.settings.enableAutoCommit) {
      this.#context.spawn(() => this.#commitPeriodically());
    }
  }

  /** Commits the finished records of all partitions, and fails if one of them is lost meanwhile. */
  async commitFinished(): Promise<void> {
    const offsets = this.#listFinished();
    const partitions = offsets.map((offset) => this.#assignment.find(offset)!);
    await this.#commit(() => this.#listFinished());
    const lost = offsets.find(({ offset }, i) =>
      partitions[i]!.status === "removed" && (partitions[i]!.committed ?? -1n) < offset
    );
    if (lost) throw createStaleError(lost, "this consumer no longer owns the partition");
  }

  /**
   * As in Java's consumer, unchanged offsets are included. A request that has timed out can still
   * arrive, and undo a later commit.
   */
  #listFinished(): PartitionOffset[] {
    return [...this.#assignment].flatMap((partition) => {
      const offset = partition.finishedOffset;
      if (offset === undefined || partition.status === "starting") return [];
      return partition.describeOffset(offset);
    });
  }

  /** Marks a record as finished, and commits it. Concurrent calls for a partition share a request. */
  async commitRecord(record: FetchedRecord): Promise<void> {
    this.#getOwner(record).markFinished(record.offset + 1n);
    this.#assignment.onChange();
    await this.#commit(() => {
      const partition = this.#getOwner(record);
      if (record.offset < partition.commitFloor) return [];
      const { markedOffset } = partition;
      return [
        partition.describeOffset(markedOffset > record.offset ? markedOffset : record.offset + 1n),
      ];
    });
  }

  /** Commits the finished records if that is enabled. Only a denied group or topic is fatal. */
  async commitAutomatically(): Promise<void> {
    const context = this.#context;
    if (!context.settings.enableAutoCommit) return;
    try {
      // The broker would reject a deleted topic until the time limit, which holds up a rebalance.
      await this.#commit(() =>
        this.#listFinished().filter(({ topic }) => context.view.partitionsOf(topic).length > 0)
      );
    } catch (error) {
      if (!(error instanceof ClientError) || context.isClosed) throw error;
      context.emit({ type: "commitFailed", error });
      const { GROUP_AUTHORIZATION_FAILED, TOPIC_AUTHORIZATION_FAILED } = ErrorCode;
      if (hasErrorCode(error, GROUP_AUTHORIZATION_FAILED, TOPIC_AUTHORIZATION_FAILED)) {
        context.onFailure(error);
      }
    }
  }

  /** Returns what a transaction needs to commit a batch, or to have it delivered again. */
  createTransactionInput({ partition, records, nextOffset }: Turn): TransactionInput {
    const [first, last] = [records[0]!, records.at(-1)!];
    const start = partition.describeOffset(first.offset);
    const offset = partition.describeOffset(nextOffset);
    return {
      group: this.#membership,
      offset,
      begin: (transaction) => void this.#transactions.set(first, transaction),
      checkCurrent: () => {
        if (first.offset < this.#getOwner(last).commitFloor) {
          throw createStaleError(first, "it has been committed already");
        }
        // If the other transaction aborted, this commit would skip its records.
        for (const [record, transaction] of this.#transactions) {
          const isEarlier = record.offset < first.offset &&
            FetchedRecord.findOwner(record) === partition;
          if (isEarlier && transaction !== this.#transactions.get(first)) {
            throw createStaleError(
              first,
              "an earlier batch is in a transaction that has not ended",
            );
          }
        }
      },
      end: (outcome) => {
        this.#transactions.delete(first);
        if (partition.status === "removed" || !FetchedRecord.findOwner(first)) return;
        if (outcome === "committed") {
          if (FetchedRecord.findOwner(last)) partition.markFinished(offset.offset);
          partition.recordCommit(offset.offset, partition.pass);
        } else if (outcome === "unknown") {
          partition.restart({ type: "committed", fallback: start }, start.offset);
        } else if (last.offset >= partition.commitFloor) {
          partition.rewind(
            start.offset > partition.commitFloor ? start.offset : partition.commitFloor,
          );
        }
        this.#assignment.onChange();
      },
    };
  }

  #getOwner(record: FetchedRecord): AssignedPartition {
    const partition = this.#assignment.find(record);
    if (!partition || partition.signal !== record.signal) {
      throw createStaleError(record, "this consumer no longer owns the partition");
    }
    if (FetchedRecord.findOwner(record)) return partition;
    throw createStaleError(record, "the consumer has moved back, and will deliver it again");
  }

  /** `select` is called for each attempt, so that a retry has the latest offsets. */
  #commit(select: () => readonly PartitionOffset[]): Promise<void> {
    const context = this.#context;
    const deadlineMs = context.clock.nowMs() + context.settings.defaultApiTimeoutMs;
    const commit = async () => {
      if (select().length === 0) return;
      try {
        await this.#membership.commitAsMember(async (member, timeoutMs) => {
          const route = await this.#membership.findRoute(timeoutMs);
          const offsets = select();
          if (offsets.length === 0) return;
          const partitions = offsets.map((offset) => this.#assignment.find(offset)!);
          const passes = partitions.map(({ pass }) => pass);
          const request = { ...member, topics: toCommitTopics(offsets) };
          throwOnError(await context.call(OffsetCommit, request, route, timeoutMs));
          partitions.forEach((partition, i) =>
            partition.recordCommit(offsets[i]!.offset, passes[i]!)
          );
        }, deadlineMs);
      } catch (error) {
        if (!(error instanceof ClientError)) throw error;
        throw addContext(`commit offsets for group ${JSON.stringify(this.#groupId)}`, error);
      }
    };
    return this.#lastCommit = this.#lastCommit.then(commit, commit);
  }

  async #commitPeriodically(): Promise<never> {
    const context = this.#context;
    const { autoCommitIntervalMs, autoOffsetReset } = context.settings;
    // If this member fails before its first commit, the next would start at a later end.
    const hasFirstPosition = ({ status, committed, position }: AssignedPartition) =>
      autoOffsetReset === "latest" && status === "active" && committed === undefined &&
      position !== undefined;
    for (let hasFailed = false;;) {
      const dueMs = context.clock.nowMs() + Math.max(autoCommitIntervalMs, 1);
      await context.waitUntil(
        this.#assignment.watch((it) => !hasFailed && hasFirstPosition(it)),
        dueMs,
      );
      await this.commitAutomatically();
      hasFailed = [...this.#assignment].some(hasFirstPosition);
    }
  }

  async #fetchWhenNeeded(): Promise<never> {
    const context = this.#context;
    const isWaiting = ({ lookup, error }: AssignedPartition) =>
      lookup?.type === "committed" && !error;
    const listWaiting = () => [...this.#assignment].filter(isWaiting);
    for (;;) {
      await context.waitUntil(this.#assignment.watch(isWaiting));
      try {
        await context.retry((timeoutMs) => this.#fetch(listWaiting(), timeoutMs));
      } catch (error) {
        if (!(error instanceof ClientError)) throw error;
        throw addContext(`read the offsets of group ${JSON.stringify(this.#groupId)}`, error);
      }
    }
  }

  /** Moves the partitions to their committed offsets. It throws if some have to try again. */
  async #fetch(partitions: readonly AssignedPartition[], timeoutMs: number): Promise<void> {
    const context = this.#context;
    if (partitions.length === 0) return;
    const lookups = partitions.map(({ lookup }) => lookup);
    const route = await this.#membership.findRoute(timeoutMs);
    const { versions } = await context.client.ready(route, { timeoutMs });
    const response = await context.call(
      OffsetFetch,
      {
        groupId: this.#groupId,
        topics: nestByTopic(
          partitions,
          ({ partition }) => partition,
          (name, partitionIndexes) => ({ name, partitionIndexes }),
        ),
        requireStable: (versions[ApiKey.OffsetFetch]?.max ?? 0) >= FIRST_STABLE_VERSION,
      },
      route,
      timeoutMs,
    );
    if (response.errorCode !== ErrorCode.NONE) throw createResponseError(response.errorCode);
    const results = new Map(
      response.topics.flatMap(({ name: topic, partitions }) =>
        partitions.map((it) =>
          [formatPartition({ topic, partition: it.partitionIndex }), it] as const
        )
      ),
    );
    let retriedError: ClientError | undefined;
    for (const [i, partition] of partitions.entries()) {
      const { lookup } = partition;
      if (lookup !== lookups[i] || lookup?.type !== "committed") continue;
      const result = getResult(results, partition);
      if (result instanceof ClientError) {
        if (isTransient(result)) retriedError = describeReadError(partition, result);
        else partition.error = describeReadError(partition, result);
      } else if (result.committedOffset >= 0n) {
        const { committedOffset: offset, committedLeaderEpoch: leaderEpoch } = result;
        partition.continueWith({ offset, leaderEpoch });
        partition.recordCommit(offset, partition.pass);
      } else if (lookup.fallback) partition.continueWith(lookup.fallback);
      else this.#positions.startWithoutOffset(partition);
    }
    this.#assignment.onChange();
    if (retriedError) throw retriedError;
  }
}

function createStaleError(
  { topic, partition, offset }: Omit<PartitionOffset, "leaderEpoch">,
  why: string,
): ClientError {
  const message = `Cannot commit offset ${offset} of ${
    formatPartition({ topic, partition })
  }: ${why}.`;
  return new ClientError(message, { reason: "NOT_ASSIGNED", topic, partition, offset });
}
