// Browsers have no `Buffer`, so they decode all text with `TextDecoder`.

import { Buffer } from "node:buffer";
import { describe, expect, it } from "vitest";
import { Reader } from "kafka-wire/runtime";
import { findRangeDecoder } from "../../../codec/platform/utf8.ts";
import type { DecodeText } from "../../../codec/protocol/wire/text.ts";

const VALID = ["é", "\ufeff", "\ufffd", "\u{1f431}", "\0"];
const INVALID = ["80", "c080", "eda080", "f4908080", "e282"];
const PADDING = [0, 25, 26, 27, 63, 64, 65, 120].map((length) => "x".repeat(length));

/** Loads a copy of the module, which looks for `Buffer` when it first needs it. */
async function loadDecoder(hasBuffer: boolean): Promise<(bytes: Buffer) => string | undefined> {
  const url = new URL(`../../../codec/protocol/wire/text.ts?${hasBuffer}`, import.meta.url);
  const { decodeText }: { decodeText: DecodeText } = await import(url.href);
  const decode = (bytes: Buffer) =>
    decodeText(new Reader(Uint8Array.of(0xff, ...bytes, 0xff)), 1, bytes.length);
  const property = Object.getOwnPropertyDescriptor(globalThis, "Buffer")!;
  if (!hasBuffer) Reflect.deleteProperty(globalThis, "Buffer");
  try {
    expect(findRangeDecoder() !== null).toBe(hasBuffer);
    decode(Buffer.from("é"));
  } finally {
    Object.defineProperty(globalThis, "Buffer", property);
  }
  return decode;
}

describe("A string is decoded strictly, and keeps U+FEFF and U+FFFD", () => {
  for (const hasBuffer of [true, false]) {
    it(hasBuffer ? "with Buffer" : "without Buffer", async () => {
      const decode = await loadDecoder(hasBuffer);
      for (const padding of PADDING) {
        for (const text of ["", ...VALID]) {
          expect(decode(Buffer.from(text + padding))).toBe(text + padding);
        }
        for (const hex of INVALID) {
          const bytes = Buffer.concat([Buffer.from(padding), Buffer.from(hex, "hex")]);
          expect(decode(bytes)).toBeUndefined();
        }
      }
    });
  }
});
