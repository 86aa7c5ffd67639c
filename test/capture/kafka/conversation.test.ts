import { describe, expect, it } from "vitest";
import { type CaptureOptions, KafkaTracker } from "kafka-wire/capture";
import { encodeResponseFrame } from "kafka-wire";
import { ApiKey, createRegistry, FetchServer, registry } from "kafka-wire/messages";
import { inferResponseApi, toVersionKey } from "../../../codec/capture/kafka/inference.ts";
import { concat } from "../../support/bytes.ts";
import {
  ascii,
  conversation,
  type ConversationPacket,
  later,
  pack,
  pcapFile,
  timeAt,
} from "../../support/capture_writer.ts";
import { fromHex } from "../../support/hex.ts";
import {
  createCapture,
  decodeAll,
  describeCapture,
  describeEvent,
  selectFrames,
} from "../support/events.ts";
import {
  apiVersionsRequest,
  apiVersionsResponse,
  framed,
  handshakeRequest,
  handshakeResponse,
  metadataRequest,
  metadataResponse,
  produceRecordsResponse,
  produceRequest,
  request,
} from "../support/frames.ts";
import { createCaptureOnOtherPort, TWO_EXCHANGES } from "../support/scenarios.ts";

describe("Request and response pairing", () => {
  it("pairs in order when all correlation IDs are the same", async () => {
    const requests = [concat(metadataRequest(0), apiVersionsRequest(0))];
    const responses = [concat(metadataResponse(0), apiVersionsResponse(0))];
    expect(await describeCapture(createCapture({ requests, responses }))).toEqual([
      "1 0 open",
      "2 0 > Metadata 12 #0",
      "3 0 > ApiVersions 3 #0",
      "4 0 < Metadata 12 #0 of 2",
      "5 0 < ApiVersions 3 #0 of 3",
      "6 0 closed fin by client",
    ]);
  });

  it("pairs responses that are out of order", async () => {
    const requests = [concat(metadataRequest(1), apiVersionsRequest(2))];
    const responses = [concat(apiVersionsResponse(2), metadataResponse(1))];
    expect((await describeCapture(createCapture({ requests, responses }))).slice(3, 5)).toEqual([
      "4 0 < ApiVersions 3 #2 of 3, out-of-order",
      "5 0 < Metadata 12 #1 of 2, out-of-order",
    ]);
  });

  it("expects no response to Produce with acks=0", async () => {
    const requests = [produceRequest(1, 0), produceRequest(2, 0), metadataRequest(3)];
    const responses = [concat(), concat(), metadataResponse(3)];
    const source = createCapture({ requests, responses });
    const events = await decodeAll(source);
    expect(events.some(({ kind }) => kind === "warning")).toBe(false);
    expect(await describeCapture(source)).toContain("5 0 < Metadata 12 #3 of 4");
  });

  it("keeps hundreds of alternating client IDs apart, short or long", async () => {
    const ids = Array.from({ length: 400 }, (_, i) => `app-${i % 200}`.repeat(i < 300 ? 1 : 50));
    const events = await decodeAll(concat(...ids.map((id, i) => metadataRequest(i, 12, id))));
    expect(selectFrames(events).map(({ header }) => header.clientId)).toEqual(ids);
  });

  it("pairs a valid response with a malformed request", async () => {
    const broken = request(3, 8, 1, pack([[4, 5], [2, 3]]));
    const lines = await describeCapture(
      createCapture({ requests: [broken], responses: [metadataResponse(1, 8)] }),
    );
    expect(lines.slice(1, 3)).toEqual([
      "2 0 > Metadata 8 #1 malformed",
      "3 0 < Metadata 8 #1 of 2",
    ]);
  });
});

