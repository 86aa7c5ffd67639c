import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { describe, expect, it, onTestFinished } from "vitest";
import type { startCluster } from "kafka-wire/testing";
import { readPem } from "../../support/pem.ts";
import { check, LOGIN, start, TLS, TRUST } from "./run_check_command.ts";
import { listen } from "./socket_cluster.ts";

describe("kafka-wire check", () => {
  it("prints each step by itself, and exits with 0 if there are only warnings", async () => {
    const { bootstrapServers } = await start({
      tls: TLS,
      sasl: { users: { alice: "alice-secret" } },
    });
    const properties = `security.protocol=SASL_SSL\n${TRUST}\n${LOGIN}\ngroup.id=g\nlinger.ms=5`;
    const { status, text, writes } = await check(bootstrapServers, properties, "-t", "orders");
    expect(text).toMatch(/ok The login with PLAIN.* WARNING Group "g" does not.* Found 1 warning/);
    expect([status, writes.length > 8]).toEqual([0, true]);
  });

  it("prints findings as JSON, and exits with 1 if one is an error", async () => {
    const { bootstrapServers } = await start();
    const { status, out } = await check(bootstrapServers, "", "-t", "ordres", "--json");
    const { findings, steps } = JSON.parse(out);
    expect(findings).toMatchObject([{ kind: "unknown-topic", severity: "error", events: [] }]);
    expect(steps).toContainEqual({ result: "finding", title: findings[0].title });
    expect(status).toBe(1);
  });

  for (
    const [failOn, args, status] of [
      ["warning", ["-t", "orders"], 0],
      ["warning", ["--group", "unknown"], 1],
      ["warning", ["-t", "ordres"], 1],
      ["error", ["--group", "unknown"], 0],
      ["info", [], 2],
    ] as const
  ) {
    it(`exits with ${status} for --fail-on ${failOn} ${args.join(" ")}`, async () => {
      const { bootstrapServers } = await start();
      expect((await check(bootstrapServers, "", "--fail-on", failOn, ...args)).status).toBe(status);
    });
  }

  for (const properties of ["security.protocl=SSL", TRUST, LOGIN]) {
    it(`rejects ${properties.split("=")[0]} without security.protocol`, async () => {
      const { bootstrapServers } = await start();
      const { status, out, err } = await check(bootstrapServers, properties);
      expect([status, out]).toEqual([2, ""]);
      expect(err).toContain("security.protocol: it is required because");
    });
  }

  const SSL = `security.protocol=SSL\n${TRUST}`;
  const CASES: [string, Parameters<typeof startCluster>[0], string][] = [
    ["expects SSL, but the client uses PLAINTEXT", { tls: TLS }, ""],
    ["expects PLAINTEXT, but the client uses SSL", {}, SSL],
    ["expects SASL_SSL, but the client uses SSL", { tls: TLS, sasl: { users: { a: "b" } } }, SSL],
    [
      "expects SASL_PLAINTEXT, but the client uses PLAINTEXT",
      { sasl: { users: { a: "b" } } },
      `security.protocol=PLAINTEXT\n${LOGIN}`,
    ],
    ["is not trusted", { tls: TLS }, "security.protocol=SSL"],
    ["has expired", { tls: { ...TLS, cert: readPem("expired") } }, SSL],
  ];
  for (const [expected, options, properties] of CASES) {
    it(`reports a port that ${expected}`, async () => {
      const { bootstrapServers } = await start(options);
      const { status, text } = await check(bootstrapServers, properties);
      expect(text.replace("SSL or SASL_SSL", "SSL")).toContain(`${bootstrapServers} ${expected}`);
      expect(status).toBe(1);
    });
  }

  it("lists the names of a certificate that is for another host", async () => {
    const { bootstrapServers } = await start({ tls: TLS });
    const { text } = await check("other:1", SSL, "--redirect", `other:1 => ${bootstrapServers}`);
    expect(text).toMatch(/of other:1 is for another host.*IP Address:127.0.0.1/);
  });

  it("recognises a server of another protocol", async () => {
    const server = createServer();
    onTestFinished(() => void server.close());
    const { text } = await check(`127.0.0.1:${await listen(server)}`, "");
    expect(text).toContain("does not respond like a Kafka broker");
  });

  it("prints what the guide shows for a broker in Docker", async () => {
    const { bootstrapServers, clusterId } = await start({ advertisedHost: "kafka.invalid" });
    const { text } = await check(bootstrapServers, "", "-t", "orders");
    const shown = /## A broker in Docker.*?```text\n(.*?)```/s.exec(
      readFileSync("docs/guide/troubleshooting.md", "utf8"),
    )!;
    const normalize = (text: string) =>
      text.replace(/\s+/g, " ").replace(/(127\.0\.0\.1|kafka(\.invalid)?):\d+/g, "HOST")
        .replace(/resolve \S+ \w+/, "resolve").replace(/Cluster \S+/, `Cluster ${clusterId}`);
    for (const part of shown[1]!.split("…")) {
      expect(normalize(text)).toContain(normalize(part).trim());
    }
  });
});
