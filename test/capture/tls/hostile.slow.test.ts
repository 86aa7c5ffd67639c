import { describe, expect, it } from "vitest";
import { formatEventAsJson } from "kafka-wire/analysis";
import { KeyLog } from "kafka-wire/capture";
import type { Packet } from "../../../codec/capture/packet.ts";
import { findTlsCrypto } from "../../../codec/platform/tls_crypto.ts";
import { conversation, pcapFile } from "../../support/capture_writer.ts";
import { hashSeed, Random } from "../../support/random.ts";
import { mutateBytes, mutateText } from "../support/corruption.ts";
import { decodeAll, selectMessages } from "../support/events.ts";
import { heartbeatRequest } from "../support/frames.ts";
import { decodePackets, readPackets } from "../support/invariants.ts";
import { findLeakedSecrets, readTlsRecording } from "./recordings.ts";
import { encryptMessages, SYNTHETIC_KEY_LOG } from "./tls_writer.ts";

/** The Ethernet, IPv4 and TCP headers in the recordings. */
const HEADER_BYTES = 66;
const RUNS = 150;

describe("Mutated TLS records and key logs", () => {
  for (
    const name of [
      "tls12-renegotiation.pcap",
      "tls12-session-id.pcap",
      "tls13-hello-retry.pcap",
      "tls13-key-update.pcap",
      "tls13-rejected-early-data.pcap",
      "failures.pcap",
    ]
  ) {
    it(`of ${name} cause no error and leak no secret`, async () => {
      const { capture, keyLog } = await readTlsRecording(name);
      const packets = readPackets(capture) as Packet[];
      const random = new Random(hashSeed(name));
      const mutatePacket = (packet: Packet): Packet[] => {
        if (random.chance(2)) return [];
        if (packet.data.length <= HEADER_BYTES || random.chance(85)) return [packet];
        // Records keep their place in the TCP stream, and a shorter one leaves a hole.
        const payload = mutateBytes(new Uint8Array(packet.data.subarray(HEADER_BYTES)), random);
        const data = new Uint8Array(Math.min(HEADER_BYTES + payload.length, packet.data.length));
        data.set(packet.data.subarray(0, HEADER_BYTES));
        data.set(payload.subarray(0, data.length - HEADER_BYTES), HEADER_BYTES);
        return [{ ...packet, data }];
      };
      for (let run = 0; run < RUNS; run++) {
        const options = {
          keyLog: random.chance(50) ? mutateText(keyLog, random) : keyLog,
          redact: false,
          keepRaw: "always",
          ...(random.chance(10) && { limits: { totalPendingBytes: random.below(200) } }),
        } as const;
        const events = decodePackets(packets.flatMap(mutatePacket), options);
        const text = events.map((event) => formatEventAsJson(event)).join("\n");
        expect(findLeakedSecrets(keyLog, text)).toEqual([]);
      }
    });
  }
});

describe("A wrong key", () => {
  it("costs a bounded number of attempts per record", async () => {
    const requests = encryptMessages("client", Array(2_000).fill(heartbeatRequest(1)));
    const capture = pcapFile(conversation({ requests, responses: encryptMessages("server", []) }));
    let attempts = 0;
    const tlsCrypto = findTlsCrypto()!;
    const decrypt: typeof tlsCrypto.decrypt = (...args) => (attempts++, tlsCrypto.decrypt(...args));
    const keyLog = SYNTHETIC_KEY_LOG.replace(/..$/gm, "00");
    const [event] = await decodeAll(capture, { keyLog, tlsCrypto: { ...tlsCrypto, decrypt } });
    expect(event).toMatchObject({ tls: { reason: "wrong-key" } });
    expect(attempts).toBeLessThan(5 * 2_000);
  });
});

describe("A key log with more than a million secrets", () => {
  it("keeps the last million, and reports that it is full", async () => {
    const { capture, keyLog: text } = await readTlsRecording("tls13-node.pcap");
    const keyLog = new KeyLog();
    keyLog.push(text);
    const secret = "ab".repeat(32);
    for (let i = 0; i < 1_000_000; i++) {
      keyLog.push(`CLIENT_TRAFFIC_SECRET_0 ${`${i}`.padStart(64, "0")} ${secret}\n`);
    }
    const [event] = await decodeAll(capture, { keyLog });
    expect(event).toMatchObject({ tls: { reason: "key-log-full" } });
    keyLog.push(text);
    expect(keyLog.size).toBe(1_000_000);
    expect(selectMessages(await decodeAll(capture, { keyLog })).length).toBe(4);
  });
});
