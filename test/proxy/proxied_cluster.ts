// A fake cluster on real sockets, behind a proxy.

import { onTestFinished } from "vitest";
import { startProxy, type StartProxyOptions } from "../../codec/proxy/mod.ts";
import { startCluster, type StartClusterOptions } from "../../codec/testing/mod.ts";
import { readPem } from "../support/pem.ts";

export const SERVER_TLS = { cert: readPem("cert"), key: readPem("key") };
export const tls = { ca: readPem("ca") };
export const alice = { username: "alice", password: "secret" };

export async function start(cluster: StartClusterOptions, options: Partial<StartProxyOptions>) {
  const kafka = await startCluster({ topics: [{ name: "orders", partitions: 3 }], ...cluster });
  const errors: string[] = [];
  const proxy = await startProxy({
    bootstrapServers: kafka.brokers.map(({ port }) => `localhost:${port}`),
    onError: (error) => errors.push((error as Error).message),
    ...options,
  });
  onTestFinished(() => proxy.close().then(() => kafka.close()));
  return { kafka, proxy, errors };
}
