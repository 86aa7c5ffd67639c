// A process with several share consumers. Its argument is `WorkerOptions` as JSON. It closes them at
// the end of its standard input. After the command "hold", its handlers never finish.

import { openSync, writeSync } from "node:fs";
import process from "node:process";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { connectShareConsumer, type ConsumerRecord } from "../../../mod.ts";
import { socketDialer } from "../../../codec/client/dialers/socket_dialer.ts";
import type { Outcome, QueueObservation } from "../../client/history/queue_history.ts";
import { tapShareRequests } from "../../client/history/share_tap.ts";
import { INPUT, nowMs, type WorkerOptions } from "../faults/workloads.ts";
import { GROUP, KINDS, LOCK_MS } from "./group.ts";

const BROKER_COUNT = 3;
const CONCURRENCY = 8;
const MAX_POLL_RECORDS = 50;
const BATCHING = { maxRecords: 10, maxWaitMs: 300 };

const { bootstrapServers, file, name }: WorkerOptions = JSON.parse(process.argv[2]!);
const descriptor = openSync(file, "a");
let isHolding = false;
const input = createInterface({ input: process.stdin }).on("line", () => isHolding = true);
const inputEnded = new Promise((resolve) => input.on("close", resolve));
await Promise.all(KINDS.map(runMember));

/** Writes synchronously, so that the event survives a SIGKILL. */
function record(event: QueueObservation): void {
  writeSync(descriptor, `${JSON.stringify({ ...event, atMs: nowMs() })}\n`);
}

async function runMember(kind: typeof KINDS[number]): Promise<void> {
  const client = `${kind}/${name}`;
  const consumer = await connectShareConsumer({
    bootstrapServers,
    groupId: GROUP,
    topics: [INPUT],
    acknowledgementMode: kind === "explicit" ? "explicit" : "implicit",
    maxPollRecords: MAX_POLL_RECORDS,
    requestTimeoutMs: 5_000,
    connectTimeoutMs: 2_000,
    retryConnect: true,
    dialer: tapShareRequests(socketDialer().open, client, record),
    onEvent(event) {
      if (event.type !== "lockLost") return;
      const { type, partition, offsets } = event;
      record({ type, client, partition, offsets: offsets.map(Number) });
    },
  });

  let count = 0;
  async function handle(records: readonly ConsumerRecord[]): Promise<void> {
    if (kind === "batches") record({ type: "batchStarted", client, size: records.length });
    const deliveries = records.map((it) => {
      const { partition, deliveryCount } = it;
      const [delivery, offset, id] = [count++, Number(it.offset), it.text()];
      record({ type: "delivered", client, delivery, partition, offset, id, deliveryCount });
      return delivery;
    });
    const offset = Number(records[0]!.offset);
    if (isHolding) await new Promise(() => {});
    if (kind === "explicit" || kind === "batches") await sleep(offset % 5 * 10);
    if (kind === "slow") await sleep(offset % 50 === 1 ? 1.5 * LOCK_MS : 100);
    for (const [i, it] of records.entries()) {
      const outcome = chooseOutcome(Number(it.offset), it.deliveryCount);
      record({ type: "settled", client, delivery: deliveries[i]!, outcome });
      if (kind === "explicit" || outcome !== "accept") consumer.acknowledge(it, outcome);
    }
    record({ type: "handlerEnded", client });
  }

  const batching = kind === "batches" ? BATCHING : undefined;
  const maxWaiting = BROKER_COUNT * (MAX_POLL_RECORDS + CONCURRENCY * (batching?.maxRecords ?? 1));
  record({ type: "loopStarted", client, concurrency: CONCURRENCY, maxWaiting, batching });
  const running = batching
    ? consumer.forEachBatch(handle, { ...batching, concurrency: CONCURRENCY })
    : consumer.forEach((it) => handle([it]), { concurrency: CONCURRENCY });
  await Promise.race([running, inputEnded]);
  record({ type: "closing", client });
  await Promise.all([consumer.close({ timeoutMs: 60_000 }), running]);
  record({ type: "closed", client });
}

function chooseOutcome(offset: number, deliveryCount: number): Outcome {
  if (offset % 11 === 0 && deliveryCount <= 2) return "release";
  return offset % 13 === 0 ? "reject" : "accept";
}
