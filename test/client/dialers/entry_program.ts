// Uses the platform entry of the current runtime, for programs.slow.test.ts. It must exit by itself.

import process from "node:process";
import { Metadata } from "../../../codec/protocol/messages/metadata.ts";

const { connectBroker, connectCluster, parseRedirector } = "Deno" in globalThis
  ? await import("../../../codec/deno.ts")
  : await import("../../../codec/node.ts");

const [plainPort, tlsPort, ca] = JSON.parse(process.argv[2]!) as [number, number, string];
const tlsOptions = { tls: { ca } } as const;
const redirector = parseRedirector(`localhost:9092 => 127.0.0.1:${tlsPort}`);

for (
  const client of [
    await connectBroker({ host: "127.0.0.1", port: plainPort }),
    await connectBroker({ host: "127.0.0.1", port: tlsPort, ...tlsOptions }),
    await connectCluster({ bootstrapServers: "localhost:9092", redirector, ...tlsOptions }),
  ]
) {
  console.log((await client.call(Metadata, { topics: [] })).clusterId);
  await client.close();
}
await connectBroker({ host: "127.0.0.1", port: tlsPort, tls: true })
  .catch(({ reason }) => console.log(reason));
