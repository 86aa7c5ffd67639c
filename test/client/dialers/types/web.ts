// Must compile with the WebSocket types of both browsers and web workers.
import type { Dialer } from "../../../../codec/client/dialers/dialer.ts";
import { webSocketDialer } from "../../../../codec/client/dialers/web_socket_dialer.ts";

export const dialer: Dialer = webSocketDialer(
  WebSocket,
  ({ host, port }) => `wss://${host}:${port}`,
);
