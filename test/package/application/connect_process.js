// For Node, Deno and Bun. It reads a client's options from each line, and prints the outcome.

import { once } from "node:events";
import process from "node:process";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { connect as connectTls } from "node:tls";
import { checkCluster } from "kafka-wire/check";
import { socketDialer } from "kafka-wire/client-parts";
import { startProxy } from "kafka-wire/proxy";
import { connect } from "./connect.js";

const DIALERS = {
  "own streams"(tls) {
    const dialer = socketDialer(tls);
    return {
      ...dialer,
      async open(target, signal) {
        const { readable, ...rest } = await dialer.open(target, signal);
        return { ...rest, readable: readable.pipeThrough(new TransformStream()) };
      },
    };
  },
  // As in the guide to runtimes.
  "Deno.startTls": () => ({
    open: ({ host, port }) => Deno.connect({ hostname: host, port }),
    async secure(socket, { verifyName }) {
      const secured = await Deno.startTls(socket, { hostname: verifyName });
      await secured.handshake().catch((error) => {
        secured.close();
        throw error;
      });
      return secured;
    },
  }),
};

const PROGRAMS = {
  async check(options) {
    const { findings: [{ title, detail, advice }] } = await checkCluster(options);
    return `${title}. ${detail} ${advice}`;
  },
  async proxy(options) {
    const errors = [];
    const proxy = await startProxy({ ...options, onError: (error) => errors.push(error) });
    const [host, port] = proxy.bootstrapServers.split(":");
    const outcome = await connect({ host, port });
    await proxy.close();
    if (outcome !== "connected") throw errors[0];
  },
  async "slow streams"({ bootstrapServers, tls }) {
    const [host, port] = bootstrapServers.split(":");
    const { open, secure } = socketDialer(tls);
    const { signal } = new AbortController();
    const socket = await open({ host, address: "127.0.0.1", port: Number(port) }, signal);
    const writer = socket.writable.getWriter();
    let written = 0;
    const writable = new WritableStream({
      async write(bytes) {
        await sleep(10);
        await writer.write(bytes);
        written += bytes.length;
      },
    });
    const names = { serverName: host, verifyName: host };
    const secured = await secure({ ...socket, writable }, names, signal);
    // The server's session tickets arrive during the first write, which makes Deno finish it early.
    const securedWriter = secured.writable.getWriter();
    let problem;
    for (const size of [5_000, 100_000]) {
      written = 0;
      await securedWriter.write(new Uint8Array(size).fill(2, 1)); // Part of one long request
      if (written < size) problem = `Only ${written} of ${size} bytes were written`;
    }
    secured.close(); // The server waits for this to reach `socket.close`.
    return problem;
  },
  async "node:tls"({ bootstrapServers, tls }) {
    const [host, port] = bootstrapServers.split(":");
    const socket = connectTls({ host, port: Number(port), ...tls });
    await once(socket, "secureConnect").finally(() => socket.destroy());
  },
};

console.log("ready");
for await (const line of createInterface({ input: process.stdin })) {
  const { program, ...client } = JSON.parse(line);
  const dialer = DIALERS[client.dialer]?.(client.tls);
  const outcome = await connect(
    dialer ? { ...client, tls: true } : client,
    dialer,
    PROGRAMS[program],
  );
  console.log(outcome.replaceAll("\n", " "));
}
