// Runs in Deno without any permission, for programs.slow.test.ts.

import { connectCluster } from "kafka-wire";
import { encodeBatch } from "kafka-wire/records";

await encodeBatch({ codec: "gzip", records: [{ timestamp: 0n, value: new Uint8Array(2_000) }] });
await connectCluster({ bootstrapServers: "127.0.0.1:9092", retryConnect: true })
  .catch(({ reason, message }) => console.log(reason, message));
