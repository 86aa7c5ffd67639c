import { readRepoFile } from "../../support/read_file.ts";

interface Truth {
  readonly kind: string;
  readonly severity?: string;
  readonly mentions: readonly string[];
  readonly omits?: readonly string[];
  readonly advises?: readonly string[];
  readonly unchecked?: string;
  readonly notPassed?: readonly string[];
  readonly during?: readonly [start: number, end: number];
  readonly followedBy?: readonly string[];
}

const truth: [string, Truth][] = Object.entries(
  JSON.parse(new TextDecoder().decode(await readCapture("incidents/truth.json"))),
);

/** The file names of the staged incidents, and what was staged. */
export const INCIDENTS = truth.filter(([, { kind }]) => kind !== "healthy");

/** The healthy recordings with a consumer, and what the verdict says about it. */
export const CLEARED = truth.filter(([, { kind, mentions }]) => kind === "healthy" && mentions[0]);

/** The recordings in which nothing is wrong. */
export const HEALTHY: readonly string[] = [
  ...truth.filter(([, { kind }]) => kind === "healthy").map(([name]) => `incidents/${name}`),
  ...[
    "client-franz.pcap",
    "client-kafka-python-old.pcap",
    "client-kafka-python.pcap",
    "client-kafkajs.pcap",
    "client-librdkafka-old.pcapng",
    "client-librdkafka.pcap",
    "console-any.pcap",
    "group-classic.pcap",
    "group-consumer.pcapng",
    "midframe.pcap",
    "midstream.pcap",
    "share-group.pcap",
    "startup.pcap",
  ].map((name) => `broker-4.4/${name}`),
];

/** Returns a file in `test/fixtures/captures`. */
export function readCapture(name: string): Promise<Uint8Array<ArrayBuffer>> {
  return readRepoFile(`test/fixtures/captures/${name}`);
}
