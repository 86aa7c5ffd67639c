// Follows the committed offsets of consumer groups.
//
// An offset in a transaction counts when that transaction is committed. EndTxn goes to another
// coordinator, which may not be in the capture. So until one transaction of a producer was seen to
// end, its offsets count at once, and are marked as provisional.

import type { MessageEvent } from "../../capture/event.ts";
import { limitName } from "../../capture/kafka/resources.ts";
import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import type { OffsetFetchResponse } from "../../protocol/messages/offset-fetch.ts";
import type { Struct } from "../event_fields.ts";
import type { MemoryBudget } from "../summary/counting.ts";
import type { Response } from "../traffic/connections.ts";
import { type Connection, type Request, Table } from "../traffic/evidence.ts";
import type { ConsumerClient, Members } from "../traffic/members.ts";
import {
  type Consumer,
  type Log,
  markShared,
  type PartitionLogs,
  toOffset,
} from "./partition_logs.ts";
import type { TopicMatcher } from "./topic_matcher.ts";

const MAX_TRANSACTIONAL_IDS = 10_000;
/** The limit on the offsets kept for all open transactions. Further ones count as provisional. */
const MAX_OPEN_OFFSETS = 100_000;

/** What is kept of an OffsetCommit or TxnOffsetCommit request until its response arrives. */
interface PendingCommit {
  readonly memberId: string;
  readonly offsets: Map<Log, number>;
}

export class CommitTracker {
  readonly #budget: MemoryBudget;
  readonly #logs: PartitionLogs;
  readonly #members: Members;
  readonly #matcher: TopicMatcher;
  readonly #commits = new WeakMap<Request, PendingCommit>();
  /** Whether each EndTxn request commits its transaction. */
  readonly #endings = new WeakMap<Request, boolean>();
  readonly #transactionalIds = new WeakMap<Connection, string>();
  /** By transactional ID, the offsets in the open transaction, once an earlier one was seen to end. */
  readonly #transactions: Table<string, Map<Consumer, number>>;
  #openOffsetCount = 0;

  constructor(budget: MemoryBudget, logs: PartitionLogs, members: Members, matcher: TopicMatcher) {
    this.#budget = budget;
    this.#logs = logs;
    this.#members = members;
    this.#matcher = matcher;
    this.#transactions = new Table(budget, MAX_TRANSACTIONAL_IDS);
  }

  addCommitRequest(request: Request, event: MessageEvent): void {
    const { topics, memberId } = event.message as Struct;
    const offsets = this.#logs.listEntries(event, topics)
      .map(([log, { committedOffset }]) => [log, Number(committedOffset)] as const);
    this.#commits.set(request, { memberId: memberId as string ?? "", offsets: new Map(offsets) });
  }

