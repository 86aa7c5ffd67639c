// Runs in Deno without any permission, for programs.slow.test.ts.

import { encodeBatch } from "../../../codec/protocol/records/mod.ts";
import { connectCluster } from "../../../mod.ts";

await encodeBatch({ codec: "gzip", records: [{ timestamp: 0n, value: new Uint8Array(2_000) }] });
await connectCluster({ bootstrapServers: "127.0.0.1:9092", retryConnect: true })
  .catch(({ reason, message }) => console.log(reason, message));
