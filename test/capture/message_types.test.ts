// What a user writes to get at a decoded message. The type check proves that it needs no cast, and
// the assertions that the types are true.

import { describe, expect, it } from "vitest";
import { encodeRequestFrame, encodeResponseFrame } from "kafka-wire";
import { type CaptureOptions, decodeStreams, type MessageEvent } from "kafka-wire/capture";
import {
  findMessage,
  Metadata,
  type MetadataResponse,
  MetadataServer,
  registry,
  SaslAuthenticate,
  TopicRecordCodec,
  ZERO_UUID,
} from "kafka-wire/messages";
import { decodeMetadataRecord, encodeMetadataRecord } from "kafka-wire/records";

const header = { correlationId: 7, clientId: "shop" };
const brokers = [{ nodeId: 1, host: "broker-1", port: 9092 }];
const METADATA = {
  requests: encodeRequestFrame(Metadata, header, { topics: [{ name: "orders" }] }, 12),
  responses: encodeResponseFrame(MetadataServer, header, { brokers, topics: [] }, 12),
};

async function readMessages(
  streams: Parameters<typeof decodeStreams>[0],
  options?: CaptureOptions,
): Promise<MessageEvent[]> {
  const events: MessageEvent[] = [];
  for await (const event of decodeStreams(streams, registry, options)) {
    if (event.kind === "message") events.push(event);
  }
  return events;
}

describe("the message of a capture's event", () => {
  it("has the type that apiName and direction select", async () => {
    const responses: MetadataResponse[] = [];
    for (const event of await readMessages(METADATA)) {
      if (event.apiName !== "Metadata" || !event.message) continue;
      if (event.direction === "response") responses.push(event.message);
      // @ts-expect-error: Only the response lists the brokers.
      else expect(event.message.brokers).toBeUndefined();
    }
    expect(responses).toMatchObject([{ brokers }]);
  });

  it("is narrowed by a switch", async () => {
    const [request] = await readMessages(METADATA);
    const getNames = (event: MessageEvent) => {
      if (event.direction !== "request") return undefined;
      switch (event.apiName) {
        case "Metadata":
          return event.message?.topics?.map(({ name }) => name);
        case "Heartbeat":
          return [event.message?.groupId];
      }
    };
    expect(getNames(request!)).toEqual(["orders"]);
  });

  it("is narrowed by a filter, which also finds the request of a response", async () => {
    const events = (await readMessages(METADATA)).filter((it) => it.apiName === "Metadata");
    const response: MessageEvent<"Metadata", "response"> = events
      .find((it) => it.direction === "response")!;
    const request = events.filter((it) => it.direction === "request")
      .find(({ id }) => id === response.pairedWith);
    expect(request?.message?.topics?.[0]?.name).toBe("orders");
    expect(response.message?.brokers[0]?.host).toBe("broker-1");
  });

  it("may be absent", async () => {
    const [event] = await readMessages(METADATA, { decode: "headers" });
    // @ts-expect-error: The `decode` option can skip the body.
    expect(() => event!.message.unknownTaggedFields).toThrow(TypeError);
  });

  it("may have a string in place of bytes", async () => {
    const authBytes = new Uint8Array(3);
    const requests = encodeRequestFrame(SaslAuthenticate, header, { authBytes }, 2);
    const [event] = (await readMessages({ requests, responses: new Uint8Array() }))
      .filter((it) => it.apiName === "SaslAuthenticate");
    // @ts-expect-error: A secret is masked.
    const masked: Uint8Array = event!.message!.authBytes;
    expect(masked).toBe("«3 bytes»");
  });
});

it("a metadata record has the type that its name selects", () => {
  const value = encodeMetadataRecord(TopicRecordCodec, { name: "orders", topicId: ZERO_UUID }, 0);
  const record = decodeMetadataRecord(value, registry);
  expect(record.name === "TopicRecord" && record.data.name).toBe("orders");
});

it("findMessage returns a codec of the named message", () => {
  expect(findMessage("HeartbeatResponse")!.decode(Uint8Array.of(0, 27), 0).errorCode).toBe(27);
});
