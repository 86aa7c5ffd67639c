import { describe, expect, it } from "vitest";
import { type CaptureEvent, type CaptureOptions, KafkaTracker, KeyLog } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import type { Packet } from "../../../codec/capture/packet.ts";
import { PacketTracker } from "../../../codec/capture/packet_tracker.ts";
import { nobleCrypto } from "../../../codec/tools/inspector/worker/tls.ts";
import { concat } from "../../support/bytes.ts";
import {
  ascii,
  conversation,
  enhancedPacket,
  interfaceBlock,
  pcapFile,
  pcapngFile,
  secretsBlock,
} from "../../support/capture_writer.ts";
import { toHex } from "../../support/hex.ts";
import { createCapture, decodeAll, selectFrames, selectMessages } from "../support/events.ts";
import {
  heartbeatRequest,
  heartbeatResponse,
  metadataRequest,
  metadataResponse,
} from "../support/frames.ts";
import { decodePackets, readPackets } from "../support/invariants.ts";
import { slowUnless } from "../../support/slow.ts";
import { EXPECTED_FRAMES, readTlsRecording } from "./recordings.ts";
import { encryptMessages, SYNTHETIC_KEY_LOG } from "./tls_writer.ts";

const SYNTHETIC = { keyLog: SYNTHETIC_KEY_LOG };

async function decodeRecording(name: string, options: CaptureOptions = {}) {
  const { capture, keyLog } = await readTlsRecording(name);
  return await decodeAll(capture, { keyLog, ...options });
}

async function readRecordedPackets(name: string) {
  const { capture, keyLog } = await readTlsRecording(name);
  return { packets: readPackets(capture) as Packet[], keyLog };
}

/** Lists the outcome of each TLS connection, and the warnings and gaps. */
function listOutcomes(events: readonly CaptureEvent[]): string[] {
  return events.flatMap((event) => {
    if (event.kind === "gap") return [`gap ${event.direction} ${event.cause}`];
    if (event.kind === "warning") {
      const { code, alert } = event as { code: string; alert?: { sender: string; name: string } };
      return [alert ? `${code} ${alert.sender} ${alert.name}` : code];
    }
    if (event.kind === "connection" && event.state === "not-kafka") return [`${event.detail}`];
    return event.kind === "connection" && event.tls ? [event.tls.reason ?? "decrypted"] : [];
  });
}

function listIds(events: readonly CaptureEvent[], direction: string): number[] {
  return selectFrames(events).filter((frame) => frame.direction === direction)
    .map(({ header }) => header.correlationId!);
}

function createHeartbeats(count: number) {
  const ids = Array.from({ length: count }, (_, i) => i + 1);
  return {
    requests: encryptMessages("client", ids.map(heartbeatRequest)),
    responses: encryptMessages("server", ids.map(heartbeatResponse)),
  };
}

for (
  const [library, crypto] of Object.entries({
    "node:crypto": {},
    noble: { tlsCrypto: nobleCrypto },
  })
) {
  describe(`decodeCapture with ${library}`, () => {
    for (const [name, expected] of Object.entries(EXPECTED_FRAMES)) {
      it(`decrypts every frame of ${name}`, async () => {
        const options = { ...crypto, redact: false, keepRaw: "always" } as const;
        const events = await decodeRecording(name, options);
        const frames = selectFrames(events).sort((a, b) =>
          a.connection - b.connection || a.direction.localeCompare(b.direction)
        );
        const lines = await Promise.all(frames.map(async (frame) => {
          const { connection, direction, apiKey, version, header, range, rawBytes } = frame;
          const hash = await globalThis.crypto.subtle.digest("SHA-256", new Uint8Array(rawBytes!));
          const fields = [connection, direction, apiKey, version, header.correlationId];
          return [...fields, range.length, toHex(new Uint8Array(hash))].join(" ");
        }));
        expect(lines).toEqual(expected);
        expect(frames.filter(({ kind }) => kind !== "message")).toEqual([]);
        // Consumers close their connections during a Fetch.
        const outcomes = listOutcomes(events).filter((outcome) => outcome !== "unanswered");
        expect([...new Set(outcomes)]).toEqual(["decrypted"]);
      });
    }
  });
}

