// What is tried on a cluster. The steps are independent, so that any of them can be left out.

import type { Consumer, ConsumerOptions, Producer, ProducerRecord } from "kafka-wire";
import { ConfigResourceType, ConfigSource, DescribeConfigs } from "kafka-wire/messages";
import { eventually } from "../support/eventually.ts";
import type { Session } from "./session.ts";

const POLL_INTERVAL_MS = 250;

export interface Step {
  readonly name: string;
  readonly summary: string;
  readonly action: (session: Session) => Promise<void>;
  /** Such a step never runs on a topic that the run has not created. */
  readonly changesTopic?: boolean;
}

export const STEPS: readonly Step[] = [
  { name: "produce", summary: "Writes records, and checks their offsets", action: produce },
  { name: "consume", summary: "Reads records and headers without a group", action: consume },
  {
    name: "classic-group",
    summary: "One member commits, and the next continues there",
    action: (session) => resumeInGroup(session, { groupProtocol: "classic" }),
  },
  {
    name: "classic-rebalance",
    summary: "Two members share the partitions",
    action: (session) => rebalance(session, { groupProtocol: "classic", heartbeatIntervalMs: 500 }),
  },
  {
    name: "consumer-group",
    summary: "Like classic-group, with the protocol of KIP-848",
    action: (session) => resumeInGroup(session, { groupProtocol: "consumer" }),
  },
  {
    name: "consumer-rebalance",
    summary: "Like classic-rebalance, with the protocol of KIP-848",
    action: (session) => rebalance(session, { groupProtocol: "consumer" }),
  },
  { name: "transactions", summary: "Only committed records are read", action: abortAndCommit },
  { name: "exactly-once", summary: "A transaction commits a group's offsets", action: copyOnce },
  { name: "share-group", summary: "A released record is delivered again", action: release },
  { name: "admin-topics", summary: "Lists topics and offsets", action: describeTopic },
  { name: "admin-groups", summary: "Resets, describes and lists a group", action: manageGroup },
  { name: "admin-configs", summary: "Reads the topic's configs", action: describeConfigs },
  {
    name: "admin-changes",
    summary: "Adds a partition, and sets a config to the value that it has",
    action: changeTopic,
    changesTopic: true,
  },
];

async function produce(session: Session): Promise<void> {
  const producer = await session.connectProducer();
  const first = await send(producer, session.createRecords("first"));
  const second = await send(producer, session.createRecords("second"));
  const distances = second.map(({ offset }, i) => offset - first[i]!.offset);
  expectValues("the distances between offsets", distances, first.map(() => 1n));
}

async function consume(session: Session): Promise<void> {
  const consumer = await session.connectConsumer();
  const records = session.createRecords("plain");
  await send(await session.connectProducer(), records);
  const received: string[] = [];
  for await (const record of consumer) {
    if (session.isOwn(record)) received.push(`${record.text()} ${record.header("label")}`);
    if (received.length === records.length) break;
  }
  expectValues("the records", received, records.map(({ value }) => `${value} plain`));
}

async function resumeInGroup(session: Session, options: Partial<ConsumerOptions>): Promise<void> {
  const member = await session.connectMember(options);
  const producer = await session.connectProducer();
  const [first, second] = [session.createRecords("first"), session.createRecords("second")];
  await send(producer, first);
  await expectRecords(session, member, first);
  // Without the committed offsets, the next member would start after these.
  await send(producer, second);
  await expectRecords(session, await session.connectMember(options), second);
}

async function rebalance(session: Session, options: Partial<ConsumerOptions>): Promise<void> {
  const members: Consumer[] = [];
  const loops: Promise<void>[] = [];
  const received = new Set<string>();
  const waitUntil = async (isDone: () => boolean) => {
    while (!isDone()) await pause(loops);
  };
  while (members.length < 2) {
    const member = await session.connectMember(options);
    members.push(member);
    loops.push(member.forEach((record) => session.isOwn(record) && received.add(record.text())));
    // With one partition, a member stays without any.
    const ownerCount = Math.min(members.length, session.site.partitions.length);
    await pause(loops);
    await waitUntil(() =>
      members.every((it) => it.status().state === "running") &&
      members.filter((it) => it.assignment().length > 0).length === ownerCount
    );
  }
  const records = session.createRecords("shared");
  await send(await session.connectProducer(), records);
  await waitUntil(() => received.size === records.length);
  const owned = members.flatMap((member) => member.assignment().map((it) => it.partition));
  expectValues("the assigned partitions", owned, [...new Set(owned)]);
}

async function abortAndCommit(session: Session): Promise<void> {
  const producer = await session.connectTransactionalProducer();
  const consumer = await session.connectConsumer({ isolationLevel: "read_committed" });
  const abort = new Error("This transaction is meant to abort.");
  await producer.transaction(async (transaction) => {
    await send(transaction, session.createRecords("aborted"));
    throw abort;
  }).catch((error) => error === abort || Promise.reject(error));
  const committed = session.createRecords("committed");
  await producer.transaction((transaction) => send(transaction, committed));
  await expectRecords(session, consumer, committed);
}

