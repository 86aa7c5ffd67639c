// Frames and byte helpers shared by the frame tests.

import { fromHex } from "../../support/hex.ts";

/** A DescribeCluster v1 request. */
export const REQUEST = fromHex("00000010003c0001000000070002636400000100");
/** A DescribeCluster v1 response with one broker. */
export const RESPONSE = fromHex(
  "00000027000000070000000000000000010263000000010200000001026800002384037231008000000000",
);
/** A Metadata v1 request for all topics. */
export const METADATA = fromHex("0000000e0003000100000007ffffffffffff");
/** An ApiVersions v0 response with the error UNSUPPORTED_VERSION. */
export const UNSUPPORTED = fromHex("0000001000000001002300000001001200000004");

/** Returns a frame with `size` bytes after its prefix, in which adjacent bytes differ. */
export function createFrame(size: number): Uint8Array<ArrayBuffer> {
  const frame = new Uint8Array(4 + size);
  for (let i = 4; i < frame.length; i++) frame[i] = i;
  new DataView(frame.buffer).setInt32(0, size);
  return frame;
}

/** Returns a size prefix. */
export function createPrefix(size: number): Uint8Array<ArrayBuffer> {
  const prefix = new Uint8Array(4);
  new DataView(prefix.buffer).setInt32(0, size);
  return prefix;
}
