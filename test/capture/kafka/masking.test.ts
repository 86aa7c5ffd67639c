import { describe, expect, it } from "vitest";
import { EventFormatter } from "kafka-wire/analysis";
import {
  type CaptureEvent,
  identifyBytes,
  type MessageEvent,
  openBatches,
} from "kafka-wire/capture";
import { ApiKey, ConfigRecordCodec, registry } from "kafka-wire/messages";
import { encodeMetadataRecord, encodePlainBatch } from "kafka-wire/records";
import { BYTES, leaks, SECRET } from "../../fuzz/hostile/secrets.ts";
import { concat } from "../../support/bytes.ts";
import { ascii } from "../../support/capture_writer.ts";
import { fromHex } from "../../support/hex.ts";
import { request as buildRequest, response as buildResponse } from "../../tools/cli/frames.ts";
import { decodeAll, selectFrames } from "../support/events.ts";
import {
  createBatch,
  fetchRequest,
  fetchResponse,
  framed,
  metadataRequest,
  metadataResponse,
  produceRecordsRequest,
  request,
  response,
} from "../support/frames.ts";
import {
  decodeSample,
  type DirectedFrame,
  KEEP_RAW,
  renderAllOutputs,
} from "../support/secret_samples.ts";

/** Returns the frames' events, and checks that no output contains the secret. */
async function decodeSafely(...frames: DirectedFrame[]) {
  const decoded = await decodeSample(frames, KEEP_RAW);
  expect(leaks(renderAllOutputs(decoded))).toBe(false);
  return selectFrames([...decoded.events]);
}

function format(events: readonly CaptureEvent[]): string {
  const formatter = new EventFormatter({ details: "all" });
  return events.flatMap((event) => formatter.format(event)).join("\n");
}

describe("A frame that is not the presumed message", () => {
  it("hides a PLAIN token that follows SaslHandshake v1", async () => {
    const stream = fromHex(
      "0000000b0012000000000000000163 0000001200110001000000010001630005504c41494e " +
        "000000160041646d696e0068756e746572322d68756e74657232",
    );
    const events = await decodeAll(stream);
    const token = selectFrames(events)[2]!;
    expect(token).toMatchObject({ reason: "invalid-header", masked: "body" });
    expect(token.header).toEqual({});
    expect(token.rawBytes).toEqual(framed(ascii("*".repeat(22))));
    expect(format(events)).toContain("Use --no-redact to show it.");
    expect(format(await decodeAll(stream, { redact: false }))).toContain("hunter2");
  });

  it("keeps its numbers, but not its text or the frame that it swallowed", async () => {
    const heartbeat = buildRequest(ApiKey.Heartbeat, 0, 1, { groupId: "g", generationId: 7 });
    const login = buildRequest(ApiKey.SaslAuthenticate, 1, 2, { authBytes: BYTES });
    const [event] = await decodeSafely(["request", framed(heartbeat.subarray(4), login)]);
    expect(event).toMatchObject({
      masked: "text",
      trailingBytes: login.length,
      message: { groupId: "«1 bytes»", generationId: 7 },
    });
    expect(event!.rawBytes!.subarray(event!.bodyStart))
      .toEqual(concat(fromHex("0001 2a 00000007 0000"), ascii("*".repeat(login.length))));
  });

  it("reports where it failed, without quoting text that was read as a length", async () => {
    const [event] = await decodeSafely(["request", request(ApiKey.Metadata, 1, 1, BYTES)]);
    expect(event).toMatchObject({
      apiName: "Metadata",
      version: 1,
      failedAt: { path: ["topics"], offset: 0 },
    });
    expect(format([event!])).toContain("found «4 bytes»");
  });

  it("has no fields if its numbers spell text", async () => {
    const [event] = await decodeSafely([
      "request",
      request(ApiKey.ControlledShutdown, 2, 1, BYTES),
    ]);
    expect(event).toMatchObject({ masked: "body", trailingBytes: 5 });
  });

  it("has its text masked if it fits exactly, but a string contains NUL", async () => {
    const leave = buildRequest(ApiKey.LeaveGroup, 1, 1, { memberId: `\0alice\0${SECRET}` });
    expect(await decodeSafely(["request", leave])).toMatchObject([{ masked: "text", flags: [] }]);
  });

  // Valid as a SaslAuthenticate v2 response, and as SyncGroup v4 with the token as its assignment.
  const login = buildRequest(ApiKey.SaslAuthenticate, 2, 1, {});
  const sync = buildRequest(ApiKey.SyncGroup, 4, 1, {});
  const token = response(
    1,
    concat(fromHex("00 0000 00 15 0000 1a"), BYTES, fromHex("0000000000000000 00")),
  );
  const doubts: Readonly<Record<string, DirectedFrame[]>> = {
    "its correlation ID was repeated": [["request", sync], ["request", login], ["response", token]],
    "an earlier response is missing": [
      ["request", metadataRequest(0)],
      ["request", sync],
      ["response", token],
    ],
    "it was captured before its request": [["response", token], ["request", sync]],
  };
  for (const [doubt, frames] of Object.entries(doubts)) {
    it(`has no fields if it also fits an API with secrets and ${doubt}`, async () => {
      const events = await decodeSafely(...frames);
      const event = events.find(({ direction }) => direction === "response")!;
      expect(event).toMatchObject({ kind: "message", apiName: "SyncGroup", masked: "body" });
      expect(event.flags).toContain("ambiguous");
      expect(event).not.toHaveProperty("message");
    });
  }

  it("is shown despite a repeated correlation ID if it fits no API with secrets", async () => {
    const events = await decodeSafely(
      ["request", metadataRequest(1)],
      ["request", login],
      ["response", metadataResponse(1)],
    );
    expect(events[2]).toMatchObject({ flags: [], message: { clusterId: "cluster" } });
  });
});

