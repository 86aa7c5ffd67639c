// The client credentials flow, with a real OAuth server and a broker that verifies its signatures.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { inspect } from "node:util";
import { describe, expect, it } from "vitest";
import {
  type ClientEvent,
  connectAdmin,
  connectCluster,
  connectConsumer,
  connectProducer,
} from "../../../mod.ts";
import { readClientProperties } from "../../../codec/client/mod.ts";
import { startProxy } from "../../../codec/proxy/mod.ts";
import { DENO, Program } from "../../client/dialers/run.ts";
import { findFreePort } from "../../support/ports.ts";
import { runCli } from "../../tools/cli/run_cli.ts";
import { type Broker, CLUSTER_ID } from "../broker.ts";
import { eventually } from "../../support/eventually.ts";
import { type Issuer, SECRETS } from "./issuer.ts";

const PACKAGE = "org.apache.kafka.common.security.oauthbearer";
const HANDLER = `sasl.login.callback.handler.class=${PACKAGE}.OAuthBearerLoginCallbackHandler`;
const JAAS = `sasl.jaas.config=${PACKAGE}.OAuthBearerLoginModule required`;

const JAVA_FILES = {
  "JAAS options": [
    HANDLER,
    `${JAAS} clientId="orders" clientSecret="${SECRETS.orders}" scope="read write" extension_pool="p";`,
  ],
  "the properties of KIP-1139 and URL encoding": [
    HANDLER,
    `${JAAS};`,
    "sasl.oauthbearer.client.credentials.client.id=billing",
    `sasl.oauthbearer.client.credentials.client.secret=${SECRETS.billing}`,
    "sasl.oauthbearer.scope=read write",
    "sasl.oauthbearer.header.urlencode=true",
  ],
};
const LIBRDKAFKA = [
  "sasl.oauthbearer.method=oidc",
  "sasl.oauthbearer.client.id=orders",
  `sasl.oauthbearer.client.secret=${SECRETS.orders}`,
];
/** Every JWT starts with `eyJ`. */
const LEAK = /s3cret|eyJ/;

