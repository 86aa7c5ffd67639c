// Checks that a member is done with a topic once its `subscribe` has removed it. The other checks cover
// the handover, and that the group reads an added topic.

import {
  type EventOf,
  formatPlace,
  type Group,
  type HistoryEvent,
  type Report,
  select,
} from "./history.ts";

interface Member {
  /** Since when each topic has been outside its subscription. */
  readonly removedMs: Map<string, number>;
  batch?: EventOf<"batchStarted">;
  /** The first batch of each partition after its topic was removed. */
  readonly lastBatches: Map<string, Map<number, number>>;
}

export function checkSubscriptions(
  events: readonly HistoryEvent[],
  group: Group,
  report: Report,
): void {
  const members = new Map<string, Member>();
  for (const event of select(events, "subscribed", "assigned", "batchStarted", "delivered")) {
    if (event.group !== group.name) continue;
    const { client, atMs } = event;
    const member: Member = members.get(client) ?? { removedMs: new Map(), lastBatches: new Map() };
    members.set(client, member);
    const { removedMs, lastBatches } = member;
    const fail = (what: string, topic: string) => {
      const why = `although it has removed that topic at ${removedMs.get(topic)} ms`;
      report("notSubscribed", `${client}: ${event.type} ${what} at ${atMs} ms, ${why}`);
    };
    switch (event.type) {
      case "subscribed":
        for (const topic of group.topics) {
          if (event.topics.includes(topic)) removedMs.delete(topic);
          else if (!removedMs.has(topic)) {
            removedMs.set(topic, atMs);
            lastBatches.set(topic, new Map());
          }
        }
        break;
      case "assigned":
        for (const { topic, partition } of event.partitions) {
          if (removedMs.has(topic)) fail(`${topic}-${partition}`, topic);
        }
        break;
      case "batchStarted":
        member.batch = event;
        break;
      case "delivered": {
        const { topic, partition, offset, batch } = event;
        // A record can be on its way from `next()` to the body of a `for await` loop.
        if (atMs <= (removedMs.get(topic) ?? Infinity)) break;
        // A rebalance starts the batch that was filling.
        const batches = lastBatches.get(topic)!;
        const mayHaveFilled = batch !== undefined && member.batch!.maxWaitMs > 0;
        if (mayHaveFilled && !batches.has(partition)) batches.set(partition, batch);
        if (!mayHaveFilled || batches.get(partition) !== batch) {
          fail(formatPlace(event, offset), topic);
        }
      }
    }
  }
}