describe("A decrypted connection", () => {
  it("has one tls event, and messages with times, latencies and packets", async () => {
    const events = await decodeRecording("tls13-hello-retry.pcap");
    expect(events.map((event) => event.kind === "connection" ? event.state : event.kind))
      .toEqual(["tls", "message", "message", "message", "message", "closed"]);
    expect((events[0] as { tls: unknown }).tls).toEqual({
      version: "1.3",
      cipherSuite: "TLS_AES_256_GCM_SHA384",
      serverName: "localhost",
      decrypted: true,
    });
    const response = selectMessages(events)[1]!;
    expect(response.latencyMs).toBeCloseTo(42.635, 3);
    expect(response).toMatchObject({ pairedWith: 2, range: { stream: 0, length: 43, file: [] } });
  });

  it("is redacted", async () => {
    const print = async (redact: boolean) => {
      const options = { redact, keepRaw: "always" } as const;
      const events = await decodeRecording("tls13-aes128gcm-sasl-plain-aiokafka.pcap", options);
      return selectFrames(events).map(({ rawBytes }) => new TextDecoder().decode(rawBytes)).join();
    };
    expect(await print(false)).toContain("alice-secret");
    expect(await print(true)).not.toContain("alice-secret");
  });

  it("reports all the packets of a record, however small they are", async () => {
    const packets = conversation({ ...createHeartbeats(2), segmentBytes: 1 });
    const events = await decodeAll(pcapFile(packets), SYNTHETIC);
    expect(selectMessages(events).map(({ packets }) => packets.length))
      .toEqual(
        [heartbeatRequest(1), heartbeatResponse(1), heartbeatRequest(2), heartbeatResponse(2)]
          .map(({ length }) => length + 22),
      );
  });

  it("may start with a PROXY header", async () => {
    const { requests: [hello, ...requests], responses } = createHeartbeats(1);
    const header = ascii("PROXY TCP4 203.0.113.7 10.0.0.2 4711 9092\r\n");
    for (const cuts of [[], [header.length], [9]]) {
      const capture = createCapture({
        requests: [concat(header, hello!), ...requests],
        responses,
        cuts,
      });
      const events = await decodeAll(capture, SYNTHETIC);
      expect((events[0] as { detail: string }).detail).toMatch(
        /decrypted, proxy-v1 203.0.113.7:4711$/,
      );
      expect(selectMessages(events).length).toBe(2);
    }
  });

  it("may start with HTTP CONNECT", async () => {
    const { requests, responses } = createHeartbeats(1);
    const capture = createCapture({
      requests: [ascii("CONNECT kafka-1:9093 HTTP/1.1\r\n\r\n"), ...requests],
      responses: [ascii("HTTP/1.1 200 OK\r\n\r\n"), ...responses],
    });
    const events = await decodeAll(capture, SYNTHETIC);
    expect((events[0] as { detail: string }).detail).toMatch(
      /decrypted, http-connect kafka-1:9093$/,
    );
    expect(selectMessages(events).length).toBe(2);
  });

  it("may have a ClientHello that spans records", async () => {
    const { requests: [hello, ...requests], responses } = createHeartbeats(1);
    const records = [...hello!.subarray(5)].map((byte) => [22, 3, 1, 0, 1, byte]);
    const capture = createCapture({ requests: [concat(...records), ...requests], responses });
    expect(selectMessages(await decodeAll(capture, SYNTHETIC)).length).toBe(2);
  });

  it("is reported as not Kafka if its plaintext is HTTP", async () => {
    const requests = encryptMessages("client", [ascii("GET / HTTP/1.1\r\n\r\n")]);
    const capture = createCapture({ requests, responses: encryptMessages("server", []) });
    expect(listOutcomes(await decodeAll(capture, SYNTHETIC))).toEqual(["decrypted", "http"]);
  });

  it("needs no handshake secrets", async () => {
    const { capture, keyLog } = await readTlsRecording("tls13-client-certificate.pcap");
    const options = { keyLog: keyLog.replace(/.*HANDSHAKE.*/g, "") };
    const events = await decodeAll(capture, options);
    expect([listOutcomes(events), selectMessages(events).length]).toEqual([["decrypted"], 4]);
  });
});

