import { describe, expect, it } from "vitest";
import { KafkaTracker } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { concat } from "../../support/bytes.ts";
import {
  ascii,
  type Captured,
  conversation,
  enhancedPacket,
  interfaceBlock,
  LINK,
  pack,
  pcapFile,
  pcapngFile,
  secretsBlock,
  section,
  timeAt,
} from "../../support/capture_writer.ts";
import { fromHex } from "../../support/hex.ts";
import { recordingBytes } from "../recordings.ts";
import {
  createCapture,
  decodeAll,
  describeCapture,
  describeEvent,
  selectFrames,
  selectMessages,
} from "../support/events.ts";
import {
  apiVersionsRequest,
  apiVersionsResponse,
  createBatch,
  heartbeatRequest,
  heartbeatResponse,
  metadataRequest,
  metadataResponse,
  produceRecordsRequest,
  registrationRequest,
  registrationResponse,
  request,
  response,
} from "../support/frames.ts";
import { countKind, createCaptureOnOtherPort, OTHER_PORT } from "../support/scenarios.ts";
import { withoutBuiltins } from "../../support/builtins.ts";

/** Yields the packets of a little-endian pcap file with microsecond timestamps. */
function* pcapPackets(bytes: Uint8Array): Generator<Captured> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  for (let at = 24; at < bytes.length;) {
    const length = view.getUint32(at + 8, true);
    const t = {
      seconds: view.getUint32(at, true),
      nanoseconds: view.getUint32(at + 4, true) * 1000,
    };
    yield { t, data: bytes.subarray(at + 16, at + 16 + length) };
    at += 16 + length;
  }
}

/** Builds a TLS 1.3 ClientHello with a server name. */
function clientHello(name: string): Uint8Array {
  const host = pack([[1, 0], [2, name.length], ascii(name)]);
  const sni = pack([[2, 0], [2, host.length + 2], [2, host.length], host]);
  const versions = pack([[2, 43], [2, 5], [1, 4], [2, 0x0304], [2, 0x0303]]);
  const extensions = concat(sni, versions);
  const ciphers = pack([[2, 2], [2, 0x1301], [1, 1], [1, 0]]);
  const body = pack([
    [2, 0x0303],
    new Uint8Array(32),
    [1, 0],
    ciphers,
    [2, extensions.length],
    extensions,
  ]);
  const hello = pack([[1, 1], [1, 0], [2, body.length], body]);
  return pack([[1, 22], [2, 0x0301], [2, hello.length], hello]);
}

/** Builds an SMPP message. Its length includes itself. */
function smppPdu(command: number, sequence: number, ...body: readonly Uint8Array[]): Uint8Array {
  const rest = concat(...body);
  return pack([[4, 16 + rest.length], [4, command], [4, 0], [4, sequence], rest]);
}

