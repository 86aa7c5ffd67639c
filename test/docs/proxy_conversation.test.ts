// Tests how the example proxy pairs, re-encodes and forwards frames.

import { describe, expect, it } from "vitest";
import { type CaptureEvent, decodeCapture } from "../../codec/capture/mod.ts";
import { encodeRequestFrame, encodeResponseFrame } from "../../codec/protocol/frame/mod.ts";
import { ApiVersions, ApiVersionsServer } from "../../codec/protocol/messages/api-versions.ts";
import { Metadata, MetadataServer } from "../../codec/protocol/messages/metadata.ts";
import { Produce } from "../../codec/protocol/messages/produce.ts";
import { registry } from "../../codec/protocol/catalog/registry.ts";
import {
  SaslHandshake,
  SaslHandshakeServer,
} from "../../codec/protocol/messages/sasl-handshake.ts";
import { parseRedirector } from "../../codec/client/redirect/mod.ts";
import { Conversation, type Counts } from "../../docs/examples/proxy/conversation.ts";
import { type FrameEvent, isFrame, recordingBytes, recordings } from "../capture/recordings.ts";
import { goldenFrames } from "../support/golden.ts";
import { fromHex, toHex } from "../support/hex.ts";
import { findChangedFields } from "./frame_diff.ts";

const RULES = parseRedirector("b1.internal:9092 => 127.0.0.1:19092");
const ZERO_COUNTS: Counts = { requests: 0, responses: 0, addresses: 0, opaque: 0, different: 0 };
const METADATA_REQUEST = encodeRequestFrame(Metadata, { correlationId: 7 }, { topics: null }, 12);
const BROKERS = [
  { nodeId: 1, host: "b1.internal", port: 9092, rack: "r1" },
  { nodeId: 2, host: "b2.internal", port: 9092 },
];

function createConversation(
  rules = RULES,
): { conversation: Conversation; counts: Map<string, Counts> } {
  const counts = new Map<string, Counts>();
  return { conversation: new Conversation(rules, counts), counts };
}

function encodeMetadataResponse(brokers: typeof BROKERS[number][], correlationId = 7): Uint8Array {
  const message = { brokers, clusterId: "c", topics: [] };
  return encodeResponseFrame(MetadataServer, { correlationId }, message, 12);
}

/** Returns a request that ends after its correlation ID, so it cannot be decoded. */
function encodeTruncatedRequest(apiKey: number, version: number, correlationId = 0): Uint8Array {
  const frame = new Uint8Array(12);
  const view = new DataView(frame.buffer);
  [8, apiKey << 16 | version & 0xffff, correlationId].forEach((n, i) => view.setInt32(4 * i, n));
  return frame;
}

