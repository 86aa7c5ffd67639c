import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { DENO, Program } from "../../client/dialers/run.ts";
import { openBlackHole } from "../black_hole.ts";
import type { Broker } from "../broker.ts";

async function runExample(name: string, args: string[], env: Record<string, string>) {
  const command = ["run", "--allow-net", "--allow-env", `docs/examples/${name}.ts`, ...args];
  const program = new Program(DENO, command, { KAFKA_USERNAME: "alice", ...env });
  return { status: await program.waitForExit(), stdout: program.stdout, stderr: program.stderr };
}

/** Declares the tests of docs/examples/custom_client.ts. */
export function testCustomClient(broker: Broker): void {
  const runClient = (targets: string, KAFKA_PASSWORD: string) =>
    runExample("custom_client", ["kafka-1:9092", `kafka-1 => ${targets}`], { KAFKA_PASSWORD });
  const address = `127.0.0.1:${broker.ports.saslPlaintext}`;

  describe("the example of a custom client", () => {
    it("times out on the first redirect target, logs in at the second, and exits", async () => {
      const hole = await openBlackHole();
      onTestFinished(() => hole.close());
      const silent = `127.0.0.1:${hole.port}`;
      expect(await runClient(`${silent} | ${address}`, "alice-secret")).toEqual({
        status: 0,
        stderr: `CONNECT_TIMEOUT: advertised kafka-1:9092, dialled ${silent}: ` +
          "connect timed out after 1000 ms\n",
        stdout: `Logged in at ${address}\nBroker 1: ${address}\n`,
      });
    });

    it("tries a wrong password only once", async () => {
      const stderr = expect.stringMatching(/^AUTH_FAILED: .*invalid credentials.*\n$/);
      expect(await runClient(address, "wrong-secret")).toEqual({ status: 1, stderr, stdout: "" });
    });
  });
}

/** Declares the tests of docs/examples/custom_cluster_client.ts. */
export function testCustomClusterClient(broker: Broker): void {
  const address = `127.0.0.1:${broker.ports.saslSsl}`;
  const runClient = (args: string[], env = {}) =>
    runExample("custom_cluster_client", args, {
      KAFKA_PASSWORD: "alice-secret",
      DENO_CERT: join(broker.directory, "tls", "ca.pem"),
      ...env,
    });

  describe("the example of a custom client for a cluster", () => {
    it("times out on the first redirect target, logs in over TLS at the second, and exits", async () => {
      const hole = await openBlackHole();
      onTestFinished(() => hole.close());
      const silent = `127.0.0.1:${hole.port}`;
      expect(await runClient(["localhost:9093", `localhost => ${silent} | ${address}`])).toEqual({
        status: 0,
        stderr: `CONNECT_TIMEOUT: bootstrap server localhost:9093, dialled ${silent}: ` +
          "connect timed out after 1000 ms\n",
        stdout: `Broker 1 at ${address} accepts 1048588 bytes\n`,
      });
    });

    const failures: [name: string, args: string[], env: object, error: RegExp][] = [
      ["a wrong password", [address], { KAFKA_PASSWORD: "wrong-secret" }, /^AUTH_FAILED: /],
      ["an unknown authority", [address], { DENO_CERT: undefined }, /^TLS_IDENTITY: .*not trusted/],
      [
        "a certificate that is only for the redirect's target",
        ["kafka-1:9093", `kafka-1 => ${address}`],
        {},
        /^TLS_IDENTITY: .*not valid for kafka-1/,
      ],
    ];
    for (const [name, args, env, error] of failures) {
      it(`fails for ${name}, without printing the password`, async () => {
        const result = await runClient(args, env);
        expect(result).toEqual({ status: 1, stderr: expect.stringMatching(error), stdout: "" });
        expect(result.stderr).not.toContain("-secret");
      });
    }
  });
}