export function testOAuth(broker: Broker, issuer: Issuer): void {
  const address = `127.0.0.1:${broker.ports.saslPlaintext}`;
  const path = join(broker.directory, "oauth.properties");
  const writeFile = (...lines: readonly string[]) => {
    const common = [
      `bootstrap.servers=${address}`,
      "security.protocol=SASL_PLAINTEXT",
      "sasl.mechanism=OAUTHBEARER",
      `sasl.oauthbearer.token.endpoint.url=${issuer.url}/token`,
    ];
    writeFileSync(path, [...common, ...lines].join("\n"));
    return path;
  };
  const check = async (...lines: readonly string[]) => {
    const { status, out, err } = await runCli(["check", "--command-config", writeFile(...lines)]);
    expect(out + err).not.toMatch(LEAK);
    return { status, text: out.replace(/\s+/g, " ") };
  };

  const test = (name: string, body: () => Promise<void>) =>
    it(name, () => {
      issuer.requests.length = 0;
      issuer.intercept = undefined;
      return body();
    });

  describe("OAuth's client credentials flow", () => {
    for (const [name, lines] of Object.entries(JAVA_FILES)) {
      test(`sends the same request as Java for ${name}, from the library and the CLI`, async () => {
        const args = ["--bootstrap-server", address, "--command-config", writeFile(...lines)];
        expect(await broker.tool("cluster", "cluster-id", ...args)).toContain(CLUSTER_ID);
        const [java] = issuer.requests.splice(0);
        await (await connectCluster(readClientProperties(path))).close();
        const { text } = await check(...lines);
        expect(text).toContain("The login with OAUTHBEARER has succeeded");
        expect(issuer.requests).toEqual([java, java]);
      });
    }

    test("logs in from Deno with librdkafka's properties, and names a missing permission", async () => {
      const run = async (allowNet: string) => {
        const start = ["run", "--no-prompt", "--allow-read", allowNet, "codec/tools/cli/main.ts"];
        const args = [
          "call",
          "--command-config",
          writeFile(...LIBRDKAFKA),
          "Metadata",
          '{"topics":[]}',
        ];
        const program = new Program(DENO, [...start, ...args]);
        await program.waitForExit();
        return program.stdout + program.stderr;
      };
      expect(await run("--allow-net")).toContain(CLUSTER_ID);
      expect(await run(`--allow-net=${address}`)).toContain(
        `--allow-net=${new URL(issuer.url).host}`,
      );
    });

    test("lets the proxy log in for all its clients with one token", async () => {
      const proxy = await startProxy(readClientProperties(writeFile(...LIBRDKAFKA)));
      for (let i = 0; i < 2; i++) {
        await (await connectCluster({ bootstrapServers: proxy.bootstrapServers })).close();
      }
      await proxy.close();
      expect(issuer.requests.length).toBe(1);
    });

    test("fails once with the server's status and error code for a wrong secret", async () => {
      const lines = [...LIBRDKAFKA, "sasl.oauthbearer.client.secret=wrong-s3cret"];
      const options = { ...readClientProperties(writeFile(...lines)), retryConnect: true };
      const error = await connectProducer(options).catch((error) => error);
      expect([error.reason, issuer.requests.length]).toEqual(["AUTH_FAILED", 1]);
      expect(error.message).toContain("HTTP status 401 (invalid_client)");
      expect(inspect(error)).not.toMatch(LEAK);
      expect((await check(...lines)).text).toMatch(/gets no OAuth token.* 401 \(invalid_client\)/);
    });

    test("reports an endpoint that is down", async () => {
      const url = `sasl.oauthbearer.token.endpoint.url=http://127.0.0.1:${await findFreePort()}`;
      expect((await check(...LIBRDKAFKA, url)).text).toMatch(/gets no OAuth token.*ECONNREFUSED/);
    });

    test("does not follow a redirect", async () => {
      issuer.intercept = (_, response) => response.writeHead(307, { location: "/token" }).end();
      expect((await check(...LIBRDKAFKA)).text).toContain("a redirect (HTTP status 307)");
      expect(issuer.requests.length).toBe(1);
    });

    test("is rejected by the broker if a token's signature is wrong", async () => {
      const headers = { authorization: `Basic ${btoa(`orders:${SECRETS.orders}`)}` };
      const body = new URLSearchParams({ grant_type: "client_credentials" });
      const issued = await fetch(`${issuer.url}/token`, { method: "POST", headers, body });
      const forged = (await issued.json()).access_token.replace(/.{8}$/, "AAAAAAAA");
      issuer.intercept = (_, response) => response.end(JSON.stringify({ access_token: forged }));
      expect((await check(...LIBRDKAFKA)).text).toContain("The broker rejected the token");
    });

    test("keeps a producer and a consumer working through an expiry and an outage", async () => {
      const events: ClientEvent[] = [];
      const options = {
        ...readClientProperties(writeFile(...LIBRDKAFKA)),
        onEvent: (event: ClientEvent) => events.push(event),
      };
      const topic = "oauth";
      const admin = await connectAdmin(options);
      await admin.createTopics([{ name: topic }]);
      await admin.close();
      issuer.requests.length = 0;
      issuer.lifetimeSeconds = 4;
      const producer = await connectProducer(options);
      const consumer = await connectConsumer({ ...options, topics: [topic], retryConnect: true });
      const sent: string[] = [];
      const received: unknown[] = [];
      const reading = consumer.forEach((record) => void received.push(record.text()));
      let isSending = true;
      const sending = (async () => {
        while (isSending) {
          await producer.send({ topic, value: `${sent.length}` });
          sent.push(`${sent.length}`);
          await new Promise((resolve) => setTimeout(resolve, 20));
        }
      })();

      await eventually(() => expect(issuer.requests.length).toBeGreaterThanOrEqual(4));
      issuer.intercept = ({ socket }) => socket.destroy();
      await eventually(() =>
        expect(events).toContainEqual(
          expect.objectContaining({ type: "disconnected", reason: "TOKEN_UNAVAILABLE" }),
        )
      );
      issuer.intercept = undefined;
      issuer.lifetimeSeconds = 600;
      const count = sent.length;
      await eventually(() => expect(sent.length).toBeGreaterThan(count + 10));

      isSending = false;
      await sending;
      await eventually(() => expect(received).toEqual(sent));
      await Promise.all([producer.close(), consumer.close(), reading]);
      expect(inspect(events, { depth: null, maxArrayLength: null })).not.toMatch(LEAK);
    });
  });
}
