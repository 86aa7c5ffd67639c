// Checks the batches of a member: their size, their order, how many run at once, and that they wait to
// fill. `checkIdleHandlers` checks that they do not wait for too long, and leave no partition out.

import {
  type EventOf,
  formatPlace,
  type Group,
  type HistoryEvent,
  isSamePartition,
  type Partition,
  type Report,
  select,
} from "./history.ts";

interface Batch {
  readonly event: EventOf<"batchStarted">;
  readonly records: EventOf<"delivered">[];
}

export function checkBatches(events: readonly HistoryEvent[], group: Group, report: Report): void {
  const own = events.filter((it) => !("group" in it) || it.group === group.name);
  /** By client, the batches whose handlers are running, and the latest. */
  const members = new Map<string, { running: Batch[]; latest?: Batch }>();
  const batches: Batch[] = [];
  for (const event of select(own, "batchStarted", "delivered", "batchEnded")) {
    const { client, batch } = event;
    const member = members.get(client) ?? { running: [] };
    members.set(client, member);
    if (event.type === "batchStarted") {
      const { size, maxRecords, concurrency } = event;
      if (size < 1 || size > maxRecords) report("wrongBatch", describe(event));
      if (member.running.length >= (concurrency ?? Infinity)) {
        report("tooManyHandlers", `${describe(event)}, while ${concurrency} others are running`);
      }
      batches.push(member.latest = { event, records: [] });
      if (concurrency !== undefined) member.running.push(member.latest);
    } else if (event.type === "batchEnded") {
      member.running = member.running.filter((it) => it.event.batch !== batch);
    } else if (batch !== undefined) {
      const { latest, running } = member;
      const what = `${describe(latest!.event)} has ${formatPlace(event, event.offset)}`;
      const isHere = (it: Partition) => isSamePartition(it, event);
      if (latest!.records.some((it) => isHere(it) && it.offset >= event.offset)) {
        report("reordered", `${what} after a later record`);
      }
      if (running.some((it) => it !== latest && it.records.some(isHere))) {
        report("startedEarly", `${what}, while another batch has that partition`);
      }
      latest!.records.push(event);
    }
  }
  if (group.isUndisturbed) checkWaits(own, batches, report);
}

/** A record arrives after it was sent, so a batch that waits starts at least `maxWaitMs` after that. */
function checkWaits(events: readonly HistoryEvent[], batches: Batch[], report: Report): void {
  const sentMs = new Map(select(events, "send").map(({ id, atMs }) => [id, atMs]));
  const changes = select(events, "loopStarted", "assigned", "revoked", "closed");
  for (const { event, records } of batches) {
    const { client, atMs, size, maxRecords, maxWaitMs } = event;
    const oldestMs = Math.min(...records.map(({ id }) => sentMs.get(id) ?? -Infinity));
    if (size >= maxRecords || atMs >= oldestMs + maxWaitMs) continue;
    // A retry has waited already.
    if (records.some(({ deliveryCount }) => deliveryCount !== 1)) continue;
    const own = changes.filter((it) => it.client === client);
    const earlier = own.filter((it) => it.atMs <= atMs);
    if (!select(earlier, "loopStarted").at(-1)?.expectation?.hasAmpleMemory) continue;
    // After an assignment, the records that a former owner has finished count too.
    if (earlier.some((it) => it.type === "closed" || it.atMs + maxWaitMs >= oldestMs)) continue;
    // A rebalance shows only once it has waited for this batch, which is then a partition's last.
    const isLast = (record: Partition) => {
      const isHere = (it: Partition) => isSamePartition(it, record);
      const end = select(own, "revoked").find((it) =>
        it.atMs >= atMs && it.partitions.some(isHere)
      );
      return end &&
        !batches.some(({ event: other, records }) =>
          other.client === client && other.atMs > atMs && other.atMs < end.atMs &&
          records.some(isHere)
        );
    };
    if (records.some(isLast)) continue;
    report("unfilledBatch", `${describe(event)}, ${atMs - oldestMs} ms after its first was sent`);
  }
}

function describe({ client, size, maxRecords, atMs }: EventOf<"batchStarted">): string {
  return `${client}: a batch of ${size} out of ${maxRecords} records at ${atMs} ms`;
}
