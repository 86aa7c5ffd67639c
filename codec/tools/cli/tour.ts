// What `npm start` prints without arguments. It uses only the public API, as an application would.

import { readFile } from "node:fs/promises";
import { connectCluster, DescribeCluster } from "kafka-wire";
import { decodeCapture, type MessageEvent } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { FakeCluster, memoryDial } from "kafka-wire/testing";

console.log(`kafka-wire: codecs, clients and troubleshooting tools for Kafka's wire protocol
The source of this tour is codec/tools/cli/tour.ts.

1. Decode a capture of a real Kafka 4.4 cluster

   These five messages describe brokers and configs. KIP-1095 proposes that they also report pods,
   which are named groups of brokers. No Kafka release has pods yet, so here they are null.
`);
await showCapture();

console.log(`
2. Connect to a fake cluster, which runs in memory and has pods

   Its brokers advertise unreachable names, so a rule redirects the client. Broker 1 drops
   all packets, so the client times out and moves on. Its request goes to the canary pod.
`);
await showCluster();

console.log(`
3. Try your own capture or cluster

   npm start -- decode codec/tools/cli/example.pcap   Print all messages of the capture above
   npm start -- diagnose kafka.pcap                   Find out what is wrong in your capture
   npm start -- check -b localhost:9092               Test whether a client can use your cluster
   npm start -- --help                                List all commands`);

/** Prints the first of each of the five messages in the example capture. */
async function showCapture(): Promise<void> {
  const capture = await readFile(new URL("example.pcap", import.meta.url));
  const printed = new Set<string>();
  for await (const event of decodeCapture(capture, registry)) {
    if (event.kind !== "message") continue;
    for (const [name, summary] of [...summarizeMessage(event), ...summarizeRecords(event)]) {
      if (!printed.has(name)) printRow(name, summary);
      printed.add(name);
    }
  }
}

function* summarizeMessage(event: MessageEvent): Generator<[name: string, summary: string]> {
  if (!event.message) return;
  const name = `${event.apiName} v${event.version}`;
  // Testing `apiName` and `direction` narrows `message` to the type of that request or response.
  if (event.apiName === "BrokerRegistration" && event.direction === "request") {
    const { brokerId, listeners, rack, pod } = event.message;
    yield [name, formatBroker(brokerId, { ...listeners[0]!, rack, pod })];
  } else if (event.apiName === "DescribeCluster" && event.direction === "response") {
    const [first, ...others] = event.message.brokers;
    yield [name, `${formatBroker(first!.brokerId, first!)}, and ${others.length} more`];
  } else if (event.apiName === "Metadata" && event.direction === "response") {
    const [first, ...others] = event.message.brokers;
    yield [name, `${formatBroker(first!.nodeId, first!)}, and ${others.length} more`];
  } else if (event.apiName === "DescribeConfigs" && event.direction === "response") {
    const { resourceName, configs } = event.message.results[0]!;
    const [first, ...others] = configs;
    yield [name, `"${resourceName}" has ${first!.name}=${first!.value}, and ${others.length} more`];
  }
}

/** RegisterBrokerRecord is a record of the metadata log, so it arrives in a Fetch response. */
function* summarizeRecords(event: MessageEvent): Generator<[name: string, summary: string]> {
  const batches = event.records?.flatMap(({ batches }) => batches) ?? [];
  for (const { metadata } of batches.flatMap(({ records = [] }) => records)) {
    if (!metadata || !("name" in metadata) || metadata.name !== "RegisterBrokerRecord") continue;
    const { brokerId, endPoints, rack, pod } = metadata.data;
    const summary = formatBroker(brokerId, { ...endPoints[0]!, rack, pod });
    yield [`${metadata.name} v${metadata.version}`, summary];
  }
}

/** Connects past a silent broker and through a redirect, and prints the pod of each broker. */
async function showCluster(): Promise<void> {
  const cluster = new FakeCluster({
    brokers: ["main", "main", "canary"].map((pod, index) => ({
      host: `kafka-${index + 1}.example.com`,
      advertised: { host: `kafka-${index + 1}.internal`, port: 9092 },
      rack: `rack-${index + 1}`,
      pod,
    })),
  });
  cluster.brokers[0]!.injectFault({ kind: "blackHole", times: Infinity });

  const options = {
    bootstrapServers: "kafka-1.internal:9092,kafka-2.internal:9092",
    redirector: ".internal => {label}.example.com",
    connectTimeoutMs: 300,
  };
  for (const [name, value] of Object.entries(options)) printRow(name, `${value}`);
  console.log();

  const client = await connectCluster({
    ...options,
    dialer: memoryDial(cluster.brokers),
    seed: 7, // A client tries the bootstrap servers in random order. This seed puts broker 1 first.
    // A long message is wrapped after its colon.
    onEvent: ({ message }) => console.log(`   > ${message.replace(": ", ":\n     ")}`),
  });
  const request = { includeClusterAuthorizedOperations: false };
  const { brokers } = await client.call(DescribeCluster, request, { route: { pod: "canary" } });
  await client.close();

  console.log();
  for (const broker of brokers) printRow("DescribeCluster", formatBroker(broker.brokerId, broker));
}

function formatBroker(
  id: number,
  broker: { host: string; port: number; rack: string | null; pod: string | null },
): string {
  return `broker ${id} at ${broker.host}:${broker.port}, rack=${broker.rack}, pod=${broker.pod}`;
}

function printRow(label: string, text: string): void {
  console.log(`   ${label.padEnd(25)}${text}`);
}
