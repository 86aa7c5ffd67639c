// Builds record batches with typical defects, and the messages that carry them.

import { encodePlainBatch } from "kafka-wire/records";
import { computeChecksum } from "../../codec/protocol/records/layout.ts";
import { utf8 } from "../support/bytes.ts";

const MAGIC_BYTE = 16;
const CHECKSUM_START = 17;
const ATTRIBUTES_LOW_BYTE = 22;
const Codec = { gzip: 1, zstd: 4 } as const;

/** Returns a valid batch with `count` records. */
export function createBatch(offset = 0, count = 1): Uint8Array {
  const records = Array(count).fill({ timestamp: 0n, value: utf8("amount=110") });
  return encodePlainBatch({ baseOffset: BigInt(offset), records });
}

export function withWrongChecksum(batch: Uint8Array): Uint8Array {
  return batch.with(-4, "9".charCodeAt(0));
}

export function withWrongMagic(batch: Uint8Array): Uint8Array {
  return batch.with(MAGIC_BYTE, 9);
}

/** Returns a batch with the right checksum, which claims to be compressed but is not. */
export function withWrongCodec(batch: Uint8Array, codec: keyof typeof Codec): Uint8Array {
  const copy = batch.with(ATTRIBUTES_LOW_BYTE, Codec[codec]);
  new DataView(copy.buffer).setUint32(CHECKSUM_START, computeChecksum(copy));
  return copy;
}

/** Returns the body of a Fetch v11 response with one `records` field for each partition. */
export function toFetched(...fields: Uint8Array[]): object {
  const partitions = fields.map((records, partitionIndex) => (
    { partitionIndex, highWatermark: 101n, records }
  ));
  return { responses: [{ topic: "orders", partitions }] };
}

/** Returns the body of a Produce v7 request. */
export function toProduced(records: Uint8Array, acks = -1): object {
  const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
  return { acks, timeoutMs: 1_000, topicData };
}
