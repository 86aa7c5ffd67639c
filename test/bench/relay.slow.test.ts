// A busy machine only adds time, so these tests assert lower bounds and the order of events.

import { connect, createServer, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { ApiVersions, Fetch, Produce } from "kafka-wire/messages";
import { describe, expect, it, onTestFinished } from "vitest";
import { listen } from "../client/dialers/loopback.ts";
import { Forwarder } from "../interop/cluster/forwarder.ts";
import { Relay } from "./relay.ts";

/** Timers have a resolution of a millisecond, and can fire that much too early. */
const TOLERANCE_MS = 5;
const LINK = { roundTripMs: 100, bitsPerSecond: 1e9 };

/** Returns a relay, and a function that connects to an echo server through it. */
async function startEcho() {
  const server = createServer((socket) => socket.on("error", () => {}).pipe(socket));
  const relay = new Relay();
  const forwarder = await Forwarder.start(await listen(server), (...ends) => relay.carry(...ends));
  onTestFinished(() => forwarder.stop().then(() => void server.close()));
  const open = () => connect(forwarder.port, "127.0.0.1").setNoDelay().on("error", () => {});
  return { relay, open };
}

/** Returns a request that has only a header, with 0 as its version and correlation ID. */
function createRequest(api: { key: number }, clientId: string): Buffer {
  const request = Buffer.concat([Buffer.alloc(14), Buffer.from(clientId)]);
  request.writeInt32BE(request.length - 4, 0);
  request.writeInt16BE(api.key, 4);
  request.writeInt16BE(clientId.length, 12);
  return request;
}

/** Sends chunks with pauses between them, and returns as many bytes of the response. */
async function echo(socket: Socket, ...chunks: Buffer[]): Promise<Buffer> {
  for (const chunk of chunks) {
    socket.write(chunk);
    await sleep(20);
  }
  const size = Buffer.concat(chunks).length;
  let received = Buffer.alloc(0);
  for await (const chunk of socket.iterator({ destroyOnReturn: false })) {
    received = Buffer.concat([received, chunk]);
    if (received.length >= size) break;
  }
  return received;
}

describe("Relay", () => {
  it("carries a connection over the link of its client ID", async () => {
    const { relay, open } = await startEcho();
    const other = relay.addRoute({ ...LINK, roundTripMs: 0 });
    const route = relay.addRoute(LINK);
    const startMs = performance.now();
    await echo(open(), createRequest(Fetch, route.clientId));
    expect(performance.now() - startMs).toBeGreaterThan(2 * LINK.roundTripMs - TOLERANCE_MS);
    expect(other.firstTransferAtMs).toBeUndefined();
  });

  it("passes on a first request that arrives in chunks, with or without a route", async () => {
    const { relay, open } = await startEcho();
    for (const clientId of [relay.addRoute(LINK).clientId, "unknown"]) {
      const sent = Buffer.concat([ApiVersions, Fetch].map((api) => createRequest(api, clientId)));
      const chunks = [0, 2, 17, 30].map((start, i, starts) => sent.subarray(start, starts[i + 1]));
      expect(await echo(open(), ...chunks)).toEqual(sent);
    }
  });

  it("notes when the first transfer started, and ignores other requests", async () => {
    const { relay, open } = await startEcho();
    const route = relay.addRoute(LINK);
    const socket = open();
    await echo(socket, createRequest(ApiVersions, route.clientId));
    const request = createRequest(Produce, route.clientId);
    const beforeMs = Date.now();
    await echo(socket, request.subarray(0, 10));
    const afterMs = Date.now();
    await echo(socket, request.subarray(10));
    await echo(open(), request);
    expect(route.firstTransferAtMs).toBeGreaterThanOrEqual(beforeMs);
    expect(route.firstTransferAtMs).toBeLessThan(afterMs);
  });

  it("does not count the handshake of a connection as part of the transfer", async () => {
    const { relay, open } = await startEcho();
    const route = relay.addRoute(LINK);
    const startMs = Date.now();
    await echo(open(), createRequest(Fetch, route.clientId));
    expect(route.firstTransferAtMs).toBeGreaterThan(startMs + LINK.roundTripMs - TOLERANCE_MS);
  });
});
