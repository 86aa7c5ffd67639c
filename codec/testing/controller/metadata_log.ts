import type { RecordInit } from "../../protocol/records/batch.ts";
import { encodePlainBatch } from "../../protocol/records/encode_batch.ts";
import { readMetadataFrame } from "../../protocol/records/metadata_record.ts";
import { readBatches } from "../../protocol/records/read_batches.ts";
import { readRecords } from "../../protocol/records/read_records.ts";
import { PartitionLog } from "../log/partition_log.ts";

/** Beyond this size, the older half of the log is deleted, as if it were in a snapshot. */
const MAX_LOG_BYTES = 32 << 20;

/** A metadata record's offset, type, version and encoded body. */
export type LoggedRecord = ReturnType<typeof readMetadataFrame> & { readonly offset: bigint };

interface EpochEnd {
  readonly epoch: number;
  readonly endOffset: bigint;
}

/** The `__cluster_metadata` partition and its leader epochs. */
export class MetadataLog {
  readonly log: PartitionLog;

  constructor(onChange: () => void) {
    this.log = new PartitionLog(onChange);
  }

  /** The epoch of the last batch, or 0 if the log is empty. */
  get leaderEpoch(): number {
    return this.log.findEpochEnd(Infinity)?.epoch ?? 0;
  }

  appendControlBatch(records: readonly RecordInit[], epoch: number): void {
    this.#appendBatch(encodePlainBatch({ isControl: true, records }), epoch);
  }

  /** Appends record values as one batch and returns them as they were stored. */
  append(values: readonly Uint8Array[], timestamp: bigint): LoggedRecord[] {
    if (values.length === 0) return [];
    const { batches, sizeBytes } = this.log;
    if (sizeBytes > MAX_LOG_BYTES) this.log.deleteBefore(batches[batches.length >> 1]!.baseOffset);
    const records = values.map((value) => ({ timestamp, value }));
    return this.#appendBatch(encodePlainBatch({ records }), this.leaderEpoch);
  }

  /** Copies an existing log into this empty one and returns its metadata records. */
  load(segment: Uint8Array): LoggedRecord[] {
    return [...readBatches(segment)].flatMap(({ bytes, baseOffset, partitionLeaderEpoch }) => {
      const { endOffset } = this.log;
      if (baseOffset !== endOffset) {
        throw new RangeError(
          `Cannot load the metadata log: expected a batch at offset ${endOffset}, found ${baseOffset}.`,
        );
      }
      return this.#appendBatch(bytes, partitionLeaderEpoch);
    });
  }

  /** Returns the latest epoch up to `epoch` and its end offset, to detect a diverging replica. */
  findEpochEnd(epoch: number): EpochEnd {
    return this.log.findEpochEnd(epoch) ?? { epoch: 0, endOffset: this.log.startOffset };
  }

  #appendBatch(bytes: Uint8Array, epoch: number): LoggedRecord[] {
    const baseOffset = this.log.append(bytes, epoch);
    return [...readBatches(this.log.read(baseOffset))]
      .flatMap((batch) => batch.isControl ? [] : readRecords(batch))
      .map(({ offset, value }) => ({ offset, ...readMetadataFrame(value ?? new Uint8Array(0)) }));
  }
}
