// Compiles with Deno's own types.
import { denoDialer } from "../../../../codec/client/dialers/deno_dialer.ts";
import type { Dialer } from "../../../../codec/client/dialers/dialer.ts";
import { webSocketDialer } from "../../../../codec/client/dialers/web_socket_dialer.ts";

export const dialers: readonly Dialer[] = [
  denoDialer(Deno),
  denoDialer(Deno, { caCerts: [""] }),
  webSocketDialer(WebSocket, ({ host, port }) => `wss://${host}:${port}`),
];
