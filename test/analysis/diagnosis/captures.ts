import { readRepoFile } from "../../support/read_file.ts";

/** The recordings in which nothing is wrong. */
export const HEALTHY: readonly string[] = [
  "incidents/healthy.pcap.gz",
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
    "transactions.pcap",
  ].map((name) => `broker-4.4/${name}`),
];

/** Returns a file in `test/fixtures/captures`. */
export function readCapture(name: string): Promise<Uint8Array<ArrayBuffer>> {
  return readRepoFile(`test/fixtures/captures/${name}`);
}
