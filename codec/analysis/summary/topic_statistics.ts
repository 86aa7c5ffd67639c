import type { RecordSet } from "../../capture/event.ts";
import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { ResponseError } from "../../protocol/response/find_errors.ts";
import {
  countRecords,
  findTopics,
  type FrameEvent,
  hasUnreadRecordFields,
} from "../event_fields.ts";
import type { Request } from "../traffic/evidence.ts";
import { ErrorCounts, type MemoryBudget } from "./counting.ts";
import type { RecordTraffic, TopicSummary } from "./types.ts";

const MAX_TOPICS = 10_000;

/** An amount of records. `uncounted` is the number of places whose records are unknown. */
interface Volume {
  records: number;
  bytes: number;
  uncounted: number;
}

/** The records of one partition in a message. */
interface Attempt extends Volume {
  readonly topic: string | undefined;
  readonly partition: number | undefined;
}

/** The counters of a topic or a partition. */
class Counters {
  readonly produced = createVolume();
  readonly failed = createVolume();
  readonly fetched = createVolume();
  readonly errors: ErrorCounts;

  constructor(budget: MemoryBudget) {
    this.errors = new ErrorCounts(budget);
  }

  merge(other: Counters): void {
    for (const name of ["produced", "failed", "fetched"] as const) {
      addVolume(this[name], other[name]);
    }
    for (const { code, count } of other.errors.read()) this.errors.add(code, count);
  }

  read(): RecordTraffic {
    const { produced, failed, fetched, errors } = this;
    return {
      produced: readVolume(produced),
      ...(failed.bytes > 0 && { failed: readVolume(failed) }),
      fetched: readVolume(fetched),
      errors: errors.read(),
    };
  }
}

/**
 * Counts the records and errors of each topic and partition. Records count as produced when they
 * are sent, and are moved to `failed` if the attempt fails.
 */
export class TopicStatistics {
  readonly #budget: MemoryBudget;
  /** By name, or by ID for as long as the name is unknown. */
  readonly #topics = new Map<string, { total: Counters; partitions: Map<number, Counters> }>();
  /** The names of the topics that were first counted under their IDs. */
  readonly #names = new Map<string | undefined, string>();
  readonly #attempts = new WeakMap<Request, readonly Attempt[]>();

  constructor(budget: MemoryBudget) {
    this.#budget = budget;
  }

  /** Counts the record batches of a frame, and the `errors` that it contains. */
  add(frame: FrameEvent, errors: readonly ResponseError[], request?: Request): void {
    if (frame.masked) return; // Its topic names are placeholders.
    const direction = frame.apiKey === ApiKey.Produce ? "produced" : "fetched";
    if (hasUnreadRecordFields(frame)) {
      for (const topic of findTopics(frame)) {
        for (const counters of this.#getCounters(topic, undefined)) counters[direction].uncounted++;
      }
    }
    if (frame.kind !== "message") return;
    for (const id in frame.topicNames) this.#rename(id, frame.topicNames[id]!);
    const attempts = frame.records?.map(measure);
    for (const attempt of attempts ?? []) {
      for (const counters of this.#getCounters(attempt.topic, attempt.partition)) {
        addVolume(counters[direction], attempt);
      }
    }
    if (attempts && request && direction === "produced") this.#attempts.set(request, attempts);
    for (const { code, topic, partition } of errors) {
      for (const counters of this.#getCounters(topic, partition)) counters.errors.add(code);
    }
  }

  /** Applies the `errors` of a Produce response to its request. Without a response, all failed. */
  completeProduce(request: Request, errors?: readonly ResponseError[]): void {
    if (errors?.length === 0) return;
    const getName = (topic: string | undefined) => this.#names.get(topic) ?? topic;
    const keys = errors && new Set(errors.map((e) => `${e.partition} ${getName(e.topic)}`));
    for (const attempt of this.#attempts.get(request) ?? []) {
      const topic = getName(attempt.topic);
      if (keys && !keys.has(`${attempt.partition} ${topic}`)) continue;
      for (const { produced, failed } of this.#getCounters(topic, attempt.partition)) {
        addVolume(produced, attempt, -1);
        addVolume(failed, attempt);
      }
    }
    this.#attempts.delete(request);
  }

  /** Returns the statistics so far, for the topic with the most bytes first. */
  read(): TopicSummary[] {
    const countBytes = ({ produced, fetched }: RecordTraffic) => produced.bytes + fetched.bytes;
    return [...this.#topics].map(([topic, { total, partitions }]) => ({
      topic,
      ...total.read(),
      partitions: [...partitions].sort(([a], [b]) => a - b)
        .map(([partition, counters]) => ({ partition, ...counters.read() })),
    })).sort((a, b) => countBytes(b) - countBytes(a));
  }

  /** Returns the counters of the topic and the partition, omitting any that exceed the budget. */
  #getCounters(topic: string | undefined, partition: number | undefined): Counters[] {
    const budget = this.#budget;
    if (topic === undefined) return [];
    const create = () => ({ total: new Counters(budget), partitions: new Map() });
    const entry = budget.getOrAdd(this.#topics, topic, create, MAX_TOPICS);
    if (entry === undefined || partition === undefined) return entry ? [entry.total] : [];
    const counters = budget.getOrAdd(entry.partitions, partition, () => new Counters(budget));
    return counters ? [entry.total, counters] : [entry.total];
  }

  /** Moves what was counted under a topic's ID to its name. */
  #rename(id: string, name: string): void {
    const entry = this.#topics.get(id);
    if (entry === undefined || id === name) return;
    this.#topics.delete(id);
    this.#names.set(id, name);
    this.#getCounters(name, undefined)[0]?.merge(entry.total);
    for (const [partition, counters] of entry.partitions) {
      this.#getCounters(name, partition)[1]?.merge(counters);
    }
  }
}

function measure(set: RecordSet): Attempt {
  const { topicId, topic = topicId, partition, batches, partialBytes = 0 } = set;
  const data = { ...set, batches: batches.filter(({ isControl }) => !isControl) };
  const { records, isLowerBound } = countRecords([data]);
  const bytes = batches.reduce((sum, { size }) => sum + size, partialBytes);
  return { topic, partition, records, bytes, uncounted: isLowerBound ? 1 : 0 };
}

function createVolume(): Volume {
  return { records: 0, bytes: 0, uncounted: 0 };
}

function addVolume(sum: Volume, { records, bytes, uncounted }: Volume, sign = 1): void {
  sum.records += sign * records;
  sum.bytes += sign * bytes;
  sum.uncounted += sign * uncounted;
}

function readVolume({ records, bytes, uncounted }: Volume): RecordTraffic["produced"] {
  return { records, bytes, ...(uncounted > 0 && { isLowerBound: true }) };
}