  addCommitResponse(response: Response): void {
    const { event, request, time, connection: { clock } } = response;
    const [group, pending] = [event.request?.groups[0], request && this.#commits.get(request)];
    if (group === undefined || pending === undefined) return;
    const isTransactional = event.apiKey === ApiKey.TxnOffsetCommit;
    const clients = this.#members.findCommitters(request!, pending.memberId);
    const commits = this.#logs.listSuccesses(response).flatMap(([log]) => {
      const offset = pending.offsets.get(log);
      return offset === undefined ? [] : [[log, offset] as const];
    });
    for (const topic of this.#matcher.addCommits(clients, commits, time)) this.#logs.rename(topic);
    const open = isTransactional && this.#transactions.get(event.request!.transactionalId!);
    for (const [log, offset] of commits) {
      const progress = this.#logs.getGroup(log, group);
      if (progress === undefined) continue;
      const readers = clients.filter(({ key }) => log.readers.get(key)?.cursor);
      const isExternal = !pending.memberId && !isTransactional && readers.length === 0;
      // If several clients may have committed, link only those that fetch the partition.
      if (!isExternal) this.#link(progress, group, clients.length > 1 ? readers : clients);
      const to = toOffset(offset);
      if (open && to !== undefined && this.#defer(open, progress, to)) continue;
      this.#logs.commit(progress, to, { clock, isExternal, isProvisional: isTransactional });
    }
  }

  addEndTxnRequest(request: Request, event: MessageEvent): void {
    const { committed, transactionalId } = event.message as Struct;
    this.#endings.set(request, committed === true);
    this.#transactionalIds.set(request.connection, limitName(transactionalId as string));
  }

  /** Notes that the end of a transaction may be missing. Its offsets then count as provisional. */
  interrupt(connection: Connection): void {
    const id = this.#transactionalIds.get(connection);
    const offsets = id === undefined ? undefined : this.#transactions.get(id);
    if (offsets === undefined) return;
    for (const [progress, to] of offsets) {
      this.#logs.commit(progress, to, { clock: connection.clock, isProvisional: true });
    }
    this.#openOffsetCount -= offsets.size;
    this.#transactions.delete(id!);
  }

  addEndTxnResponse({ connection: { clock }, event, request, errors }: Response): void {
    const id = event.request?.transactionalId;
    const isCommitted = request && this.#endings.get(request);
    if (id === undefined || isCommitted === undefined || errors.length > 0) return;
    const offsets = this.#transactions.getOrAdd(id, () => new Map());
    for (const [progress, to] of isCommitted ? offsets : []) {
      this.#logs.commit(progress, to, { clock });
    }
    this.#openOffsetCount -= offsets.size;
    offsets.clear();
  }

  addOffsetFetchResponse({ connection, event, body }: Response): void {
    const { groups, topics } = body as unknown as OffsetFetchResponse;
    const results = groups.length > 0 ? groups : [{ groupId: event.request?.groups[0], topics }];
    const clientKey = connection.clientKey;
    for (const { groupId, topics } of results) {
      for (const [log, entry] of this.#logs.listEntries(event, topics)) {
        if (groupId === undefined || entry.errorCode !== ErrorCode.NONE) continue;
        // Forget this client's earlier fetches. A consumer requests its offsets before it fetches,
        // so they came from another consumer.
        log.consumers.delete(clientKey);
        const consumer = this.#logs.link(log, clientKey, groupId);
        if (consumer) resume(consumer, toOffset(entry["committedOffset"]), connection);
      }
    }
  }

  /** Attributes what the clients fetch from a partition to the group that they commit it for. */
  #link(progress: Consumer, group: string, clients: readonly ConsumerClient[]): void {
    const { log } = progress;
    for (const client of clients) {
      const reader = log.readers.get(client.key);
      // One client ID commits for two groups, so its fetches may belong to either.
      if (reader?.group !== undefined && reader !== progress) {
        markShared(reader);
        markShared(progress);
      }
      this.#logs.link(log, client.key, group);
      this.#budget.add(client.committedTopics, log.topic);
      progress.client ??= client;
    }
  }

  /** Keeps an offset until its transaction ends. Returns false if there is no room for it. */
  #defer(transaction: Map<Consumer, number>, progress: Consumer, offset: number): boolean {
    if (!transaction.has(progress)) {
      if (this.#openOffsetCount >= MAX_OPEN_OFFSETS) return false;
      this.#openOffsetCount++;
    }
    transaction.set(progress, offset);
    return true;
  }
}

/** Prepares for the first fetch of a consumer that has been told its group's offset, if any. */
function resume(consumer: Consumer, offset: number | undefined, { clock }: Connection): void {
  const { committed, isCommitProvisional, nextCause } = consumer;
  // If the offset has expired, the next fetch is compared with where the group had got to.
  const hasExpired = offset === undefined && committed !== undefined && !isCommitProvisional;
  if (hasExpired) consumer.position = committed;
  if (nextCause !== "out-of-range") {
    consumer.nextCause = offset === undefined ? "no-offset" : "other";
  }
  consumer.committed = offset;
  consumer.commitClock = clock;
  consumer.previousStream = consumer.cursor = undefined;
}
