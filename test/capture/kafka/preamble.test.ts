import { describe, expect, it } from "vitest";
import { formatEventAsJson } from "kafka-wire/analysis";
import { concat } from "../../support/bytes.ts";
import { ascii, conversation, pcapFile } from "../../support/capture_writer.ts";
import { fromHex } from "../../support/hex.ts";
import { createCapture, decodeAll, describeCapture, selectMessages } from "../support/events.ts";
import { metadataRequest, metadataResponse } from "../support/frames.ts";

const LOGIN = ascii("\x01\x05alice\x07hunter2");
const CONNECT = "CONNECT kafka-1:9092 HTTP/1.1\r\nHost: kafka-1:9092\r\n";
const AUTHORIZATION = "Proxy-Authorization: Basic YWxpY2U6aHVudGVyMg==\r\n";
const CHALLENGE = "HTTP/1.1 407 Proxy Authentication Required\r\nContent-Length: 4\r\n\r\nWho?";
const GRANTED = "HTTP/1.0 200 Connection established\r\nProxy-agent: tinyproxy/1.11.1\r\n\r\n";
const SOCKS5_REQUEST = concat(fromHex("0501000307"), ascii("kafka-1"), fromHex("2384"));
const SOCKS5_REPLY = fromHex("05000001000000000000");
const SOCKS4_REQUEST = concat(fromHex("040123840a000007"), ascii("alice\0"));
const SOCKS4_REPLY = fromHex("005a000000000000");

type Handshake = readonly [name: string, detail: string, sent: Uint8Array[], replies: Uint8Array[]];

const ACCEPTED: readonly Handshake[] = [
  ["SOCKS4", "socks4 10.0.0.7:9092", [SOCKS4_REQUEST], [SOCKS4_REPLY]],
  [
    "SOCKS4a",
    "socks4 kafka-1:9092",
    [concat(fromHex("0401238400000001"), ascii("alice\0kafka-1\0"))],
    [SOCKS4_REPLY],
  ],
  [
    "SOCKS5",
    "socks5 10.0.0.7:9092",
    [fromHex("050100"), fromHex("050100010a0000072384")],
    [fromHex("0500"), SOCKS5_REPLY],
  ],
  [
    "SOCKS5 with IPv6",
    "socks5 [::1]:9092",
    [fromHex("050100"), fromHex(`05010004${"00".repeat(15)}012384`)],
    [fromHex("0500"), fromHex(`05000004${"00".repeat(18)}`)],
  ],
  [
    "SOCKS5 with a password",
    "socks5 kafka-1:9092",
    [fromHex("05020002"), LOGIN, SOCKS5_REQUEST],
    [fromHex("0502"), fromHex("0100"), SOCKS5_REPLY],
  ],
  [
    "HTTP CONNECT",
    "http-connect kafka-1:9092",
    [ascii(`${CONNECT}${AUTHORIZATION}\r\n`)],
    [ascii(GRANTED)],
  ],
  [
    "HTTP CONNECT with a challenge",
    "http-connect kafka-1:9092",
    [ascii(`${CONNECT}\r\n`), ascii(`${CONNECT}${AUTHORIZATION}\r\n`)],
    [ascii(CHALLENGE), ascii(GRANTED)],
  ],
  [
    "HTTP CONNECT with a password in its target",
    "http-connect",
    [ascii("CONNECT alice:hunter2@kafka-1:9092 HTTP/1.1\r\n\r\n")],
    [ascii(GRANTED)],
  ],
];

const REFUSED: readonly Handshake[] = [
  ["a SOCKS4 request", "socks4 10.0.0.7:9092", [SOCKS4_REQUEST], [fromHex("005b000000000000")]],
  [
    "a SOCKS5 request",
    "socks5 kafka-1:9092",
    [fromHex("050100"), SOCKS5_REQUEST],
    [fromHex("0500"), fromHex("05050001000000000000")],
  ],
  ["a SOCKS5 login", "socks5", [fromHex("05020002"), LOGIN], [fromHex("0502"), fromHex("0101")]],
  [
    "CONNECT",
    "http-connect kafka-1:9092",
    [ascii(`${CONNECT}\r\n`)],
    [ascii("HTTP/1.1 403 Forbidden\r\n\r\n")],
  ],
  [
    "a CONNECT login",
    "http-connect kafka-1:9092",
    [ascii(`${CONNECT}${AUTHORIZATION}\r\n`)],
    [ascii(CHALLENGE)],
  ],
];

describe("Kafka traffic after a preamble", () => {
  for (const [name, detail, sent, replies] of ACCEPTED) {
    const requests = [...sent, metadataRequest(1)];
    const responses = [...replies, metadataResponse(1)];

    it(`is decoded after ${name}, in segments of any size`, async () => {
      for (const segmentBytes of [1, 1_448]) {
        const capture = createCapture({ requests, responses, segmentBytes });
        expect((await describeCapture(capture)).slice(0, -1))
          .toEqual([`1 0 open ${detail}`, "2 0 > Metadata 12 #1", "3 0 < Metadata 12 #1 of 2"]);
        expect(selectMessages(await decodeAll(capture)).map(({ range }) => range.stream))
          .toEqual([concat(...sent).length, concat(...replies).length]);
      }
    });

    it(`is decoded after ${name} without the SYN, or without the server's packets`, async () => {
      const midstream = createCapture({ requests, responses, handshake: false });
      expect(selectMessages(await decodeAll(midstream)).length).toBe(2);
      const oneWay = conversation({ requests, responses }).filter(({ from }) => from === "client");
      expect(selectMessages(await decodeAll(pcapFile(oneWay))).length).toBe(1);
    });

    it(`shows no credentials of ${name}, whichever packet is lost`, async () => {
      const packets = conversation({ requests, responses });
      for (const lost of [undefined, ...packets]) {
        const capture = pcapFile(packets.filter((packet) => packet !== lost));
        for (const event of await decodeAll(capture, { ports: [9092], keepRaw: "always" })) {
          const raw = "rawBytes" in event ? String.fromCharCode(...event.rawBytes!) : "";
          expect(formatEventAsJson(event) + raw).not.toMatch(/alice|hunter|YWxpY2U/);
        }
      }
    });
  }
});

describe("A connection is not Kafka, even on a broker's port,", () => {
  for (const [name, detail, sent, responses] of REFUSED) {
    it(`if the proxy refuses ${name}`, async () => {
      for (const early of [[], [metadataRequest(1)]]) {
        const capture = createCapture({ requests: [...sent, ...early], responses });
        expect(await describeCapture(capture, { ports: [9092] }))
          .toEqual([`1 0 not-kafka ${detail}, not established`]);
        expect(await decodeAll(capture)).toMatchObject([{ protocol: "unknown" }]);
      }
    });
  }
});
