// A busy machine only adds time, so most of these tests assert lower bounds.

import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { describe, expect, it, onTestFinished } from "vitest";
import { listen } from "../client/dialers/loopback.ts";
import { Forwarder } from "../interop/cluster/forwarder.ts";
import { Link, type LinkOptions } from "../support/link.ts";

/** Timers have a resolution of a millisecond, and can fire that much too early. */
const TOLERANCE_MS = 5;

/** Returns a function that connects to an echo server over one link. */
async function startEcho(options: LinkOptions): Promise<() => Socket> {
  const server = createServer((socket) => socket.on("error", () => {}).pipe(socket));
  const link = new Link(options);
  const forwarder = await Forwarder.start(await listen(server), (...ends) => link.carry(...ends));
  onTestFinished(() => forwarder.stop().then(() => void server.close()));
  return () => connect(forwarder.port, "127.0.0.1").on("error", () => {});
}

/** Returns how long `size` bytes take to come back, and checks them. */
async function timeEcho(socket: Socket, size: number): Promise<number> {
  const sent = Buffer.from(Uint8Array.from({ length: size }, (_, index) => index % 251));
  const startMs = performance.now();
  socket.write(sent);
  let received = Buffer.alloc(0);
  for await (const chunk of socket.iterator({ destroyOnReturn: false })) {
    received = Buffer.concat([received, chunk]);
    if (received.length >= size) break;
  }
  expect(received.equals(sent)).toBe(true);
  return performance.now() - startMs;
}

describe("Link", () => {
  it("takes a round trip for the handshake, and one for each exchange", async () => {
    const socket = (await startEcho({ roundTripMs: 100, bitsPerSecond: 1e9 }))();
    expect(await timeEcho(socket, 1)).toBeGreaterThan(200 - TOLERANCE_MS);
    expect(await timeEcho(socket, 1)).toBeGreaterThan(100 - TOLERANCE_MS);
  });

  it("shares its bandwidth between connections, and keeps their bytes in order", async () => {
    const open = await startEcho({ roundTripMs: 0, bitsPerSecond: 8e6 });
    const startMs = performance.now();
    await Promise.all([timeEcho(open(), 200_000), timeEcho(open(), 200_000)]);
    expect(performance.now() - startMs).toBeGreaterThan(400 - TOLERANCE_MS);
  });

  it("does not make one connection wait for the backlog of another", async () => {
    const open = await startEcho({ roundTripMs: 0, bitsPerSecond: 8_000 });
    const busy = open();
    busy.write(new Uint8Array(30_000)); // This takes 30 s.
    await once(busy, "data");
    expect(await timeEcho(open(), 1)).toBeLessThan(10_000);
  });
});