describe("Protocol detection recognises Kafka", () => {
  const futureVersion = request(18, 9, 1, concat(), "new"); // No Kafka release has version 9.
  const unknown = [1, 2].map((id) => request(95, 0, id, pack([[1, 0]])));
  const cases = [
    ["ApiVersions 4", [apiVersionsRequest(1, 4)], [apiVersionsResponse(1, 4)]],
    ["ApiVersions of a future version", [futureVersion], [apiVersionsResponse(1, 0, 35)]],
    ["a future API", unknown, [response(1, pack([[1, 0]])), response(2, pack([[1, 0]]))]],
  ] as const;
  const records = createBatch("a");
  const requests = [1, 2, 3].map((id) => produceRecordsRequest(id, 7, records));

  for (const [what, requests, responses] of cases) {
    it(`when the first request is ${what}`, async () => {
      const events = await decodeAll(createCaptureOnOtherPort({ requests, responses }));
      const frames = selectFrames(events);
      expect(frames.map(({ direction }) => direction)).toEqual(
        responses.flatMap(() => ["request", "response"]),
      );
      expect(frames[1]!.pairedWith).toBe(frames[0]!.id);
      expect(countKind(events, "gap")).toBe(0);
    });
  }

  it("on an uncommon port, with or without the SYN", async () => {
    const server = { address: "10.0.0.2", port: 36_333 };
    const requests = [registrationRequest(1)];
    const responses = [registrationResponse(1)];
    for (const handshake of [true, false]) {
      const lines = await describeCapture(
        createCapture({ server, requests, responses, handshake }),
      );
      expect(lines.slice(1, 3)).toEqual([
        "2 0 > BrokerRegistration 4 #1",
        "3 0 < BrokerRegistration 4 #1 of 2",
      ]);
    }
  });

  it("from one librdkafka request with trailing bytes", async () => {
    const body = new Uint8Array(4);
    const source = createCapture({
      requests: [request(18, 0, 4, body, "rdkafka")],
      handshake: false,
    });
    expect((await describeCapture(source))[1]).toBe("2 0 > ApiVersions 0 #4, trailing-bytes 4");
  });

  it("from a single ApiVersions v3 request in midstream", () => {
    const requests = [apiVersionsRequest(1)];
    const packets = conversation({ requests, server: OTHER_PORT, handshake: false, fin: false });
    const tracker = new KafkaTracker(registry);
    tracker.openUnknown(0, timeAt(0), [undefined, undefined]);
    const events = tracker.push(0, 0, timeAt(0), packets[0]!.payload);
    expect(events.map(describeEvent)).toEqual(["1 0 midstream", "2 0 > ApiVersions 3 #1"]);
  });

  it("when only the requests were captured", async () => {
    const messages = selectMessages(await decodeAll(createCaptureOnOtherPort({ requests }, false)));
    expect(messages.map(({ apiName, version }) => `${apiName} ${version}`)).toEqual(
      Array(3).fill("Produce 7"),
    );
    expect(messages[0]!.records![0]!.batches[0]!.records!.length).toBe(1);
  });
});

describe("Protocol detection identifies the client", () => {
  const requests = [1, 2, 3].map((id) => metadataRequest(id));
  const responses = [1, 2, 3].map((id) => metadataResponse(id));

  for (const server of [OTHER_PORT, { address: "10.0.0.2", port: 50_000 }]) {
    it(`when the capture starts with a response from port ${server.port}`, async () => {
      const packets = conversation({ requests, responses, server, handshake: false });
      const lines = await describeCapture(pcapFile(packets.slice(1)));
      expect(lines.slice(0, 4)).toEqual([
        "1 0 midstream",
        "2 0 < Metadata 12 #1, inferred",
        "3 0 > Metadata 12 #2",
        "4 0 < Metadata 12 #2 of 3",
      ]);
      const [open] = await decodeAll(pcapFile(packets.slice(1)));
      expect(open).toMatchObject({ server });
    });
  }

  it("without mistaking a response with a small correlation ID for Produce", () => {
    const tracker = new KafkaTracker(registry);
    tracker.openUnknown(0, timeAt(0), [undefined, undefined]);
    expect(tracker.push(0, 0, timeAt(0), heartbeatResponse(1))).toEqual([]);
    const events = [
      ...tracker.push(0, 1, timeAt(1), heartbeatRequest(2)),
      ...tracker.push(0, 0, timeAt(2), heartbeatResponse(2)),
      ...tracker.close(0, timeAt(3)),
    ];
    expect(events.map(describeEvent)).toContain("3 0 > Heartbeat 0 #2");
  });
});

describe("Protocol detection with only responses", () => {
  const responses = [5, 6, 7].map((id) => metadataResponse(id));

  it("accepts a capture of only the broker's packets, including its SYN", async () => {
    const packets = conversation({ responses, server: OTHER_PORT });
    const events = await decodeAll(pcapFile(packets.filter(({ from }) => from === "server")));
    expect(events[0]).toMatchObject({ kind: "connection", state: "open", server: OTHER_PORT });
    expect(selectFrames(events).length).toBe(3);
  });

  it("rejects two frames, and frames with decreasing correlation IDs", async () => {
    for (const some of [responses.slice(0, 2), [...responses].reverse()]) {
      const lines = await describeCapture(createCaptureOnOtherPort({ responses: some }, false));
      expect(lines).toEqual(["1 0 not-kafka unknown"]);
    }
  });
});

