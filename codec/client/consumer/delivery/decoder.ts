import type { OpenBatchOptions } from "../../../protocol/records/options.ts";
import type { ConsumerSettings } from "../options.ts";
import type { AssignedPartition } from "../partition.ts";
import { getBatchOptions } from "../shared/batch_limits.ts";

/** Decodes the buffered batches as far as memory allows, as decompression can multiply their size. */
export class Decoder {
  readonly #settings: ConsumerSettings;
  readonly #options: OpenBatchOptions;
  /** Loops decode one at a time, because the size of a batch is known only afterwards. */
  #decoding: Promise<void> | undefined;

  constructor(settings: ConsumerSettings) {
    this.#settings = settings;
    this.#options = getBatchOptions(settings);
  }

  /** Decodes more batches if fewer than `count` records are decoded. Returns whether it did. */
  async decode(partition: AssignedPartition, count: number): Promise<boolean> {
    const { buffer, origin, stopOffset: endOffset, memory } = partition;
    if (!buffer?.hasBatches || buffer.decodedCount >= count) return false;
    while (this.#decoding) await this.#decoding;
    const { maxPollRecords, maxPartitionFetchBytes } = this.#settings;
    const maxBytes = Math.min(maxPartitionFetchBytes, memory.decodableBytes);
    if (maxBytes === 0) return false;
    const limits = { count: Math.max(count, maxPollRecords), maxBytes, endOffset };
    await (this.#decoding = buffer.decode(origin, limits, this.#options));
    this.#decoding = undefined;
    return true;
  }
}
