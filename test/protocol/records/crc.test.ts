import { describe, expect, it } from "vitest";
import { xxhash32 } from "../../../codec/protocol/records/compression/lz4.ts";
import { crc32, crc32c, fastCrc32c } from "../../../codec/protocol/records/crc32.ts";
import { utf8 } from "../../support/bytes.ts";
import { Random } from "../../support/random.ts";
import { slowUnless } from "../../support/slow.ts";

const bytes = new Random(32).bytes(64);

describe("crc32c()", () => {
  it("returns the standard check value", () => {
    expect(crc32c(utf8("123456789"))).toBe(0xe3069283);
  });
  it("matches the test vectors of RFC 3720", () => {
    const up = Uint8Array.from({ length: 32 }, (_, i) => i);
    const all = [new Uint8Array(32), new Uint8Array(32).fill(255), up, up.slice().reverse()];
    expect(all.map((b) => crc32c(b))).toEqual([0x8a9136aa, 0x62a8ab43, 0x46dd794e, 0x113fdb5c]);
  });
});

/** Each implementation, with the number of bytes that it loads at a time. */
const IMPLEMENTATIONS = [["portable", crc32c, 4], ["WebAssembly", fastCrc32c, 16]] as const;

for (const [name, checksum, wordSize] of IMPLEMENTATIONS) {
  describe(`the ${name} CRC-32C`, () => {
    for (const maxLength of [2_000, 20_000]) {
      it(`matches a bitwise reference at every length up to ${maxLength} and every alignment${slowUnless(maxLength === 2_000)}`, () => {
        const data = new Random(1).bytes(maxLength);
        const shifted = Array.from({ length: wordSize }, (_, alignment) => {
          const copy = new Uint8Array(alignment + data.length).subarray(alignment);
          copy.set(data);
          return copy;
        });
        const wrong: string[] = [];
        for (let length = 0, expected = 0; length <= data.length; length++) {
          for (const copy of shifted) {
            if (checksum(copy.subarray(0, length)) !== expected) {
              wrong.push(`${length} at ${copy.byteOffset}`);
            }
          }
          expected = computeBitwiseCrc(data.subarray(length, length + 1), 0x82f63b78, expected);
        }
        expect(wrong).toEqual([]);
      });
    }
    it("matches a bitwise reference on inputs larger than the kernel's memory", () => {
      const data = new Random(2).bytes(1_000_003);
      for (const length of [65_536 + 208, 65_536 + 209, 65_536 + 210, 1_000_000]) {
        const part = data.subarray(3, 3 + length);
        expect(checksum(part)).toBe(computeBitwiseCrc(part, 0x82f63b78));
      }
    });
  });
}

describe("crc32()", () => {
  it("continues from the checksum of the preceding bytes", () => {
    const bytes = utf8("123456789");
    expect(crc32(bytes, 4, 9, crc32(bytes, 0, 4))).toBe(0xcbf43926);
  });
  it("returns the standard check value", () => {
    expect(crc32(utf8("123456789"))).toBe(0xcbf43926);
  });
  it("matches a bitwise reference for every start and length", () => {
    expect(differences(crc32, 0xedb88320)).toEqual([]);
  });
});

describe("xxhash32()", () => {
  it("matches the published test vectors", () => {
    const texts = ["", "a", "abc", "Nobody inspects the spammish repetition"];
    const hashes = [0x02cc5d05, 0x550d7456, 0x32d153ff, 0xe2293b2f];
    expect(texts.map((text) => xxhash32(utf8(text)))).toEqual(hashes);
  });
});

function differences(crc: typeof crc32, polynomial: number): string[] {
  const wrong: string[] = [];
  for (let start = 0; start < 9; start++) {
    for (let end = start; end <= bytes.length; end++) {
      const expected = computeBitwiseCrc(bytes.slice(start, end), polynomial);
      if (crc(bytes, start, end) !== expected) wrong.push(`${start} to ${end}`);
    }
  }
  return wrong;
}

function computeBitwiseCrc(all: Uint8Array, polynomial: number, previous = 0): number {
  let c = ~previous;
  for (const byte of all) {
    c ^= byte;
    for (let bit = 0; bit < 8; bit++) c = c & 1 ? (c >>> 1) ^ polynomial : c >>> 1;
  }
  return ~c >>> 0;
}
