// Replays SCRAM exchanges that were recorded between other clients and a Kafka 4.4.0 broker.

import { describe, expect, it } from "vitest";
import { type CaptureEvent, decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import type { SaslExchange } from "../../../codec/client/connection/sasl_authenticator.ts";
import { startScram } from "../../../codec/client/sasl/scram.ts";
import { readRepoFile } from "../../support/read_file.ts";
import { encode, respond } from "./exchanges.ts";

const RECORDINGS: [file: string, client: string, successfulExchanges: number][] = [
  ["sasl.pcap", "the Java client", 4],
  ["sasl-v0.pcap", "kafka-python", 2],
];

for (const [file, client, count] of RECORDINGS) {
  const recorded = await readExchanges(file);
  describe(`SCRAM against the recording ${file}`, () => {
    it(`sends the same tokens as ${client} and accepts the broker's signature`, async () => {
      const exchanges = recorded.filter((tokens) => tokens.length === 4);
      expect(exchanges.length).toBe(count);
      for (const [clientFirst, serverFirst, clientFinal, serverFinal] of exchanges) {
        const exchange = start(clientFirst!, "alice-secret");
        expect(await respond(exchange, null)).toBe(clientFirst);
        expect(await respond(exchange, serverFirst!)).toBe(clientFinal);
        const result = await exchange.respond(encode(serverFinal!));
        expect(result).toEqual({ token: new Uint8Array(), done: true });
      }
    });

    it("rejects the broker's signature when the password differs", async () => {
      const [clientFirst, serverFirst, , serverFinal] = recorded[0]!;
      const exchange = start(clientFirst!, "wrong");
      await respond(exchange, null);
      await respond(exchange, serverFirst!);
      const error = await respond(exchange, serverFinal!).catch((error) => error);
      expect(error.code).toBe("SCRAM_SIGNATURE");
    });
  });
}

it("SCRAM sends the same tokens as kafka-python with a wrong password", async () => {
  const rejected = (await readExchanges("sasl-v0.pcap")).filter((tokens) => tokens.length === 3);
  expect(rejected.length).toBe(2);
  for (const [clientFirst, serverFirst, clientFinal] of rejected) {
    const exchange = start(clientFirst!, "wrong");
    expect(await respond(exchange, null)).toBe(clientFirst);
    expect(await respond(exchange, serverFirst!)).toBe(clientFinal);
  }
});

/** Returns the tokens of each SCRAM connection in a capture, in order. */
async function readExchanges(name: string): Promise<string[][]> {
  const blob = new Blob([await readRepoFile(`test/fixtures/captures/broker-4.4/${name}`)]);
  const connections = new Map<number, string[]>();
  for await (const event of decodeCapture(blob, registry, { redact: false })) {
    const token = getToken(event);
    if (token === undefined) continue;
    const [connection, text] = token;
    connections.set(connection, [...connections.get(connection) ?? [], text]);
  }
  return [...connections.values()].filter(([first]) => first!.startsWith("n,,"));
}

function getToken(event: CaptureEvent): [connection: number, text: string] | undefined {
  const bytes = event.kind === "sasl"
    ? event.bytes
    : event.kind === "message" && event.apiName === "SaslAuthenticate"
    ? (event.message as { authBytes: Uint8Array }).authBytes
    : "";
  if (typeof bytes === "string" || !("connection" in event)) return undefined;
  return [event.connection!, new TextDecoder().decode(bytes)];
}

/** Starts an exchange with the nonce of a recorded one. */
function start(clientFirst: string, password: string): SaslExchange {
  const nonce = clientFirst.split(",r=")[1]!;
  return startScram({ mechanism: "SCRAM-SHA-256", username: "alice", password }, nonce);
}
