// Parses the output of Kafka's command-line tools.

interface Partition {
  readonly partition: number;
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
}

/** Returns the value of `name: value` in a line. */
export function findField(line: string, name: string): string | undefined {
  return new RegExp(`\\b${name}: (\\S+)`).exec(line)?.[1];
}

/** Returns the sorted entries of `kafka-configs --describe --all`. */
export function parseConfigs(text: string): string[] {
  return text.split("\n").filter((line) => line.startsWith("  ")).map((line) => line.trim()).sort();
}

/** Parses `kafka-cluster list-endpoints --include-fenced-brokers`. */
export function parseEndpoints(text: string) {
  return text.trim().split("\n").slice(1).map((line) => {
    const [id, host, port, rack, state] = line.trim().split(/\s+/);
    return { id: Number(id), host, port: Number(port), rack, state };
  });
}

/** Parses `kafka-topics --describe` and sorts the topics by name. */
export function parseTopics(text: string) {
  const topics: { name: string; topicId: string; partitions: Partition[] }[] = [];
  for (const line of text.split("\n").filter((line) => line.includes("Topic: "))) {
    const field = (name: string) => findField(line, name)!;
    if (line.startsWith("\t")) {
      topics.at(-1)!.partitions.push({
        partition: Number(field("Partition")),
        leader: Number(field("Leader")),
        replicas: field("Replicas").split(",").map(Number),
        isr: field("Isr").split(",").map(Number),
      });
    } else {
      topics.push({ name: field("Topic"), topicId: field("TopicId"), partitions: [] });
    }
  }
  return topics.sort((a, b) => a.name < b.name ? -1 : 1);
}