describe("Produce requests whose bodies are skipped", () => {
  /** Returns whether the response to request 2 is also decoded as one that has a secret. */
  function isProbed(decode: CaptureOptions["decode"], firstAcks: number, secondAcks: number) {
    const codec = registry.api(ApiKey.SaslAuthenticate)!.response;
    let probes = 0;
    const spy: typeof codec = {
      ...codec,
      decode(...args) {
        probes++;
        return codec.decode(...args);
      },
    };
    const tracker = new KafkaTracker(createRegistry([...registry.codecs, spy]), { decode });
    tracker.push(0, "request", undefined, produceRequest(1, firstAcks));
    tracker.push(0, "request", undefined, produceRequest(2, secondAcks));
    const events = tracker.push(0, "response", undefined, produceRecordsResponse(2, 9));
    expect(selectFrames(events).at(-1)).toMatchObject({
      direction: "response",
      apiName: "Produce",
    });
    return probes > 0;
  }

  it("have their responses probed for secrets only if the pairing is in doubt", () => {
    for (const decode of ["headers", () => false] as const) {
      expect(isProbed(decode, 0, -1)).toBe(false);
      expect(isProbed(decode, 1, -1)).toBe(true); // The first response is lost.
      expect(isProbed(decode, 0, 0)).toBe(true);
    }
  });

  it("have no message, and are not reported as unanswered", async () => {
    const source = createCapture({ requests: [produceRequest(1, 1)], responses: [] });
    const events = await decodeAll(source, { decode: "headers" });
    expect(events.map(({ kind }) => kind)).toEqual(["connection", "message", "connection"]);
    expect(events[1]).not.toHaveProperty("message");
  });
});

describe("Responses without a request", () => {
  const responses = [1, 2, 3].map((id) => produceRecordsResponse(id, 7));

  it('are inferred from other requests on the connection, unless orphans is "header"', async () => {
    const packets = conversation({ ...TWO_EXCHANGES, fin: false });
    const lost = packets.findIndex(({ what }) => what === "data");
    const source = pcapFile(packets.filter((_, i) => i !== lost));
    const lines = await describeCapture(source);
    expect(lines).toEqual([
      "1 0 open",
      "2 0 < Metadata 12 #1, inferred",
      "3 0 > gap lost-segment 23 (23 missing), found after 0",
      "4 0 > Metadata 12 #2",
      "5 0 < Metadata 12 #2 of 4, late-pair",
      "6 0 closed end of capture",
    ]);
    const plain = await decodeAll(source, { orphans: "header" });
    expect(plain).toContainEqual(expect.objectContaining({
      kind: "undecodable",
      reason: "orphan",
      header: { correlationId: 1, headerVersion: 0 },
    }));
  });

  it("keep their correlation IDs, and are recognised if they are ApiVersions v0", async () => {
    const events = selectFrames(await decodeAll(createCaptureOnOtherPort({ responses }, false)));
    expect(events.map(({ direction, header }) => `${direction} ${header.correlationId}`)).toEqual(
      ["response 1", "response 2", "response 3"],
    );
    const apiVersions = [4, 5, 6].map((id) => apiVersionsResponse(id, 0));
    const lines = await describeCapture(
      createCaptureOnOtherPort({ responses: apiVersions }, false),
    );
    expect(lines[1]).toBe("2 0 < ApiVersions 0 #4, inferred");
  });

  it("are recognised as ApiVersions in a version whose layout others share", async () => {
    const apiVersions = [4, 5, 6].map((id) => apiVersionsResponse(id, 3));
    const lines = await describeCapture(
      createCaptureOnOtherPort({ responses: apiVersions }, false),
    );
    expect(lines[1]).toBe("2 0 < ApiVersions 3 #4, inferred");
  });

  it("are inferred without a look at each byte of their records", () => {
    const records = new Uint8Array(50 << 20);
    const partitions = [{ partitionIndex: 0, highWatermark: 0n, records }];
    const message = { responses: [{ partitions }] };
    const frame = encodeResponseFrame(FetchServer, { correlationId: 1 }, message, 17);
    const candidates = [16, 17].map((version) => toVersionKey(ApiKey.Fetch, version));
    expect(inferResponseApi(frame, [candidates], registry)).toEqual([ApiKey.Fetch, 16]);
  });

  it("stay orphans if several APIs match", () => {
    const candidates = [toVersionKey(ApiKey.Heartbeat, 1), toVersionKey(ApiKey.Heartbeat, 2)];
    const frame = fromHex("0000000a 00000001 00000000 001b");
    expect(inferResponseApi(frame, [candidates], registry)).toEqual([ApiKey.Heartbeat, 1]);
    candidates.push(toVersionKey(ApiKey.EndTxn, 1));
    expect(inferResponseApi(frame, [candidates], registry)).toBeUndefined();
  });

  it("stay orphans if two APIs give the same message", () => {
    const candidates = [ApiKey.Heartbeat, ApiKey.AddOffsetsToTxn].map((it) => toVersionKey(it, 1));
    const frame = fromHex("0000000a 00000001 00000000 001b");
    expect(inferResponseApi(frame, [candidates], registry)).toBeUndefined();
  });

  it("stay orphans if two versions of an API give different messages", () => {
    // Version 0 reads an assignment of four bytes, and version 1 reads the error code 4.
    const frame = fromHex("0000000e 00000001 0000 00000004 00000000");
    const infer = (...versions: number[]) =>
      inferResponseApi(frame, [versions.map((it) => toVersionKey(ApiKey.SyncGroup, it))], registry);
    expect(infer(0)).toEqual([ApiKey.SyncGroup, 0]);
    expect(infer(1)).toEqual([ApiKey.SyncGroup, 1]);
    expect(infer(0, 1)).toBeUndefined();
  });
});