describe("A TLS connection that is not decrypted", () => {
  it("has its parameters, advice and number of encrypted bytes", async () => {
    const { capture } = await readTlsRecording("tls12-client-certificate.pcap");
    expect(await decodeAll(capture)).toMatchObject([
      {
        state: "tls",
        tls: { version: "1.2", serverName: "localhost", decrypted: false, reason: "no-key-log" },
        advice: expect.stringContaining("--keylog FILE"),
      },
      // Six requests of 23 bytes and responses of 43 bytes, and 29 bytes for each record.
      { state: "closed", encryptedBytes: 6 * (23 + 43) + 12 * 29 },
    ]);
  });

  it("reports a CBC suite as unsupported", async () => {
    expect((await decodeRecording("tls12-cbc.pcap"))[0]).toMatchObject({
      tls: { cipherSuite: "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256", reason: "unsupported" },
    });
  });

  it("reports a cipher that the cryptography lacks", async () => {
    const decrypt = () => {
      throw new Error("Unknown cipher");
    };
    const events = await decodeRecording("tls13-node.pcap", {
      tlsCrypto: { ...nobleCrypto, decrypt },
    });
    expect(listOutcomes(events)).toEqual(["no-crypto"]);
  });

  for (const name of ["tls13-java.pcap", "tls12-java.pcap"]) {
    it(`does not affect the other connection of ${name}`, async () => {
      const { capture, keyLog } = await readTlsRecording(name);
      const [first] = /[0-9A-F]{64}/.exec(keyLog)!;
      const wrong = keyLog.replace(new RegExp(`(${first}.*)[0-9A-F]{8}$`, "gm"), "$100000000");
      const missing = keyLog.replaceAll(first, "0".repeat(64));
      for (const [text, reason] of [[wrong, "wrong-key"], [missing, "no-key"]] as const) {
        const events = await decodeAll(capture, { keyLog: text });
        expect(listOutcomes(events).sort()).toEqual(["decrypted", reason]);
        expect(selectMessages(events).map(({ connection }) => connection)).toEqual([1, 1, 1, 1]);
      }
    });
  }

  it("reports a capture that starts after the handshake", async () => {
    const { requests, responses } = createHeartbeats(3);
    const rest = { requests: requests.slice(1), responses: responses.slice(1), handshake: false };
    expect(listOutcomes(await decodeAll(createCapture(rest), SYNTHETIC))).toEqual(["no-handshake"]);
  });

  it("takes the lower port for the server's if the server's record comes first", async () => {
    const responses = createHeartbeats(1).responses.slice(1);
    const server = { address: "10.0.0.2", port: 443 };
    const [event] = await decodeAll(createCapture({ responses, server, handshake: false }));
    expect(event).toMatchObject({ state: "tls", server });
  });

  it("reports a resumed TLS 1.2 session whose full handshake is missing", async () => {
    const { packets, keyLog } = await readRecordedPackets("tls12-session-id.pcap");
    const resumed = selectMessages(decodePackets(packets, { keyLog }))[1]!.packets[0]!;
    const events = decodePackets(packets.slice(resumed), { keyLog });
    expect(listOutcomes(events).at(-1)).toBe("no-key");
    expect(selectMessages(events)).toEqual([]);
  });

  it("does not blame the broker if only the client's secrets are known", async () => {
    const { capture, keyLog } = await readTlsRecording("tls13-hello-retry.pcap");
    const events = await decodeAll(capture, { keyLog: keyLog.replace(/SERVER.*/g, "") });
    expect(listOutcomes(events)).toEqual([
      "decrypted",
      "gap response encrypted",
      "responses-missing",
    ]);
  });
});