async function copyOnce(session: Session): Promise<void> {
  const producer = await session.connectTransactionalProducer();
  const consumer = await session.connectMember({
    enableAutoCommit: false,
    acknowledgementMode: "implicit",
  });
  const output = session.createRecord("output", 0);
  await producer.transaction((transaction) => transaction.send(session.createRecord("input", 0)));
  for await (const input of consumer.batches()) {
    await producer.transaction((transaction) => transaction.send(output), { input });
    break;
  }
  await consumer.close();
  // Only the transaction's offset makes the next member start between the input and the output.
  await expectRecords(session, await session.connectMember(), [output]);
}

async function release(session: Session): Promise<void> {
  const consumer = await session.connectShareConsumer();
  const producer = await session.connectProducer();
  let hasReleased = false;
  let isRedelivered = false;
  const loop = consumer.forEach((record) => {
    if (!session.isOwn(record)) return;
    if (record.deliveryCount > 1) isRedelivered = true;
    else if (!hasReleased) consumer.acknowledge(record, "release");
    hasReleased = true;
  });
  // A new share group starts at the end, at a time that only its first record reveals. Changing
  // that takes a group config, which a service may not allow.
  while (!isRedelivered) {
    await pause([loop]);
    if (!hasReleased) await producer.send(session.createRecord("work", 0));
  }
  await consumer.close();
}

async function describeTopic(session: Session): Promise<void> {
  const { topic } = session.site;
  const admin = await session.connectAdmin();
  const listed = (await admin.listTopics()).filter((name) => name === topic);
  expectValues("the listed topics", listed, [topic]);
  const { offset } = await (await session.connectProducer()).send(session.createRecord("last", 0));
  const [end] = await admin.listOffsets(topic, "end");
  expectValues("the end of partition 0", [end!.offset], [offset + 1n]);
}

async function manageGroup(session: Session): Promise<void> {
  const admin = await session.connectAdmin();
  const groupId = session.claimGroup();
  const { topic } = session.site;
  const [reset] = await admin.resetOffsets(groupId, { topic, partitions: [0], to: "end" });
  const { offsets } = await admin.describeGroup(groupId);
  const committed = offsets.flatMap((it) => it.committed ?? []);
  expectValues("the committed offsets", committed, [reset!.offset]);
  const listed = (await admin.listGroups()).map((it) => it.groupId).filter((id) => id === groupId);
  expectValues("the listed groups", listed, [groupId]);
}

async function describeConfigs(session: Session): Promise<void> {
  const admin = await session.connectAdmin();
  const configs = await admin.describeConfigs({ topic: session.site.topic });
  if (Object.keys(configs).length === 0) throw new Error("The topic has no configs.");
}

async function changeTopic(session: Session): Promise<void> {
  const { topic } = session.site;
  const admin = await session.connectAdmin();
  const partitions = session.site.partitions.length + 1;
  await admin.createPartitions([{ name: topic, partitions }]);
  const [description] = await admin.describeTopics([topic]);
  expectValues("the number of partitions", [description!.partitions.length], [partitions]);
  const retention = (await admin.describeConfigs({ topic }))["retention.ms"];
  if (!retention?.value) throw new Error("The topic has no retention.ms.");
  await admin.alterConfigs({ topic }, { "retention.ms": retention.value });
  const resources = [
    { resourceType: ConfigResourceType.TOPIC, resourceName: topic, configurationKeys: null },
  ];
  await eventually(async () => {
    const { results } = await admin.call(DescribeConfigs, { resources });
    const entry = results[0]?.configs.find(({ name }) => name === "retention.ms");
    if (entry?.configSource !== ConfigSource.TOPIC_CONFIG) {
      throw new Error("The topic still inherits retention.ms.");
    }
  }, 5_000);
}

function send(sender: Pick<Producer, "send">, records: readonly ProducerRecord[]) {
  return Promise.all(records.map((record) => sender.send(record)));
}

/** Waits a moment, and throws if a loop has ended. That includes the end of the step. */
async function pause(loops: readonly Promise<void>[]): Promise<void> {
  await Promise.race([
    new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS)),
    ...loops.map((loop) => loop.then(() => Promise.reject(new Error("A consumer has closed.")))),
  ]);
}

/** Checks that these are the step's next records, and closes the consumer, which commits them. */
async function expectRecords(
  session: Session,
  consumer: Consumer,
  expected: readonly { readonly value: string }[],
): Promise<void> {
  const received: string[] = [];
  const loop = consumer.forEach((record) => session.isOwn(record) && received.push(record.text()));
  while (received.length < expected.length) await pause([loop]);
  await consumer.close();
  expectValues("the records", received, expected.map(({ value }) => value));
}

/** Compares two lists in any order, with a message that fits in a row of the table. */
function expectValues(what: string, found: readonly unknown[], expected: readonly unknown[]): void {
  const format = (values: readonly unknown[]) => `[${values.map(String).sort().join(", ")}]`;
  if (format(found) === format(expected)) return;
  throw new Error(`Expected ${what} to be ${format(expected)}, but found ${format(found)}.`);
}
