// Real clients behind a relay that breaks the order of responses, as `diagnose` sees them.

import { createServer } from "node:net";
import { afterAll, describe, expect, it } from "vitest";
import { FakeBroker, serve } from "kafka-wire/testing";
import { BROKER, diagnose, listProblems, Scenario } from "../analysis/diagnosis/scenario.ts";
import { listen } from "../client/dialers/loopback.ts";
import { Program } from "../support/program.ts";
import { java, kcat } from "./clients.ts";
import { eventually } from "../support/eventually.ts";

afterAll(() => Program.killAll());

/** Starts a broker whose relay holds back one response in three until the next, if that is prompt. */
async function startRelay() {
  const scenario = new Scenario();
  const getSeconds = () => performance.now() / 1_000;
  const server = createServer((socket) => {
    const link = scenario.connect(getSeconds(), BROKER, { handshake: false });
    const write = (bytes: Uint8Array) => {
      link.write(getSeconds(), "server", bytes);
      socket.write(bytes);
    };
    let held: Uint8Array | undefined;
    let count = 0;
    const release = () => {
      if (held) write(held);
      held = undefined;
    };
    const peer = serve(broker.accept(), {
      send(bytes) {
        if (++count % 3 === 0) {
          held = bytes.slice();
          return void setTimeout(release, 500);
        }
        write(bytes.slice());
        release();
      },
      close: () => void socket.end(),
      fail: () => void socket.destroy(),
    });
    socket.on("error", () => {}).on("close", () => peer.closed()).on(
      "data",
      (bytes: Uint8Array) => {
        link.write(getSeconds(), "client", bytes);
        peer.receive(bytes);
      },
    );
  });
  const port = await listen(server);
  const broker = new FakeBroker({ host: "127.0.0.1", port, topics: [{ name: "orders" }] });
  return { scenario, bootstrapServers: `127.0.0.1:${port}` };
}

describe("diagnose blames a relay that swaps the responses to", () => {
  for (const client of [java("classic"), kcat]) {
    it(client.name, async () => {
      const { scenario, bootstrapServers } = await startRelay();
      const producer = client.startProducer({ bootstrapServers, topic: "orders" });
      // These fill many batches, so several requests are in flight. Some may never be confirmed.
      const lines = Array.from({ length: 3_000 }, (_, i) => `${i}:${"x".repeat(2_000)}`);
      Promise.resolve(producer.send(lines)).catch(() => {});
      await eventually(async () => {
        const kinds = listProblems(await diagnose(scenario.toFile())).map(({ kind }) => kind);
        expect(kinds).toContain("mismatched-responses");
      }, 30_000).finally(() => Program.killAll());
    });
  }
});
