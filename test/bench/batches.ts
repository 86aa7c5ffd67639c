// Writes and reads record batches.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import process from "node:process";
import { encodeBatch, openBatch, type OpenBatchOptions, readBatches } from "kafka-wire/records";
import {
  BASE_TIMESTAMP,
  BATCH_SHAPES,
  type BatchShape,
  createRecords,
  type SampleRecord,
} from "./data.ts";
import { kafkajs, kafkaTs, platformatic } from "./peers/mod.ts";
import type { Case, Setup, Suite } from "./suite.ts";

const CODECS = ["none", "lz4", "snappy", "gzip"] as const;
type Codec = typeof CODECS[number];

const KAFKAJS_CODECS: Partial<Record<Codec, number>> = { none: 0, gzip: 1 };
const NEEDS_PLUGIN = "needs another package for lz4 and snappy";

export const batches: Suite = {
  title: "Record batches",
  description: `CPU time per record. The values are JSON
    text. All libraries read the same bytes, which @platformatic/kafka wrote. **The peers never verify
    checksums.** kafka-wire does by default, so it has a row for each setting. The _portable_ rows
    verify checksums without WebAssembly and \`node:zlib\`, as a browser does. kafka-ts
    accepts and returns only strings, so its times include the conversion from and to UTF-8.`,
  cases: [createWriteCase, createReadCase].flatMap((createCase) =>
    BATCH_SHAPES.flatMap((shape) => CODECS.map((codec) => createCase(shape, codec)))
  ),
};

/** A record as any of the libraries returns it. */
interface ReadRecord {
  readonly key: Uint8Array | string | null;
  readonly value: Uint8Array | string | null;
}

type Write = () => Uint8Array | Promise<Uint8Array>;
type Read = (bytes: Buffer) => readonly ReadRecord[] | Promise<readonly ReadRecord[]>;

function createWriteCase(shape: BatchShape, codec: Codec): Case {
  const verify = (prepare: (records: SampleRecord[]) => Write): Setup => async () => {
    const records = createRecords(shape);
    const run = prepare(records);
    const bytes = Buffer.from(await run());
    assert.deepEqual([...readBatches(bytes)].map((batch) => batch.codec), [codec]);
    assertSameRecords(await readWithPlatformatic(bytes), records);
    return { run, bytes: bytes.length };
  };
  return {
    name: `write ${shape.name}, ${codec}`,
    units: shape.count,
    own: { "": verify((records) => () => encodeBatch({ codec, records })) },
    peers: {
      "@platformatic/kafka": verify((records) => () => writeWithPlatformatic(records, codec)),
      "kafkajs": codec in KAFKAJS_CODECS
        ? verify((records) => writeWithKafkajs(records, codec))
        : NEEDS_PLUGIN,
      "kafka-ts": codec === "none" ? verify(writeWithKafkaTs) : "does not write compressed batches",
    },
  };
}

function createReadCase(shape: BatchShape, codec: Codec): Case {
  const verify = (read: Read): Setup => async () => {
    const records = createRecords(shape);
    const bytes = writeWithPlatformatic(records, codec);
    assertSameRecords(await read(bytes), records);
    return { run: () => read(bytes) };
  };
  const portable: Setup = (context) => {
    Object.assign(process, { getBuiltinModule: undefined }); // This contender has its own process.
    return verify(readWithKafkaWire())(context);
  };
  // The runtime helps with checksums and gzip, which matter most for large records.
  const showsPortable = shape === BATCH_SHAPES[1] && (codec === "none" || codec === "gzip");
  return {
    name: `read ${shape.name}, ${codec}`,
    units: shape.count,
    own: {
      ", checksum skipped": verify(readWithKafkaWire({ crc: "skip" })),
      ", checksum verified": verify(readWithKafkaWire()),
      ...showsPortable && { ", portable": portable },
    },
    peers: {
      "@platformatic/kafka": verify(readWithPlatformatic),
      "kafkajs": codec in KAFKAJS_CODECS ? verify(readWithKafkajs()) : NEEDS_PLUGIN,
      "kafka-ts": verify(readWithKafkaTs()),
    },
  };
}

/** Throws unless the keys and values are the expected ones. */
function assertSameRecords(
  found: readonly ReadRecord[],
  expected: readonly SampleRecord[],
): void {
  const format = ({ key, value }: ReadRecord) => `${Buffer.from(key!)}: ${Buffer.from(value!)}`;
  assert.deepEqual(found.map(format), expected.map(format));
}

function readWithKafkaWire(options?: OpenBatchOptions): Read {
  return (bytes) => {
    const [batch] = readBatches(bytes, options);
    return openBatch(batch!, options);
  };
}

function writeWithPlatformatic(records: SampleRecord[], compression: Codec): Buffer {
  const messages = records as platformatic.MessageRecord[]; // Their topics are not needed here.
  return platformatic.createRecordsBatch(messages, { compression }).buffer;
}

function readWithPlatformatic(bytes: Buffer): ReadRecord[] {
  return platformatic.readRecordsBatch(platformatic.Reader.from(bytes)).records;
}

function writeWithKafkajs(records: SampleRecord[], codec: Codec): Write {
  const { RecordBatch } = kafkajs("protocol/recordBatch/v0");
  const Record = kafkajs("protocol/recordBatch/record/v0");
  const inputs = records.map(({ key, value }, i) => (
    { key, value, offsetDelta: i, timestampDelta: i }
  ));
  return async () => {
    const batch = await RecordBatch({
      compression: KAFKAJS_CODECS[codec],
      firstTimestamp: BASE_TIMESTAMP,
      maxTimestamp: BASE_TIMESTAMP + records.length - 1,
      lastOffsetDelta: records.length - 1,
      records: inputs.map((input) => Record(input)),
    });
    return batch.buffer;
  };
}

function readWithKafkajs(): Read {
  const Decoder = kafkajs("protocol/decoder");
  const decodeBatch = kafkajs("protocol/recordBatch/v0/decoder");
  return async (bytes) => (await decodeBatch(new Decoder(bytes))).records;
}

function writeWithKafkaTs(records: SampleRecord[]): Write {
  const { createBatch } = kafkaTs("api/produce/common");
  const batch = toKafkaTsBatch(records);
  return () => createBatch(batch).value();
}

/** Returns a partition of a Produce request in the form that kafka-ts encodes. */
function toKafkaTsBatch(records: readonly SampleRecord[]): object {
  return {
    index: 0,
    baseOffset: 0n,
    partitionLeaderEpoch: -1,
    attributes: 0,
    lastOffsetDelta: records.length - 1,
    baseTimestamp: records[0]!.timestamp,
    maxTimestamp: records.at(-1)!.timestamp,
    producerId: -1n,
    producerEpoch: -1,
    baseSequence: -1,
    records: records.map(({ key, value }, i) => ({
      attributes: 0,
      timestampDelta: BigInt(i),
      offsetDelta: i,
      key: `${key}`,
      value: `${value}`,
      headers: [],
    })),
  };
}

function readWithKafkaTs(): Read {
  const { Decoder } = kafkaTs("utils/decoder");
  const { decodeRecordBatch, withDecompressions } = kafkaTs("api/fetch/common");
  return async (bytes) => {
    const [batch] = await withDecompressions((pending: unknown[]) =>
      decodeRecordBatch(new Decoder(bytes), bytes.length, pending)
    );
    return batch.records;
  };
}
