// Writes and reads record batches, and passes them on.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import {
  type Batch,
  encodeBatch,
  openBatch,
  readBatches,
  readFetchedBatches,
  readFetchedRecords,
  rewriteBatch,
} from "kafka-wire/records";
import {
  BASE_TIMESTAMP,
  BATCH_SHAPES,
  type BatchShape,
  type CodecCase,
  createRecords,
  type SampleRecord,
} from "./data.ts";
import { kafkajs, kafkaTs, kafkatsClient, lz4, platformatic, snappy } from "./peers/mod.ts";

const CODECS = ["none", "lz4", "snappy", "gzip"] as const;
type Codec = typeof CODECS[number];

const CODEC_IDS: Record<Codec, number> = { none: 0, gzip: 1, snappy: 2, lz4: 3 };

// kafkajs and @kafkats/client need other packages for lz4 and snappy. The latter would find these
// packages itself, but call their asynchronous functions, which take more CPU time.
registerCodec("lz4", lz4.compressFrameSync, lz4.decompressFrameSync);
registerCodec("snappy", snappy.compressSync, (bytes) => snappy.uncompressSync(bytes) as Buffer);

const SMALL = { name: "10 × 100 B", count: 10, valueBytes: 100 };
const LARGE = { name: "1,000 × 1 kB", count: 1_000, valueBytes: 1_000 };
const PRODUCER = { producerId: 7n, producerEpoch: 0, baseSequence: 0 };

export const BATCH_CASES: CodecCase[] = [
  ...BATCH_SHAPES.flatMap((shape) => CODECS.map((codec) => createWriteCase(shape, codec))),
  // Of the peers, only @kafkats/client can verify checksums.
  ...BATCH_SHAPES.flatMap((shape) => [
    createReadCase(shape, "none", "checksums on", {
      "kafka-wire": readWithKafkaWire(),
      "@kafkats/client": readWithKafkatsClient({ verifyCrc: true }),
    }),
    ...CODECS.map((codec) =>
      createReadCase(shape, codec, "checksums off", {
        "kafka-wire": readWithKafkaWire({ crc: "skip" }),
        "@platformatic/kafka": readWithPlatformatic,
        "kafkajs": readWithKafkajs(),
        "@kafkats/client": readWithKafkatsClient({ verifyCrc: false }),
        "kafka-ts": readWithKafkaTs(),
      })
    ),
  ]),
];

/** No peer passes a batch on unopened, so these compare kafka-wire's own ways to do it. */
export const PASS_ON_CASES: CodecCase[] = [
  ...[SMALL, LARGE].flatMap((shape) => [
    createPassOnCase("rewriteBatch", shape, "lz4", {
      "kafka-wire": rewrite,
      "opening and encoding": async (bytes) => {
        const batch = readBatch(bytes);
        return encodeBatch({ ...batch, ...PRODUCER, records: await openBatch(batch) });
      },
    }),
    createPassOnCase("readFetchedBatches", shape, "lz4", {
      "kafka-wire": (records) => [...readFetchedBatches({ records }, 0n)][0]!.bytes,
      "opening and encoding": async (bytes) => {
        const records = [];
        for await (const record of readFetchedRecords({ records: bytes }, 0n)) records.push(record);
        return encodeBatch({ codec: "lz4", records });
      },
    }),
  ]),
  createPassOnCase("rewriteBatch", LARGE, "none", {
    "kafka-wire": rewrite,
    "a copy and a checksum": (bytes) => readBatch(new Uint8Array(bytes)).bytes,
  }),
];

/** A record as any of the libraries returns it. */
interface ReadRecord {
  readonly key: Uint8Array | string | null;
  readonly value: Uint8Array | string | null;
}

type Write = () => platformatic.Writer | Uint8Array | Promise<Uint8Array>;
type Read = (bytes: Buffer) => readonly ReadRecord[] | Promise<readonly ReadRecord[]>;
type PassOn = (bytes: Uint8Array) => Uint8Array | Promise<Uint8Array>;
type Transform = (bytes: Buffer) => Buffer;

function registerCodec(codec: Codec, compress: Transform, decompress: Transform): void {
  kafkajs("protocol/message/compression").Codecs[CODEC_IDS[codec]] = () => ({
    compress: (encoder: { buffer: Buffer }) => compress(encoder.buffer),
    decompress,
  });
  kafkatsClient.compressionCodecs.register(CODEC_IDS[codec], {
    compress: (bytes) => Promise.resolve(compress(bytes)),
    decompress: (bytes) => Promise.resolve(decompress(bytes)),
  });
}

