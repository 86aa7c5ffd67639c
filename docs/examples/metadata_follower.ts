// Follows the KRaft metadata log, and prints the brokers with their pods whenever they change.
// See docs/guide/gateways.md.
//
//   deno run --allow-net metadata_follower.ts localhost:9093

import { setTimeout as sleep } from "node:timers/promises";
import { ClientError, connectCluster, throwOnError } from "kafka-wire";
import { DescribeQuorum, Fetch, FetchSnapshot, registry } from "kafka-wire/messages";
import { type Batch, decodeMetadataRecord, readBatches, readRecords } from "kafka-wire/records";

/** The metadata log is partition 0 of a topic with this fixed name and ID. */
const LOG = { topic: "__cluster_metadata", topicId: "AAAAAAAAAAAAAAAAAAAAAQ" };
const ACTIVE = { route: "controller", idempotent: true } as const;
const FencingChange = { FENCE: 1, NONE: 0, UNFENCE: -1 };
const maxBytes = 1 << 20;

const [bootstrapControllers] = Deno.args;
if (!bootstrapControllers) throw new Error("Usage: metadata_follower.ts CONTROLLER_HOST:PORT");
const client = await connectCluster({ bootstrapControllers, requestTimeoutMs: 5_000 });
const { clusterId } = client.view();

let brokers = new Map<number, { pod: string | null; isFenced: boolean }>();
/** A copy of `brokers` with the changes of the open metadata transaction (KIP-868). */
let transaction: typeof brokers | undefined;
/** The offset after the last record that was replayed, and the leader epoch of that record. */
let position = { endOffset: 0n, epoch: 0 };
let printed = "";

for (;;) {
  try {
    const topics = [{ topicName: LOG.topic, partitions: [{ partitionIndex: 0 }] }];
    const quorum = throwOnError(await client.call(DescribeQuorum, { topics }, ACTIVE));
    for (;;) await fetchLog(quorum.topics[0]!.partitions[0]!.leaderEpoch);
  } catch (error) {
    // An election can cause many kinds of error, so retry them all.
    if (!(error instanceof ClientError)) throw error;
    console.warn(`Looking for the leader again: ${error.message}`);
    await sleep(500);
  }
}

/** Fetches once, and replays what is committed. */
async function fetchLog(currentLeaderEpoch: number): Promise<void> {
  const from = { fetchOffset: position.endOffset, lastFetchedEpoch: position.epoch };
  const partitions = [{ partition: 0, currentLeaderEpoch, ...from, partitionMaxBytes: maxBytes }];
  const request = { clusterId, maxWaitMs: 500, minBytes: 1, topics: [{ ...LOG, partitions }] };
  const { responses } = throwOnError(await client.call(Fetch, request, ACTIVE));
  const { divergingEpoch, snapshotId, highWatermark, records } = responses[0]!.partitions[0]!;
  if (divergingEpoch.epoch >= 0) throw new Error("The metadata log has lost committed records");
  if (snapshotId.endOffset >= 0n) return loadSnapshot(currentLeaderEpoch, snapshotId);
  for (const batch of readBatches(records)) {
    // The next leader may drop this batch, so fetch it again until it is committed.
    if (batch.lastOffset >= highWatermark) {
      await sleep(50);
      break;
    }
    replay(batch);
    position = { endOffset: batch.lastOffset + 1n, epoch: batch.partitionLeaderEpoch };
  }
  if (position.endOffset === highWatermark) printIfChanged();
}

async function loadSnapshot(currentLeaderEpoch: number, snapshotId: typeof position) {
  // A chunk can end in the middle of a batch, so collect the whole file first.
  let file: Uint8Array | undefined;
  for (let loaded = 0; !file || loaded < file.length;) {
    const partitions = [{ partition: 0, currentLeaderEpoch, snapshotId, position: BigInt(loaded) }];
    const request = { clusterId, maxBytes, topics: [{ name: LOG.topic, partitions }] };
    const { topics } = throwOnError(await client.call(FetchSnapshot, request, ACTIVE));
    const { size, unalignedRecords } = topics[0]!.partitions[0]!;
    file ??= new Uint8Array(Number(size));
    file.set(unalignedRecords!, loaded);
    loaded += unalignedRecords!.length;
  }
  [brokers, transaction, position] = [new Map(), undefined, snapshotId];
  for (const batch of readBatches(file)) replay(batch);
}

function replay(batch: Batch): void {
  if (batch.isControl) return; // A new leader, the voters, or the start or end of a snapshot
  for (const { value } of readRecords(batch)) {
    // The second byte is the record's type. Skip unrelated types, whose version may be too new to
    // decode. An unknown type could be about brokers, so decoding it ends the program.
    const type = registry.record(value![1]!);
    if (type && !/Broker|Transaction/.test(type.name)) continue;
    const { name, data } = decodeMetadataRecord(value!, registry);
    const target = transaction ?? brokers;
    const setFenced = (id: number, isFenced: boolean) =>
      target.set(id, { ...target.get(id)!, isFenced });
    if (name === "BeginTransactionRecord") transaction = new Map(brokers);
    else if (name === "EndTransactionRecord") [brokers, transaction] = [target, undefined];
    else if (name === "AbortTransactionRecord") transaction = undefined;
    else if (name === "RegisterBrokerRecord") {
      target.set(data.brokerId, { pod: data.pod, isFenced: data.fenced });
    } else if (name === "UnregisterBrokerRecord") target.delete(data.brokerId);
    else if (name === "FenceBrokerRecord") setFenced(data.id, true);
    else if (name === "UnfenceBrokerRecord") setFenced(data.id, false);
    else if (name === "BrokerRegistrationChangeRecord" && data.fenced !== FencingChange.NONE) {
      setFenced(data.brokerId, data.fenced === FencingChange.FENCE);
    }
  }
}

function printIfChanged(): void {
  const list = [...brokers].sort(([a], [b]) => a - b).map(([id, { pod, isFenced }]) =>
    `${id}${pod === null ? "" : ` in pod ${Deno.inspect(pod)}`}${isFenced ? " (fenced)" : ""}`
  );
  const line = `Brokers: ${list.join(", ") || "none"}`;
  if (line !== printed) console.log(line);
  printed = line;
}
