import { anObject, required, validateOptions } from "../../../protocol/options/validate.ts";
import type { LogRecord } from "../../../protocol/records/batch.ts";
import { isBytes } from "../../../protocol/wire/mod.ts";
import { formatPartition, type TopicPartition } from "../../cluster/partitions.ts";
import { aTopicName } from "../../cluster/validate_input.ts";
import { type RecordBytes, replaceHeaders } from "../../context/record_data.ts";
import type { ConsumerRecord } from "../types.ts";
import { previewRecord } from "./preview.ts";

/**
 * Where records come from: a partition, between two seeks. A record that was delivered before a seek
 * can no longer be committed if the seek went back to it, or to somewhere unknown.
 */
export interface RecordOwnership {
  readonly owner: TopicPartition;
  readonly signal: AbortSignal;
  /** Set by the seek that ended it. The records before `offset` remain valid. */
  end?: { readonly offset: bigint; readonly next: RecordOwnership };
}

/** What `UnfinishedRecords` knows about a record. Each delivery passes it on to the next. */
export interface Entry {
  readonly offset: bigint;
  /** The offset of the record before it, or -1 if the partition has moved in between. */
  readonly previousOffset: bigint;
  readonly leaderEpoch: number;
  readonly size: number;
  state: "waiting" | "started" | "delayed" | "due" | "returned" | "finished" | "dropped";
  /** Whether a handler or the body of a loop has the record. */
  isRunning: boolean;
  /** Whether the record is finished, and a commit may say so. */
  isCommittable: boolean;
  /** The record's current delivery, or its next if the record is waiting, delayed or due. */
  record: FetchedRecord | undefined;
  /** The records of the same partition in the batch of that delivery. */
  batch: readonly FetchedRecord[] | undefined;
  deliveredMs: number;
  keyHash: number | undefined;
  next: Entry | undefined;
}

/** Roughly what a decoded record or header takes. Compression can fit millions into one response. */
const OBJECT_OVERHEAD = 200;

const int64 = /* @__PURE__ */ (() => new DataView(new ArrayBuffer(8)))();

export const TRANSFERRED: string = "The buffer of a record has been transferred, and records " +
  "share their buffers. Transfer a copy, such as record.value.slice().";

type Content = Pick<LogRecord, "offset" | "key" | "value" | "headers"> & {
  readonly timestamp: bigint | number;
};

export class FetchedRecord implements ConsumerRecord {
  readonly topic: string;
  readonly partition: number;
  readonly offset: bigint;
  readonly timestamp: number;
  readonly key: RecordBytes | null;
  readonly value: RecordBytes | null;
  readonly headers: ConsumerRecord["headers"];
  readonly deliveryCount: number;
  readonly #ownership: RecordOwnership;
  /**
   * The leader epoch of the record's batch, or -1. With the offset, it identifies the record across
   * truncations.
   */
  readonly #leaderEpoch: number;
  #entry: Entry | undefined;

  constructor(
    ownership: RecordOwnership,
    record: Content,
    deliveryCount: number = 1,
    leaderEpoch: number = -1,
  ) {
    this.topic = ownership.owner.topic;
    this.partition = ownership.owner.partition;
    this.offset = record.offset;
    this.timestamp = toNumber(record.timestamp);
    // `FetchBuffer` tells the decoder to create `RecordBytes`.
    this.key = record.key as RecordBytes | null;
    this.value = record.value as RecordBytes | null;
    this.headers = record.headers as ConsumerRecord["headers"];
    this.deliveryCount = deliveryCount;
    this.#ownership = ownership;
    this.#leaderEpoch = leaderEpoch;
  }

