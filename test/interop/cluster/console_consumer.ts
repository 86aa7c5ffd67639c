import type { Cluster } from "../broker.ts";

/**
 * Reads topics to their end with Kafka's console consumer and returns the values of each, in order.
 * Every value must start with its topic's name and a space, and there must be no transactions.
 */
export async function consumeTopics(
  cluster: Cluster,
  topics: readonly string[],
): Promise<Map<string, string[]>> {
  const bootstrap = ["--bootstrap-server", cluster.ports.map((port) => `127.0.0.1:${port}`).join()];
  const pattern = topics.join("|");

  // Read a known number of records. An idle timeout could expire while the consumer joins its group.
  const endOffsets = await cluster.tool("get-offsets", ...bootstrap, "--topic", pattern);
  const count = endOffsets.trim().split("\n") // Each line is topic:partition:offset.
    .reduce((sum, line) => sum + Number(line.split(":")[2]), 0);
  const limits = ["--from-beginning", "--max-messages", `${count}`, "--timeout-ms", "60000"];
  const text = await cluster.tool(
    "console-consumer",
    ...bootstrap,
    "--include",
    pattern,
    ...limits,
  );

  const values = text.split("\n").filter((line) => line !== "");
  if (values.length !== count) {
    throw new Error(`The console consumer read ${values.length} of ${count} records`);
  }
  const valuesByTopic = new Map(topics.map((topic): [string, string[]] => [topic, []]));
  for (const value of values) valuesByTopic.get(value.slice(0, value.indexOf(" ")))!.push(value);
  return valuesByTopic;
}