describe("A message with credentials", () => {
  it("has its unknown tagged fields masked", async () => {
    const unknownTaggedFields = [{ tag: 9, data: BYTES }];
    const login = buildRequest(ApiKey.SaslAuthenticate, 2, 1, { unknownTaggedFields });
    const [event] = await decodeSafely(["request", login]);
    expect(event).toMatchObject({ message: { unknownTaggedFields: [{ data: "«17 bytes»" }] } });
  });

  it("is masked as a whole if a string covers the length of the next field", async () => {
    const configs = [{ name: `sasl.jaas.config\0\x11${SECRET}`, value: "" }];
    const alter = buildRequest(ApiKey.AlterConfigs, 1, 1, { resources: [{ configs }] });
    expect(await decodeSafely(["request", alter])).toMatchObject([{ masked: "body" }]);
  });
});

describe("The client ID of a malformed request", () => {
  const heartbeat = (clientId: string) =>
    framed(buildRequest(ApiKey.Heartbeat, 0, 1, {}, clientId).subarray(4, -1));

  it("is masked, also in the raw bytes, if text follows a control character", async () => {
    for (const control of ["\0", "\n", "\r\n"]) {
      const clientId = `app${control}${SECRET}`;
      const [event] = await decodeSafely(["request", heartbeat(clientId)]);
      expect(event!.header).toMatchObject({ clientId: `«${clientId.length} bytes»` });
    }
  });

  it("is shown, also in the raw bytes, if it only ends with a line break", async () => {
    for (const clientId of ["app\n", "app\r\n"]) {
      const [event] = await decodeSafely(["request", heartbeat(clientId)]);
      expect(event!.header).toMatchObject({ clientId });
      expect(new TextDecoder().decode(event!.rawBytes)).toContain(clientId);
    }
  });
});

describe("showRecords", () => {
  it("masks a ConfigRecord even if the log is not recognised as the metadata log", async () => {
    const config = { resourceType: 4, resourceName: "1", name: "ssl.key.password", value: SECRET };
    const values = [ascii("plain"), encodeMetadataRecord(ConfigRecordCodec, config, 0)];
    const log = encodePlainBatch({ records: values.map((value) => ({ timestamp: 1n, value })) });
    const [, first, second] = await decodeAll(log, { showRecords: true });
    expect(first).toMatchObject({ value: values[0] });
    expect(second).toMatchObject({ value: `«${values[1]!.length} bytes»` });
  });
});

