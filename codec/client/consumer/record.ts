import type { LogRecord } from "../../protocol/records/batch.ts";
import { formatPartition, type TopicPartition } from "../cluster/partitions.ts";
import type { ConsumerRecord } from "./types.ts";

/**
 * The reading of a partition from one seek to the next. A record that was delivered before a seek
 * can no longer be committed if the seek went back to it, or to somewhere unknown.
 */
export interface Pass {
  readonly owner: TopicPartition;
  readonly signal: AbortSignal;
  /** Set by the seek that ended it. The records before `offset` remain valid. */
  end?: { readonly offset: bigint; readonly next: Pass };
}

const decoder = /* @__PURE__ */ new TextDecoder();

export class FetchedRecord implements ConsumerRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: bigint;
  readonly timestamp: number;
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: ConsumerRecord["headers"];
  readonly #pass: Pass;

  constructor(pass: Pass, record: LogRecord) {
    this.topic = pass.owner.topic;
    this.partition = pass.owner.partition;
    this.offset = record.offset;
    this.timestamp = Number(record.timestamp);
    this.key = record.key;
    this.value = record.value;
    this.headers = record.headers;
    this.#pass = pass;
  }

  /** Returns the partition of a record, or `undefined` if a seek has made the record invalid. */
  static findOwner(record: FetchedRecord): Pass["owner"] | undefined {
    for (let { end } = record.#pass; end; end = end.next.end) {
      if (record.offset >= end.offset) return undefined;
    }
    return record.#pass.owner;
  }

  get signal(): AbortSignal {
    return this.#pass.signal;
  }

  text(): string {
    return this.value ? decoder.decode(this.value) : "";
  }

  json(): unknown {
    try {
      return this.value && JSON.parse(this.text());
    } catch {
      // The runtime's message quotes the value, which may be sensitive.
      const location = `${formatPartition(this)} at offset ${this.offset}`;
      throw new SyntaxError(`The value of the record in ${location} is not valid JSON.`);
    }
  }

  header(key: string): string | undefined {
    const value = this.headers.filter((header) => header.key === key).at(-1)?.value;
    return value ? decoder.decode(value) : undefined;
  }
}
