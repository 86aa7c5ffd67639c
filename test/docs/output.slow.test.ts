import { execFile } from "node:child_process";
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { promisify } from "node:util";
import * as library from "kafka-wire";
import { describe, expect, it } from "vitest";

const FOLDER = "build/readme";
const POD_OVERLAYS = "schemas/overlays/kip-1095";
const run = promisify(execFile);
const readme = readFileSync("README.md", "utf8");

async function runExample(code: string): Promise<string> {
  mkdirSync(FOLDER, { recursive: true });
  copyFileSync("codec/tools/cli/example.pcap", `${FOLDER}/kafka.pcap`);
  writeFileSync(`${FOLDER}/main.ts`, code);
  const args = ["run", "--allow-all", "--config", resolve("deno.json"), "main.ts"];
  return (await run(resolve("node_modules/.bin/deno"), args, { cwd: FOLDER })).stdout;
}

describe("npm start", () => {
  it("prints a tour that fits in 50 lines of 100 columns, and whose first command works", async () => {
    const { stdout } = await run("npm", ["start"]);
    const lines = stdout.trimEnd().split("\n");
    expect(lines.length).toBeLessThanOrEqual(50);
    expect(lines.filter((line) => line.length > 100)).toEqual([]);

    const [, capture, cluster, commands] = stdout.split(/^\d\. /m);
    for (
      const name of ["BrokerRegistration", "RegisterBrokerRecord", "Metadata", "DescribeCluster"]
    ) {
      expect(capture).toMatch(new RegExp(`${name} v\\d+ +broker 1 at 127.0.0.1:19102, rack=r1`));
    }
    expect(capture).toMatch(/DescribeConfigs v4 .* compression.type=producer/);
    expect(cluster).toMatch(/fake.*dialled kafka-1.example.com:9092:\s+connect timed out/s);
    expect(cluster).toContain("Connected to node 3 at kafka-3.example.com:9092");
    expect(cluster).toMatch(/broker 3 at kafka-3.internal:9092, .* pod=canary/);

    const args = /npm (.*?)  +/.exec(commands!)![1]!.split(" ");
    expect((await run("npm", args)).stdout).toContain("→ BrokerRegistration v4");
  });
});

describe("the README", () => {
  const findExample = (heading: string) =>
    new RegExp(`## ${heading}\n.*?\`{3}ts[^\n]*(.*?)\`{3}`, "s").exec(readme)![1]!;

  for (const heading of ["Encode and decode messages", "Build your own client"]) {
    it(`shows the output of "${heading}" in its comments`, async () => {
      const code = findExample(heading);
      expect(await runExample(code)).toBe(code.match(/(?<=console\.log.* \/\/ ).*\n/g)!.join(""));
    });
  }

  it("has a connection that can be redirected to a host name", async () => {
    const code = findExample("Build your own client").replace("127.0.0.1", "localhost");
    expect(await runExample(code)).toBe("localhost 19092\nCONNECT_TIMEOUT\n");
  });

  it("has an example that says when a capture is encrypted", async () => {
    const path = resolve("test/fixtures/captures/broker-4.4/tls.pcap");
    const code = findExample("Decode captured traffic").replace("kafka.pcap", path);
    expect(await runExample(code)).toContain('"tls"');
  });

  it("has an example that decodes a capture", async () => {
    expect(await runExample(findExample("Decode captured traffic")))
      .toMatch(/^BrokerRegistration request {\s+brokerId: 1,/m);
  });
});

describe("the guides", () => {
  const examples = readdirSync("docs/guide").filter((file) => file.endsWith(".md")).flatMap(
    (file) => {
      const text = readFileSync(`docs/guide/${file}`, "utf8");
      return [...text.matchAll(/```ts\n((?:(?!```).)*)```\s+```text\n(.*?)```/gs)]
        .map(([, code, output], index) => ({
          name: `example ${index + 1} of ${file}`,
          code,
          output,
        }));
    },
  );

  it("name the messages that the main entry point exports, and where each has a pod", () => {
    const guide = readFileSync("docs/guide/messages.md", "utf8");
    const rows = [...guide.matchAll(/^\| (\w+) +\| (?:`(\S+)` in the (\w+)|The broker config)/gm)];
    expect(rows).toHaveLength(5);
    for (const [, name, , kind = "response"] of rows) {
      const suffix = { request: "Request", response: "Response", record: "" }[kind];
      expect(library).toHaveProperty(`decode${name}${suffix}`);
    }
    const withPod = readdirSync(POD_OVERLAYS).map((file) => {
      const { message, struct } = JSON.parse(readFileSync(`${POD_OVERLAYS}/${file}`, "utf8"));
      return `${message.replace(/Request|Response/, "")} ${struct ? "brokers[].pod" : "pod"}`;
    });
    expect(rows.filter(([, , path]) => path).map(([, name, path]) => `${name} ${path}`).sort())
      .toEqual(withPod.sort());
  });

  it("quote the custom clients as they are", () => {
    const guide = readFileSync("docs/guide/state-machines.md", "utf8");
    const programs = ["custom_client", "custom_cluster_client"].map((name) =>
      readFileSync(`docs/examples/${name}.ts`, "utf8")
    ).join("");
    for (const code of guide.match(/(?<=```ts ignore\n).*?(?=```)/gs)!) {
      expect(programs).toContain(code);
    }
  });

  /** Runs the example of a guide that reads the file `name`, with a fixture in its place. */
  function runWithFixture(guide: string, name: string, fixture: string): Promise<string> {
    const code = readFileSync(`docs/guide/${guide}`, "utf8").match(
      /(?<=```ts ignore\n).*?(?=```)/gs,
    )!
      .find((code) => code.includes(name))!;
    return runExample(code.replace(name, resolve("test/fixtures/captures", fixture)));
  }

  it("have an example that counts each client's records in a capture", async () => {
    expect(await runWithFixture("captures.md", "kafka.pcap", "broker-4.4/codecs.pcap"))
      .toContain('"producer-gzip" => 120');
  });

  it("have an example that lists the registrations in a metadata log", async () => {
    const segment = "__cluster_metadata-0/00000000000000000000.log";
    expect(await runWithFixture("records.md", segment, `log-dir/${segment}`))
      .toMatch(/^1 \[\s+{\s+name: "PLAINTEXT"/);
  });

  it("have examples that show their output", () => {
    expect(examples.length).toBeGreaterThan(0);
  });

  for (const { name, code, output } of examples) {
    it(`show the output of ${name}`, async () => {
      expect(await runExample(code!)).toBe(output);
    });
  }
});