  /** Replaces a delivery with one that shares no memory with other records. */
  static copy(
    record: FetchedRecord,
    ownership: RecordOwnership,
    deliveryCount: number,
  ): FetchedRecord {
    if (!isIntact(record)) throw new TypeError(TRANSFERRED);
    const copy = (bytes: RecordBytes | null) => bytes && bytes.slice();
    const headers = record.headers.map(({ key, value }) => ({ key, value: copy(value) }));
    const content = { ...record, key: copy(record.key), value: copy(record.value), headers };
    const delivery = new FetchedRecord(ownership, content, deliveryCount, record.#leaderEpoch);
    delivery.#entry = record.#entry;
    record.#entry = undefined;
    return delivery;
  }

  static createEntry(record: FetchedRecord, state: Entry["state"], previousOffset: bigint): Entry {
    record.#entry = {
      offset: record.offset,
      previousOffset,
      leaderEpoch: record.#leaderEpoch,
      size: getSize(record),
      state,
      isRunning: false,
      isCommittable: false,
      record,
      batch: undefined,
      deliveredMs: -Infinity,
      keyHash: undefined,
      next: undefined,
    };
    return record.#entry;
  }

  /** Returns the entry of a record that has left its buffer, until `copy` replaces the record. */
  static getEntry(record: FetchedRecord): Entry | undefined {
    return record.#entry;
  }

  /** Returns the partition of a record, or `undefined` if a seek has made the record invalid. */
  static findOwner(record: FetchedRecord): RecordOwnership["owner"] | undefined {
    for (let { end } = record.#ownership; end; end = end.next.end) {
      if (record.offset >= end.offset) return undefined;
    }
    return record.#ownership.owner;
  }

  /** Returns whether neither another record nor a seek lies between two deliveries of a partition. */
  static areConsecutive(first: FetchedRecord, second: FetchedRecord): boolean {
    return first.#ownership === second.#ownership && second.#entry?.previousOffset === first.offset;
  }

  get signal(): AbortSignal {
    return this.#ownership.signal;
  }

  text(): string {
    return this.value?.toString() ?? "";
  }

  json(): unknown {
    try {
      // A parser may ignore a byte order mark (RFC 8259), but `JSON.parse` rejects it.
      return this.value && JSON.parse(this.text().replace(/^\ufeff/, ""));
    } catch {
      // The runtime's message quotes the value, which may be sensitive.
      const location = `${formatPartition(this)} at offset ${this.offset}`;
      throw new SyntaxError(`The value of the record in ${location} is not valid JSON.`);
    }
  }

  header(key: string): string | undefined {
    return this.headers.filter((header) => header.key === key).at(-1)?.value?.toString();
  }

  toProducerRecord(
    topic: string,
    headers: Parameters<ConsumerRecord["toProducerRecord"]>[1] = {},
  ): ReturnType<ConsumerRecord["toProducerRecord"]> {
    validateOptions({ topic, headers }, { topic: required(aTopicName), headers: anObject() });
    const { key, value } = this;
    return { topic, key, value, headers: replaceHeaders(this.headers, headers) };
  }

  toJSON(): object {
    return previewRecord(this);
  }

  static {
    // `console.log` calls this in Node, Deno and Bun. `isolatedDeclarations` rejects it as a method.
    Reflect.set(this.prototype, Symbol.for("nodejs.util.inspect.custom"), this.prototype.toJSON);
  }
}

/**
 * Converts a 64-bit timestamp as `Number` does. For a bigint, `Number` calls into V8's runtime, which
 * added 3 to 9 % to the CPU time of consuming small records.
 */
function toNumber(timestamp: bigint | number): number {
  if (typeof timestamp === "number") return timestamp;
  int64.setBigInt64(0, timestamp);
  return int64.getInt32(0) * 2 ** 32 + int64.getUint32(4);
}

/** Returns `false` if the application has transferred the memory of a record elsewhere. */
export function isIntact({ key, value, headers }: FetchedRecord): boolean {
  return isAttached(key) && isAttached(value) &&
    (headers.length === 0 || headers.every(({ value }) => isAttached(value)));
}

/**
 * Returns whether bytes have not been transferred. Reading a byte is much faster than `isBytes`,
 * and is enough for all but empty arrays.
 */
function isAttached(bytes: Uint8Array | null): boolean {
  return bytes === null || bytes[0] !== undefined || isBytes(bytes);
}

export function getSize({ key, value, headers }: Content): number {
  let size = (key?.length ?? 0) + (value?.length ?? 0) + (1 + headers.length) * OBJECT_OVERHEAD;
  // An empty list is frozen, which makes its iterator slow.
  if (headers.length === 0) return size;
  for (const header of headers) size += header.key.length + (header.value?.length ?? 0);
  return size;
}
