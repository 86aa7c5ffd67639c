// For Cloudflare Workers, without Node compatibility. `workerd test` calls `test`.

import { connectCluster, workersDialer } from "kafka-wire";
import * as records from "kafka-wire/records";
import { checkBroker, checkVectors } from "./checks.js";

/** @param connect The `connect` function of `cloudflare:sockets`. */
export const createWorker = (connect) => ({
  async test(_controller, { vectors, bootstrapServers }) {
    const client = await connectCluster({ dialer: workersDialer(connect), bootstrapServers });
    const codecs = await checkBroker(client, records);
    console.log(JSON.stringify({ vectors: checkVectors(vectors), codecs }));
  },
});
