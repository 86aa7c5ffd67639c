// Tests every way of logging in against a real broker, from Node and Deno.

import { execFileSync } from "node:child_process";
import { createPrivateKey } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { connectBroker, connectCluster } from "../../mod.ts";
import { readClientProperties } from "../../codec/client/mod.ts";
import { buildCommand } from "../../codec/tools/build/modules.ts";
import { Metadata } from "../../codec/protocol/messages/metadata.ts";
import { DENO, run, runDeno } from "../client/dialers/run.ts";
import { readPem } from "../support/pem.ts";
import { Broker, CLUSTER_ID } from "./broker.ts";
import { eventually } from "../support/eventually.ts";
import { createAuthority } from "./security/authority.ts";
import { testCustomClient, testCustomClusterClient } from "./security/custom_client.ts";
import { Issuer } from "./security/issuer.ts";
import { PASSPHRASE, type Report, runLogins, type Setup } from "./security/logins.ts";
import { testOAuth } from "./security/oauth.ts";

const authorityFolder = mkdtempSync(join(tmpdir(), "kafka-wire-"));
const authority = createAuthority(authorityFolder);
const issuer = await Issuer.start();
const broker = await Broker.start({
  ...issuer.brokerEnvironment,
  KAFKA_EXTRA: `${issuer.brokerEnvironment.KAFKA_EXTRA}\n${authority.properties}\n` +
    "listener.name.sasl_plaintext.scram-sha-256.connections.max.reauth.ms=3000",
});

const encryption = { cipher: "aes-256-cbc", passphrase: PASSPHRASE };
const setup: Setup = {
  ports: broker.ports,
  ca: broker.ca,
  privateAuthority: authority.tls,
  cert: readPem("client"),
  untrustedCert: readPem("cert"),
  key: `${
    createPrivateKey(readPem("key")).export({ type: "pkcs8", format: "pem", ...encryption })
  }`,
};

const LOGINS = [
  "PLAIN",
  "SCRAM-SHA-256",
  "SCRAM-SHA-512",
  "OAUTHBEARER",
  "a delegation token",
  "a client certificate over TLSv1.2",
  "a client certificate over TLSv1.3",
  "an authority from openssl and a client certificate from keytool",
  "a redirect from a name in the certificate",
  "another name without verifyHostname",
];

const REJECTIONS: [name: string, reason: string, message: string][] = [
  ["PLAIN with a wrong password", "AUTH_FAILED", "Invalid username or password"],
  ["SCRAM-SHA-256 with a wrong password", "AUTH_FAILED", "invalid credentials"],
  ["SCRAM-SHA-512 with a wrong password", "AUTH_FAILED", "invalid credentials"],
  ["an expired token", "AUTH_FAILED", '{"status":"invalid_token"}'],
  ["a wrong delegation token", "AUTH_FAILED", "invalid credentials"],
  ["no client certificate over TLSv1.2", "AUTH_FAILED", "TLS alert"],
  ["no client certificate over TLSv1.3", "AUTH_FAILED", "TLS alert"],
  ["an untrusted client certificate over TLSv1.2", "AUTH_FAILED", "TLS alert"],
  ["an untrusted client certificate over TLSv1.3", "AUTH_FAILED", "TLS alert"],
  ["a redirect from another name", "TLS_IDENTITY", "not valid for other.example"],
];

// runDeno also checks that the program prints nothing else.
const RUNTIMES: Record<string, () => Promise<Report>> = {
  Node: () => runLogins(setup),
  Deno: async () =>
    JSON.parse(await runDeno("test/interop/security/logins_deno.ts", JSON.stringify(setup))),
};

for (const [runtime, runAll] of Object.entries(RUNTIMES)) {
  describe(`broker and cluster clients on ${runtime}`, () => {
    let report: Promise<Report> | undefined;
    const getReport = () => report ??= runAll();

    for (const name of LOGINS) {
      it(`log in with ${name}`, async () => {
        const expected = { reason: "OK", message: "", leaks: [] };
        expect((await getReport()).logins[name]).toMatchObject([expected, expected]);
      });
    }

    for (const [name, reason, text] of REJECTIONS) {
      it(`fail once with ${reason} for ${name}`, async () => {
        const expected = { reason, message: expect.stringContaining(text), attempts: 1, leaks: [] };
        expect((await getReport()).logins[name]).toEqual([expected, expected]);
      });
    }

    it("renew expiring tokens and sessions under load without losing a call", async () => {
      for (const { calls, ...problems } of Object.values((await getReport()).renewals)) {
        expect(problems).toEqual({ errors: [], disconnects: [] });
        expect(calls).toBeGreaterThan(10);
      }
    });
  });
}

