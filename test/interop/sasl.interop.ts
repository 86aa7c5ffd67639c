// Tests the SCRAM authenticator directly against a real broker.

import { describe, expect, it } from "vitest";
import type { PasswordOptions } from "../../codec/client/mod.ts";
import { startScram } from "../../codec/client/sasl/scram.ts";
import { ErrorCode } from "../../codec/protocol/catalog/constants.ts";
import { Metadata } from "../../codec/protocol/messages/metadata.ts";
import {
  SaslAuthenticate,
  type SaslAuthenticateResponse,
} from "../../codec/protocol/messages/sasl-authenticate.ts";
import { SaslHandshake } from "../../codec/protocol/messages/sasl-handshake.ts";
import { Broker } from "./broker.ts";
import { RawClient } from "./raw_client.ts";

const SESSION_LIFETIME_MS = 60_000n;

// Brokers allow reauthentication only if sessions expire.
const broker = await Broker.start({
  KAFKA_EXTRA: `connections.max.reauth.ms=${SESSION_LIFETIME_MS}`,
});

/** Performs a SASL exchange and returns the broker's last response. */
async function authenticate(
  client: RawClient,
  authenticator: PasswordOptions,
): Promise<SaslAuthenticateResponse> {
  await client.call(SaslHandshake, { mechanism: authenticator.mechanism }, 1);
  const exchange = startScram(authenticator, crypto.randomUUID());
  let response: SaslAuthenticateResponse | undefined;
  for (;;) {
    const { token, done } = await exchange.respond(response?.authBytes ?? null);
    if (done) return response!;
    response = await client.call(SaslAuthenticate, { authBytes: token }, 2);
    if (response.errorCode !== ErrorCode.NONE) return response;
  }
}

for (const mechanism of ["SCRAM-SHA-256", "SCRAM-SHA-512"] as const) {
  describe(`${mechanism} against a real broker`, () => {
    it("authenticates and then reauthenticates on the same connection (KIP-368)", async () => {
      const client = await RawClient.connect(broker.ports.saslPlaintext);
      const authenticator = { mechanism, username: "alice", password: "alice-secret" };
      for (let i = 0; i < 2; i++) {
        expect(await authenticate(client, authenticator))
          .toMatchObject({ errorCode: ErrorCode.NONE, sessionLifetimeMs: SESSION_LIFETIME_MS });
        const { brokers } = await client.call(Metadata, { topics: [] }, 12);
        expect(brokers.length).toBe(1);
      }
      client.close();
    });

    it("fails with a wrong password", async () => {
      const client = await RawClient.connect(broker.ports.saslPlaintext);
      const authenticator = { mechanism, username: "alice", password: "wrong" };
      const { errorCode } = await authenticate(client, authenticator);
      expect(errorCode).toBe(ErrorCode.SASL_AUTHENTICATION_FAILED);
      client.close();
    });
  });
}

it("the test broker shuts down and stops listening", async () => {
  await broker.stop();
  await expect(RawClient.connect(broker.port)).rejects.toThrow("ECONNREFUSED");
});
