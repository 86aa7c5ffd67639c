// A member of a consumer group (KIP-848, Kafka 4.0 and later). It prints each committed record at
// least once, and leaves the group on Ctrl-C.
//
//   deno run --allow-net --allow-sys docs/examples/consumer.ts localhost:9092 orders billing

import process from "node:process";
import {
  callWithRetries,
  ClientError,
  connectCluster,
  ErrorCode,
  MemberEpoch,
  randomUuid,
} from "kafka-wire";
import { ConsumerGroupHeartbeat, OffsetCommit } from "kafka-wire/messages";
import { fetchCommitted, poll, type Positions, print } from "./consuming.ts";

const { FENCED_MEMBER_EPOCH, STALE_MEMBER_EPOCH, UNKNOWN_MEMBER_ID } = ErrorCode;
const FENCED: unknown[] = [FENCED_MEMBER_EPOCH, STALE_MEMBER_EPOCH, UNKNOWN_MEMBER_ID];

const [bootstrapServers, topic, groupId] = process.argv.slice(2);
if (!bootstrapServers || !topic || !groupId) {
  throw new Error("Usage: consumer.ts HOST:PORT,… TOPIC GROUP");
}
const client = await connectCluster({ bootstrapServers, topics: [topic] });
const coordinator = { route: { coordinator: "group", key: groupId } } as const;
const member = { groupId, memberId: randomUuid() };
let isRunning = true;
process.once("SIGINT", () => isRunning = false);

try {
  while (isRunning) {
    await joinAndConsume().catch((error) => {
      // A member that the coordinator has removed drops its partitions and joins again.
      if (!(error instanceof ClientError && FENCED.includes(error.errorCode))) throw error;
    });
  }
} finally {
  const leave = { ...member, memberEpoch: MemberEpoch.LEAVE_GROUP };
  await client.call(ConsumerGroupHeartbeat, leave, coordinator).finally(() => client.close());
}

async function joinAndConsume(): Promise<void> {
  let memberEpoch: number = MemberEpoch.JOIN_GROUP;
  let owned: readonly { topicId: string; partitions: readonly number[] }[] = [];
  let positions: Positions = new Map();
  while (isRunning) {
    // A heartbeat with all of these fields is safe to resend: its response repeats the assignment.
    const subscription = { subscribedTopicNames: [topic], rebalanceTimeoutMs: 60_000 };
    const request = { ...member, ...subscription, memberEpoch, topicPartitions: owned };
    const response = await callWithRetries(client, ConsumerGroupHeartbeat, request, coordinator);
    memberEpoch = response.memberEpoch;
    const assigned = response.assignment?.topicPartitions ?? owned;
    if (JSON.stringify(assigned) !== JSON.stringify(owned)) {
      // Everything printed is committed, so the next heartbeat can release partitions at once.
      owned = assigned;
      positions = await fetchCommitted(client, groupId, topic, owned[0]?.partitions ?? []);
      continue;
    }

    const nextHeartbeatMs = performance.now() + response.heartbeatIntervalMs;
    while (isRunning && performance.now() < nextHeartbeatMs) {
      const partitions = await poll(client, topic, positions);
      if (partitions.length === 0) continue;
      for (const { partitionIndex, records } of partitions) print(partitionIndex, records);
      const topics = [{ name: topic, partitions }];
      const commit = { ...member, generationIdOrMemberEpoch: memberEpoch, topics };
      await callWithRetries(client, OffsetCommit, commit, coordinator);
    }
  }
}