describe("a client.properties file that Kafka's tools accept", () => {
  const write = (name: string, text: string) => {
    writeFileSync(join(broker.directory, name), text);
    return join(broker.directory, name);
  };
  const inline = (pem: string) => pem.trim().replace(/\r?\n/g, " \\\n  ");
  const files = {
    "SCRAM and an inline trust store": [
      broker.ports.saslSsl,
      "security.protocol=SASL_SSL",
      "sasl.mechanism: SCRAM-SHA-512",
      "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \\",
      "  username=alice password='alice\\u002dsecret';",
      "ssl.truststore.type=PEM",
      `ssl.truststore.certificates=${inline(setup.ca)}`,
    ],
    "a key store file": [
      broker.ports.mutualTls,
      "security.protocol=SSL",
      "ssl.truststore.type=PEM",
      `ssl.truststore.location=${write("ca.pem", setup.ca)}`,
      "ssl.keystore.type=PEM",
      `ssl.keystore.location=${write("client.pem", readPem("key") + setup.cert)}`,
    ],
  } as const;
  for (const [name, [port, ...lines]] of Object.entries(files)) {
    it(`logs in with ${name}`, async () => {
      const address = `127.0.0.1:${port}`;
      const path = write(
        "client.properties",
        [`bootstrap.servers=${address}`, ...lines].join("\n"),
      );
      const args = ["cluster-id", "--bootstrap-server", address, "--command-config", path];
      const output = await broker.tool("cluster", ...args);
      const options = readClientProperties(path);
      for (
        const client of [
          await connectCluster(options),
          await connectBroker({ host: "127.0.0.1", port, ...options }),
        ]
      ) {
        expect(output).toContain((await client.call(Metadata, { topics: [] })).clusterId);
        await client.close();
      }
    });
  }
});

describe("the CLI with PKCS12 stores that Kafka's tools accept", () => {
  const locate = (name: string) => join(broker.directory, name);
  const keytool = (line: string, ...args: readonly string[]) =>
    execFileSync("keytool", [...line.split(" "), ...args], { stdio: "pipe" });
  const bundle = locate("cli/kafka-wire.mjs");

  const FORMATS = { current: [], legacy: ["-J-Dkeystore.pkcs12.legacy"] };
  for (const [format, flags] of Object.entries(FORMATS)) {
    it(`logs in from Node and Deno with a store in keytool's ${format} format`, async () => {
      const store = ["-keystore", locate(`${format}.p12`), "-storepass", "store-secret", ...flags];
      keytool(
        "-importkeystore -srcstorepass changeit -srckeystore test/fixtures/tls/client.p12",
        ...store,
      );
      keytool("-importcert -noprompt -alias broker -file", locate("tls/ca.pem"), ...store);
      const lines = ["keystore", "truststore"].flatMap((kind) => [
        `ssl.${kind}.location=${locate(`${format}.p12`)}`,
        `ssl.${kind}.password=store-secret`,
      ]);
      const path = locate(`${format}.properties`);
      writeFileSync(path, ["security.protocol=SSL", ...lines].join("\n"));
      const address = `127.0.0.1:${broker.ports.mutualTls}`;
      const args = ["--bootstrap-server", address, "--command-config", path];
      expect(await broker.tool("cluster", "cluster-id", ...args)).toContain(CLUSTER_ID);
      await buildCommand(bundle);
      const deno = [DENO, "run", "--no-prompt", "--allow-read", "--allow-net"];
      for (
        const [program, ...start] of [
          [process.execPath, bundle],
          [...deno, bundle],
          [...deno, "codec/tools/cli/main.ts"],
        ]
      ) {
        const call = [...start, "call", ...args, "Metadata", '{"topics":[]}'];
        expect(await run(program!, call)).toContain(CLUSTER_ID);
      }
    });
  }
});

describe("a cluster client", () => {
  const logIn = (password: string) =>
    connectCluster({
      bootstrapServers: `127.0.0.1:${broker.ports.saslPlaintext}`,
      tls: false,
      sasl: { mechanism: "PLAIN", username: "alice", password },
    });

  it("reports the error code of a wrong password", async () => {
    await expect(logIn("wrong-secret")).rejects
      .toMatchObject({ reason: "AUTH_FAILED", errorCode: 58 });
  });

  const DENIED = [
    ["topic", { leader: "denied", partition: 0 }, 29],
    ["group", { coordinator: "group", key: "denied" }, 30],
  ] as const;
  for (const [resource, route, errorCode] of DENIED) {
    it(`fails a call for a denied ${resource} with error code ${errorCode}, without waiting`, async () => {
      const acls = ["--bootstrap-server", `127.0.0.1:${broker.port}`, `--${resource}`, "denied"];
      await broker.tool("acls", ...acls, "--add", "--deny-principal", "User:alice");
      await eventually(async () =>
        expect(await broker.tool("acls", ...acls, "--list")).toContain("User:alice")
      );
      const client = await logIn("alice-secret");
      await expect(client.call(Metadata, { topics: [] }, { route })).rejects
        .toMatchObject({ reason: "ERROR_RESPONSE", errorCode, sent: "no" });
      await client.close();
    });
  }
});

testCustomClient(broker);
testCustomClusterClient(broker);
testOAuth(broker, issuer);

it("the test broker shuts down and stops listening", async () => {
  await Promise.all([broker.stop(), issuer.stop()]);
  rmSync(authorityFolder, { recursive: true });
  await expect(connectBroker({ host: "127.0.0.1", port: broker.port }))
    .rejects.toThrow("ECONNREFUSED");
});
