// Reads the vectors that Kafka 4.4.0's classes produced. See README.md.

import type { PodBroker } from "../../../codec/proposals/pods/mod.ts";
import { readRepoFile } from "../../support/read_file.ts";

interface KafkaPlacement {
  readonly kind: "placement";
  readonly seed: number;
  readonly brokers: readonly PodBroker[];
  readonly calls: readonly {
    readonly count: number;
    readonly replicationFactor: number;
    /** Absent if Kafka threw an exception. */
    readonly replicas?: readonly (readonly number[])[];
  }[];
}

interface KafkaHash {
  readonly kind: "murmur2";
  readonly hex: string;
  readonly hash: number;
  readonly positive: number;
}

interface KafkaReassignment {
  readonly kind: "reassignment";
  readonly text: string;
}

type Line = KafkaPlacement | KafkaHash | KafkaReassignment;

/** Returns the vectors of one kind. */
export async function readKafkaVectors<K extends Line["kind"]>(
  kind: K,
): Promise<Extract<Line, { kind: K }>[]> {
  const compressed = new Blob([await readRepoFile("test/proposals/pods/kafka-4.4.jsonl.gz")]);
  const text = await new Response(
    compressed.stream().pipeThrough(new DecompressionStream("gzip")),
  ).text();
  const lines: Line[] = text.trimEnd().split("\n").map((line) => JSON.parse(line));
  return lines.filter((line) => line.kind === kind) as Extract<Line, { kind: K }>[];
}
