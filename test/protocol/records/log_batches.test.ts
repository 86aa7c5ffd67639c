// Compares real broker logs, line by line, with the output of kafka-dump-log.

import { describe, expect, it } from "vitest";
import {
  type Batch,
  encodePlainBatch,
  type LogRecord,
  openBatch,
  readBatches,
  readRecords,
} from "kafka-wire/records";
import { toHex } from "../../support/hex.ts";
import { decompressors } from "./decompressors.ts";
import { dumpLines, logFile } from "./files.ts";

/** The batch and record counts. For the logs in `texts`, the dump has raw keys and values. */
const texts: Record<string, [batches: number, records: number]> = {
  "orders-none-0/00000000000000000000.log": [3, 120],
  "orders-gzip-0/00000000000000000000.log": [3, 120],
  "orders-snappy-0/00000000000000000000.log": [3, 120],
  "orders-lz4-0/00000000000000000000.log": [3, 120],
  "orders-zstd-0/00000000000000000000.log": [3, 120],
  "payments-0/00000000000000000000.log": [6, 9],
  "payments-1/00000000000000000000.log": [6, 9],
};
const others: Record<string, [batches: number, records: number]> = {
  "__cluster_metadata-0/00000000000000000415.log": [40, 40],
  "__cluster_metadata-0/00000000000000000441-0000000001.checkpoint": [3, 71],
  "__cluster_metadata-0/00000000000000000455.log": [21, 21],
  "__consumer_offsets-1/00000000000000000000.log": [30, 74],
  "__share_group_state-0/00000000000000000000.log": [3, 3],
  "__transaction_state-2/00000000000000000000.log": [15, 15],
  "single/__cluster_metadata-0/00000000000000000000-0000000000.checkpoint": [3, 12],
  "single/__cluster_metadata-0/00000000000000000000.log": [3351, 3400],
};
const logs = { ...texts, ...others };

describe("readBatches() and openBatch() match kafka-dump-log for", () => {
  for (const [name, counts] of Object.entries(logs)) {
    it(name, async () => {
      const isText = name in texts;
      const ours: string[] = [];
      const batches = readBatches(await logFile(name));
      for (const batch of batches) {
        const records = await openBatch(batch, { decompressors });
        ours.push(batchLine(batch), ...records.map((record) => recordLine(record, batch, isText)));
      }
      const theirs = (await dumpLines(name)).filter((line) => /^baseOffset|^\|/.test(line))
        .map((line) => isText && !/ endTxnMarker: /.test(line) ? line : shortened(line));
      expect(ours).toEqual(theirs);
      expect(batches.partial).toBe(0);
      expect([...batches].length).toBe(counts[0]);
      expect(ours.length).toBe(counts[0] + counts[1]);
    });
  }
});

describe("encodePlainBatch() reproduces the broker's bytes for", () => {
  for (const name of Object.keys(logs)) {
    it(name, async () => {
      const batches = [...readBatches(await logFile(name))].filter(({ codec }) => codec === "none");
      const different = batches.filter((batch) =>
        toHex(encodePlainBatch({ ...batch, records: readRecords(batch) })) !== toHex(batch.bytes)
      );
      expect(different.map(batchLine)).toEqual([]);
      expect(batches.length).toBe(/gzip|snappy|lz4|zstd/.test(name) ? 0 : logs[name]![0]);
    });
  }
});

describe("openBatch() returns the header values that the producer sent in", () => {
  for (const codec of ["none", "gzip", "snappy", "lz4", "zstd"]) {
    it(codec, async () => {
      const log = await logFile(`orders-${codec}-0/00000000000000000000.log`);
      const found: string[] = [];
      for (const batch of readBatches(log)) {
        for (const { headers } of await openBatch(batch, { decompressors })) {
          found.push(
            headers.map(({ key, value }) => `${key}=${value && utf8.decode(value)}`).join(),
          );
        }
      }
      // Every fourth of the 40 records has headers.
      const sent = Array.from(
        { length: 40 },
        (_, i) => i % 4 === 0 ? `trace=t${i},empty=null` : "",
      );
      expect(found).toEqual([...sent, ...sent, ...sent]);
    });
  }
});

const utf8 = new TextDecoder();

const CONTROL_TYPES = [
  "ABORT",
  "COMMIT",
  "LeaderChange",
  "SnapshotHeader",
  "SnapshotFooter",
  "KRaftVersion",
  "KRaftVoters",
];

/** Removes the key and value that the tool decoded, except for a control record's type. */
function shortened(line: string): string {
  return line.replace(
    /( headerKeys: \[[^\]]*\])(?: endTxnMarker:)? ?(\w*).*/,
    (_, prefix, word) => {
      const type = CONTROL_TYPES.indexOf(word);
      return type < 0 ? prefix : `${prefix} control ${type}`;
    },
  );
}

/** Formats a batch as kafka-dump-log does. */
function batchLine(batch: Batch): string {
  const { deleteHorizonMs, lastOffset, baseOffset, baseSequence } = batch;
  const horizon = deleteHorizonMs === null
    ? "OptionalLong.empty"
    : `OptionalLong[${deleteHorizonMs}]`;
  const last = baseSequence < 0 ? -1 : baseSequence + Number(lastOffset - baseOffset);
  return `baseOffset: ${baseOffset} lastOffset: ${lastOffset} count: ${batch.count} ` +
    `baseSequence: ${baseSequence} lastSequence: ${last} producerId: ${batch.producerId} ` +
    `producerEpoch: ${batch.producerEpoch} partitionLeaderEpoch: ${batch.partitionLeaderEpoch} ` +
    `isTransactional: ${batch.isTransactional} isControl: ${batch.isControl} ` +
    `deleteHorizonMs: ${horizon} position: ${batch.offset} ` +
    `${timeName(batch)}: ${batch.maxTimestamp} size: ${batch.bytes.length} magic: ${batch.magic} ` +
    `compresscodec: ${batch.codec} crc: ${batch.crc} isvalid: ${batch.crcValid}`;
}

function timeName({ timestampType }: Batch): string {
  return timestampType === "create" ? "CreateTime" : "LogAppendTime";
}

function recordLine(record: LogRecord, batch: Batch, isText: boolean): string {
  const { key, value, headers } = record;
  return `| offset: ${record.offset} ${timeName(batch)}: ${record.timestamp} ` +
    `keySize: ${key?.length ?? -1} valueSize: ${value?.length ?? -1} ` +
    `sequence: ${record.sequence} headerKeys: [${headers.map((header) => header.key)}]` +
    (batch.isControl ? ` control ${record.key![3]}` : isText ? toText(record) : "");
}

function toText({ key, value }: LogRecord): string {
  const text = (bytes: Uint8Array) => new TextDecoder().decode(bytes);
  return (key === null ? "" : ` key: ${text(key)}`) +
    (value === null ? "" : ` payload: ${text(value)}`);
}
