// Probes webSocketDialer through a tunnel and prints the results as JSON, for
// web_socket_dialer.slow.test.ts.

import { webSocketDialer } from "kafka-wire/client-parts";
import { getFailure, readText } from "./outcomes.ts";
import { MB, type Ports, Probe } from "./probe.ts";

const ports = JSON.parse(Deno.args[0]!) as Ports;
const tunnel = Deno.args[1]!;
const server = Deno.serve({ hostname: "127.0.0.1", port: 0, onListen() {} }, (request) => {
  const { socket, response } = Deno.upgradeWebSocket(request);
  socket.onopen = () => socket.send("hello");
  return response;
});
const textServer = `ws://127.0.0.1:${server.addr.port}`;
const dialer = webSocketDialer(WebSocket, ({ host, port }) => `${tunnel}/${host}:${port}`);
const probe = new Probe(dialer, ports);

async function receiveText(): Promise<unknown> {
  const duplex = await new Probe(webSocketDialer(WebSocket, () => textServer), ports).open(
    "echo",
  );
  return await getFailure(readText(duplex)).finally(() => duplex.close?.());
}

/** Writes 16 MB, closes gracefully, and returns the number of bytes that arrived. */
async function write(): Promise<number> {
  const writer = (await probe.open("sink")).writable.getWriter();
  const writes = Array.from({ length: 4 }, () => writer.write(new Uint8Array(4 * MB)));
  await Promise.all([...writes, writer.close(), probe.release()]);
  return (await probe.stats(({ received }) => received === 16 * MB)).received;
}

console.log(JSON.stringify({
  echo: await probe.echo(),
  text: await receiveText(),
  aborts: await probe.abortOpen(),
  halfClose: (await probe.writeAfterHalfClose()).text,
  reset: (await probe.useAfterReset()).read,
  write: await write(),
  read: await probe.readSlowly(),
  connectFailures: [
    await probe.connectFailure("closed", { host: "127.0.0.1" }),
    await probe.connectFailure("tls", { host: "127.0.0.1", tls: true }),
  ],
  open: await probe.openConnections(),
}));
await server.shutdown();
