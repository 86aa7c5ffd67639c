// The two frames that the sample texts contain, and helpers to compare what readText() returns.

import { readText } from "../../../codec/capture/text/read_text.ts";
import { DecodeError } from "../../../codec/protocol/wire/mod.ts";
import { fromHex, toHex } from "../../support/hex.ts";

/** An ApiVersions v5 request of the Java client, from `startup-stream-37.txt`. */
export const REQUEST: Uint8Array = fromHex(
  "0000002a 0012 0005 0000000d 0001 31 00 12 6170616368652d6b61666b612d6a617661 06 342e342e30 00 ffffffff 00",
);

/** The response of a broker that does not support version 5. */
export const RESPONSE: Uint8Array = fromHex("0000000a 0000000d 0023 00000000");

const NAMES = { [toHex(REQUEST)]: "request", [toHex(RESPONSE)]: "response" };

/** Returns the detected format, followed by the side and the name or hex digits of each chunk. */
export function describeText(text: string): readonly string[] {
  const { format, chunks } = readText(text);
  return [
    format,
    ...chunks.map(({ side, bytes }) => `${side}: ${NAMES[toHex(bytes)] ?? toHex(bytes)}`),
  ];
}

/** Returns the `problem` of the error that `readText` throws. */
export function getProblem(text: string): string {
  try {
    readText(text);
  } catch (error) {
    if (error instanceof DecodeError) return error.problem;
    throw error;
  }
  throw new Error("Expected readText() to throw");
}

/** Returns everything that `readText` says about a text. */
export function collectMessages(text: string): string {
  try {
    const { format, notes } = readText(text);
    return [format, ...notes].join("\n");
  } catch (error) {
    return String(error);
  }
}
