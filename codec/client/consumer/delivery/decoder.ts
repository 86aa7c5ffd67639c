import type { OpenBatchOptions } from "../../../protocol/records/options.ts";
import { DecodeError } from "../../../protocol/wire/mod.ts";
import { ADVICE } from "../../errors/advice.ts";
import { ClientError } from "../../errors/client_error.ts";
import type { ConsumerSettings } from "../options.ts";
import type { AssignedPartition } from "../partition.ts";

const MIN_DECODED_BYTES = 64 << 20;

type DecodeSettings = Pick<ConsumerSettings, "fetchMaxBytes" | "decompressors">;

/** Returns the most that one batch may take, and that all may take before no more are decoded. */
export function getMaxDecodedBytes({ fetchMaxBytes }: DecodeSettings): number {
  return Math.max(fetchMaxBytes, MIN_DECODED_BYTES);
}

export function getBatchOptions(settings: DecodeSettings): OpenBatchOptions {
  const size = getMaxDecodedBytes(settings);
  return {
    decompressors: settings.decompressors,
    limits: { decompressedBytes: size, budget: size, elements: Infinity },
    replaceInvalidUtf8: true,
  };
}

/** Decodes the buffered batches, and counts the result, as decompression can multiply their size. */
export class Decoder {
  /** The partitions that may have decoded records, in the order of their turns. */
  readonly partitions: Set<AssignedPartition> = new Set();
  readonly #settings: ConsumerSettings;
  readonly #options: OpenBatchOptions;
  /** Loops decode one at a time, because the size of a batch is known only afterwards. */
  #decoding: Promise<void> | undefined;
  #bytes = 0;

  constructor(settings: ConsumerSettings) {
    this.#settings = settings;
    this.#options = getBatchOptions(settings);
  }

  /** The size of the decoded records. Below `fetchMaxBytes` it is only an upper bound, but free. */
  get bytes(): number {
    if (this.#bytes < this.#settings.fetchMaxBytes) return this.#bytes;
    this.#bytes = 0;
    for (const partition of this.partitions) {
      if (partition.buffer?.decodedBytes) this.#bytes += partition.buffer.decodedBytes;
      else this.partitions.delete(partition);
    }
    return this.#bytes;
  }

  /** Decodes more batches if fewer than `count` records are decoded. Returns whether it did. */
  async decode(
    partition: AssignedPartition,
    count: number,
    isAllowed: () => boolean,
  ): Promise<boolean> {
    const { buffer, origin, stopOffset: endOffset } = partition;
    if (this.partitions.delete(partition)) this.partitions.add(partition);
    if (!buffer?.hasBatches || buffer.decodedCount >= count) return false;
    while (this.#decoding) await this.#decoding;
    if (!isAllowed()) return false;
    const { maxPollRecords, maxPartitionFetchBytes: maxBytes } = this.#settings;
    const limits = { count: Math.max(count, maxPollRecords), maxBytes, endOffset };
    await (this.#decoding = buffer.decode(origin, limits, this.#options));
    this.#decoding = undefined;
    this.#bytes += buffer.decodedBytes;
    this.partitions.add(partition);
    return true;
  }
}

/** Distinguishes a damaged batch from one that this consumer is not set up to read. */
export function toBatchError(cause: Error, settings: DecodeSettings): ClientError {
  const details = { reason: "UNSUPPORTED_BATCH", cause } as const;
  if (!(cause instanceof DecodeError) || cause.reason === "missing-decompressor") {
    return new ClientError(cause.message, details);
  }
  if (cause.reason !== "limit" && cause.reason !== "limit-memory") {
    const advice = ADVICE.skipRecords;
    return new ClientError(cause.message, { reason: "CORRUPT_BATCH", advice, cause });
  }
  // Only a limit that can be configured is `expected`.
  if (cause.expected === "") return new ClientError(cause.message, details);
  const maxBytes = getMaxDecodedBytes(settings);
  const problem = `decoding its next batch takes more than ${maxBytes} bytes`;
  return new ClientError(problem, { ...details, advice: ADVICE.batchSize });
}