describe("the example proxy's Conversation", () => {
  it("rewrites the addresses of a response and nothing else", () => {
    const { conversation, counts } = createConversation();
    expect(conversation.request(METADATA_REQUEST)).toEqual({
      direction: "request",
      api: "Metadata",
      version: 12,
      before: METADATA_REQUEST,
      after: METADATA_REQUEST,
    });
    const before = encodeMetadataResponse(BROKERS);
    const { after } = conversation.response(before);
    const [first, second] = BROKERS;
    expect(toHex(after)).toBe(
      toHex(encodeMetadataResponse([{ ...first!, host: "127.0.0.1", port: 19092 }, second!])),
    );
    expect(findChangedFields("Metadata", 12, before, after)).toEqual([
      "brokers[0].host",
      "brokers[0].port",
    ]);
    expect([...counts]).toEqual([
      ["Metadata", { ...ZERO_COUNTS, requests: 1, responses: 1, addresses: 1 }],
    ]);
    expect(conversation.inFlight).toBe(0);
  });

  it("re-encodes every golden frame to the same bytes", async () => {
    const { conversation, counts } = createConversation(parseRedirector(""));
    const lines = [...await goldenFrames("frames-4.4"), ...await goldenFrames("frames-3.9")];
    const differing = lines.filter(({ apiKey, version, direction, frame }) => {
      if (direction === "response") conversation.request(encodeTruncatedRequest(apiKey, version));
      const target = direction === "request" ? createConversation().conversation : conversation;
      return toHex(target[direction](frame).after) !== toHex(frame);
    });
    expect(differing).toEqual([]);
    expect(lines.length).toBe(148);
    const responses = [...counts.values()].map(({ responses }) => responses);
    expect(responses.reduce((sum, n) => sum + n)).toBe(74);
    expect([...counts.values()].filter(({ different }) => different > 0)).toEqual([]);
  });

  it("forwards every frame of the recorded captures unchanged", async () => {
    const counts = new Map<string, Counts>();
    for (const name of recordings) await replay(name, counts);
    const all = [...counts.values()];
    expect(all.reduce((sum, { requests, responses }) => sum + requests + responses, 0)).toBe(
      11_082 - 118,
    );
    const notReencoded = [...counts].filter(([, { opaque, different }]) => opaque + different > 0);
    expect(notReencoded.map(([api, { opaque, different }]) => [api, { opaque, different }]))
      .toEqual([
        ["ApiVersions", { opaque: 6, different: 2 }], // Two have trailing bytes.
        ["Metadata", { opaque: 2, different: 0 }], // Unknown versions, here and below.
        ["Produce", { opaque: 2, different: 0 }],
        ["BrokerRegistration", { opaque: 1, different: 0 }],
        ["unknown", { opaque: 28, different: 0 }], // Includes 20 raw SASL tokens.
        ["LeaderAndIsr", { opaque: 2, different: 0 }],
      ]);
  });

  it("expects no response to Produce with acks=0", () => {
    for (const [acks, inFlight] of [[0, 0], [1, 1], [-1, 1]] as const) {
      for (const version of [3, 8, 9, 12]) {
        const { conversation } = createConversation();
        const message = { acks, timeoutMs: 1, topicData: [] };
        conversation.request(encodeRequestFrame(Produce, { correlationId: 1 }, message, version));
        expect([acks, version, conversation.inFlight]).toEqual([acks, version, inFlight]);
      }
    }
    const { conversation } = createConversation();
    const header = { correlationId: 1 };
    const withoutAcks = { acks: 0, timeoutMs: 1, topicData: [] };
    conversation.request(encodeRequestFrame(Produce, header, withoutAcks, 9));
    conversation.request(METADATA_REQUEST);
    expect(conversation.response(encodeMetadataResponse(BROKERS)).api).toBe("Metadata");
  });

  it("decodes the version 0 response to an unsupported ApiVersions request", () => {
    const unsupported = { errorCode: 35, apiKeys: [{ apiKey: 18, minVersion: 0, maxVersion: 2 }] };
    const response = encodeResponseFrame(ApiVersionsServer, { correlationId: 7 }, unsupported, 0);
    for (const version of [1, 3, 5, 99]) {
      const { conversation, counts } = createConversation();
      conversation.request(encodeTruncatedRequest(18, version, 7));
      expect(toHex(conversation.response(response).after)).toBe(toHex(response));
      // Only the request is opaque.
      const expected = { ...ZERO_COUNTS, requests: 1, responses: 1, opaque: 1 };
      expect([...counts]).toEqual([["ApiVersions", expected]]);
    }
  });

  it("forwards raw SASL tokens after SaslHandshake v0, and then resumes decoding", () => {
    const { conversation, counts } = createConversation();
    const header = { correlationId: 1 };
    const handshake = { mechanism: "PLAIN" };
    conversation.request(encodeRequestFrame(SaslHandshake, header, handshake, 0));
    const accepted = { errorCode: 0, mechanisms: ["PLAIN"] };
    conversation.response(encodeResponseFrame(SaslHandshakeServer, header, accepted, 0));
    for (
      const [token, response] of [["00616c69636500736563726574", ""], ["", "00"], [
        "60820001",
        "6f",
      ]]
    ) {
      expect(toHex(conversation.request(toFrame(token!)).after)).toBe(toHex(toFrame(token!)));
      expect(toHex(conversation.response(toFrame(response!)).after)).toBe(
        toHex(toFrame(response!)),
      );
    }
    conversation.request(METADATA_REQUEST);
    expect(conversation.response(encodeMetadataResponse(BROKERS)).api).toBe("Metadata");
    expect(counts.get("unknown")).toEqual({ ...ZERO_COUNTS, requests: 3, responses: 3, opaque: 6 });
    expect(conversation.inFlight).toBe(0);
  });

  it("forwards requests and responses of unknown APIs and versions unchanged", () => {
    const { conversation, counts } = createConversation();
    const cases = [[193, 0, "unknown"], [-1, 0, "unknown"], [3, 99, "Metadata"]] as const;
    for (const [key, version, api] of cases) {
      const request = encodeTruncatedRequest(key, version, 5);
      expect(conversation.request(request)).toEqual({
        direction: "request",
        api,
        version,
        before: request,
        after: request,
      });
      const response = toFrame("0000000500010203");
      expect(conversation.response(response)).toEqual({
        direction: "response",
        api,
        version,
        before: response,
        after: response,
      });
    }
    expect([...counts]).toEqual([
      ["unknown", { ...ZERO_COUNTS, requests: 2, responses: 2, opaque: 4 }],
      ["Metadata", { ...ZERO_COUNTS, requests: 1, responses: 1, opaque: 2 }],
    ]);
  });

  it("forwards a request with trailing bytes unchanged and counts it as different", () => {
    const { conversation, counts } = createConversation();
    const longer = toFrame(toHex(METADATA_REQUEST).slice(8) + "0102");
    expect(toHex(conversation.request(longer).after)).toBe(toHex(longer));
    expect(counts.get("Metadata")).toEqual({ ...ZERO_COUNTS, requests: 1, different: 1 });
    expect(conversation.response(encodeMetadataResponse(BROKERS)).api).toBe("Metadata");
  });

  it("throws if a response's correlation ID is unknown, out of order or missing", () => {
    const { conversation } = createConversation();
    const prefix = "Cannot pass on a response: its correlation id is ";
    expect(() => conversation.response(encodeMetadataResponse(BROKERS))).toThrow(
      new Error(`${prefix}unknown`),
    );
    conversation.request(METADATA_REQUEST);
    conversation.request(encodeRequestFrame(ApiVersions, { correlationId: 8 }, {}, 0));
    expect(() => conversation.response(encodeMetadataResponse(BROKERS, 8))).toThrow(
      new Error(`${prefix}out-of-order`),
    );
    expect(() => conversation.response(toFrame("0000"))).toThrow(
      "Cannot decode ResponseHeader.correlationId",
    );
  });

  it("throws when more than 20,000 requests are in flight", () => {
    const { conversation } = createConversation();
    for (let i = 0; i < 20_000; i++) conversation.request(METADATA_REQUEST);
    expect(() => conversation.request(METADATA_REQUEST)).toThrow(
      new Error("Cannot pass on a request: 20000 are in flight"),
    );
  });

  it("throws if a rule rejects a broker's address", () => {
    const { conversation } = createConversation(parseRedirector('node:2 => reject "no route"'));
    conversation.request(METADATA_REQUEST);
    expect(() => conversation.response(encodeMetadataResponse(BROKERS))).toThrow(
      new Error("Cannot pass on the address b2.internal:9092: no route"),
    );
  });
});

