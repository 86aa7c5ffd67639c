// Compares `kafka-wire decode` of log segments with Kafka's DumpLogSegments. Both verify the
// checksums, and print a line with the key and the value of each record.

import { join, resolve } from "node:path";
import { type CommandCase, createPrinter, toCliArgs } from "./commands.ts";
import { list } from "./data.ts";
import type { Dataset } from "./dataset.ts";
import { KAFKA_LIB } from "./workers.ts";

/** With these, the JVM needs about three quarters of the CPU time that it does with its defaults. */
const JVM_FLAGS = ["-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"];

export const SEGMENT_CASE: CommandCase<Dataset> = {
  name: "CLI decode log segments",
  isCpuBound: true,
  own(dataset, runtime) {
    const options = ["--details", "all", "--show-records"];
    const args = toCliArgs(runtime, "decode", ...options, ...listSegments(dataset));
    const pattern = / key="\d+" value=\{.*\}$/gm;
    return createPrinter("kafka-wire", args, { pattern, count: dataset.count });
  },
  rival(dataset) {
    const args = [
      ["java", ...JVM_FLAGS, "-cp", resolve(KAFKA_LIB, "*")],
      ["org.apache.kafka.tools.DumpLogSegments", "--print-data-log"],
      ["--files", listSegments(dataset).join()],
    ].flat();
    const pattern = / key: \d+ payload: \{.*\}$/gm;
    return createPrinter("DumpLogSegments", args, { pattern, count: dataset.count });
  },
};

/** Each partition is small enough for one segment. */
function listSegments({ logDir, text }: Dataset): string[] {
  const file = `${"0".repeat(20)}.log`;
  return list(text.partitions, (partition) => join(logDir, `${text.name}-${partition}`, file));
}
