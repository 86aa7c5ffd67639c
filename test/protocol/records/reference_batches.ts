// Reference batches, and helpers to modify them and to catch errors.

import { crc32, crc32c } from "../../../codec/protocol/records/crc32.ts";
import { type Batch, readBatches } from "../../../codec/protocol/records/mod.ts";
import { concat } from "../../support/bytes.ts";
import { fromHex } from "../../support/hex.ts";

/** A minimal metadata log segment (the first two batches) and snapshot (the other three). */
export const referenceBatches = {
  leaderChange: fromHex(
    "00000000000000000000004f00000002021154eaf90020000000000000018bcfe568000000018bcfe568" +
      "00ffffffffffffffffffffffffffff000000013a00000008000000022600000000000102000000010002" +
      "00000001000000",
  ),
  twoRecords: fromHex(
    "0000000000000001000000a100000002026e5894850000000000010000018bcfe568000000018bcfe568" +
      "00ffffffffffffffffffffffffffff00000002c60100000001b801010003000000010000010203040506" +
      "0708090a0b0c0d0e0f0000000000000007020a504c41494e544558540268238400000001037231010002" +
      "001102101112131415161718191a1b1c1d1e1f020e0e63616e6172792d62726f6b657200140000020108" +
      "0114000000",
  ),
  snapshotHeader: fromHex(
    "00000000000000000000005700000002021bc065600020000000010000018bcfe568000000018bcfe568" +
      "00ffffffffffffffffffffffffffff000000022a00000008000000031600000000018bcfe5680000001e" +
      "00000208000000050a000000010000",
  ),
  snapshotData: fromHex(
    "0000000000000001000000960000000202cddc1a000000000000000000018bcfe568000000018bcfe568" +
      "00ffffffffffffffffffffffffffff00000001c60100000001b801010003000000010000010203040506" +
      "0708090a0b0c0d0e0f0000000000000007020a504c41494e544558540268238400000001037231010002" +
      "001102101112131415161718191a1b1c1d1e1f020e0e63616e6172792d62726f6b657200",
  ),
  snapshotFooter: fromHex(
    "00000000000000020000003f00000002028f6608e60020000000000000018bcfe568000000018bcfe568" +
      "00ffffffffffffffffffffffffffff000000011a00000008000000040600000000",
  ),
};

/** A message set of magic 1: b0, b1 and b2 at offsets 100 to 102, with inner offsets 0 to 2. */
export const V1_GZIP = fromHex(
  "000000000000006600000067c592f9d701010000018bcfe56802ffffffff000000511f8b0800000000000203636080" +
    "03a928963651462083b1fbfcd30c900853b601884c3280aa00494a853d4ad90457c50856650856650855c50452e57c" +
    "d2391aae8a09acca08acca08002362dcb472000000",
);

/** Returns a copy with `hex` written at `offset`. */
export function patch(bytes: Uint8Array, offset: number, hex: string): Uint8Array {
  const copy = bytes.slice();
  copy.set(fromHex(hex), offset);
  return copy;
}

/** Returns a copy with a valid checksum. */
export function withChecksum(batch: Uint8Array): Uint8Array {
  const copy = batch.slice();
  const view = new DataView(copy.buffer);
  if (copy[16] === 2) view.setUint32(17, crc32c(copy, 21));
  else view.setUint32(12, crc32(copy, 16));
  return copy;
}

/** Returns a copy of a magic 2 batch with another block, and a valid length and checksum. */
export function withBlock(batch: Uint8Array, count: number, hex: string): Uint8Array {
  const copy = concat(batch.subarray(0, 61), fromHex(hex));
  const view = new DataView(copy.buffer);
  view.setInt32(8, copy.length - 12);
  view.setInt32(57, count);
  return withChecksum(copy);
}

/** Returns the only batch in `bytes`. */
export function readSingleBatch(bytes: Uint8Array): Batch {
  const [batch, ...others] = readBatches(bytes);
  if (batch === undefined || others.length > 0) throw new Error("Expected exactly one batch");
  return batch;
}

/** Returns the result of `run` or the error that it throws. */
export function outcome(run: () => unknown): unknown {
  try {
    return run();
  } catch (error) {
    return error;
  }
}

/** Returns the value of a promise or its rejection reason. */
export async function settled(promise: Promise<unknown>): Promise<unknown> {
  try {
    return await promise;
  } catch (error) {
    return error;
  }
}
