import {
  linkSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import process from "node:process";
import { describe, expect, it, onTestFinished } from "vitest";
import {
  connectBroker,
  connectProducer,
  DescribeCluster,
  encodeRequestFrame,
  Metadata,
} from "kafka-wire";
import { DescribeConfigs, IncrementalAlterConfigs, SaslHandshake } from "kafka-wire/messages";
import { startCluster, type StartClusterOptions } from "kafka-wire/testing";
import { eventually } from "../../support/eventually.ts";
import { findFixedPort, toFrame } from "../../proxy/scripted_proxy.ts";
import { readPem } from "../../support/pem.ts";
import { findFreePort } from "../../support/ports.ts";
import { Listener, Peer } from "../../support/sockets.ts";
import { runCli } from "./run_cli.ts";

const PASSWORD = "top-secret";
const SASL = { users: { alice: PASSWORD } };

async function startKafka(options: StartClusterOptions = {}) {
  const kafka = await startCluster({ topics: [{ name: "orders" }], ...options });
  onTestFinished(() => kafka.close());
  return kafka;
}

function createPath(name: string): string {
  const directory = mkdtempSync(join(tmpdir(), "kafka-wire-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return join(directory, name);
}

/** Starts the command with a recording, and waits until it is ready. */
function proxy(servers: string, ...args: readonly string[]) {
  const path = createPath("proxy.pcapng");
  writeFileSync(path, "An earlier file that everyone can read.", { mode: 0o644 });
  const write = args.includes("--write") ? [] : ["--write", path];
  return startProxy(path, servers, ...write, ...args);
}

async function startProxy(path: string, servers: string, ...args: readonly string[]) {
  const port = args.includes("--port") ? [] : ["--port", "0"];
  const printed = { out: "", err: "" };
  const result = runCli(
    ["proxy", "--bootstrap-server", servers, ...port, ...args],
    {},
    {
      writeOutput: (bytes) =>
        Promise.resolve(void (printed.out += new TextDecoder().decode(bytes))),
      writeError: (text) => void (printed.err += text),
    },
  );
  await eventually(() => expect(printed.err).toContain("Ctrl-C"));
  const bootstrapServers = printed.out.trim();
  return {
    path,
    printed,
    bootstrapServers,
    endpoint: { host: "127.0.0.1", port: Number(bootstrapServers.split(":")[1]) },
    /** Runs another command on the recording as it is now, and returns its output. */
    read: async (...command: readonly string[]) =>
      (await runCli([...command, "file"], { file: readFileSync(path) })).out,
    async stop() {
      // Only the command's listener is called, because the test runner may have one too.
      process.listeners("SIGINT").at(-1)?.("SIGINT");
      expect((await result).status).toBe(0);
    },
  };
}

async function produce(bootstrapServers: string, value: string): Promise<void> {
  const producer = await connectProducer({ bootstrapServers });
  await producer.send({ topic: "orders", value });
  await producer.close();
}

describe("kafka-wire proxy", () => {
  it("does not record or diagnose its own request for the list of brokers", async () => {
    const kafka = await startKafka({ sasl: SASL });
    const port = `${await findFixedPort()}`;
    const { printed, read, stop } = await proxy(kafka.bootstrapServers, "--port", port);
    await eventually(() => expect(printed.err).toContain("the proxy has no credentials"));
    await stop();
    expect(printed.out).toContain("No client reached a broker.");
    expect(await read("decode")).not.toContain("ApiVersions");
  });

  it("logs in over TLS, and logs and records the records but not the password", async () => {
    const kafka = await startKafka({
      sasl: SASL,
      tls: { cert: readPem("cert"), key: readPem("key") },
    });
    const config = createPath("client.properties");
    writeFileSync(
      config,
      [
        "security.protocol=SASL_SSL",
        "ssl.truststore.location=test/fixtures/tls/ca.pem",
        "sasl.mechanism=PLAIN",
        "sasl.username=alice",
        `sasl.password=${PASSWORD}`,
        "group.id=another-client",
      ].join("\n"),
    );
    const { path, printed, bootstrapServers, read, stop } = await proxy(
      kafka.bootstrapServers,
      ...["--command-config", config, "--log", "--filter", "Produce || SaslAuthenticate"],
    );
    await produce(bootstrapServers, "paid");
    // The command is still running, so this is also what is left after it has been killed.
    const decoded = await read("decode", "--filter", "Produce || SaslAuthenticate");
    expect(await read("decode", "--show-records", "--details", "all")).toContain("paid");
    expect(await read("decode")).toContain(`→ ${kafka.bootstrapServers}  opened`);
    await stop();

    // The total duration is real time, which the proxy and the file can round differently.
    const normalize = (text: string) => text.replace(/^ *\d+ | over [\d.]+ m?s/gm, "");
    expect(decoded).toMatch(/SaslAuthenticate .*«17 bytes».*Produce .*orders-0/s);
    expect(normalize(printed.out)).toBe(
      `${bootstrapServers}\n${normalize(`${decoded}\n${await read("diagnose")}`)}`,
    );
    expect(printed.out + printed.err + readFileSync(path, "latin1")).not.toContain(PASSWORD);
    expect(statSync(path).mode & 0o777).toBe(0o600);
  });

  for (const args of [[], ["--no-redact"]]) {
    it(`records a client's own credentials ${args.length > 0 ? "with" : "only with"} --no-redact`, async () => {
      const kafka = await startKafka({ sasl: SASL });
      const { path, endpoint, read, stop } = await proxy(kafka.bootstrapServers, ...args);
      const raw = await Peer.connect(endpoint);
      raw.send(encodeRequestFrame(SaslHandshake, { correlationId: 1 }, { mechanism: "PLAIN" }, 0));
      await raw.readFrame();
      raw.send(toFrame(`\0alice\0${PASSWORD}`));
      expect(await raw.readFrame()).toEqual(toFrame(""));
      raw.socket.destroy();

      const sasl = { mechanism: "PLAIN", username: "alice", password: PASSWORD } as const;
      const client = await connectBroker({ ...endpoint, sasl, tls: false });
      const configs = [{
        name: "listener.name.a.ssl.key.password",
        configOperation: 0,
        value: PASSWORD,
      }];
      await client.call(IncrementalAlterConfigs, {
        resources: [{ resourceType: 4, resourceName: "1", configs }],
        validateOnly: true,
      });
      await client.call(DescribeConfigs, {
        resources: [{
          resourceType: 2,
          resourceName: "orders",
          configurationKeys: ["cleanup.policy"],
        }],
      });
      await client.close();
      await stop();
      expect(readFileSync(path, "latin1").split(PASSWORD).length - 1).toBe(args.length > 0 ? 3 : 0);
      expect(await read("decode", "--details", "all")).toMatch(
        /SASL PLAIN token 1.*cleanup.policy=delete/s,
      );
      expect(await read("decode", "--filter", "undecodable || gap")).toBe("");
    });
  }

  it("masks a password that the broker quotes in its error message, also without a file", async () => {
    const error = `Invalid password ${PASSWORD}`;
    const kafka = await startKafka({ sasl: { mechanisms: { PLAIN: () => () => ({ error }) } } });
    for (const start of [proxy, startProxy.bind(null, "")]) {
      const { path, printed, endpoint, stop } = await start(kafka.bootstrapServers, "--log");
      const sasl = { mechanism: "PLAIN", username: "alice", password: PASSWORD } as const;
      await expect(connectBroker({ ...endpoint, sasl, tls: false })).rejects.toThrow("AUTH_FAILED");
      await stop();
      expect(printed.out).toContain("Invalid password **********");
      const recorded = path && readFileSync(path, "latin1");
      expect(printed.out + printed.err + recorded).not.toContain(PASSWORD);
    }
  });

  it("records failed attempts, prints their error once, and diagnoses them", async () => {
    const port = await findFreePort();
    const kafka = await startKafka({ brokers: [{ advertised: { host: "127.0.0.1", port } }] });
    const { printed, bootstrapServers, read, stop } = await proxy(
      `127.0.0.1:${kafka.broker(1).port}`,
    );
    const producer = await connectProducer({
      bootstrapServers,
      enableIdempotence: false,
      reconnectBackoffMs: 1,
      retryBackoffMs: 1,
    });
    const sent = producer.send({ topic: "orders", value: "lost" }).catch(() => {});
    await eventually(async () =>
      expect((await read("decode")).split(`:${port}  refused`).length).toBeGreaterThan(3)
    );
    await Promise.all([producer.close({ timeoutMs: 0 }).catch(() => {}), sent]);
    await stop();

    expect(printed.err.match(/CONNECT_REFUSED.*/g)).toEqual([
      expect.stringContaining(`127.0.0.1:${port}`),
    ]);
    const title = new RegExp(`^(?:ERROR|WARNING) .*127.0.0.1:${port}.*`, "m");
    expect(printed.out).toMatch(title);
    expect(printed.out).toMatch(/itself reported these errors:\n {2}Cannot connect/);
    expect(title.exec(await read("diagnose"))?.[0]).toBe(title.exec(printed.out)?.[0]);
  });

  it("records what a listener responds that is not Kafka", async () => {
    const listener = await Listener.start();
    onTestFinished(() => listener.stop());
    const { printed, endpoint, read, stop } = await proxy(`127.0.0.1:${listener.endpoint.port}`);
    const connecting = connectBroker(endpoint).catch(() => {});
    const server = await listener.accept();
    await server.readFrame();
    server.socket.end(Uint8Array.of(21, 3, 3, 0, 2, 2, 80));
    await connecting;
    await stop();
    expect(printed.err).toContain("matches security.protocol in --command-config");
    for (const text of [printed.out, await read("diagnose")]) expect(text).toMatch(/^ERROR .*TLS/m);
  });

  it("warns if other machines can reach it", async () => {
    const { printed, stop } = await proxy(
      "b:1",
      "--host",
      "0.0.0.0",
      "--advertised-host",
      "gateway",
    );
    await stop();
    expect(printed.err).toMatch(/^Warning: anyone .* credentials/);
    expect(printed.out).toMatch(/^gateway:\d+\n\nNo client reached a broker.\n$/);
  });

  it("does not follow a symbolic link to a file", async () => {
    const [target, link] = [createPath("target"), createPath("link")];
    writeFileSync(target, "precious");
    symlinkSync(target, link);
    const args = ["proxy", "--bootstrap-server", "b:1", "--port", "0", "--write", link];
    const { status, err } = await runCli(args);
    expect([status, err]).toEqual([1, expect.stringContaining("symbolic link")]);
    expect(readFileSync(target, "utf8")).toBe("precious");
  });

  it("leaves the other names of an existing file alone", async () => {
    const [target, link] = [createPath("target"), createPath("link")];
    writeFileSync(target, "precious");
    linkSync(target, link);
    await (await proxy("b:1", "--write", link)).stop();
    expect([target, link].map((path) => readFileSync(path, "utf8") === "precious"))
      .toEqual([true, false]);
  });

  it("follows a symbolic link to a device, as process substitution needs", async () => {
    const link = createPath("link");
    symlinkSync("/dev/null", link);
    const { printed, stop } = await proxy("b:1", "--write", link);
    await stop();
    expect(printed.out).toContain("No client reached");
  });

  it("fails if its port is in use, and leaves the recording of the other proxy alone", async () => {
    const { path, endpoint, stop } = await proxy("b:1");
    writeFileSync(path, "recording");
    const { status, err } = await runCli([
      "proxy",
      "--bootstrap-server",
      "b:1",
      "--port",
      `${endpoint.port}`,
      "--write",
      path,
    ]);
    await stop();
    expect([status, err]).toEqual([
      1,
      expect.stringContaining("already in use. Choose another with --port."),
    ]);
    expect(readFileSync(path, "utf8")).toBe("recording");
  });

  for (
    const [line, status, problem] of [
      ["", 2, "Missing --bootstrap-server or KAFKA_BOOTSTRAP_SERVERS."],
      ["--bootstrap-server b:0", 2, "Invalid --bootstrap-server"],
      ["--bootstrap-server b:1 --filter error", 2, "--filter requires --log."],
      ["--bootstrap-server b:1 --log --filter ==", 2, "filter"],
      ["--bootstrap-server b:1 --host 0.0.0.0", 2, "Set --advertised-host"],
      ["--bootstrap-server b:1 --advertised-host a:19092", 2, "ports under the same numbers"],
      ["--bootstrap-server b:1 --redirect b", 2, "redirect"],
      ["--bootstrap-server b:1 --command-property request.timeout.ms=1", 2, "Unknown property"],
      ["--bootstrap-server b:1 --write -", 2, "the name of a file"],
      ["--bootstrap-server b:1 --write /missing/a.pcapng", 1, "Cannot write /missing/a.pcapng"],
    ] as const
  ) {
    it(`exits with status ${status} for "${line}"`, async () => {
      const result = await runCli(["proxy", "--port", "0", ...line.split(" ").filter(Boolean)]);
      expect([result.status, result.out, result.err]).toEqual([
        status,
        "",
        expect.stringContaining(problem),
      ]);
    });
  }
});

describe("kafka-wire proxy --pod", () => {
  it("puts the pods into Metadata and DescribeCluster, also for a broker that is down", async () => {
    const kafka = await startKafka({ brokers: 3 });
    kafka.stop(3);
    const { endpoint, stop } = await proxy(
      kafka.bootstrapServers,
      "--pod",
      "main=1",
      "--pod",
      "canary=3",
    );
    const client = await connectBroker(endpoint);
    const listed = (await client.call(Metadata, { topics: [] })).brokers;
    const described = (await client.call(DescribeCluster, { includeFencedBrokers: true })).brokers;
    const old = await client.call({ ...Metadata, maxVersion: 4 }, { topics: [] });
    await client.close();
    await stop();
    expect(listed.map((it) => `${it.nodeId} ${it.pod}`).sort()).toEqual(["1 main", "2 null"]);
    expect(described.map((it) => `${it.brokerId} ${it.pod}`).sort()).toEqual([
      "1 main",
      "2 null",
      "3 canary",
    ]);
    expect(old.brokers).toHaveLength(2);
  });

  for (
    const [pod, problem] of [
      ["red=9", "has no broker 9"],
      ["red=1", "reports the pod blue, not red"],
    ]
  ) {
    it(`rejects ${pod}`, async () => {
      const { bootstrapServers } = await startKafka({ brokers: [{ pod: "blue" }] });
      expect(await runCli(["proxy", "-b", bootstrapServers, "--port", "0", "--pod", pod!]))
        .toMatchObject({ status: 1, out: "", err: expect.stringContaining(problem!) });
    });
  }
});
