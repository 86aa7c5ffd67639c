// For Node, Deno and Bun. It reads a client's options from each line, and prints the outcome.

import { once } from "node:events";
import process from "node:process";
import { createInterface } from "node:readline";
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