describe("Failed TLS connections", () => {
  it("are reported with their cause", async () => {
    expect(listOutcomes(await decodeRecording("failures.pcap"))).toEqual([
      "no-server-hello",
      ...["tls-required server internal_error", "gap response other-protocol", "unanswered"],
      ...["handshake-failed", "tls-alert client unknown_ca"],
      ...["handshake-failed", "tls-alert client unknown_ca"],
      ...["handshake-failed", "tls-alert server certificate_required"],
      ...["handshake-failed", "tls-alert server handshake_failure"],
    ]);
  });

  it("include a Java client that rejects the certificate, with or without its keys", async () => {
    const { capture, keyLog } = await readTlsRecording("java-untrusted.pcap");
    expect(listOutcomes(await decodeAll(capture, { keyLog })))
      .toEqual(["handshake-failed", "tls-alert client certificate_unknown"]);
    expect(listOutcomes(await decodeAll(capture)))
      .toEqual(["handshake-failed", "tls-alert client encrypted"]);
  });
});

describe("Decryption after a lost packet", () => {
  for (const name of ["tls13-key-update.pcap", "tls12-client-certificate.pcap"]) {
    it(`loses only the frames of that packet in ${name}${slowUnless(name.startsWith("tls12"))}`, async () => {
      const { packets, keyLog } = await readRecordedPackets(name);
      const all = selectMessages(decodePackets(packets, { keyLog }));
      const key = (frame: typeof all[0]) => `${frame.direction} ${frame.header.correlationId}`;
      let withoutHello = 0;
      for (const { number } of packets) {
        const rest = packets.filter((packet) => packet.number !== number);
        const events = decodePackets(rest, { keyLog });
        const outcomes = listOutcomes(events);
        if (outcomes.join() === "no-handshake") {
          withoutHello++;
          continue;
        }
        const expected = all.filter((frame) => !frame.packets.includes(number)).map(key);
        expect((selectFrames(events) as typeof all).map(key).sort()).toEqual(expected.sort());
        const harmless = /^(decrypted|gap \w+ lost-segment|responses-missing)$/;
        expect(outcomes.filter((outcome) => !harmless.test(outcome))).toEqual([]);
        if (expected.length < all.length) expect(outcomes.join()).toContain("lost-segment");
      }
      expect(withoutHello).toBe(2);
    });
  }

  it("resumes after a record whose middle or header is lost", async () => {
    const large = metadataResponse(2, 12, undefined, 600);
    const packets = conversation({
      requests: encryptMessages("client", [1, 2, 3, 4].map((id) => metadataRequest(id))),
      responses: encryptMessages("server", [
        metadataResponse(1),
        large,
        metadataResponse(3),
        metadataResponse(4),
      ]),
      segmentBytes: 5_000,
    });
    const parts = packets.filter(({ payload }) => payload.length === 5_000);
    expect(parts.length).toBe(4);
    for (const lost of parts) {
      const events = await decodeAll(pcapFile(packets.filter((each) => each !== lost)), SYNTHETIC);
      expect(listIds(events, "response")).toEqual([1, 3, 4]);
      expect(listOutcomes(events)).toEqual([
        "decrypted",
        "gap response lost-segment",
        "responses-missing",
      ]);
    }
  });

  it("resumes after more lost records than one search covers [slow]", async () => {
    const packets = conversation(createHeartbeats(1_000));
    const requests = packets.filter(({ from, what }) => from === "client" && what === "data");
    const lost = new Set(requests.slice(11, 611));
    const events = await decodeAll(pcapFile(packets.filter((each) => !lost.has(each))), SYNTHETIC);
    expect(listIds(events, "request").at(-1)).toBe(1_000);
    expect(listIds(events, "request").length).toBeGreaterThan(350);
  });

  it("skips a corrupt record", async () => {
    const heartbeats = createHeartbeats(4);
    heartbeats.responses[2]![10]! ^= 1;
    const events = await decodeAll(createCapture(heartbeats), SYNTHETIC);
    expect(listIds(events, "response")).toEqual([1, 3, 4]);
    expect(listOutcomes(events)).toEqual([
      "decrypted",
      "gap response encrypted",
      "responses-missing",
    ]);
    expect(events.at(-1)).toMatchObject({ encryptedBytes: heartbeats.responses[2]!.length });
  });

  it("does not call the key wrong if the snapshot length truncates the packets", async () => {
    const { packets, keyLog } = await readRecordedPackets("tls13-node.pcap");
    const truncated = packets.map((packet) => ({ ...packet, data: packet.data.subarray(0, 96) }));
    expect(listOutcomes(decodePackets(truncated, { keyLog }))).toContain("no-handshake");
  });
});

