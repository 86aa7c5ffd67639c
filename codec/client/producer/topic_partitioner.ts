import { isPromise } from "../../protocol/options/validate.ts";
import { isBytes } from "../../protocol/wire/mod.ts";
import { RecordBytes } from "../context/record_data.ts";
import { ADVICE } from "../errors/advice.ts";
import type { Random } from "../machine/random.ts";
import { partitionForKey } from "./partitioner.ts";
import { SMALL_BATCH_SIZE } from "./batch_size.ts";
import type { ProducerSettings } from "./options.ts";
import type { PartitionQueue } from "./partition_queue.ts";
import { createRecordError, type OutgoingRecord } from "./record.ts";

/** Records without a key avoid a partition whose oldest batch has been due for this long. */
const STALLED_MS = 1_000;
/** The bytes that a record takes in a batch besides its key, value and headers, at least. */
const MIN_RECORD_SIZE = 7;

/**
 * Chooses the partitions of one topic's records. A key decides alone, whatever the state of its
 * partition. Other records stick to one partition for `batchSize` bytes, and then move to a random
 * one, preferring those with short queues (KIP-794).
 */
export class TopicPartitioner {
  readonly #settings: ProducerSettings;
  readonly #random: Random;
  #sticky: PartitionQueue | undefined;
  #stickyBytes = 0;

  constructor(settings: ProducerSettings, random: Random) {
    this.#settings = settings;
    this.#random = random;
  }

  /** @throws {ClientError} If the partition does not exist, or the `partitioner` option throws. */
  choose(record: OutgoingRecord, queues: readonly PartitionQueue[], nowMs: number): PartitionQueue {
    const choice = record.partition ?? this.#callPartitioner(record, queues.length);
    if (choice !== null && !Array.isArray(choice)) return getQueue(queues, choice, record);

    let sticky = this.#sticky;
    const maxBytes = this.#settings.batchSize ?? SMALL_BATCH_SIZE;
    const canStay = sticky && sticky === queues[sticky.partition] &&
      this.#stickyBytes < maxBytes && this.#isAvailable(sticky, nowMs) &&
      (choice === null || choice.includes(sticky.partition));
    if (!sticky || !canStay) {
      if (choice?.length === 0) {
        throw createPartitionerError(record, "returned no partition");
      }
      const candidates = choice?.map((partition) => getQueue(queues, partition, record));
      sticky = this.#sticky = this.#draw(candidates ?? queues, nowMs);
      this.#stickyBytes = 0;
    }
    this.#stickyBytes += (record.value?.length ?? 0) + MIN_RECORD_SIZE;
    return sticky;
  }

  /** Returns a partition, a list of them, or `null` for any. */
  #callPartitioner(record: OutgoingRecord, count: number): number | readonly number[] | null {
    const { partitioner } = this.#settings;
    const { topic, key, value } = record;
    if (!partitioner) return key && partitionForKey(key, count);
    let choice: number | readonly number[];
    try {
      choice = partitioner({ topic, key: toView(key), value: toView(value) }, count) ?? NaN;
    } catch (cause) {
      throw createPartitionerError(record, "threw an exception (see error.cause)", cause);
    }
    // Copying a transferred key or value would fail half-way, and damage the batch of other
    // records.
    if ((key && !isBytes(key)) || (value && !isBytes(value))) {
      throw createPartitionerError(record, "has transferred the key or the value");
    }
    return choice;
  }

  #isAvailable({ leaderId, batches }: PartitionQueue, nowMs: number): boolean {
    const dueMs = (batches[0]?.createdMs ?? nowMs) + (this.#settings.lingerMs ?? 0);
    return leaderId >= 0 && nowMs < dueMs + STALLED_MS;
  }

  #draw(queues: readonly PartitionQueue[], nowMs: number): PartitionQueue {
    // Rejection sampling, so that the usual case needs no other queue: none outweighs an empty one.
    const first = queues[Math.floor(this.#random.draw() * queues.length)]!;
    if (first.batches.length === 0 && first.leaderId >= 0) return first;
    const candidates = [
      queues.filter((queue) => this.#isAvailable(queue, nowMs)),
      queues.filter(({ leaderId }) => leaderId >= 0),
      queues,
    ].find(({ length }) => length > 0)!;
    const longest = candidates.reduce((max, { batches }) => Math.max(max, batches.length), 0);
    const weigh = ({ batches }: PartitionQueue) => longest + 1 - batches.length;
    if (candidates.includes(first) && this.#random.draw() * (longest + 1) < weigh(first)) {
      return first;
    }
    let rest = this.#random.draw() * candidates.reduce((sum, queue) => sum + weigh(queue), 0);
    return candidates.find((queue) => {
      rest -= weigh(queue);
      return rest < 0;
    })!;
  }
}

/**
 * Wraps bytes in `RecordBytes`: a partitioner that hashes `key.toString()` must see the text,
 * whatever was passed to `send`.
 */
function toView(bytes: Uint8Array | null): RecordBytes | null {
  return bytes && new RecordBytes(bytes.buffer as ArrayBuffer, bytes.byteOffset, bytes.length);
}

function getQueue(
  queues: readonly PartitionQueue[],
  partition: unknown,
  record: OutgoingRecord,
): PartitionQueue {
  const queue = Number.isInteger(partition) && queues[partition as number];
  if (queue) return queue;
  if (isPromise(partition)) {
    partition.catch(() => {}); // An unhandled rejection would end the process.
    throw createPartitionerError(record, "returned a promise, but it must be synchronous");
  }
  const found = typeof partition === "number" ? partition : `a value of type ${typeof partition}`;
  const range = `the partitions are 0 to ${queues.length - 1}`;
  throw record.partition === undefined
    ? createPartitionerError(record, `returned ${found}, but ${range}`)
    : createRecordError(record, range, { advice: ADVICE.checkPartition });
}

function createPartitionerError(record: OutgoingRecord, what: string, cause?: unknown): Error {
  const details = { reason: "PARTITIONER_FAILED", cause } as const;
  return createRecordError(record, `the partitioner ${what}`, details);
}
