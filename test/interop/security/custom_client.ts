import { describe, expect, it, onTestFinished } from "vitest";
import { DENO, Program } from "../../client/dialers/run.ts";
import { openBlackHole } from "../black_hole.ts";
import type { Broker } from "../broker.ts";

async function runClient(targets: string, password: string): Promise<object> {
  const command = "run --allow-net --allow-env docs/examples/custom_client.ts kafka-1:9092";
  const login = { KAFKA_USERNAME: "alice", KAFKA_PASSWORD: password };
  const program = new Program(DENO, [...command.split(" "), `kafka-1 => ${targets}`], login);
  return { status: await program.waitForExit(), stdout: program.stdout, stderr: program.stderr };
}

/** Declares the tests of docs/examples/custom_client.ts. */
export function testCustomClient(broker: Broker): void {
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
