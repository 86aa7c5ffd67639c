import { describe, expect, it } from "vitest";
import { ZERO_UUID } from "kafka-wire/messages";
import { toHex } from "../../support/hex.ts";
import { decodeKitchen, encodeKitchen } from "../../support/synthetic/kitchen.ts";
import { Random } from "../../support/random.ts";
import { MINIMAL } from "./kitchen.ts";
import { errorMessage } from "../../support/codec_errors.ts";

const AT = 30; // The offset of the UUID field in a Kitchen message.

function encodeUuid(id: string): Uint8Array {
  return encodeKitchen({ ...MINIMAL, id }, 0).subarray(AT, AT + 16);
}

function decodeUuid(bytes: Uint8Array): string {
  const body = encodeKitchen(MINIMAL, 0);
  body.set(bytes, AT);
  return decodeKitchen(body, 0).id;
}

/** A reference implementation based on `btoa`. */
function base64url(bytes: Uint8Array): string {
  return btoa(String.fromCharCode(...bytes)).replaceAll("+", "-").replaceAll("/", "_").slice(0, 22);
}

describe("UUIDs", () => {
  it("are represented as unpadded base64url", () => {
    const random = new Random(16);
    for (let i = 0; i < 2000; i++) {
      const bytes = random.bytes(16);
      const text = base64url(bytes);
      expect(decodeUuid(bytes)).toBe(text);
      expect(toHex(encodeUuid(text))).toBe(toHex(bytes));
    }
  });
  it("do not leak the previous message's bytes when they are zero", () => {
    encodeUuid("_____________________w");
    expect(encodeUuid(ZERO_UUID)).toEqual(new Uint8Array(16));
  });
});

const NO_UUIDS: readonly unknown[] = [
  "",
  "A",
  "AAAAAAAAAAAAAAAAAAAAA",
  "AAAAAAAAAAAAAAAAAAAAAAA",
  "AAAAAAAAAAAAAAAAAAAAAA==",
  "AAAAAAAAAAAAAAAAAAAAA=",
  "AAAAAAAAAAAAAAAAAAAAAB", // Unused bits are set.
  "AAAAAAAAAAAAAAAAAAAAAP",
  "+AAAAAAAAAAAAAAAAAAAAA",
  "/AAAAAAAAAAAAAAAAAAAAA",
  " AAAAAAAAAAAAAAAAAAAAA",
  "AAAAAAAAAA\0AAAAAAAAAAA",
  "AAAAAAAAAAéAAAAAAAAAAA",
  "AAAAAAAAAA\u0141AAAAAAAAAAA", // Its low byte is "A".
  "AAAAAAAAAA\ud800AAAAAAAAAAA",
  "00000000-0000-0000-0000-000000000000",
  new Uint8Array(16),
  null,
  undefined,
  0,
  0n,
  {},
  [],
  ["AAAAAAAAAAAAAAAAAAAAAA"],
  new String("AAAAAAAAAAAAAAAAAAAAAA"),
  Symbol("AAAAAAAAAAAAAAAAAAAAAA"),
];

describe("encoding an invalid UUID", () => {
  for (const [i, id] of NO_UUIDS.entries()) {
    it(`rejects sample ${i} (${typeof id})`, () => {
      expect(errorMessage(() => encodeKitchen({ ...MINIMAL, id: id as string }, 0))).toMatch(
        /^Cannot encode Kitchen\.id: expected uuid \(22 characters of base64url, as from toKafkaUuid\), found [a-z A-Z0-9]+$/,
      );
    });
  }
  it("rejects every character outside the base64url alphabet", () => {
    for (let code = 0; code < 256; code++) {
      const letter = String.fromCharCode(code);
      const isDigit = /[A-Za-z0-9_-]/.test(letter);
      for (const at of [0, 1, 2, 3, 19, 20]) {
        const id = "A".repeat(at) + letter + "A".repeat(21 - at);
        const message = errorMessage(() => encodeKitchen({ ...MINIMAL, id }, 0));
        expect([code, at, message === "no error"]).toEqual([code, at, isDigit]);
      }
    }
  });
});
