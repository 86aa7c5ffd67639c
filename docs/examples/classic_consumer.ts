// A member of a classic consumer group, which it can share with Java consumers that support the
// range assignor. It prints each committed record at least once, and leaves the group on Ctrl-C.
//
//   deno run --allow-net --allow-sys docs/examples/classic_consumer.ts localhost:9092 orders billing

import process from "node:process";
import { callWithRetries, ClientError, connectCluster, ErrorCode, throwOnError } from "kafka-wire";
import {
  assignRange,
  decodeAssignment,
  decodeSubscription,
  encodeAssignment,
  encodeSubscription,
  type GroupMember,
} from "kafka-wire/client";
import { Heartbeat, JoinGroup, LeaveGroup, OffsetCommit, SyncGroup } from "kafka-wire/messages";
import { fetchCommitted, poll, print } from "./consuming.ts";

const HEARTBEAT_INTERVAL_MS = 3000;
const REBALANCE_TIMEOUT_MS = 300_000; // The group uses the largest, and this is Java's default.
const REJOIN: unknown[] = [
  ErrorCode.ILLEGAL_GENERATION,
  ErrorCode.REBALANCE_IN_PROGRESS,
  ErrorCode.UNKNOWN_MEMBER_ID,
];

const [bootstrapServers, topic, groupId] = process.argv.slice(2);
if (!bootstrapServers || !topic || !groupId) {
  throw new Error("Usage: classic_consumer.ts HOST:PORT,… TOPIC GROUP");
}
const client = await connectCluster({ bootstrapServers, topics: [topic] });
const coordinator = { route: { coordinator: "group", key: groupId } } as const;
// The coordinator holds back its responses to JoinGroup and SyncGroup until the group is ready.
const rebalancing = { ...coordinator, timeoutMs: REBALANCE_TIMEOUT_MS + 5000 };
let memberId = "";
let isRunning = true;
process.once("SIGINT", () => isRunning = false);

try {
  while (isRunning) {
    await runGeneration().catch((error) => {
      if (!(error instanceof ClientError && REJOIN.includes(error.errorCode))) throw error;
      if (error.errorCode === ErrorCode.UNKNOWN_MEMBER_ID) memberId = "";
    });
  }
} finally {
  const leave = { groupId, memberId };
  await client.call(LeaveGroup, leave, coordinator).finally(() => client.close());
}

/** Joins the group, and consumes until the next rebalance. */
async function runGeneration(): Promise<void> {
  const protocol = { protocolType: "consumer", protocolName: "range" };
  const joined = await client.call(JoinGroup, {
    groupId,
    memberId,
    sessionTimeoutMs: 45_000,
    rebalanceTimeoutMs: REBALANCE_TIMEOUT_MS,
    protocolType: protocol.protocolType,
    protocols: [{ name: protocol.protocolName, metadata: encodeSubscription({ topics: [topic] }) }],
  }, { ...rebalancing, idempotent: true });
  if (joined.errorCode === ErrorCode.MEMBER_ID_REQUIRED) { // Join again with this ID (KIP-394).
    memberId = joined.memberId;
    return;
  }
  memberId = throwOnError(joined).memberId;

  // Only the leader receives the members. It needs the metadata of all their topics.
  const members = joined.members.map((it) => ({ ...it, ...decodeSubscription(it.metadata) }));
  client.useTopics([topic, ...members.flatMap(({ topics }) => topics)]);
  await client.refreshMetadata();
  const plan = assign(members);
  const assignments = plan.map((it) => ({
    memberId: it.memberId,
    assignment: encodeAssignment(it),
  }));
  const member = { groupId, memberId, generationId: joined.generationId };
  const sync = { ...member, ...protocol, assignments };
  const { assignment } = await callWithRetries(client, SyncGroup, sync, rebalancing);
  const owned = decodeAssignment(assignment).assignedPartitions[0]?.partitions ?? [];
  const positions = await fetchCommitted(client, groupId, topic, owned);

  // The leader starts a rebalance, by joining again, when a topic gets more partitions.
  while (isRunning && JSON.stringify(assign(members)) === JSON.stringify(plan)) {
    await callWithRetries(client, Heartbeat, member, coordinator);
    const nextHeartbeatMs = performance.now() + HEARTBEAT_INTERVAL_MS;
    while (isRunning && performance.now() < nextHeartbeatMs) {
      const partitions = await poll(client, topic, positions);
      if (partitions.length === 0) continue;
      for (const { partitionIndex, records } of partitions) print(partitionIndex, records);
      const topics = [{ name: topic, partitions }];
      const commit = { groupId, memberId, generationIdOrMemberEpoch: member.generationId, topics };
      await callWithRetries(client, OffsetCommit, commit, coordinator);
    }
  }
}

function assign(members: readonly GroupMember[]) {
  const view = client.view();
  return assignRange(members, (name) => view.partitionsOf(name).length);
}
