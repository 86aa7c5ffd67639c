import { describe, expect, it } from "vitest";
import { Metadata } from "../../codec/protocol/messages/metadata.ts";
import {
  SaslAuthenticate,
  type SaslAuthenticateResponse,
} from "../../codec/protocol/messages/sasl-authenticate.ts";
import { SaslHandshake } from "../../codec/protocol/messages/sasl-handshake.ts";
import { type SaslAuthenticator, scram } from "../../codec/client/promises/mod.ts";
import { Broker } from "./broker.ts";
import { Client } from "./raw_client.ts";

const LIFETIME_MS = 60_000;

process.env.KAFKA_EXTRA = `connections.max.reauth.ms=${LIFETIME_MS}`; // else a broker refuses to authenticate again
const broker = await Broker.start();

for (const mechanism of ["SCRAM-SHA-256", "SCRAM-SHA-512"] as const) {
  describe(`connection A.12: a broker and ${mechanism}`, () => {
    it("know each other by the password, and again on the same connection (KIP-368)", async () => {
      const client = await Client.connect(broker.ports.saslPlaintext);
      const authenticator = scram({
        mechanism,
        username: "alice",
        password: "alice-secret",
      });
      for (let i = 0; i < 2; i++) {
        const { errorCode, sessionLifetimeMs } = await authenticate(client, authenticator);
        expect([errorCode, sessionLifetimeMs]).toEqual([0, BigInt(LIFETIME_MS)]);
        const { brokers } = await client.ask(Metadata, { topics: [] }, 12);
        expect(brokers.length).toBe(1);
      }
      client.close();
    });
    it("do not with another password", async () => {
      const client = await Client.connect(broker.ports.saslPlaintext);
      const authenticator = scram({ mechanism, username: "alice", password: "wrong" });
      const { errorCode } = await authenticate(client, authenticator);
      expect(errorCode).toBe(58);
      client.close();
    });
  });
}

/** Handshake and rounds; the last response. */
async function authenticate(
  client: Client,
  authenticator: SaslAuthenticator,
): Promise<SaslAuthenticateResponse> {
  await client.ask(SaslHandshake, { mechanism: authenticator.mechanism }, 1);
  let response: SaslAuthenticateResponse | undefined;
  const exchange = authenticator.start();
  for (;;) {
    const { token, done } = await exchange.respond(response?.authBytes ?? null);
    if (done) return response!;
    response = await client.ask(SaslAuthenticate, { authBytes: token }, 2);
    if (response.errorCode !== 0) return response;
  }
}

it("the broker stops", async () => {
  await broker.stop();
  await expect(Client.connect(broker.port)).rejects.toThrow("ECONNREFUSED");
});
