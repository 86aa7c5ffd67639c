import { ApiKey, ErrorCode } from "../../../protocol/catalog/constants.ts";
import { OffsetCommit } from "../../../protocol/messages/offset-commit.ts";
import { OffsetFetch } from "../../../protocol/messages/offset-fetch.ts";
import type { Route } from "../../cluster/inputs.ts";
import { formatPartition, type TopicPartition } from "../../cluster/partitions.ts";
import { indexPartitions, nestByTopic, toCommitTopics } from "../../context/topics.ts";
import type {
  CommitAuthority,
  MemberIdentity,
  PartitionOffset,
} from "../../context/transaction_input.ts";
import { addContext, toClientError } from "../../errors/causes.ts";
import { ClientError, hasErrorCode, isTransient } from "../../errors/client_error.ts";
import {
  createPartitionError,
  createResponseError,
  findFailures,
} from "../../errors/response_errors.ts";
import type { Assignment } from "../assignment.ts";
import type { Fetcher } from "../fetching/fetcher.ts";
import { describeReadError, getResult } from "../fetching/leader_requests.ts";
import type { Positions } from "../fetching/positions.ts";
import type { ConsumerContext } from "../options.ts";
import type { AssignedPartition } from "../partition.ts";
import type { FetchedRecord } from "../shared/record.ts";
import type { OffsetToCommit } from "../types.ts";
import { CommitMetadata } from "./commit_metadata.ts";
import { advancePastFinished, compareCommits, type PartitionCommit } from "./commit_state.ts";
import { toApplicationMetadata } from "./finished_offsets.ts";
import { isIdentityError } from "./membership.ts";
import { createCommitError, getOwner } from "./stale_records.ts";

/** The first version of OffsetFetch that can wait for open transactions (KIP-447). */
const FIRST_STABLE_VERSION = 7;

/** How old the knowledge that a topic has not been replaced may be at a commit. */
const MAX_UNCONFIRMED_MS = 1_000;

/**
 * How long a rebalance or `close` waits for the offset of a seek, after any Fetch that is ahead of
 * the lookup. A partition without a leader must not hold up the whole group.
 */
const SEEK_WAIT_MS = 5_000;

const END_TRANSACTION =
  "A transaction with these offsets is open. Connect its producer first, which aborts it.";

/** A commit that has not settled. */
interface Commit {
  /**
   * Returns the offsets to commit. Each attempt calls it, as the consumer may have moved meanwhile.
   */
  select(): readonly PartitionCommit[];
  /** Whether the application has named its offsets. Any other commit leaves out deleted topics. */
  readonly isNamed: boolean;
  readonly deadlineMs: number;
  resolve(): void;
  reject(error: unknown): void;
}

/**
 * Reads and writes the committed offsets of a group.
 *
 * One OffsetCommit request is in flight at a time, so that the retry of one commit cannot undo the
 * next. The request has the offsets of all pending commits, and each commit gets the result of its
 * own partitions.
 */
export class Committer {
  readonly #context: ConsumerContext;
  readonly #assignment: Assignment;
  readonly #authority: CommitAuthority;
  readonly #positions: Positions;
  readonly #fetcher: Fetcher;
  readonly #groupId: string;
  readonly #coordinator: Route;
  readonly #metadata: CommitMetadata;
  /** The commits that have not settled, oldest first. */
  readonly #pending = new Set<Commit>();
  /** How many commits wait for a seek or a transaction before they become pending. */
  #deferredCount = 0;
  #lastError: ClientError | undefined;

