// Probes webSocketDialer through the example tunnel and prints the results as JSON, for
// web_socket_dialer.slow.test.ts.

import { webSocketDialer } from "../../../codec/client/dialers/web_socket_dialer.ts";
import { tunnel } from "../../../docs/examples/web_socket/tunnel.ts";
import { getFailure, MB, type Ports, Probe, readText } from "./probe.ts";

const ports = JSON.parse(Deno.args[0]!) as Ports;
const brokers = Object.values(ports).map((port) => `127.0.0.1:${port}`);
const server = Deno.serve({ hostname: "127.0.0.1", port: 0, onListen() {} }, (request) => {
  if (new URL(request.url).pathname !== "/text") return tunnel(request, brokers);
  const { socket, response } = Deno.upgradeWebSocket(request);
  socket.onopen = () => socket.send("hello");
  return response;
});
const base = `ws://127.0.0.1:${server.addr.port}`;
const dialer = webSocketDialer(WebSocket, ({ host, port }) => `${base}/${host}:${port}`);
const probe = new Probe(dialer, ports);

async function receiveText(): Promise<unknown> {
  const duplex = await new Probe(webSocketDialer(WebSocket, () => `${base}/text`), ports).open(
    "echo",
  );
  return await getFailure(readText(duplex)).finally(() => duplex.close?.());
}

/** Writes 16 MB, closes gracefully, and returns the number of bytes that arrived. */
async function write(): Promise<number> {
  const writer = (await probe.open("sink")).writable.getWriter();
  for (let i = 0; i < 16; i++) await writer.write(new Uint8Array(MB));
  await Promise.all([writer.close(), probe.release()]);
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
