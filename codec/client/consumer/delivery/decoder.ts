import type { OpenBatchOptions } from "../../../protocol/records/options.ts";
import { type ConsumerSettings, DEFAULT_PARTITION_BYTES } from "../options.ts";
import type { DeliveryPartition } from "../partition_access.ts";
import { getBatchOptions } from "../shared/batch_limits.ts";

/**
 * Decodes the record batches in a partition's buffer when a loop needs records. Decompression can
 * multiply the size of a batch, so it decodes only as many as the `MemoryBudget` allows.
 */
export class Decoder {
  readonly #settings: ConsumerSettings;
  readonly #options: OpenBatchOptions;
  /**
   * The decoding in progress. Only one runs at a time, because the decoded size of a batch is known
   * only afterwards. Several at once could each pass the memory check, and together exceed the
   * limit.
   */
  #decoding: Promise<void> | undefined;

  constructor(settings: ConsumerSettings) {
    this.#settings = settings;
    this.#options = getBatchOptions(settings);
  }

  /**
   * Returns whether fewer than `count` records are decoded, and the partition has a batch and the
   * memory to decode more.
   */
  canDecode({ buffer, memory }: DeliveryPartition, count: number): boolean {
    return !!buffer?.hasBatches && buffer.decodedCount < count && memory.decodableBytes > 0;
  }

  /**
   * Waits until no other loop is decoding, and then decodes more batches if `canDecode` still
   * holds.
   */
  async decode(partition: DeliveryPartition, count: number): Promise<void> {
    while (this.#decoding) await this.#decoding;
    if (!this.canDecode(partition, count)) return;
    const { buffer, seekEpoch, stopOffset: endOffset, memory } = partition;
    const { maxPollRecords, maxPartitionFetchBytes = DEFAULT_PARTITION_BYTES } = this.#settings;
    const maxBytes = Math.min(maxPartitionFetchBytes, memory.decodableBytes);
    const limits = { count: Math.max(count, maxPollRecords), maxBytes, endOffset };
    this.#decoding = buffer!.decode(seekEpoch, limits, this.#options);
    await this.#decoding;
    this.#decoding = undefined;
  }
}
