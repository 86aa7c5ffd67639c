// The records of one partition that have left its buffer and are not finished
//
//   buffer ──> waiting ──> started ──> finished
//                            │  ^
//                            │  ├── due <── delayed    after `retry`
//                            └──┴── returned           after its loop has ended
//
// They stay in the order of their offsets, whatever order they finish in, and the oldest is the
// offset to commit. A record that a former owner has finished goes straight to `finished`. A seek
// or the loss of the partition makes any of them `dropped`.
//
// Whether a handler is running is separate from all this. A record can be acknowledged, retried or
// dropped while its handler runs, and it holds up its key until that handler has returned too.

import { crc32c } from "../../../protocol/records/crc32.ts";
import type { FetchBuffer } from "../fetching/fetch_buffer.ts";
import type { CommitState } from "../group/commit_state.ts";
import type { FinishedRange } from "../group/finished_offsets.ts";
import type { MemoryAccount } from "../shared/memory_budget.ts";
import { type Entry, FetchedRecord, isIntact, type RecordOwnership } from "../shared/record.ts";
import type { ForEachOptions } from "../types.ts";

/** Starts the delay of a retry, and returns a function that cancels it. */
type SetTimer = (callback: () => void) => () => void;

/** The deliveries that `retry` has ended, in case a transaction that aborts restores them. */
const retries = /* @__PURE__ */ new WeakMap<FetchedRecord, SetTimer>();

/** What the partitions of one consumer share. */
export interface Schedule {
  /**
   * The ordering of the current loop. Without one, records are delivered in order, but none waits
   * for an acknowledgement.
   */
  ordering: ForEachOptions["ordering"];
}

/** The partition that the records come from. */
interface Source {
  readonly buffer: FetchBuffer | undefined;
  readonly seekEpoch: RecordOwnership;
  readonly commits: CommitState;
  readonly memory: MemoryAccount;
}

/** Tracks a partition's unfinished records, and decides which record starts next. */
export class UnfinishedRecords {
  readonly #partition: Source;
  readonly #schedule: Schedule;
  /** Called when a record may be able to start, other than because a handler has returned. */
  readonly #onChange: () => void;
  /**
   * A linked list from the oldest unfinished record on. It includes later finished records, which
   * count towards `maxRecordsAhead`.
   */
  #oldest: Entry | undefined;
  #newest: Entry | undefined;
  #count = 0;
  /** The entries that start before any further record is taken from the buffer, by offset. */
  #ready: Entry[] = [];
  /** The entries with the same hash of their key. Only the first can start. */
  readonly #keys = new Map<number, Entry[]>();
  /** The delayed entries, and how to cancel their timers. */
  readonly #timers = new Map<Entry, () => void>();
  /** When each retried record was first delivered. */
  readonly #failedMs = new WeakMap<Entry, number>();
  #firstOffset: bigint | undefined;
  #passedOffset = -1n;
  #takenOffset = -1n;

  constructor(partition: Source, schedule: Schedule, onChange: () => void) {
    this.#partition = partition;
    this.#schedule = schedule;
    this.#onChange = onChange;
  }

