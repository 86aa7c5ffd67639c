import { describe, expect, it } from "vitest";
import { ApiVersionsRequestCodec, registry } from "kafka-wire/messages";
import { type Body, decodeBody } from "../../../codec/capture/kafka/body.ts";
import { isBinary } from "../../../codec/capture/kafka/redaction.ts";
import { captureLimits } from "../../../codec/capture/options.ts";
import { DecodeError } from "../../../codec/protocol/wire/mod.ts";
import { goldenBodies } from "../../support/golden.ts";

const LIMITS = captureLimits();

/** Searches the decoded fields for what `isPlain` rules out, as redaction does. */
function isPlain(value: unknown): boolean {
  if (typeof value === "string") return !isBinary(value);
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return true;
  return !("unknownTaggedFields" in value) && Object.values(value).every(isPlain);
}

function encodeName(clientSoftwareName: string): Uint8Array {
  return ApiVersionsRequestCodec.encode({ clientSoftwareName, clientSoftwareVersion: "1" }, 3);
}

describe("decodeBody", () => {
  it("agrees with a search of the fields on whether any message is plain", async () => {
    const codecs = new Map(registry.codecs.map((codec) => [codec.name, codec]));
    const outcomes = new Set<boolean>();
    const mismatches: string[] = [];
    for (const [i, { message, version, body }] of (await goldenBodies("kafka-4.4")).entries()) {
      const damaged = body.slice().fill(1, i % body.length, i % body.length + 1);
      for (const bytes of [body, damaged]) {
        const decoded = decodeBody(codecs.get(message)!, bytes, version, LIMITS);
        if (decoded instanceof DecodeError) continue;
        outcomes.add(decoded.isPlain);
        if (decoded.isPlain !== isPlain(decoded.message)) mismatches.push(`${message} v${version}`);
      }
    }
    expect(mismatches).toEqual([]);
    expect(outcomes.size).toBe(2);
  });

  it("finds each control character at each position of a string", () => {
    const mismatches: string[] = [];
    for (let code = 0; code < 0x180; code++) {
      for (let at = 0; at < 10; at++) {
        const name = "~ ~ ~ ~ ~".slice(0, at) + String.fromCharCode(code) + " ".repeat(9 - at);
        const body = decodeBody(ApiVersionsRequestCodec, encodeName(name), 3, LIMITS) as Body;
        if (body.isPlain !== isPlain(name)) mismatches.push(name);
      }
    }
    expect(mismatches).toEqual([]);
  });

  it("does not take a message for plain if its codec ignores the reader", () => {
    const decode = (bytes: Uint8Array) => ApiVersionsRequestCodec.decode(bytes, 3);
    const body = decodeBody({ ...ApiVersionsRequestCodec, decode }, encodeName("a"), 3, LIMITS);
    expect(body).toMatchObject({ isPlain: false });
  });
});