describe("Protocol detection reports other protocols", () => {
  it("without a protocol, if too much is missing to rule out Kafka", async () => {
    const packets = conversation({ requests: [new Uint8Array(90).fill(200)], cuts: [30, 60] });
    expect(await decodeAll(pcapFile(packets))).toMatchObject([{ protocol: "unknown" }]);
    const [event] = await decodeAll(pcapFile(packets.filter((_, i) => i !== 3)));
    expect(event).toMatchObject({ state: "not-kafka", detail: "unknown, incompletely captured" });
    expect(event).not.toHaveProperty("protocol");
  });

  it("HTTP on port 9092", async () => {
    const requests = [ascii("GET / HTTP/1.1\r\nHost: kafka\r\n\r\n")];
    const responses = [ascii("HTTP/1.1 400 Bad Request\r\n\r\n")];
    expect(await describeCapture(createCapture({ requests, responses }))).toEqual([
      "1 0 not-kafka http",
    ]);
  });

  it("TLS, with the version and server name", async () => {
    const lines = await describeCapture(
      createCapture({ requests: [clientHello("broker.example")] }),
    );
    expect(lines).toEqual([
      "1 0 tls 1.3, SNI broker.example, not decrypted (no application data)",
      "2 0 closed fin by client",
    ]);
  });

  it("TLS, with advice if the file has a key log and the runtime no ciphers", async () => {
    const packets = [...pcapPackets(await recordingBytes("tls.pcap"))];
    const source = pcapngFile(
      section(),
      interfaceBlock({ linkType: LINK.ethernet }),
      secretsBlock("CLIENT_HANDSHAKE_TRAFFIC_SECRET 00 00\n"),
      ...packets.map((packet) => enhancedPacket(packet)),
    );
    const events = (await withoutBuiltins(() => decodeAll(source))).filter((event) =>
      "tls" in event
    );
    expect(events.length).toBe(4);
    for (const event of events) {
      expect(event).toMatchObject({ state: "tls", tls: { version: "1.3", reason: "no-crypto" } });
      expect((event as { advice: string }).advice).toMatch(
        /^This runtime lacks.*tlsCrypto/,
      );
    }
  });

  it("SMPP, whose header resembles a Produce request", async () => {
    const bind = smppPdu(2, 1, ascii("me\0word\0SMPP\0"), Uint8Array.of(1, 0, 0, 0));
    const requests = [bind, smppPdu(0x15, 2), smppPdu(4, 3, new Uint8Array(30)), smppPdu(6, 4)];
    const responses = [smppPdu(0x8000_0002, 1, ascii("me\0")), smppPdu(0x8000_0015, 2)];
    for (const handshake of [true, false]) {
      const source = createCapture({
        requests,
        responses,
        handshake,
        server: { address: "10.0.0.2", port: 9000 },
      });
      expect(await describeCapture(source)).toEqual(["1 0 not-kafka unknown"]);
    }
  });
});

describe("Protocol detection skips a PROXY protocol header", () => {
  const signature = ascii("\r\n\r\n\0\r\nQUIT\n");
  const v2 = (family: number, addresses: string) =>
    concat(
      signature,
      pack([[1, 0x21], [1, family], [2, addresses.length / 2], fromHex(addresses)]),
    );
  const ipv6 = "20010db8" + "0".repeat(22);
  const cases = [
    ["proxy-v1 203.0.113.7:4711", ascii("PROXY TCP4 203.0.113.7 10.0.0.2 4711 9092\r\n")],
    ["proxy-v1", ascii("PROXY UNKNOWN\r\n")],
    ["proxy-v2 203.0.113.7:4711", v2(0x11, "cb0071070a00000212672384")],
    ["proxy-v2 [2001:db8::1]:4711", v2(0x21, `${ipv6}01${ipv6}0212672384`)],
  ] as const;
  for (const [detail, header] of cases) {
    it(`and reports it as ${detail}`, async () => {
      const source = createCapture({ requests: [header, metadataRequest(1)], segmentBytes: 10 });
      expect((await describeCapture(source)).slice(0, 2))
        .toEqual([`1 0 open ${detail}`, "2 0 > Metadata 12 #1"]);
    });
  }
});
