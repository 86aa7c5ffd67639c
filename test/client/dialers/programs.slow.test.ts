// Whole programs against a fake broker behind real sockets.

import { createServer, type Socket } from "node:net";
import { createServer as createTlsServer } from "node:tls";
import { expect, it } from "vitest";
import { FakeBroker, serve } from "../../../codec/testing/mod.ts";
import { listen, readPem } from "./loopback.ts";
import { sleep } from "./probe.ts";
import { DENO, Program, runDeno, runNode } from "./run.ts";

const broker = new FakeBroker({ clusterId: "c1" });
const plainServer = createServer(accept);
const tlsServer = createTlsServer({ key: readPem("key"), cert: readPem("cert") }, accept);
const plainPort = await listen(plainServer);
const tlsPort = await listen(tlsServer);

function accept(socket: Socket): void {
  const peer = serve(broker.accept(), {
    send: (bytes) => void socket.write(bytes),
    close: () => void socket.end(),
    fail: () => void socket.destroy(),
  });
  socket.on("data", (bytes) => peer.receive(bytes));
  socket.on("error", () => {}).on("close", () => peer.closed());
}

for (const [entry, run] of [["kafka-wire/node", runNode], ["kafka-wire/deno", runDeno]] as const) {
  it(`${entry} connects with and without TLS, and lets the process exit after close`, async () => {
    const input = JSON.stringify([plainPort, tlsPort, readPem("ca")]);
    const output = await run("test/client/dialers/entry_program.ts", input);
    expect(output).toBe("c1\nc1\nc1\nTLS_IDENTITY\n");
  });
}

it("the WebSocket example reaches only the brokers that its tunnel allows", async () => {
  const address = `127.0.0.1:${plainPort}`;
  const client = "docs/examples/web_socket/client.ts";
  const args = ["run", "--no-prompt", "--no-check", "--allow-net=127.0.0.1"];
  const tunnel = new Program(DENO, [...args, "docs/examples/web_socket/tunnel.ts", "0", address]);
  try {
    const getPort = () => /:(\d+)\//.exec(tunnel.stderr)?.[1];
    for (let i = 0; i < 1000 && !getPort(); i++) await sleep(20);
    const url = `ws://127.0.0.1:${getPort()}`;
    expect(await runDeno(client, url, address)).toBe("cluster c1\n1 at localhost:9092\n");
    await expect(runDeno(client, url, "127.0.0.1:1")).rejects.toThrow("CLOSE_0");
  } finally {
    await tunnel.stop();
  }
});
