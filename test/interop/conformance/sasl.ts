import { startScram } from "../../../codec/client/sasl/scram.ts";
import { ListGroups } from "../../../codec/protocol/messages/list-groups.ts";
import { SaslAuthenticate } from "../../../codec/protocol/messages/sasl-authenticate.ts";
import { SaslHandshake } from "../../../codec/protocol/messages/sasl-handshake.ts";
import { listVersions, type Scenarios, type Side } from "./side.ts";

const SCRAM_MECHANISMS = ["SCRAM-SHA-256", "SCRAM-SHA-512"] as const;

/** Opens a connection to the SASL listener. */
async function connect(side: Side) {
  const client = await side.connect(side.target.saslPort);
  return {
    handshake: (mechanism: string, version?: number) =>
      side.call(SaslHandshake, { mechanism }, version, client),
    authenticate: (authBytes: Uint8Array, version?: number) =>
      side.call(SaslAuthenticate, { authBytes }, version, client),
    sendRequest: () => side.call(ListGroups, {}, undefined, client),
  };
}

function encodePlain(password: string): Uint8Array {
  return new TextEncoder().encode(`\0alice\0${password}`);
}

export const saslScenarios: Scenarios = {
  async "authenticates with PLAIN in every version"(side) {
    for (const version of listVersions(SaslAuthenticate)) {
      const { handshake, authenticate, sendRequest } = await connect(side);
      await handshake("PLAIN");
      await authenticate(encodePlain("alice-secret"), version);
      await sendRequest();
      await side.fails("ILLEGAL_SASL_STATE", authenticate(encodePlain("alice-secret"), version));
    }
    await (await connect(side)).handshake("PLAIN", 0);
  },

  async "authenticates with SCRAM, and rejects a wrong password"(side) {
    for (const mechanism of SCRAM_MECHANISMS) {
      for (const password of ["alice-secret", "wrong"]) {
        const { handshake, authenticate, sendRequest } = await connect(side);
        const scram = startScram({ mechanism, username: "alice", password }, "nonce");
        await handshake(mechanism);
        const challenge = await authenticate((await scram.respond(null)).token);
        const result = authenticate((await scram.respond(challenge.authBytes)).token);
        if (password === "wrong") {
          await side.fails("SASL_AUTHENTICATION_FAILED", result);
          await side.fails("NETWORK_EXCEPTION", sendRequest());
        } else {
          await scram.respond((await result).authBytes); // This verifies the broker's signature.
          await sendRequest();
        }
      }
    }
  },

  async "re-authenticates at most once a second, with the same mechanism"(side) {
    for (const mechanism of ["PLAIN", "SCRAM-SHA-256"]) {
      const { handshake, authenticate, sendRequest } = await connect(side);
      await handshake("PLAIN");
      await authenticate(encodePlain("alice-secret"));
      await handshake(mechanism);
      const result = authenticate(encodePlain("alice-secret"));
      if (mechanism === "PLAIN") {
        await result;
        await side.fails("ILLEGAL_SASL_STATE", handshake("PLAIN"));
        await sendRequest();
      } else await side.fails("NETWORK_EXCEPTION", result);
    }
  },

  async "rejects wrong credentials and requests out of order"(side) {
    const plain = await connect(side);
    await plain.handshake("PLAIN");
    await side.fails("SASL_AUTHENTICATION_FAILED", plain.authenticate(encodePlain("wrong")));
    const scram = await connect(side);
    await scram.handshake("SCRAM-SHA-256");
    const unknownUser = new TextEncoder().encode("n,,n=nobody,r=nonce");
    await side.fails("SASL_AUTHENTICATION_FAILED", scram.authenticate(unknownUser));
    await side.fails("UNSUPPORTED_SASL_MECHANISM", (await connect(side)).handshake("GSSAPI"));
    await side.fails("NETWORK_EXCEPTION", (await connect(side)).sendRequest());
    await side.fails("ILLEGAL_SASL_STATE", side.call(SaslHandshake, { mechanism: "PLAIN" }));
  },
};
