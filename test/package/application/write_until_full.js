// Sends requests with `acks: 0` until one has to wait. Prints how many bytes of records have been
// reported as written by then, and later how the waiting request ends.

import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import { connectBroker } from "kafka-wire";
import { Produce } from "kafka-wire/messages/produce";

/** More than the buffers of the operating system hold. */
const MAX_BYTES = 64e6;

const client = await connectBroker(JSON.parse(process.argv[2]));
const records = new Uint8Array(100_000);
const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
let written = 0;
let outcome;
while (written < MAX_BYTES) {
  outcome = client.send(Produce, { acks: 0, timeoutMs: 1_000, topicData })
    .then(() => "written", (error) => `failed, sent: ${error.sent}`);
  if (await Promise.race([outcome, sleep(1_000)]) !== "written") break;
  written += records.length;
}
console.log(written < MAX_BYTES ? written : "no backpressure");
console.log(await outcome);
await client.close();