describe("The warning about requests without a response", () => {
  /** Appends a packet of another connection 2,000 s later, which advances the capture's clock. */
  function appendLatePacket(
    packets: readonly ConversationPacket[],
    client = { address: "10.0.0.9", port: 5 },
    delaySeconds = 2_000,
  ): Uint8Array {
    const start = { ...packets[0]!.t, seconds: packets[0]!.t.seconds + delaySeconds };
    return pcapFile([...packets, conversation({ client, clientSeq: 9e6, start })[0]!]);
  }
  async function collectUnanswered(
    source: Uint8Array,
    options: CaptureOptions = {},
  ): Promise<string[]> {
    const events = await decodeAll(source, options);
    return events.flatMap((event) =>
      "code" in event && event.code === "unanswered" ? [`${event.time!.seconds} ${event.text}`] : []
    );
  }
  const silent = conversation({ requests: [metadataRequest(1)], fin: false });

  it("states the waiting time and who closed the connection", async () => {
    const packets = conversation({ requests: [apiVersionsRequest(1)] });
    const late = packets.map((packet) =>
      packet.what === "fin" || packet === packets.at(-1)
        ? { ...packet, t: later(packet.t, 10e6) }
        : packet
    );
    const [warning] = (await decodeAll(pcapFile(late))).filter(({ kind }) => kind === "warning");
    expect((warning as { text: string }).text).toMatch(
      /^No response after 10\.\d{3} s to ApiVersions v3 \(correlation ID 1\)\. The connection was closed by the client$/,
    );
  });

  it("states how long an idle connection was idle", async () => {
    expect(await collectUnanswered(appendLatePacket(silent))).toEqual([
      "1700002000 No response after 2000.000 s to Metadata v12 (correlation ID 1). " +
      "The connection was idle for 2000.000 s",
    ]);
    const ack = { ...silent[2]!, t: later(silent[2]!.t, 500e6) };
    expect(await collectUnanswered(appendLatePacket([...silent, ack]))).toEqual([
      "1700002000 No response after 2000.000 s to Metadata v12 (correlation ID 1). " +
      "The connection was idle for 1500.000 s",
    ]);
  });

  it("explains that the ports were reused", async () => {
    const prefix = "1700000500 No response after 500.000 s to Metadata v12 (correlation ID 1). ";
    const reused = appendLatePacket(silent, { address: "10.0.0.1", port: 40_000 }, 500);
    expect(await collectUnanswered(reused)).toEqual([
      `${prefix}The connection was replaced by a new one with the same ports`,
    ]);
  });

  it("is not emitted for a connection that was evicted, whose response may still come", async () => {
    const limits = { connections: 1 };
    const events = await decodeAll(appendLatePacket(silent, undefined, 500), { limits });
    expect(events.filter(({ kind }) => kind === "warning")).toMatchObject([
      { code: "responses-missing", text: expect.stringContaining("limits.connections") },
    ]);
  });

  it("is emitted when KafkaTracker.close reports an idle connection", () => {
    const texts = [timeAt(6e6), undefined].map((t) => {
      const tracker = new KafkaTracker(registry);
      tracker.push(0, "request", t && timeAt(1e6), metadataRequest(1));
      tracker.push(0, "response", t && timeAt(3.5e6), framed(new Uint8Array(4)));
      const [warning] = tracker.close(0, t, "idle").filter(({ kind }) => kind === "warning");
      return (warning as { text: string }).text;
    });
    expect(texts).toEqual([
      "No response after 5.000 s to Metadata v12 (correlation ID 1). " +
      "The connection was idle for 2.500 s",
      "No response to Metadata v12 (correlation ID 1). The connection was idle",
    ]);
  });
});

