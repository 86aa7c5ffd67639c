// Prints how far a consumer group is behind in each of its partitions. If some of them are
// unavailable, it prints the others and fails.
//
//   deno run --allow-net --allow-sys docs/examples/lag.ts localhost:9092 billing

import process from "node:process";
import { connectAdmin, PartialGroupError } from "kafka-wire";

const [bootstrapServers, groupId] = process.argv.slice(2);
if (!bootstrapServers || !groupId) throw new Error("Usage: lag.ts HOST:PORT,… GROUP");
const admin = await connectAdmin({ bootstrapServers });
const { offsets, state } = await admin.describeGroup(groupId).catch((error) => {
  if (!(error instanceof PartialGroupError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
  return error.partial;
}).finally(() => admin.close());

console.log("TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG");
for (const { topic, partition, committed = "-", end, lag = "-" } of offsets) {
  console.log(`${topic} ${partition} ${committed} ${end} ${lag}`);
  if (lag === "-") console.error(`The lag of ${topic}-${partition} is unknown: it has no offset.`);
  else if (lag < 0n) console.error(`The offset of ${topic}-${partition} is beyond its end.`);
}
if (state !== "Stable") {
  console.error(`The group is ${state}: topics without an offset may be missing.`);
}
if (offsets.length === 0 && !process.exitCode) {
  console.error("The group has no offsets that you may see.");
}
