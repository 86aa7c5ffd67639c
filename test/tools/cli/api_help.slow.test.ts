import { expect, it } from "vitest";
import { clientApis } from "../../../codec/protocol/catalog/client_apis.ts";
import { runCli } from "./run_cli.ts";

it("kafka-wire call API --help describes every API", async () => {
  for (const { name, key } of clientApis) {
    const { status, out } = await runCli(["call", name, "--help"]);
    expect(status, name).toBe(0);
    expect(out).toContain(`${name} has API key ${key} `);
    expect(out).not.toMatch(/undefined|\[object/);
  }
});
