import { describe, expect, it } from "vitest";
import { detach } from "kafka-wire/messages";
import { decodeKitchen, encodeKitchen } from "../../support/synthetic/kitchen.ts";
import { allMessageVersions } from "../../support/plan.ts";
import { difference, type Message } from "../../support/same.ts";
import { createFullMessage } from "../../support/values.ts";
import { MINIMAL } from "./kitchen.ts";

describe("detach()", () => {
  it("returns an equal copy that shares no memory with the input, for every message type", () => {
    const failures: string[] = [];
    for (const { name, codec, version, plan } of allMessageVersions()) {
      const body = codec.encode(createFullMessage(plan), version);
      const message = codec.decode(body, version) as Message;
      const copy = detach(message);
      body.fill(0);
      const where = difference(plan, createFullMessage(plan), copy);
      if (where !== "") failures.push(`${name} differs at ${where}`);
      const kept = buffersIn(copy).filter((buffer) => buffer === body.buffer);
      if (kept.length > 0) failures.push(`${name} keeps the input`);
    }
    expect(failures).toEqual([]);
  });
  it("copies the bytes in invalidText", () => {
    const body = encodeKitchen({ ...MINIMAL, s: "xx" }, 1).map((byte) => byte === 120 ? 255 : byte);
    const { invalidText } = detach(decodeKitchen(body, 1, { replaceInvalidUtf8: true }));
    expect(invalidText).toEqual([{ path: ["s"], data: Uint8Array.of(255, 255) }]);
    expect(invalidText![0]!.data.buffer.byteLength).toBe(2);
  });
  it("copies out of shared memory", () => {
    const { buffer } = new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true });
    const body = encodeKitchen({ ...MINIMAL, b: Uint8Array.of(1, 2) }, 1);
    const shared = new Uint8Array(buffer).subarray(0, body.length);
    shared.set(body);
    const { b } = detach(decodeKitchen(shared, 1));
    expect(b.buffer).toBeInstanceOf(ArrayBuffer);
    expect(b).toEqual(Uint8Array.of(1, 2));
  });
  it("treats a __proto__ key as an ordinary property", () => {
    const value = JSON.parse('{"__proto__": {"polluted": 1}, "a": 1}');
    const copy = detach(value);
    expect(Object.getPrototypeOf(copy)).toBe(Object.prototype);
    expect(Object.keys(copy)).toEqual(["__proto__", "a"]);
    expect(copy.polluted).toBe(undefined);
  });
});

/** Collects the buffers of all non-empty views in a message. */
function buffersIn(value: unknown): ArrayBufferLike[] {
  if (value instanceof Uint8Array) return value.length > 0 ? [value.buffer] : [];
  if (typeof value !== "object" || value === null) return [];
  return Object.values(value).flatMap(buffersIn);
}
