import type { Cluster } from "../broker.ts";

/** The consumer exits after this long without a record. */
const IDLE_TIMEOUT_MS = 4000;

/**
 * Reads topics with Kafka's console consumer and returns the values of each, in order. Every value
 * must start with its topic's name and a space.
 */
export async function consumeTopics(
  cluster: Cluster,
  topics: readonly string[],
): Promise<Map<string, string[]>> {
  const stored = new Map(topics.map((topic): [string, string[]] => [topic, []]));
  const bootstrap = ["--bootstrap-server", cluster.ports.map((port) => `127.0.0.1:${port}`).join()];
  const all = [
    "--include",
    topics.join("|"),
    "--from-beginning",
    "--timeout-ms",
    `${IDLE_TIMEOUT_MS}`,
  ];
  const text = await cluster.tool("console-consumer", ...bootstrap, ...all);
  for (const value of text.split("\n").filter((line) => line !== "")) {
    stored.get(value.slice(0, value.indexOf(" ")))!.push(value);
  }
  return stored;
}