describe("The bytes of a frame show what its event shows", () => {
  const toText = (bytes?: Uint8Array) => new TextDecoder().decode(bytes);
  const decode = async (options: object, ...frames: DirectedFrame[]) =>
    selectFrames([...(await decodeSample(frames, { keepRaw: "always", ...options })).events]);

  it("for config values, unless they are sensitive", async () => {
    const toConfig = (value: string, isSensitive: boolean) => ({
      name: "n",
      value,
      isSensitive,
      synonyms: [{ name: "s", value: `${value}-too`, source: 1 }],
    });
    const configs = [toConfig(SECRET, true), toConfig("producer", false), toConfig(SECRET, true)];
    const results = [{ resourceName: "t", configs }];
    const [, event] = await decodeSafely(
      ["request", buildRequest(ApiKey.DescribeConfigs, 4, 1, { resources: [] })],
      ["response", buildResponse(ApiKey.DescribeConfigs, 4, 1, { results })],
    );
    expect(toText(event!.rawBytes)).toMatch(/producer.*producer-too/s);
  });

  it("for records, with showRecords", async () => {
    const frame = produceRecordsRequest(1, 9, createBatch("paid"));
    const [hidden] = await decode({}, ["request", frame]);
    const [shown] = await decode({ showRecords: true }, ["request", frame]);
    expect(toText(hidden!.rawBytes)).not.toContain("paid");
    expect(shown!.rawBytes).toEqual(frame);
  });

  it("but not for credentials, even with showRecords", async () => {
    const login = buildRequest(ApiKey.SaslAuthenticate, 1, 1, { authBytes: BYTES });
    const [event] = await decode({ showRecords: true }, ["request", login]);
    expect(event!.kind).toBe("message");
    expect(toText(event!.rawBytes)).not.toContain(SECRET);
  });

  it("but not for a corrupt batch, or for a credential in a copy of the metadata log", async () => {
    const corrupt = createBatch(SECRET).fill(7, 17, 21);
    const config = { resourceType: 4, resourceName: "1", name: "ssl.key.password", value: SECRET };
    const value = encodeMetadataRecord(ConfigRecordCodec, config, 0);
    const copy = encodePlainBatch({ records: [{ timestamp: 1n, value }] });
    const topic = { topic: "orders" };
    const [produce, , fetch] = await decode(
      { showRecords: true },
      ["request", produceRecordsRequest(1, 9, corrupt)],
      ["request", fetchRequest(2, 12, topic)],
      ["response", fetchResponse(2, 12, topic, concat(copy, createBatch("paid")))],
    );
    expect(toText(produce!.rawBytes) + toText(fetch!.rawBytes)).not.toContain(SECRET);
    expect(toText(fetch!.rawBytes)).toContain("paid");
  });

  it("but not for a batch that has a harmless record and a credential", async () => {
    const config = { resourceType: 4, resourceName: "1", name: "ssl.key.password", value: SECRET };
    const values = [ascii("paid"), encodeMetadataRecord(ConfigRecordCodec, config, 0)];
    for (const ordered of [values, values.toReversed()]) {
      const records = ordered.map((value) => ({ timestamp: 1n, value }));
      const frame = produceRecordsRequest(1, 9, encodePlainBatch({ records }));
      const [event] = await decode({ showRecords: true }, ["request", frame]);
      const [reading] = await identifyBytes(frame.subarray(4), registry, { showRecords: true });
      for (const shown of [event!, reading!.event!]) {
        expect(shown).toHaveProperty(
          ["records", 0, "batches", 0, "records", ordered.indexOf(values[0]!), "value"],
          values[0],
        );
        expect(toText(shown.rawBytes)).not.toContain(SECRET);
      }
    }
  });

  it("for the records of a reading, which can be opened again", async () => {
    const bytes = produceRecordsRequest(1, 9, createBatch("paid")).subarray(4);
    const [reading] = await identifyBytes(bytes, registry, { showRecords: true });
    const event = reading!.event as MessageEvent;
    expect(event.rawBytes).toEqual(bytes);
    expect(await openBatches(event, registry, { showRecords: true })).toEqual(event);
  });
});

describe("A frame that we have masked is not taken for damage", () => {
  const createTopics = (name: string) =>
    buildRequest(ApiKey.CreateTopics, 7, 1, { topics: [{ name }], timeoutMs: 1 });
  const decodeAgain = async (...frames: DirectedFrame[]) => {
    const events = await decodeSafely(...frames);
    return await decodeSafely(...events.map((it): DirectedFrame => [it.direction, it.rawBytes!]));
  };

  it("if its whole body is masked", async () => {
    const name = "\x1b[31morders";
    const events = await decodeAgain(
      ["request", createTopics(name)],
      ["response", buildResponse(ApiKey.CreateTopics, 7, 1, { topics: [{ name }] })],
    );
    expect(events).toMatchObject([{ reason: "masked" }, { reason: "masked" }]);
    expect(format(events)).not.toContain("malformed");
  });

  it("if the tagged fields of its header are masked", async () => {
    const frame = createTopics("orders");
    const { bodyStart } = (await decodeSafely(["request", frame]))[0]!;
    const tags = Uint8Array.of(1, 9, 2, 0, 0);
    const tagged = framed(frame.subarray(4, bodyStart - 1), tags, frame.subarray(bodyStart));
    expect(await decodeAgain(["request", tagged])).toMatchObject([{ reason: "masked" }]);
  });

  it("and a valid body that starts with asterisks is not taken for masked", async () => {
    const frame = buildRequest(ApiKey.ListOffsets, 1, 1, { replicaId: 0x2a2a2a01, topics: [] });
    expect(await decodeSafely(["request", frame])).toMatchObject([{ kind: "message" }]);
  });

  it("if its client ID is masked", async () => {
    const frame = createTopics("orders").fill(0x1b, 15, 16);
    expect(await decodeAgain(["request", frame]))
      .toMatchObject([{ message: { topics: [{ name: "orders" }] } }]);
  });
});

describe("A frame whose body starts with the byte of an asterisk", () => {
  it("is not taken for a masked one", async () => {
    const message = { replicaId: 0x2a2a_0001, topics: [] };
    expect(await decodeSafely(["request", buildRequest(ApiKey.ListOffsets, 1, 1, message)]))
      .toMatchObject([{ kind: "message", message }]);
  });
});
