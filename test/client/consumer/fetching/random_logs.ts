// Random logs with compaction, transactions and all message formats, of which one batch may be
// damaged. Every checksum is right, so only the parser of records can notice the damage.

import { encodePlainBatch, type OpenBatchOptions } from "kafka-wire/records";
import { V2_HEADER_SIZE } from "../../../../codec/protocol/records/layout.ts";
import { withChecksum } from "../../../protocol/records/reference_batches.ts";
import { concat } from "../../../support/bytes.ts";
import { encodeLegacyMessage } from "../../../support/legacy_message.ts";
import { range } from "../../../support/lists.ts";
import type { Random } from "../../../support/random.ts";

/** A compressed batch has only the attribute of lz4, so that its records are easy to damage. */
export const OPTIONS: OpenBatchOptions = {
  decompressors: { lz4: (block) => block.slice() },
  replaceInvalidUtf8: true,
};

const LZ4 = 3;
const PRODUCER_ID = 7n;

export interface RandomLog {
  readonly batches: readonly { readonly bytes: Uint8Array; readonly lastOffset: bigint }[];
  readonly abortedTransactions: readonly { producerId: bigint; firstOffset: bigint }[];
  readonly endOffset: bigint;
}

export function createLog(random: Random, isDamaged: boolean): RandomLog {
  const batches: RandomLog["batches"][number][] = [];
  const abortedTransactions: RandomLog["abortedTransactions"][number][] = [];
  const batchCount = 1 + random.below(6);
  const damagedIndex = isDamaged ? random.below(batchCount) : -1;
  let endOffset = random.one([0n, 1n << 40n]);
  const append = (bytes: Uint8Array, lastOffset: bigint) => {
    batches.push({ bytes: withChecksum(bytes), lastOffset });
    endOffset = lastOffset + 1n;
  };
  for (const i of range(batchCount)) {
    const maxGap = random.one([1, 1, 4]);
    const skip = () => BigInt(random.below(maxGap));
    const baseOffset = endOffset + skip();
    let offset = baseOffset - 1n;
    const offsets = range(random.one([1, 1, 3, 12])).map(() => offset += 1n + skip());
    const kind = random.one(["plain", "plain", "committed", "aborted", "emptied", "legacy"]);
    const isTransactional = kind === "committed" || kind === "aborted";
    const producer = isTransactional && { isTransactional, producerId: PRODUCER_ID };
    const lastOffset = kind === "legacy" ? offset : offset + skip();
    const bytes = kind === "legacy" ? encodeLegacy(random, offsets) : encodePlainBatch({
      baseOffset,
      lastOffset,
      timestampType: random.one(["create", "logAppend"] as const),
      maxTimestamp: 1_000n,
      records: kind === "emptied" ? [] : offsets.map((it) => createRecord(random, it)),
      ...producer,
    });
    if (kind !== "legacy" && random.chance(50)) bytes[22]! |= LZ4;
    if (i === damagedIndex) damage(random, bytes);
    append(bytes, lastOffset);
    if (!isTransactional) continue;
    if (kind === "aborted") {
      abortedTransactions.push({ producerId: PRODUCER_ID, firstOffset: baseOffset });
    }
    const key = Uint8Array.of(0, 0, 0, kind === "aborted" ? 0 : 1);
    const records = [{ timestamp: 0n, key, value: new Uint8Array(6) }];
    const marker = { baseOffset: endOffset, isControl: true, records, ...producer };
    append(encodePlainBatch(marker), endOffset);
  }
  return { batches, abortedTransactions, endOffset };
}

function createRecord(random: Random, offset: bigint) {
  const createBytes = () => random.chance(20) ? null : random.bytes(random.one([0, 1, 5, 80]));
  const headers = range(random.one([0, 0, 2])).map((i) => ({ key: `h${i}`, value: createBytes() }));
  const timestamp = BigInt(random.below(1_000));
  return { offset, timestamp, key: createBytes(), value: createBytes(), headers };
}

/** Returns one message, or a wrapper of several. Its inner offsets are relative in magic 1. */
function encodeLegacy(random: Random, offsets: readonly bigint[]): Uint8Array {
  const magic = random.one([0, 1] as const);
  const encode = (offset: bigint) => encodeLegacyMessage(magic, random.bytes(5), { offset });
  if (offsets.length === 1) return encode(offsets[0]!);
  const messages = offsets.map((it) => encode(magic === 0 ? it : it - offsets[0]!));
  const wrapper = encodeLegacyMessage(magic, concat(...messages), { offset: offsets.at(-1)! });
  wrapper[17]! |= LZ4;
  return wrapper;
}

/** Changes a few bytes of a batch's records, or its count of records. */
function damage(random: Random, bytes: Uint8Array): void {
  const isLegacy = bytes[16]! < 2;
  const start = isLegacy ? 26 : V2_HEADER_SIZE;
  if (!isLegacy && (bytes.length === start || random.chance(15))) {
    bytes[start - 1] = Math.max(bytes[start - 1]! + random.one([-1, 1, 100]), 0);
    return;
  }
  for (const _ of range(random.one([1, 1, 3]))) {
    const value = random.below(random.one([8, 32, 256]));
    bytes[start + random.below(bytes.length - start)] = value;
  }
}
