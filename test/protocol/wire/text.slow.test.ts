import { describe, expect, it } from "vitest";
import { Reader, readString } from "kafka-wire/runtime";
import { errorReason } from "../../support/codec_errors.ts";
import { Random } from "../../support/random.ts";
import { isUtf8 } from "../../support/scan.ts";

function decoded(bytes: Uint8Array): string {
  return readString(new Reader(Uint8Array.of(bytes.length + 1, ...bytes)), "text", true);
}

describe("readString()", () => {
  it("agrees with Unicode's definition of UTF-8 on a large sample of 2- to 4-byte sequences", () => {
    const random = new Random(3);
    const failures: string[] = [];
    const check = (bytes: Uint8Array) => {
      const reason = errorReason(() => decoded(bytes));
      const expected = isUtf8(bytes, 0, bytes.length) ? "no error" : "invalid-utf8";
      if (!reason.startsWith(expected)) failures.push(`${bytes}: ${reason}`);
    };
    for (let n = 0; n < 65_536; n += n < 0x8000 ? 37 : 3) check(Uint8Array.of(n >> 8, n));
    for (let n = 0; n < 20_000; n++) {
      const lead = 0xc0 + random.below(64);
      const rest = [0, 0, 0].map(() =>
        random.chance(70) ? 0x80 + random.below(64) : random.below(256)
      );
      check(Uint8Array.of(lead, ...rest.slice(0, 1 + random.below(3))));
    }
    expect(failures.slice(0, 10)).toEqual([]);
  });
});
