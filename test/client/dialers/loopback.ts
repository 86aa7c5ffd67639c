// Loopback servers that misbehave in the ways a dialer has to handle.

import { once } from "node:events";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer } from "node:tls";
import { readPem } from "../../support/pem.ts";
import { findFreePort } from "../../support/ports.ts";
import { MB, type Ports, type Stats } from "./probe.ts";

/** Listens on a free loopback port, without keeping the process alive, and returns the port. */
export async function listen(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return (server.address() as AddressInfo).port;
}

export async function startServers(): Promise<{ ports: Ports; stop(): Promise<void> }> {
  const sockets = new Set<Socket>();
  const paused = new Set<Socket>();
  const silent = new Set<Socket>();
  const stats: Omit<Stats, "open"> = { flooded: 0, received: 0, serverName: null };

  const track = (socket: Socket) => {
    sockets.add(socket);
    socket.on("error", () => {}).on("close", () => sockets.delete(socket));
  };
  const countReceived = (socket: Socket) => {
    stats.received = 0;
    return socket.on("data", ({ length }) => stats.received += length);
  };
  const tcp = (accept: (socket: Socket) => unknown) =>
    createServer({ allowHalfOpen: true, noDelay: true }, (socket) => {
      track(socket);
      socket.on("end", () => socket.end());
      accept(socket);
      if (!paused.has(socket)) socket.resume(); // A paused socket never emits "end".
    });
  const tls = (certificate: string, accept: (socket: Socket) => unknown) =>
    createTlsServer({ key: readPem("key"), cert: readPem(certificate) }, (socket) => {
      stats.serverName = socket.servername || null;
      accept(socket.on("error", () => {}).resume());
    }).on("tlsClientError", () => {}).on("connection", track);
  const echo = (socket: Socket) => socket.pipe(socket);
  /** Sends 64 MB as fast as the client reads them. */
  const flood = (socket: Socket) => {
    const chunk = Buffer.alloc(MB, "flood");
    const write = () => {
      while (stats.flooded < 64 * MB) {
        stats.flooded += MB;
        if (!socket.write(chunk)) return;
      }
      socket.off("drain", write).end();
    };
    stats.flooded = 0;
    socket.on("drain", write);
    write();
  };

  const servers = {
    echo: tcp(echo),
    tls: tls("cert", echo),
    expired: tls("expired", echo),
    http: tcp((socket) => socket.write("HTTP/1.1 400 Bad Request\r\n\r\n")),
    hangup: tcp((socket) => socket.once("data", () => socket.end())),
    reset: tcp((socket) => socket.once("data", () => socket.resetAndDestroy())),
    /** Sends nothing, and disconnects when a client connects to `release`. */
    silent: tcp((socket) => silent.add(socket)),
    /** Closes its sending side and keeps reading. */
    halfClose: tcp((socket) => countReceived(socket).end("bye")),
    /** Reads nothing until a client connects to `release`. */
    sink: tcp((socket) => paused.add(countReceived(socket.pause()))),
    release: tcp((socket) => {
      for (const other of paused) other.resume();
      for (const other of silent) other.destroy();
      paused.clear();
      silent.clear();
      socket.end();
    }),
    flood: tcp(flood),
    tlsFlood: tls("cert", flood),
    stats: tcp((socket) => socket.end(JSON.stringify({ ...stats, open: sockets.size - 1 }))),
  };
  const ports: Record<string, number> = { closed: await findFreePort() };
  for (const [name, server] of Object.entries(servers)) ports[name] = await listen(server);
  const close = (server: Server) => new Promise((resolve) => server.close(resolve));
  return {
    ports: ports as Ports,
    async stop() {
      for (const socket of sockets) socket.destroy();
      await Promise.all(Object.values(servers).map(close));
    },
  };
}