  constructor(
    context: ConsumerContext,
    assignment: Assignment,
    authority: CommitAuthority,
    positions: Positions,
    fetcher: Fetcher,
  ) {
    this.#fetcher = fetcher;
    this.#context = context;
    this.#assignment = assignment;
    this.#authority = authority;
    this.#positions = positions;
    this.#groupId = context.settings.groupId!;
    this.#coordinator = { coordinator: "group", key: this.#groupId };
    this.#metadata = new CommitMetadata(this.#groupId);
    context.tasks.spawn(() => this.#fetchWhenNeeded());
    context.tasks.spawn(() => this.#commitWhenNeeded());
    context.tasks.spawn(() => this.#withdrawStaleLists());
    if (context.settings.enableAutoCommit) context.tasks.spawn(() => this.#commitPeriodically());
  }

  /** Why the last attempt to commit has failed. */
  get lastError(): ClientError | undefined {
    return this.#lastError;
  }

  /** Commits the records that are finished now, and fails if a partition is lost meanwhile. */
  async commitFinished(): Promise<void> {
    this.#positions.expectCommits(this.#assignment);
    // A starting partition is left out unless the application has moved it. Otherwise
    // `onPartitionsAssigned` could find an offset that only `autoOffsetReset` has chosen.
    const started = [...this.#assignment]
      .filter(({ status, hasEverSought }) => status !== "starting" || hasEverSought);
    await waitForCommits([
      this.#commitPartitions(started),
      ...this.#commitSeeks(started, this.#context.settings.defaultApiTimeoutMs),
    ]);
  }

  /** Commits each partition that is seeking as soon as its offset is known. */
  #commitSeeks(partitions: readonly AssignedPartition[], timeoutMs: number): Promise<void>[] {
    return partitions.filter(({ isSeeking }) => isSeeking).map((partition) => {
      const isSeeking = () => partition.isSeeking && !partition.error;
      return this.#defer(
        partition,
        isSeeking,
        "the offset of a seek has not been found",
        timeoutMs,
        () => {
          const error = partition.signal.reason ?? (partition.isSeeking && partition.error);
          if (error) throw addContext(`commit the offset of ${partition.key}`, error);
          return this.#commitPartitions([partition]);
        },
      );
    });
  }

  async #commitPartitions(partitions: readonly AssignedPartition[]): Promise<void> {
    const entries = this.#listFinished(partitions).map((it) => {
      const partition = this.#assignment.find(it)!;
      return { ...it, owner: partition, seekEpoch: partition.seekEpoch };
    });
    // An open transaction commits its partitions itself, and an older offset would undo that.
    await this.#commit(() =>
      entries.filter(({ owner, seekEpoch, offset }) =>
        owner.status !== "removed" && owner.seekEpoch === seekEpoch &&
        offset >= owner.commits.minOffsetToCommit &&
        owner.commits.openInputs.size === 0 && this.exists(owner)
      )
    );
    const lost = entries.find((it) =>
      it.owner.status === "removed" && it.owner.commits.compare(it) > 0n && this.exists(it)
    );
    if (lost) {
      throw createCommitError(lost, "NOT_ASSIGNED", "this consumer no longer owns the partition");
    }
  }

  /**
   * Returns the commits of the finished records. As in Java's consumer, unchanged offsets are
   * included: a request that has timed out can still arrive, and undo a later commit. The exception
   * is a partition that has not been fetched yet, whose topic ID may be older than its offset. A
   * deleted topic's offsets are gone with it.
   */
  #listFinished(partitions: readonly AssignedPartition[]): PartitionCommit[] {
    return partitions.filter((it) => it.position !== undefined && this.exists(it)).flatMap((it) => {
      const selected = it.selectFinished();
      return it.hasUsedOffset || it.commits.compare(selected) !== 0n ? selected : [];
    });
  }

  exists({ topic, partition }: TopicPartition): boolean {
    return partition < this.#context.cluster.view.partitionsOf(topic).length;
  }

  /** Finishes records of one partition, and commits up to the last, or to an unfinished one. */
  async commitRecords(records: readonly FetchedRecord[]): Promise<void> {
    const last = records.reduce((a, b) => a.offset > b.offset ? a : b);
    this.#positions.expectCommits(this.#assignment);
    const partition = getOwner(this.#assignment, last);
    for (const record of records) partition.unfinished.commit(record);
    // A later record may have been committed first, and have had to stop at this one.
    partition.commits.raiseRequestedOffset(last.offset + 1n);
    this.#assignment.markChanged([partition]);
    await this.#commitNamed(partition, () => {
      const selected = advancePastFinished(getOwner(this.#assignment, last).selectRequested());
      const { commits } = partition;
      const isAhead = selected.offset > commits.minOffsetToCommit ||
        selected.offset === commits.minOffsetToCommit && commits.compare(selected) > 0n;
      return isAhead ? [selected] : [];
    });
  }

  /**
   * Commits an offset of the application's choice, unless the consumer lacks the partition or loses
   * it first.
   */
  async commitOffset(
    { metadata = "", ...chosen }: OffsetToCommit,
    owned: AssignedPartition | undefined,
  ): Promise<void> {
    this.#positions.expectCommits(this.#assignment);
    const signal = owned?.signal;
    await this.#commitNamed(owned, () => {
      // The broker would accept this commit, and overwrite the offset of the partition's owner.
      if (!signal || signal.aborted) {
        throw createCommitError(chosen, "NOT_ASSIGNED", "this consumer does not own the partition");
      }
      const { topicId } = owned!;
      // The consumer may not have read that far, and a wrong epoch would look like a truncation.
      return [{ ...chosen, topicId, leaderEpoch: -1, finished: [], metadata }];
    });
  }

  /** Commits offsets that the application has named, after a transaction that is sending its own. */
  #commitNamed(partition: AssignedPartition | undefined, select: Commit["select"]): Promise<void> {
    const commit = () => this.#commit(select, true);
    if (!partition) return commit();
    const { defaultApiTimeoutMs } = this.#context.settings;
    const isHeld = () => partition.awaitsTransaction;
    return this.#defer(
      partition,
      isHeld,
      "a transaction of its records has not ended",
      defaultApiTimeoutMs,
      commit,
    );
  }

  /** Waits for the commits that are pending now, which a transaction of `partition` has to follow. */
  async prepareTransaction(partition: AssignedPartition, deadlineMs: number): Promise<void> {
    // If the consumer closes, the transaction learns that it has lost the partition.
    if (await this.#waitForPending(deadlineMs).catch(() => true)) return;
    throw createTimeoutError(partition, "an earlier commit has not ended");
  }

  #waitForPending(deadlineMs?: number): Promise<boolean> {
    const pending = [...this.#pending];
    const isDone = () => !pending.some((commit) => this.#pending.has(commit));
    return this.#context.tasks.waitUntil(isDone, deadlineMs);
  }

  /** Commits the finished records if that is enabled, and waits for the application's commits. */
  async flush(): Promise<void> {
    const { clock, tasks, settings } = this.#context;
    const waitMs = SEEK_WAIT_MS + settings.fetchMaxWaitMs;
    const deadlineMs = clock.nowMs() + waitMs;
    if (settings.enableAutoCommit) {
      const revoked = [...this.#assignment].filter(({ status }) => status === "revoking");
      const seeks = waitForCommits(this.#commitSeeks(revoked, waitMs));
      await Promise.all([this.#commitAutomatically(), this.#report(seeks)]);
    }
    await tasks.waitUntil(() => this.#deferredCount === 0, deadlineMs);
    await this.#waitForPending();
  }

  #commitAutomatically(): Promise<boolean> {
    const listStarted = () => [...this.#assignment].filter(({ status }) => status !== "starting");
    return this.#report(this.#commit(() => this.#listFinished(listStarted())));
  }

  /** Replaces the stale lists of finished offsets, whose partitions deliver nothing until then. */
  async #withdrawStaleLists(): Promise<never> {
    const { tasks, settings } = this.#context;
    const isDue = (it: AssignedPartition) =>
      it.commits.hasStaleList && it.status === "active" && it.buffer !== undefined &&
      !it.awaitsTransaction && this.exists(it);
    const select = () =>
      [...this.#assignment].filter(isDue)
        .map((it) => it.commits.selectWithdrawal(it.describeOffset(it.finishedOffset!)));
    for (;;) {
      await tasks.waitUntil(this.#assignment.watch(isDue));
      if (await this.#report(this.#commit(select))) continue;
      // A consumer outside the group could wait for ever, so its loop throws instead.
      const error = this.#lastError;
      if (hasErrorCode(error, ErrorCode.NON_EMPTY_GROUP)) {
        for (const it of [...this.#assignment].filter(isDue)) {
          const action = `go back in ${it.key}, which needs a commit`;
          it.setError(addContext(action, error, { topic: it.topic, partition: it.partition }));
        }
        this.#assignment.markChanged();
      }
      await tasks.sleep(settings.retryBackoffMaxMs);
    }
  }

  /** Returns whether a commit that the application has not requested succeeds, and reports if not. */
  async #report(commit: Promise<void>): Promise<boolean> {
    const context = this.#context;
    try {
      await commit;
      return true;
    } catch (error) {
      if (!(error instanceof ClientError) || context.tasks.isClosed) throw error;
      context.emit({ type: "commitFailed", level: "warn", error });
      if (error.errorCode === ErrorCode.GROUP_AUTHORIZATION_FAILED) context.tasks.fail(error);
      if (error.errorCode !== ErrorCode.TOPIC_AUTHORIZATION_FAILED) return false;
      // The application can pause this partition, and continue with the others.
      const denied = this.#assignment.find(error as TopicPartition);
      denied?.setError(denied.error ?? error);
      this.#assignment.markChanged();
      return false;
    }
  }

  /** Starts a commit as soon as `isHeld` is false. `problem` explains a timeout. */
  async #defer(
    partition: AssignedPartition,
    isHeld: () => boolean,
    problem: string,
    timeoutMs: number,
    commit: () => Promise<void>,
  ): Promise<void> {
    const { clock, tasks } = this.#context;
    const deadlineMs = clock.nowMs() + timeoutMs;
    this.#deferredCount++;
    try {
      while (isHeld()) {
        if (await tasks.waitUntil(() => !isHeld(), deadlineMs)) continue;
        throw createTimeoutError(partition, problem);
      }
    } finally {
      this.#deferredCount--;
    }
    await commit();
  }

  #commit(select: Commit["select"], isNamed = false): Promise<void> {
    const context = this.#context;
    const deadlineMs = context.clock.nowMs() + context.settings.defaultApiTimeoutMs;
    return new Promise((resolve, reject) => {
      if (context.tasks.isClosed) {
        throw new ClientError("the consumer is closed", { reason: "CLOSED" });
      }
      this.#pending.add({ select, isNamed, deadlineMs, resolve, reject });
      context.tasks.notify();
    });
  }

  async #commitWhenNeeded(): Promise<void> {
    const context = this.#context;
    while (!context.tasks.isClosed || this.#pending.size > 0) {
      // After `close`, the attempt fails at once, which rejects the commits.
      await context.tasks.waitUntil(() => this.#pending.size > 0).catch(() => {});
      let attempted = this.#selectOffsets();
      const [oldest] = attempted.keys();
      if (!oldest) continue;
      try {
        await this.#authority.commitAsMember(async (member, timeoutMs) => {
          try {
            await this.confirmTopics([...this.#selectOffsets().values()].flat());
            attempted = this.#selectOffsets();
            await this.#send(attempted, member, timeoutMs);
          } catch (error) {
            this.#lastError = toClientError(error);
            throw this.#lastError;
          }
        }, oldest.deadlineMs);
      } catch (error) {
        // `NonMember` has replaced the broker's error with one that names the group's members as the
        // cause, and `close` should report that one.
        if (hasErrorCode(error, ErrorCode.NON_EMPTY_GROUP)) this.#lastError = error;
        // After a transient error only the oldest commits fail, because the others still have time.
        const expiryMs = oldest.deadlineMs + context.settings.retryBackoffMaxMs;
        for (const commit of attempted.keys()) {
          if (!isTransient(error) || commit.deadlineMs <= expiryMs) {
            this.#settle(commit, toClientError(error));
          }
        }
      }
    }
  }

  /**
   * Refreshes the metadata if the topic ID of a partition has not been confirmed recently. Before
   * OffsetCommit version 10 and TxnOffsetCommit version 6, a commit has no topic IDs. The offset of
   * a partition that is not being fetched could be stored for a new topic of that name, whose first
   * records would be skipped.
   */
  async confirmTopics(offsets: readonly PartitionOffset[]): Promise<void> {
    const context = this.#context;
    const nowMs = context.clock.nowMs();
    const doubtful = offsets.flatMap((it) => this.#assignment.find(it) ?? [])
      .filter((it) => it.topicId && nowMs > this.#fetcher.getConfirmedMs(it) + MAX_UNCONFIRMED_MS);
    if (doubtful.length === 0) return;
    await context.tasks.waitFor(context.cluster.refreshMetadata(), nowMs + MAX_UNCONFIRMED_MS)
      .catch(() => {});
    for (const partition of doubtful) partition.confirmTopic(context.clock.nowMs());
  }

  /** Returns the offsets of each pending commit, and settles those that need no request. */
  #selectOffsets(): Map<Commit, readonly PartitionCommit[]> {
    const selected = new Map<Commit, readonly PartitionCommit[]>();
    for (const commit of this.#pending) {
      try {
        const offsets = commit.select();
        if (offsets.length > 0) selected.set(commit, offsets);
        else this.#settle(commit);
      } catch (error) {
        this.#settle(commit, toClientError(error));
      }
    }
    return selected;
  }

  /** Makes one attempt. It throws if some commits have to try again. */
  async #send(
    commits: ReadonlyMap<Commit, readonly PartitionCommit[]>,
    member: MemberIdentity,
    timeoutMs: number,
  ): Promise<void> {
    const merged = new Map<string, PartitionCommit>();
    for (const it of [...commits.values()].flat()) {
      const earlier = merged.get(formatPartition(it));
      if (!earlier || replaces(it, earlier)) merged.set(formatPartition(it), it);
    }
    if (merged.size === 0) return;
    const sent = Array.from(merged.values(), (it) => {
      const partition = this.#assignment.find(it)!;
      return { partition, handleSuccess: partition.beginCommit(it) };
    });
    const errors = await this.#metadata.commit([...merged.values()], async (offsets) => {
      const request = { ...member, topics: toCommitTopics(offsets) };
      const route = this.#coordinator;
      const response = await this.#context.call(OffsetCommit, request, route, timeoutMs);
      return new Map(
        findFailures(response)
          .map((it) => [formatPartition(it as TopicPartition), createPartitionError(it)]),
      );
    });
    for (const { partition, handleSuccess } of sent) {
      if (errors.has(partition.key)) continue;
      handleSuccess();
      if (partition.error?.errorCode === ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
        partition.setError(undefined);
        this.#assignment.markChanged([partition]);
      }
    }
    [this.#lastError] = errors.values();
    if (errors.size === 0) this.#context.counters.commits++;
    const isRetriable = (error: ClientError) =>
      isIdentityError(error) || isTransient(error) && this.exists(error as TopicPartition);
    let retriedError: ClientError | undefined;
    for (const [commit, offsets] of commits) {
      const own = offsets.filter((it) => commit.isNamed || this.exists(it))
        .flatMap((it) => errors.get(formatPartition(it)) ?? []);
      const retriable = own.find(isRetriable);
      if (retriable) retriedError = retriable;
      else this.#settle(commit, own[0]);
    }
    if (retriedError) throw retriedError;
  }

  #settle(commit: Commit, error?: ClientError): void {
    this.#pending.delete(commit);
    const action = `commit offsets for group ${JSON.stringify(this.#groupId)}`;
    if (error) this.#context.counters.commitErrors++;
    if (!error) commit.resolve();
    else commit.reject(error.offset === undefined ? addContext(action, error) : error);
    this.#context.tasks.notify();
  }

  async #commitPeriodically(): Promise<never> {
    const context = this.#context;
    const { autoCommitIntervalMs, autoOffsetReset } = context.settings;
    // With `"latest"`, a first position is committed at once. If this member failed before its
    // first commit, the next owner would start at a later end.
    const hasFirstPosition = ({ status, commits: { committed }, position }: AssignedPartition) =>
      autoOffsetReset === "latest" && status === "active" && committed === undefined &&
      position !== undefined;
    for (let hasFailed = false;;) {
      const dueMs = context.clock.nowMs() + Math.max(autoCommitIntervalMs, 1);
      await context.tasks.waitUntil(
        this.#assignment.watch((it) => !hasFailed && hasFirstPosition(it)),
        dueMs,
      );
      await this.#commitAutomatically();
      hasFailed = [...this.#assignment].some(hasFirstPosition);
    }
  }

  async #fetchWhenNeeded(): Promise<never> {
    const context = this.#context;
    const isWaiting = ({ lookup, error }: AssignedPartition) =>
      lookup?.type === "committed" && !error;
    const listWaiting = () => [...this.#assignment].filter(isWaiting);
    // With `partitions`, connecting waits for the first offsets, and so has to be able to fail.
    const { partitions, retryConnect, defaultApiTimeoutMs } = context.settings;
    const connectMs = partitions && !retryConnect ? defaultApiTimeoutMs : Infinity;
    for (let deadlineMs = context.clock.nowMs() + connectMs;; deadlineMs = Infinity) {
      await context.tasks.waitUntil(this.#assignment.watch(isWaiting));
      const action = `read the offsets of group ${JSON.stringify(this.#groupId)}`;
      try {
        const work = { action, route: this.#coordinator };
        await context.retry(work, (timeoutMs) => this.#fetch(listWaiting(), timeoutMs), deadlineMs);
      } catch (error) {
        if (!(error instanceof ClientError)) throw error;
        const isHeld = error.errorCode === ErrorCode.UNSTABLE_OFFSET_COMMIT;
        throw addContext(action, error, isHeld ? { advice: END_TRANSACTION } : {});
      }
    }
  }

  /** Moves the partitions to their committed offsets. It throws if some have to try again. */
  async #fetch(partitions: readonly AssignedPartition[], timeoutMs: number): Promise<void> {
    const context = this.#context;
    if (partitions.length === 0) return;
    const lookups = partitions.map(({ lookup }) => lookup);
    const route = this.#coordinator;
    const { versions } = await context.client.ready(route, { timeoutMs });
    const request = {
      groupId: this.#groupId,
      topics: nestByTopic(
        partitions,
        ({ partition }) => partition,
        (name, partitionIndexes) => ({ name, partitionIndexes }),
      ),
      requireStable: (versions[ApiKey.OffsetFetch]?.max ?? 0) >= FIRST_STABLE_VERSION,
    };
    const response = await context.call(OffsetFetch, request, route, timeoutMs);
    if (response.errorCode !== ErrorCode.NONE) throw createResponseError(response.errorCode);
    const results = indexPartitions(response.topics);
    let retriedError: ClientError | undefined;
    for (const [i, partition] of partitions.entries()) {
      const { lookup } = partition;
      if (lookup !== lookups[i] || lookup?.type !== "committed") continue;
      const result = getResult(results, partition);
      if (result instanceof ClientError) {
        if (isTransient(result)) retriedError = describeReadError(partition, result);
        else partition.setError(describeReadError(partition, result));
      } else {
        const { committedOffset: offset, committedLeaderEpoch: leaderEpoch } = result;
        const list = partition.commits.listsFinished ? result.metadata : null;
        const finished = this.#metadata.read(partition.describeOffset(offset), list);
        const metadata = toApplicationMetadata(result.metadata);
        this.#positions.handleCommitted(partition, { offset, leaderEpoch }, finished, metadata);
      }
    }
    this.#assignment.markChanged();
    if (retriedError) throw retriedError;
  }
}

/** Returns whether a request has `commit` instead of an earlier one of the same partition. */
function replaces(commit: PartitionCommit, earlier: PartitionCommit): boolean {
  // Any other commit replaces the stale list too.
  if (commit.isWithdrawal || earlier.isWithdrawal) return !commit.isWithdrawal;
  // An offset of the application's choice can go back, so there the last call decides.
  return (commit.metadata ?? earlier.metadata) !== undefined ||
    compareCommits(commit, earlier) > 0n;
}

/** Waits for the commits of all partitions, so that none is still on its way when one has failed. */
export async function waitForCommits(commits: readonly Promise<void>[]): Promise<void> {
  for (const result of await Promise.allSettled(commits)) {
    if (result.status === "rejected") throw result.reason;
  }
}

function createTimeoutError({ topic, partition, key }: AssignedPartition, problem: string) {
  const details = { action: `commit the offset of ${key}`, topic, partition };
  return new ClientError(`${problem} in time`, { reason: "CALL_TIMEOUT", ...details });
}
