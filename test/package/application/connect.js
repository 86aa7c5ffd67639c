// Plays the client of a scenario in connecting.package.ts. It uses only web APIs.

import { connectCluster } from "kafka-wire";

/** These are long, so that a busy machine does not change the outcome. */
const TIMEOUTS = { connectTimeoutMs: 25_000, socketConnectionSetupTimeoutMs: 30_000 };

async function runClient(options) {
  const client = await connectCluster({ ...options, onEvent() {} });
  await client.close();
}

/** Returns "connected", or the reason and the message of the error, or else the result of `run`. */
export async function connect(client, dialer, run = runClient) {
  const { host = "localhost", port, sasl, ...rest } = client;
  try {
    return await run({
      ...TIMEOUTS,
      ...rest,
      bootstrapServers: `${host}:${port}`,
      sasl: sasl?.token ? { ...sasl, token: () => sasl.token } : sasl,
      dialer: client.dialer === "none" ? undefined : dialer,
    }) ?? "connected";
  } catch (error) {
    return `${error.lastFailure ?? error.reason ?? error.name}: ${error.message}`;
  }
}
