import process from "node:process";
import { describe, expect, it } from "vitest";

const CASES: readonly [bytes: number[], text: string | undefined][] = [
  [[], ""],
  [[0, 0x7f], "\0\x7f"],
  [[0xef, 0xbb, 0xbf], "\ufeff"],
  [[0xef, 0xbf, 0xbd], "\ufffd"],
  [[0xf4, 0x8f, 0xbf, 0xbf], "\u{10ffff}"],
  [[0xf4, 0x90, 0x80, 0x80], undefined],
  [[0xed, 0xa0, 0x80], undefined], // A surrogate.
  [[0xc0, 0x80], undefined], // An overlong encoding.
  [[0x61, 0xe2, 0x82], undefined],
  [[0x80], undefined],
];

function throwNotImplemented(): never {
  throw new Error("not implemented");
}

describe("tryDecodeUtf8", () => {
  for (
    const [runtime, module] of [
      ["isUtf8", process.getBuiltinModule("node:buffer")],
      ["no isUtf8", {}],
      ["an isUtf8 that throws", { isUtf8: throwNotImplemented }],
    ] as const
  ) {
    it(`accepts exactly the valid sequences on a runtime with ${runtime}`, async () => {
      const { getBuiltinModule } = process;
      const lookUp = (name: string) => name === "node:buffer" ? module : getBuiltinModule(name);
      Object.assign(process, { getBuiltinModule: lookUp });
      // The query loads a new copy, which looks for `isUtf8` again.
      const url = new URL(`../../codec/analysis/text/utf8.ts?${runtime}`, import.meta.url);
      const { tryDecodeUtf8 } = await import(url.href)
        .finally(() => Object.assign(process, { getBuiltinModule }));
      for (const [bytes, text] of CASES) {
        // The bytes around the view would change the result.
        expect(tryDecodeUtf8(Uint8Array.of(0xff, ...bytes, 0xac).subarray(1, -1))).toBe(text);
      }
    });
  }
});
