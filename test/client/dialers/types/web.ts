// Compiles with the types of a page, and with those of a worker.
import type { Dialer } from "../../../../codec/client/dialers/dialer.ts";
import { webSocketDialer } from "../../../../codec/client/dialers/web_socket_dialer.ts";

export const dialer: Dialer = webSocketDialer(
  WebSocket,
  ({ host, port }) => `wss://${host}:${port}`,
);