  *[Symbol.iterator](): Iterator<Entry> {
    for (let entry = this.#oldest; entry; entry = entry.next) yield entry;
  }

  get isEmpty(): boolean {
    return this.#oldest === undefined;
  }

  get oldestOffset(): bigint | undefined {
    return this.#oldest?.offset;
  }

  /** The offset after the newest record, unless all are finished. */
  get endOffset(): bigint | undefined {
    return this.#newest && this.#newest.offset + 1n;
  }

  /** The offset of the first record that was delivered. */
  get firstOffset(): bigint | undefined {
    return this.#firstOffset;
  }

  /**
   * The highest offset that the partition has left behind, although the application has not
   * committed it.
   */
  get passedOffset(): bigint {
    return this.#passedOffset;
  }

  /** The offset of the last record that has left the buffer, or -1 if the partition has moved since. */
  get takenOffset(): bigint {
    return this.#takenOffset;
  }

  /** The lowest offset that is still to be delivered, if that record has left the buffer. */
  get position(): bigint | undefined {
    return [...this].find(({ state }) => state !== "started" && state !== "finished")?.offset;
  }

  /** The entry that starts next, unless the next record comes from the buffer. */
  get nextReady(): Entry | undefined {
    while (this.#ready.length > 0 && !isPending(this.#ready[0]!)) this.#ready.shift();
    return this.#ready[0];
  }

  /** Roughly how many entries start before the next record from the buffer. */
  get readyCount(): number {
    return this.nextReady ? this.#ready.length : 0;
  }

  /** Whether the ordering or the limit keeps the next record from starting. */
  get isBlocked(): boolean {
    const { ordering } = this.#schedule;
    const next = this.nextReady;
    const mustWait = ordering === "partition"
      ? next !== this.#oldest
      : ordering === undefined && this.#timers.size > 0;
    return mustWait || !next && this.limit !== undefined;
  }

  /** The limit that keeps further records in the buffer, if any does. */
  get limit(): "records" | "bytes" | undefined {
    const { memory } = this.#partition;
    if (this.#count >= memory.budget.maxRecordsAhead) return "records";
    return memory.mayTake ? undefined : "bytes";
  }

  /** Returns the offset of the oldest record that has been failing since `sinceMs` or earlier. */
  findRetried(sinceMs: number): bigint | undefined {
    return [...this].find((it) => it.record && (this.#failedMs.get(it) ?? Infinity) <= sinceMs)
      ?.offset;
  }

  /** Returns the first record that the application has received, and has not settled. */
  findStarted(): Entry | undefined {
    let entry = this.#oldest;
    while (entry && entry.state !== "started") entry = entry.next;
    return entry;
  }

  listStarted(): Entry[] {
    return [...this].filter(({ state }) => state === "started");
  }

  /**
   * Returns the offsets that a commit may name as finished. The next owner must not repeat a key's
   * older record, and then skip its newer one. So they include the gaps, in which another replica can
   * still have records that compaction has removed here.
   *
   * @param hasMore Whether the commit names later offsets too.
   */
  listCommittable(hasMore: boolean): FinishedRange[] {
    const ranges: { first: bigint; last: bigint; leaderEpoch: number }[] = [];
    const repeatedKeys = new Set<number | undefined>();
    let first = this.oldestOffset!;
    let neededCount = 0;
    for (const { offset, leaderEpoch, keyHash, isCommittable, batch, record } of this) {
      const isListed = isCommittable && !repeatedKeys.has(keyHash);
      const last = isListed ? offset : offset - 1n;
      const range = ranges.at(-1);
      if (range?.last === first - 1n && range.leaderEpoch === leaderEpoch) range.last = last;
      else if (first <= last) ranges.push({ first, last, leaderEpoch });
      first = offset + 1n;
      if (isListed) neededCount = ranges.length;
      // A batch is in order too, even if the application commits only its last record.
      const hash = batch ? hashKey(record!) : keyHash;
      if (!isListed && hash !== undefined) repeatedKeys.add(hash);
    }
    return hasMore ? ranges : ranges.slice(0, neededCount);
  }

  /** Lets commits name all records that are finished now. */
  markCommittable(): void {
    for (const entry of this) entry.isCommittable = entry.state === "finished";
  }

  /** Finishes a record unless that delivery of it has ended, and lets commits name it. */
  commit(record: FetchedRecord): void {
    const entry = FetchedRecord.getEntry(record);
    if (entry?.state === "finished" || findOpenEntry(record)) entry!.isCommittable = true;
    this.finish(record);
  }

  /** Notes that the partition continues at an offset, without the records before it. */
  handleMove(offset: bigint): void {
    if (this.isEmpty) this.#passedOffset = offset - 1n;
    this.#takenOffset = -1n;
  }

  /**
   * Starts the next record, if there is one. Unless it continues a batch, check `isBlocked` first.
   *
   * @param isCopied Whether a record from the buffer must not keep its batch in memory.
   */
  start(nowMs: number, isCopied: boolean): Entry | undefined {
    const entry = this.nextReady ? this.#ready.shift() : this.#takeFromBuffer(isCopied);
    if (!entry) return undefined;
    if (entry.state === "returned") entry.record = this.#copyForRedelivery(entry.record!);
    entry.state = "started";
    entry.isRunning = true;
    entry.deliveredMs = nowMs;
    entry.batch = undefined;
    this.#firstOffset ??= entry.offset;
    return entry;
  }

  /** Notes that a handler has returned. `outcome` applies if it has not settled its record. */
  stop(entry: Entry, outcome: "finished" | "started" | "returned"): void {
    entry.isRunning = false;
    this.#update(entry, entry.state === "started" ? outcome : entry.state);
  }

  /** Finishes a record, unless that delivery of it has ended. */
  finish(record: FetchedRecord): void {
    const entry = findOpenEntry(record);
    if (!entry) return;
    this.#update(entry, "finished");
    this.#onChange();
  }

  /** Delivers a record again when `setTimer` calls back, unless that delivery of it has ended. */
  retry(record: FetchedRecord, setTimer: SetTimer): void {
    const entry = findOpenEntry(record);
    if (!entry) return;
    entry.record = this.#copyForRedelivery(entry.record!);
    entry.batch = undefined;
    entry.state = "delayed";
    retries.set(record, setTimer);
    if (!this.#failedMs.has(entry)) this.#failedMs.set(entry, entry.deliveredMs);
    const onDue = () => {
      this.#timers.delete(entry);
      this.#update(entry, "due");
      this.#onChange();
    };
    this.#timers.set(entry, setTimer(onDue));
  }

  /**
   * Adds records that were dropped, as if their loop had ended. They must be the newest. The delay
   * of a record that was retried starts again.
   */
  restore(records: readonly FetchedRecord[]): void {
    for (const record of records) {
      this.#enqueue(this.#append(record, "returned"));
      const setTimer = retries.get(record);
      if (setTimer) this.retry(record, setTimer);
    }
    this.#onChange();
  }

  /**
   * Prepares for a new loop, which has its own ordering and receives the unacknowledged records
   * again. No handler may be running.
   */
  reset(): void {
    this.#keys.clear();
    this.#ready = [];
    for (const entry of this) {
      if (entry.state === "started") entry.state = "returned";
      if (entry.state !== "finished") this.#enqueue(entry);
    }
    this.#onChange();
  }

  /** Returns the offset of the first record whose bytes the application has transferred elsewhere. */
  findTransferred(): bigint | undefined {
    return [...this].find(({ record }) => record && !isIntact(record))?.offset;
  }

  /** Forgets the records from `offset` on. */
  dropFrom(offset: bigint): void {
    if (offset <= this.#passedOffset) this.#passedOffset = offset - 1n;
    if (offset <= this.#takenOffset) this.#takenOffset = -1n;
    const entries = [...this];
    const dropped = entries.filter((entry) => entry.offset >= offset);
    this.#newest = entries[entries.length - dropped.length - 1];
    if (this.#newest) this.#newest.next = undefined;
    else this.#oldest = undefined;
    for (const entry of dropped) {
      this.#timers.get(entry)?.();
      this.#timers.delete(entry);
      this.#unlink(entry);
      this.#update(entry, "dropped");
    }
    this.#onChange();
  }

  /** Takes records until one is unfinished, and does not have to wait for its key. */
  #takeFromBuffer(isCopied: boolean): Entry | undefined {
    const { buffer, commits, seekEpoch } = this.#partition;
    while (buffer?.canTake()) {
      const entry = this.#append(buffer.take(), "waiting");
      if (commits.isFinishedByPreviousOwner(entry.offset, entry.leaderEpoch)) {
        entry.isCommittable = true;
        this.#update(entry, "finished");
      } else {
        const canStart = this.#claimKey(entry);
        // A record that has to wait is copied, or it would keep its whole response in memory.
        if (isCopied || !canStart) entry.record = FetchedRecord.copy(entry.record!, seekEpoch, 1);
        if (canStart) return entry;
      }
      if (this.limit) break;
    }
    return undefined;
  }

  #copyForRedelivery(record: FetchedRecord): FetchedRecord {
    return FetchedRecord.copy(record, this.#partition.seekEpoch, record.deliveryCount + 1);
  }

  #append(record: FetchedRecord, state: Entry["state"]): Entry {
    const entry = FetchedRecord.createEntry(record, state, this.#takenOffset);
    this.#takenOffset = entry.offset;
    if (this.#newest) this.#newest.next = entry;
    else this.#oldest = entry;
    this.#count++;
    this.#partition.memory.addUnfinished(entry.size);
    this.#newest = entry;
    return entry;
  }

  #unlink(entry: Entry): void {
    // The application may keep its record, which must not keep all later ones in memory.
    entry.next = undefined;
    this.#count--;
  }

  #enqueue(entry: Entry): void {
    this.#claimKey(entry);
    this.#markReady(entry);
  }

  /** Puts an entry in the queue of its key, and returns whether it is the first there. */
  #claimKey(entry: Entry): boolean {
    entry.keyHash = this.#schedule.ordering === "key" ? hashKey(entry.record!) : undefined;
    if (entry.keyHash === undefined) return true;
    const queue = this.#keys.get(entry.keyHash);
    if (queue) queue.push(entry);
    else this.#keys.set(entry.keyHash, [entry]);
    return !queue;
  }

  /** Sets an entry's state, and removes the finished entries from the start of the list. */
  #update(entry: Entry, state: Entry["state"]): void {
    entry.state = state;
    if (entry.record && (state === "finished" || state === "dropped")) {
      // A commit can name this record while an older one is unfinished, and needs its key's hash.
      if (entry !== this.#oldest && this.#schedule.ordering !== "unordered") {
        entry.keyHash ??= hashKey(entry.record);
      }
      entry.record = entry.batch = undefined;
      this.#partition.memory.removeUnfinished(entry.size);
    }
    while (this.#oldest?.state === "finished") {
      const oldest = this.#oldest;
      this.#oldest = oldest.next;
      if (!this.#oldest) this.#newest = undefined;
      if (!oldest.isCommittable) this.#passedOffset = oldest.offset;
      this.#unlink(oldest);
    }
    this.#markReady(entry);
  }

  /**
   * Makes an entry ready if it can start. If it is done, the next entry with its key is made ready.
   */
  #markReady(entry: Entry): void {
    const queue = entry.keyHash === undefined ? undefined : this.#keys.get(entry.keyHash);
    if (queue && queue[0] !== entry) return;
    while (queue?.[0] && !queue[0].record && !queue[0].isRunning) queue.shift();
    const next = queue ? queue[0] : entry;
    if (!next) this.#keys.delete(entry.keyHash!);
    else if (isPending(next)) {
      let index = this.#ready.length;
      while (index > 0 && this.#ready[index - 1]!.offset > next.offset) index--;
      this.#ready.splice(index, 0, next);
    }
  }
}

/** Returns the hash of a record's key. A collision only makes two keys wait for each other. */
function hashKey({ key }: FetchedRecord): number | undefined {
  return key ? crc32c(key) : undefined;
}

function isPending({ state, isRunning }: Entry): boolean {
  return !isRunning && (state === "waiting" || state === "due" || state === "returned");
}

/** Returns a record's entry, unless it is finished, retried, dropped or delivered again. */
export function findOpenEntry(record: FetchedRecord): Entry | undefined {
  const entry = FetchedRecord.getEntry(record);
  return entry?.record === record ? entry : undefined;
}