/** Prepends the four-byte frame size. */
function toFrame(hex: string): Uint8Array {
  const length = (hex.length / 2).toString(16).padStart(8, "0");
  return fromHex(length + hex);
}

/** Passes a recording through one `Conversation` per connection, and checks that no frame changes. */
async function replay(name: string, counts: Map<string, Counts>): Promise<void> {
  const rules = parseRedirector("");
  const conversations = new Map<number, Conversation>();
  const options = { redact: false, keepRaw: "always" } as const;
  for await (const event of decodeCapture(await recordingBytes(name), registry, options)) {
    const frame = getFrameBytes(event);
    if (!frame) continue;
    const { connection, direction } = event as FrameEvent;
    const conversation = conversations.get(connection) ?? new Conversation(rules, counts);
    conversations.set(connection, conversation);
    const { after } = conversation[direction](frame);
    if (toHex(after) !== toHex(frame)) throw new Error(`Event ${event.id} of ${name} changed`);
  }
}

/** Returns the bytes of a complete frame, except for a response whose request was not captured. */
function getFrameBytes(event: CaptureEvent): Uint8Array | undefined {
  if (!isFrame(event)) return undefined;
  if (event.kind === "sasl") return toFrame(toHex(event.bytes as Uint8Array));
  return event.flags.includes("inferred") ? undefined : event.rawBytes;
}