describe("Raw SASL tokens", () => {
  const token = framed(fromHex("6082"), new Uint8Array(40).fill(9));
  const responseFrame = framed(fromHex("6f20"), new Uint8Array(20));

  it("are recognised and masked after a PLAIN handshake", async () => {
    const token = framed(ascii("\0user\0secret"));
    const requests = [handshakeRequest(1, "PLAIN"), token, metadataRequest(2)];
    const responses = [handshakeResponse(1), framed(), metadataResponse(2)];
    expect(await describeCapture(createCapture({ requests, responses }))).toEqual([
      "1 0 open",
      "2 0 > SaslHandshake 0 #1",
      "3 0 < SaslHandshake 0 #1 of 2",
      "4 0 > PLAIN token 1 «12 bytes»",
      "5 0 < PLAIN token 1 «0 bytes»",
      "6 0 > Metadata 12 #2",
      "7 0 < Metadata 12 #2 of 6",
      "8 0 closed fin by client",
    ]);
  });

  it("are recognised in both rounds of SCRAM", async () => {
    const tokens = ["n,,n=user,r=abc", "c=biws,r=abcdef,p=proof"].map((text) =>
      framed(ascii(text))
    );
    const replies = ["r=abcdef,s=c2FsdA==,i=4096", "v=signature"].map((text) =>
      framed(ascii(text))
    );
    const requests = [handshakeRequest(1, "SCRAM-SHA-256"), ...tokens, metadataRequest(2)];
    const responses = [handshakeResponse(1), ...replies, metadataResponse(2)];
    const lines = await describeCapture(createCapture({ requests, responses }));
    expect(lines.slice(3, 7)).toEqual([
      "4 0 > SCRAM-SHA-256 token 1 «15 bytes»",
      "5 0 < SCRAM-SHA-256 token 1 «26 bytes»",
      "6 0 > SCRAM-SHA-256 token 2 «23 bytes»",
      "7 0 < SCRAM-SHA-256 token 2 «11 bytes»",
    ]);
    expect(lines).toContain("9 0 < Metadata 12 #2 of 8");
  });

  it("are recognised when GSSAPI starts without a handshake", async () => {
    const requests = [token, metadataRequest(1)];
    const lines = await describeCapture(
      createCapture({ requests, responses: [responseFrame, metadataResponse(1)] }),
    );
    expect(lines.slice(1, 5)).toEqual([
      "2 0 > GSSAPI token 1 «42 bytes»",
      "3 0 < GSSAPI token 1 «22 bytes»",
      "4 0 > Metadata 12 #1",
      "5 0 < Metadata 12 #1 of 4",
    ]);
  });

  it("are recognised when GSSAPI follows ApiVersions without a handshake", async () => {
    const requests = [apiVersionsRequest(1), apiVersionsRequest(2), token, metadataRequest(3)];
    const responses = [
      apiVersionsResponse(1),
      apiVersionsResponse(2),
      responseFrame,
      metadataResponse(3),
    ];
    const lines = await describeCapture(createCapture({ requests, responses }));
    expect(lines.slice(5, 9)).toEqual([
      "6 0 > GSSAPI token 1 «42 bytes»",
      "7 0 < GSSAPI token 1 «22 bytes»",
      "8 0 > Metadata 12 #3",
      "9 0 < Metadata 12 #3 of 8",
    ]);
  });

  it("are recognised for an unknown mechanism, even one named like a property of objects", () => {
    const tracker = new KafkaTracker(registry);
    const events = [
      ...tracker.push(0, "request", undefined, handshakeRequest(1, "constructor")),
      ...tracker.push(0, "response", undefined, handshakeResponse(1)),
      ...tracker.push(0, "request", undefined, framed(ascii("n,,auth=Bearer x"))),
    ];
    expect(describeEvent(events.at(-1)!)).toBe("4 0 > constructor token 1 «16 bytes»");
  });

  it("are not confused with the next response when the broker's token is lost", () => {
    const tracker = new KafkaTracker(registry);
    const events = [
      ...tracker.push(0, "request", undefined, handshakeRequest(1, "PLAIN")),
      ...tracker.push(0, "response", undefined, handshakeResponse(1)),
      ...tracker.push(0, "request", undefined, framed(ascii("\0user\0word"))),
      ...tracker.hole(0, "response", undefined, 4, "lost-segment"),
      ...tracker.push(0, "request", undefined, metadataRequest(2)),
      ...tracker.push(0, "response", undefined, metadataResponse(2)),
    ];
    expect(events.map(describeEvent).slice(3)).toEqual([
      "4 0 > PLAIN token 1 «10 bytes»",
      "5 0 > Metadata 12 #2",
      "6 0 < gap lost-segment 4 (4 missing), found after 0",
      "7 0 < Metadata 12 #2 of 5",
    ]);
  });
});