function createWriteCase(shape: BatchShape, codec: Codec): CodecCase {
  const verify = (prepare: (records: SampleRecord[]) => Write) => async () => {
    const records = createRecords(shape);
    const run = prepare(records);
    const written = await run();
    const bytes = written instanceof platformatic.Writer ? written.buffer : Buffer.from(written);
    assert.deepEqual([...readBatches(bytes)].map((batch) => batch.codec), [codec]);
    assertSameRecords(await readWithPlatformatic(bytes), records);
    return run;
  };
  return {
    name: `write ${shape.name}, ${codec}`,
    units: shape.count,
    setups: {
      "kafka-wire": verify((records) => () => encodeBatch({ codec, records })),
      "@platformatic/kafka": verify((records) => () => writeWithPlatformatic(records, codec)),
      "kafkajs": verify((records) => writeWithKafkajs(records, codec)),
      "@kafkats/client": verify((records) => writeWithKafkatsClient(records, codec)),
      ...codec === "none" && { "kafka-ts": verify(writeWithKafkaTs) },
    },
  };
}

function createReadCase(
  shape: BatchShape,
  codec: Codec,
  title: string,
  readers: Record<string, Read>,
): CodecCase {
  const verify = (read: Read) => async () => {
    const records = createRecords(shape);
    const bytes = writeWithPlatformatic(records, codec).buffer;
    assertSameRecords(await read(bytes), records);
    return () => read(bytes);
  };
  return {
    name: `read ${shape.name}, ${codec}, ${title}`,
    units: shape.count,
    setups: Object.fromEntries(Object.entries(readers).map(([name, read]) => [name, verify(read)])),
  };
}

function createPassOnCase(
  title: string,
  shape: BatchShape,
  codec: Codec,
  ways: Record<string, PassOn>,
): CodecCase {
  const verify = (passOn: PassOn) => async () => {
    const records = createRecords(shape);
    const bytes = await encodeBatch({ codec, records });
    assertSameRecords(await openBatch(readBatch(await passOn(bytes))), records);
    return () => passOn(bytes);
  };
  return {
    name: `pass on ${shape.name}, ${codec}, ${title}`,
    units: shape.count,
    setups: Object.fromEntries(Object.entries(ways).map(([name, way]) => [name, verify(way)])),
  };
}

function readBatch(bytes: Uint8Array): Batch {
  const [batch] = readBatches(bytes);
  return batch!;
}

function rewrite(bytes: Uint8Array): Uint8Array {
  return rewriteBatch(readBatch(bytes), PRODUCER);
}

/** Throws unless the keys and values are the expected ones. */
function assertSameRecords(found: readonly ReadRecord[], expected: SampleRecord[]): void {
  const format = ({ key, value }: ReadRecord) => `${Buffer.from(key!)}: ${Buffer.from(value!)}`;
  assert.deepEqual(found.map(format), expected.map(format));
}

function readWithKafkaWire(options?: { crc: "skip" }): Read {
  return (bytes) => {
    const [batch] = readBatches(bytes, options);
    return openBatch(batch!);
  };
}

function writeWithPlatformatic(records: SampleRecord[], compression: Codec): platformatic.Writer {
  const messages = records as platformatic.MessageRecord[]; // Their topics are not needed here.
  return platformatic.createRecordsBatch(messages, { compression });
}

function readWithPlatformatic(bytes: Buffer): ReadRecord[] {
  return platformatic.readRecordsBatch(platformatic.Reader.from(bytes)).records;
}

function writeWithKafkajs(records: SampleRecord[], codec: Codec): Write {
  const { RecordBatch } = kafkajs("protocol/recordBatch/v0");
  const Record = kafkajs("protocol/recordBatch/record/v0");
  const inputs = records.map(({ key, value }, i) => (
    { key, value, offsetDelta: i, timestampDelta: 0 }
  ));
  return async () => {
    const batch = await RecordBatch({
      compression: CODEC_IDS[codec],
      firstTimestamp: BASE_TIMESTAMP,
      maxTimestamp: BASE_TIMESTAMP,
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

/** kafka-ts accepts and returns only strings, so its times include the conversion. */
function writeWithKafkaTs(records: SampleRecord[]): Write {
  const { createBatch } = kafkaTs("api/produce/common");
  const batch = {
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
      timestampDelta: 0n,
      offsetDelta: i,
      key: `${key}`,
      value: `${value}`,
      headers: [],
    })),
  };
  return () => createBatch(batch).value();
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

/** Its first step computes the deltas of offsets and timestamps, as `encodeBatch` has to. */
function writeWithKafkatsClient(records: SampleRecord[], codec: Codec): Write {
  const { createRecordBatch, encodeRecordBatch } = kafkatsClient;
  const options = { compression: CODEC_IDS[codec] };
  return () => encodeRecordBatch(createRecordBatch(records, 0n, records[0]!.timestamp), options);
}

/** Reads as its consumer does, where `verifyCrc` is the option `checkCrcs`. */
function readWithKafkatsClient({ verifyCrc }: { verifyCrc: boolean }): Read {
  const options = { assumeSequentialOffsets: true, verifyCrc };
  return async (bytes) =>
    (await kafkatsClient.decodeRecordBatchFrom(new kafkatsClient.Decoder(bytes), options)).records;
}
