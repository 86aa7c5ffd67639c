import { Buffer } from "node:buffer";
import { describe, expect, it } from "vitest";
import { detach } from "kafka-wire/messages";
import { decodeKitchen, encodeKitchen } from "../../support/synthetic/kitchen.ts";
import { MINIMAL } from "./kitchen.ts";

describe("decoding a Node Buffer", () => {
  const body = encodeKitchen({ ...MINIMAL, s: "kafka", b: Uint8Array.of(1, 2, 3) }, 1);
  const pooled = Buffer.from(body); // A view of Node's shared buffer pool.

  it("returns the same message as for a Uint8Array", () => {
    expect(decodeKitchen(pooled, 1)).toEqual(decodeKitchen(body, 1));
  });
  it("returns plain Uint8Array views, whose slice() copies", () => {
    const { b } = decodeKitchen(pooled, 1);
    expect(Object.getPrototypeOf(b)).toBe(Uint8Array.prototype);
    expect(b.buffer).toBe(pooled.buffer);
    expect(b.slice().buffer).not.toBe(pooled.buffer);
  });
  it("returns a message that detach() can copy out of the buffer pool", () => {
    const { b } = detach(decodeKitchen(pooled, 1));
    expect(b).toEqual(Uint8Array.of(1, 2, 3));
    expect(b.buffer.byteLength).toBe(3);
  });
});
