// The type checker verifies `Same` and the expected errors.

import { describe, expect, it } from "vitest";
import {
  decodeRequestFrame,
  decodeResponseFrame,
  encodeRequestFrame,
  encodeResponseFrame,
  Metadata,
  type MetadataRequest,
  type MetadataResponse,
  MetadataServer,
  peekRequestFrame,
} from "kafka-wire";
import { traceRequestFrame, traceResponseFrame } from "kafka-wire/inspect";
import {
  ApiKey,
  type ApiName,
  createRegistry,
  MetadataRequestCodec,
  MetadataResponseCodec,
  type Registry,
  registry,
} from "kafka-wire/messages";
import { goldenFrames, listGoldenFiles } from "../../support/golden.ts";
import { toHex } from "../../support/hex.ts";
import { getClientApi } from "../../support/vectors.ts";

/** `true` if the types are identical, not merely assignable. */
type Same<A, B> = (<T>() => T extends A ? 1 : 2) extends (<T>() => T extends B ? 1 : 2) ? true
  : false;

const lines = (await Promise.all(listGoldenFiles("frames").map(goldenFrames))).flat();
const HEADER = { correlationId: 7 };
const BROKERS = [{ nodeId: 1, host: "broker-1", port: 9092 }];
const REQUEST = encodeRequestFrame(Metadata, HEADER, { topics: [{ name: "orders" }] }, 12);
const RESPONSE = encodeResponseFrame(MetadataServer, HEADER, { brokers: BROKERS, topics: [] }, 12);

describe("an API from a registry", () => {
  it("decodes and encodes every golden frame", () => {
    const changed = lines.filter(({ api: name, apiKey, direction, frame, version }) => {
      const api = registry.api(apiKey)!;
      const { apiName, header, body } = direction === "request"
        ? decodeRequestFrame(api, frame)
        : decodeResponseFrame(api, frame, version);
      const again = direction === "request"
        ? encodeRequestFrame(api, header, body, version)
        : encodeResponseFrame(api, header, body, version);
      return apiName !== name || toHex(again) !== toHex(frame);
    });
    expect(lines.length).toBeGreaterThan(0);
    expect(changed).toEqual([]);
  });

  it("has the name, key and versions of the API's own constant", () => {
    for (const key of Object.values(ApiKey)) {
      const { name, minVersion, maxVersion, flexibleFrom } = registry.api(key)!;
      expect(getClientApi(name)).toMatchObject({ key, minVersion, maxVersion, flexibleFrom });
    }
  });

  it("uses a codec that replaces another, in the versions that both messages have", () => {
    const older = { ...MetadataResponseCodec, maxVersion: 12, encode: () => Uint8Array.of(42) };
    const api = createRegistry([MetadataRequestCodec, MetadataResponseCodec, older]).api(3)!;
    expect(api.maxVersion).toBe(12);
    expect(toHex(encodeResponseFrame(api, HEADER, {}, 0))).toBe("00000005000000072a");
  });

  it("is accepted by the functions that trace frames", () => {
    const api = registry.api(ApiKey.Metadata)!;
    expect(traceRequestFrame(api, REQUEST).message).toMatchObject({ topics: [{ name: "orders" }] });
    expect(traceResponseFrame(api, RESPONSE, 12).message).toMatchObject({ brokers: BROKERS });
  });

  it("passes options to its decoders, and checks what it encodes", () => {
    const api = registry.api(ApiKey.Metadata)!;
    const options = { limits: { elements: 0 } };
    expect(() => decodeRequestFrame(api, REQUEST, options)).toThrow("limits.elements");
    expect(() => decodeResponseFrame(api, RESPONSE, 12, options)).toThrow("limits.elements");
    expect(() => encodeResponseFrame(api, HEADER, {}, 12)).toThrow("MetadataResponse.brokers");
  });
});

describe("the type of a body that was decoded with an API from a registry", () => {
  const api = registry.api(peekRequestFrame(REQUEST).apiKey)!;

  it("is narrowed by the frame's apiName", () => {
    const { apiName, body } = decodeRequestFrame(api, REQUEST);
    true satisfies Same<typeof apiName, ApiName>;
    // @ts-expect-error Not every request has topics.
    expect(body.topics).toHaveLength(1);
    if (apiName !== "Metadata") throw new Error(apiName);
    true satisfies Same<typeof body, MetadataRequest>;

    const response = decodeResponseFrame(api, RESPONSE, 12);
    if (response.apiName !== "Metadata") throw new Error(response.apiName);
    true satisfies Same<typeof response.body, MetadataResponse>;
    expect(response.body.brokers).toMatchObject(BROKERS);
  });

  it("is narrowed by the API's name", () => {
    if (api.name !== "Metadata") throw new Error(api.name);
    const request = decodeRequestFrame(api, REQUEST).body;
    const response = decodeResponseFrame(api, RESPONSE, 12).body;
    true satisfies Same<[typeof request, typeof response], [MetadataRequest, MetadataResponse]>;
    expect([request.topics?.[0]?.name, response.brokers[0]?.port]).toEqual(["orders", 9092]);
  });

  it("is an object if the registry's APIs are not known", () => {
    const plain: Registry = registry;
    const { header, body } = decodeRequestFrame(plain.api(3)!, REQUEST);
    true satisfies Same<typeof body, object>;
    expect(encodeRequestFrame(api, header, body, 12)).toEqual(REQUEST);
  });
});
