import { generateKeyPairSync } from "node:crypto";
import { createServer } from "node:tls";
import { describe, expect, it } from "vitest";
import { connectCluster } from "kafka-wire";
import { formatKey, issue, issueAuthority } from "../../support/certificates.ts";
import { listen } from "./loopback.ts";

const createRsaKeys = (modulusLength: number) => generateKeyPairSync("rsa", { modulusLength });
const authority = issueAuthority(null, "Strong", { keys: createRsaKeys(2_048) });
const weakAuthority = issueAuthority(null, "Weak", { keys: createRsaKeys(1_024) });
const ca = [authority.pem, weakAuthority.pem];
const small = issue(authority, { keys: createRsaKeys(1_024) });

describe("A weak certificate", async () => {
  const brokers = {
    EE_CERTIFICATE_KEY_TOO_WEAK: small,
    CA_CERTIFICATE_KEY_TOO_WEAK: issue(weakAuthority),
    CA_SIGNATURE_DIGEST_ALGORITHM_TOO_WEAK: issue(authority, { usesSha1: true }),
  };
  for (const [code, broker] of Object.entries(brokers)) {
    const options = { cert: broker.pem, key: formatKey(broker), ciphers: "DEFAULT@SECLEVEL=0" };
    const port = await listen(createServer(options, (socket) => socket.destroy()));

    it(`of a broker is rejected with ${code}`, async () => {
      const connecting = connectCluster({ bootstrapServers: `localhost:${port}`, tls: { ca } });
      await expect(connecting).rejects.toMatchObject({
        reason: "TLS_IDENTITY",
        code,
        advice: expect.stringContaining("2,048 bits"),
      });
    });
  }

  it("of a client is rejected before connecting", async () => {
    const tls = { ca, cert: small.pem, key: formatKey(small) };
    await expect(connectCluster({ bootstrapServers: "localhost:1", tls })).rejects.toMatchObject({
      name: "OptionsError",
      message: expect.stringMatching(/tls\.cert.* key too small/),
    });
  });
});
