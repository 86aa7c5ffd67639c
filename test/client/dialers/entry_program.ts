// Connects with the sockets of the current runtime, for programs.slow.test.ts. It must exit by itself.

import process from "node:process";
import { socketDialer } from "../../../codec/client/mod.ts";
import {
  connectBroker,
  connectCluster,
  type Dialer,
  Metadata,
  parseRedirector,
} from "../../../mod.ts";

const [plainPort, tlsPort, ca] = JSON.parse(process.argv[2]!) as [number, number, string];
const tlsOptions = { tls: { ca } } as const;
const redirector = parseRedirector(`localhost:9092 => 127.0.0.1:${tlsPort}`);
// Stands for a proxy: it has its own streams, and borrows only TLS.
const sockets = socketDialer({ ca });
const dialer: Dialer = {
  ...sockets,
  async open(target, signal) {
    const duplex = await sockets.open(target, signal);
    return { ...duplex, readable: duplex.readable.pipeThrough(new TransformStream()) };
  },
};

for (
  const client of [
    await connectBroker({ host: "127.0.0.1", port: plainPort }),
    await connectBroker({ host: "127.0.0.1", port: tlsPort, ...tlsOptions }),
    await connectBroker({ host: "127.0.0.1", port: tlsPort, dialer, tls: true }),
    await connectCluster({ bootstrapServers: "localhost:9092", redirector, ...tlsOptions }),
  ]
) {
  console.log((await client.call(Metadata, { topics: [] })).clusterId);
  await client.close();
}
await connectBroker({ host: "127.0.0.1", port: tlsPort, tls: true })
  .catch(({ reason }) => console.log(reason));
