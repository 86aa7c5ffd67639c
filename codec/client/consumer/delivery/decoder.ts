import type { OpenBatchOptions } from "../../../protocol/records/options.ts";
import type { ConsumerSettings } from "../options.ts";
import type { AssignedPartition } from "../partition.ts";
import { getBatchOptions } from "../shared/batch_limits.ts";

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
