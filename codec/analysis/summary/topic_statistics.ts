import type { MessageEvent } from "../../capture/event.ts";
import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { ResponseError } from "../../protocol/response/find_errors.ts";
import { ErrorCounts, type MemoryBudget } from "./counting.ts";
import type { RecordTraffic, TopicSummary } from "./types.ts";

const MAX_TOPICS = 10_000;

/** The counters of a topic or a partition. */
class Counters {
  readonly produced = { records: 0, bytes: 0 };
  readonly fetched = { records: 0, bytes: 0 };
  readonly errors: ErrorCounts;

  constructor(budget: MemoryBudget) {
    this.errors = new ErrorCounts(budget);
  }

  merge(other: Counters): void {
    for (const direction of ["produced", "fetched"] as const) {
      this[direction].records += other[direction].records;
      this[direction].bytes += other[direction].bytes;
    }
    for (const { code, count } of other.errors.read()) this.errors.add(code, count);
  }

  read(): RecordTraffic {
    const { produced, fetched, errors } = this;
    return { produced: { ...produced }, fetched: { ...fetched }, errors: errors.read() };
  }
}

/** Counts the records and errors of each topic and partition. */
export class TopicStatistics {
  readonly #budget: MemoryBudget;
  /** By name, or by ID for as long as the name is unknown. */
  readonly #topics = new Map<string, { total: Counters; partitions: Map<number, Counters> }>();

  constructor(budget: MemoryBudget) {
    this.#budget = budget;
  }

  /** Counts the record batches of a message, and the `errors` that it contains. */
  add(message: MessageEvent, errors: readonly ResponseError[]): void {
    if (message.masked) return; // Its topic names are placeholders.
    for (const id in message.topicNames) this.#rename(id, message.topicNames[id]!);
    const direction = message.apiKey === ApiKey.Produce ? "produced" : "fetched";
    for (const { topic, partition, batches } of message.records ?? []) {
      for (const { [direction]: counts } of this.#getCounters(topic, partition)) {
        for (const { count, size, isControl } of batches) {
          counts.records += isControl ? 0 : count ?? 1;
          counts.bytes += size;
        }
      }
    }
    for (const { code, topic, partition } of errors) {
      for (const counters of this.#getCounters(topic, partition)) counters.errors.add(code);
    }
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
    if (topic === undefined || !budget.admit(this.#topics, topic, MAX_TOPICS)) return [];
    const entry = this.#topics.get(topic) ?? { total: new Counters(budget), partitions: new Map() };
    this.#topics.set(topic, entry);
    if (partition === undefined || !budget.admit(entry.partitions, partition)) return [entry.total];
    const counters = entry.partitions.get(partition) ?? new Counters(budget);
    entry.partitions.set(partition, counters);
    return [entry.total, counters];
  }

  /** Moves what was counted under a topic's ID to its name. */
  #rename(id: string, name: string): void {
    const entry = this.#topics.get(id);
    if (entry === undefined || id === name) return;
    this.#topics.delete(id);
    this.#getCounters(name, undefined)[0]?.merge(entry.total);
    for (const [partition, counters] of entry.partitions) {
      this.#getCounters(name, partition)[1]?.merge(counters);
    }
  }
}