describe("Keys that arrive late", () => {
  for (const name of ["tls13-hello-retry.pcap", "tls12-client-certificate.pcap"]) {
    it(`decrypt the rest of ${name}`, async () => {
      const { packets, keyLog: text } = await readRecordedPackets(name);
      const frames = selectMessages(decodePackets(packets, { keyLog: text }));
      const keyLog = new KeyLog();
      const options = { keyLog };
      const tracker = new PacketTracker(new KafkaTracker(registry, options), options);
      const events = packets.flatMap((packet) => {
        if (packet.number === frames[2]!.packets[0]) keyLog.push(text);
        return [...tracker.push(packet)];
      }).concat([...tracker.end()]);
      expect(listOutcomes(events).slice(0, 2)).toEqual(["no-key", "decrypted"]);
      expect(selectMessages(events).map(({ packets }) => packets))
        .toEqual(frames.slice(2).map(({ packets }) => packets));
    });
  }

  it("at the end of a pcapng file are reported, and work if the file is its own key log", async () => {
    const { packets, keyLog } = await readRecordedPackets("tls13-java.pcap");
    const blocks = packets.map(({ data }) => enhancedPacket({ data }));
    const file = pcapngFile(interfaceBlock(), ...blocks, secretsBlock(keyLog));
    expect(listOutcomes(await decodeAll(file)))
      .toEqual(["no-key-log", "no-key-log", "tls-late-keys"]);
    const events = await decodeAll(file, { keyLog: file });
    expect(listOutcomes(events)).toEqual(["decrypted", "decrypted"]);
    expect(selectMessages(events).length).toBe(8);
  });
});

describe("Incomplete TLS records", () => {
  it("are discarded beyond limits.totalPendingBytes", async () => {
    const { requests: [hello], responses } = createHeartbeats(0);
    const record = encryptMessages("client", [
      heartbeatRequest(1),
      metadataRequest(2, 12, "x".repeat(4_000)),
    ]);
    const connections = [1, 2, 3].map((port) =>
      conversation({
        client: { address: "10.0.0.1", port },
        requests: [hello!, ...record.slice(1)],
        responses,
        segmentBytes: 3_000,
        stepUs: 0,
      })
    );
    const interleaved = connections[0]!.flatMap((_, i) => connections.map((each) => each[i]!));
    const count = async (totalPendingBytes: number) => {
      const options = { ...SYNTHETIC, limits: { totalPendingBytes } };
      return selectMessages(await decodeAll(pcapFile(interleaved), options)).length;
    };
    expect([await count(10_000), await count(4_000)]).toEqual([6, 5]);
  });
});
