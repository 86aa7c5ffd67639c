// The example server, with other people's clients.

import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { connectConsumer, connectProducer } from "kafka-wire";
import { DENO_RUN } from "../docs/run_example.ts";
import { DENO, Program } from "../support/program.ts";
import { java } from "./clients.ts";

const folder = mkdtempSync(join(tmpdir(), "example-server-"));

async function startServer() {
  const args = [...DENO_RUN, "--allow-write", "docs/examples/server.ts", folder, "0"];
  const program = new Program(DENO, args);
  return { program, address: (await program.nextLine()).split(" ").at(-1)! };
}

let server = await startServer();
const runKcat = (args: string, input: readonly string[] = []) =>
  new Program("kcat", ["-b", server.address, ...args.split(" ")]).write(input).finish();
const read = (topic: string, from = "beginning") =>
  runKcat(`-C -e -t ${topic} -o ${from} -f %o=%s\\n`);

afterAll(async () => {
  await Program.killAll();
  rmSync(folder, { recursive: true });
});

describe("the example server", () => {
  it("serves what kcat and Kafka's console producer have written, also after a restart", async () => {
    await runKcat("-P -t orders", ["a", "b"]);
    const producer = java("classic").startProducer({
      bootstrapServers: server.address,
      topic: "orders",
    });
    await producer.send(["key:c"]);
    await producer.close!();
    await server.program.kill("SIGKILL");
    server = await startServer();
    await runKcat("-P -t orders", ["d"]);
    expect(await read("orders")).toEqual(["0=a", "1=b", "2=c", "3=d"]);
    expect(await read("orders", "1")).toEqual(["1=b", "2=c", "3=d"]);
    expect(await read("orders", "-1")).toEqual(["3=d"]);
  });

  it("serves kafka-wire's clients, and sends no response for acks 0", async () => {
    const options = { bootstrapServers: server.address };
    await using producer = await connectProducer({ ...options, acks: 0, compressionType: "gzip" });
    await using consumer = await connectConsumer({ ...options, topics: ["logs"] });
    for (const value of ["a", "b"]) await producer.send({ topic: "logs", value });
    const values = [];
    for await (const record of consumer) if (values.push(record.text()) === 2) break;
    expect(values).toEqual(["a", "b"]);
  });

  it("makes no path of an invalid topic name", async () => {
    expect((await runKcat("-L -t a/b")).join()).toContain("Unknown topic or partition");
    expect(readdirSync(folder).filter((name) => !/^(orders|logs)\.log$/.test(name))).toEqual([]);
  });
});
