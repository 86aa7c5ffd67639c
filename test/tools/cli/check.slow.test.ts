// The outcome of these tests depends on real time.

import { describe, expect, it } from "vitest";
import { connectConsumer } from "kafka-wire";
import { check, start } from "./run_check_command.ts";

describe("kafka-wire check", () => {
  it("exits with 4 for an undecided lag, but only with --fail-on warning", async () => {
    const kafka = await start();
    const { bootstrapServers } = kafka;
    kafka.appendRecords("orders", ["a", "b", "c"]);
    const consumer = await connectConsumer({
      bootstrapServers,
      topics: ["orders"],
      groupId: "g",
      autoOffsetReset: "earliest",
      enableAutoCommit: false,
    });
    await new Promise((resolve) => consumer.forEach(resolve));
    const args = ["--group", "g", "--timeout", "1000"];
    const strict = await check(bootstrapServers, "", ...args, "--fail-on", "warning");
    const lenient = await check(bootstrapServers, "", ...args, "--json");
    await consumer.close();
    expect(strict.text).toContain("It is not known whether the group makes progress.");
    expect(strict.err).toContain("--fail-on warning cannot pass. It is not known whether");
    expect(JSON.parse(lenient.out).steps.at(-1)).toMatchObject({ reason: "undecided" });
    expect([strict.status, lenient.status]).toEqual([4, 0]);
  });
});
