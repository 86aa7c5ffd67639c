// The server side of webSocketDialer. It relays ws://127.0.0.1:PORT/HOST:PORT to that broker, if
// the broker is listed on the command line. It has no authentication and is for local use only.
//
//   deno run --allow-net docs/examples/web_socket/tunnel.ts 8080 localhost:9092

/** Upgrades a request to a WebSocket that is connected to one of `brokers`. */
export async function tunnel(request: Request, brokers: readonly string[]): Promise<Response> {
  const { pathname } = new URL(request.url);
  const broker = pathname.slice(1);
  if (!brokers.includes(broker)) return new Response("Unknown broker", { status: 404 });
  const { hostname, port } = new URL(`kafka://${broker}`);
  const connection = await Deno.connect({ hostname, port: Number(port) }).catch(() => null);
  if (!connection) return new Response("Cannot connect to the broker", { status: 502 });
  connection.setNoDelay(true);
  const { socket, response } = Deno.upgradeWebSocket(request);
  socket.binaryType = "arraybuffer";
  socket.onopen = () => relay(socket, connection);
  return response;
}

/** Copies bytes in both directions until one side closes. */
async function relay(socket: WebSocket, { readable, writable }: Deno.Conn): Promise<void> {
  const writer = writable.getWriter();
  const reader = readable.getReader();
  const disconnect = () => Promise.allSettled([writer.abort(), reader.cancel()]);
  socket.onmessage = ({ data }) => void writer.write(new Uint8Array(data)).catch(disconnect);
  socket.onclose = () => void writer.close().catch(() => {}).then(disconnect);
  try {
    for (let next; !(next = await reader.read()).done;) socket.send(next.value);
    socket.close(1000);
  } catch {
    socket.close(4000, "The broker connection failed");
  }
}

if (import.meta.main) {
  const [port, ...brokers] = Deno.args;
  Deno.serve({ hostname: "127.0.0.1", port: Number(port) }, (request) => tunnel(request, brokers));
}
