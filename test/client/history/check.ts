// Compares what clients observed with what the logs hold. It knows nothing of how they work.

import { checkBatches } from "./batches.ts";
import { checkCauses } from "./causes.ts";
import { checkDeliveries, mustFollow } from "./deliveries.ts";
import {
  type Entry,
  type EventOf,
  formatPlace,
  type Group,
  type History,
  type Log,
  type Ordering,
  type Partition,
  type Report,
  select,
  type Violation,
} from "./history.ts";
import { checkIdleHandlers } from "./idle_handlers.ts";
import { checkSubscriptions } from "./subscriptions.ts";

/** Returns the violations of the guarantees of producers, groups and transactions. */
export function checkHistory(unsorted: History): Violation[] {
  const history = { ...unsorted, events: [...unsorted.events].sort((a, b) => a.atMs - b.atMs) };
  const violations: Violation[] = [];
  const report: Report = (kind, message) => violations.push({ kind, message });
  checkWrites(history, report);
  checkCauses(history.events, report);
  for (const group of history.groups) {
    const inputs = history.logs.filter(({ topic }) => group.topics.includes(topic));
    const demands = inputs.flatMap((log) => checkReads(history, group, log, report));
    checkDeliveries(history.events, group, report);
    checkBatches(history.events, group, report);
    checkIdleHandlers(history, group, report);
    checkSubscriptions(history.events, group, report);
    if (group.copiesTo !== undefined) checkCopy(history, group, demands, report);
  }
  return violations;
}

function checkWrites({ events, logs }: History, report: Report): void {
  const sends = new Map(select(events, "send").map((send, order) => [send.id, { ...send, order }]));
  const acknowledged = new Map(select(events, "acknowledged").map((it) => [it.id, it]));
  const failed = new Map(select(events, "failed").map((it) => [it.id, it.sent]));
  const outcomes = new Map(select(events, "transactionEnded").map((it) => [it.transaction, it]));
  const removed = new Set(
    select(events, "truncated", "compacted").flatMap((it) => it.removed).map(getId),
  );
  const written = new Map<string, string[]>();
  const generations = new Map<string, number | undefined>();
  const committed = new Set<string>();

  for (const log of logs) {
    const latest = new Map<string, { id: string; order: number }>();
    for (const { id, offset, isCommitted } of log.records) {
      const place = formatPlace(log, offset);
      const send = sends.get(id);
      // A retry can reach the successor of a deleted topic, which cannot know that it is one.
      const other = generations.get(id) === log.generation && written.get(id)?.at(-1);
      if (other && send?.isIdempotent !== false) {
        report("duplicated", `${id} is at ${other} and ${place}`);
      }
      generations.set(id, log.generation);
      written.set(id, [...written.get(id) ?? [], place]);
      if (isCommitted) committed.add(id);
      if (!send) report("unknownRecord", `${id} is at ${place}, but was never sent`);
      // The request of a failed send can still arrive after later ones.
      if (!send || send.isIdempotent === false || !acknowledged.has(id)) continue;
      const previous = latest.get(send.client);
      if (previous && previous.order > send.order) {
        report("reordered", `${id} at ${place} follows ${previous.id}, which was sent later`);
      }
      latest.set(send.client, send);
    }
  }

  const visibleTransactions = new Set([...committed].map((id) => sends.get(id)?.transaction));
  for (const { id, transaction } of sends.values()) {
    const places = written.get(id) ?? [];
    const ack = acknowledged.get(id);
    if (places.length > 0 && failed.get(id) === "no") {
      report("failedButWritten", `${id} failed with sent: "no", but is at ${places}`);
    }
    if (removed.has(id)) continue;
    if (ack && ack.offset >= 0 && places.length > 0) {
      const place = formatPlace(ack, ack.offset);
      if (!places.includes(place)) report("wrongOffset", `${id} is at ${places}, not ${place}`);
    }
    const outcome = transaction === undefined ? undefined : outcomes.get(transaction)?.outcome;
    if (committed.has(id)) {
      if (outcome === "aborted") {
        report("failedButWritten", `${transaction} was aborted, but ${id} is committed`);
      }
    } else if (transaction === undefined ? ack : outcome === "committed") {
      report("lost", `${id} was acknowledged, but is not in the log as a committed record`);
    } else if (transaction !== undefined && visibleTransactions.has(transaction)) {
      report("partialTransaction", `${transaction} is committed without ${id}`);
    }
  }
}

/** What one member has done with a partition since it was assigned. */
interface Ownership {
  readonly delivered: Set<number>;
  /** The next record must not be before this offset. */
  floor: number;
  /** Whether `floor` follows a delivered record, and not the committed offset. */
  hasPosition: boolean;
  /** Another member that has received a record meanwhile. A paused member notices that late. */
  successor?: string;
  /** From where it must deliver every record, even one that was finished before. */
  soughtOffset?: number;
  /** Whether its position is in a deleted topic, so that it must read the successor from its start. */
  isInOldTopic?: boolean;
  /** The finished records that it must repeat, because it has repeated an older one with their key. */
  readonly owed: Set<number>;
}

/** How often a group must have processed a record for good. */
interface Demand {
  readonly id: string;
  min: number;
  max: number;
}

/** Follows one group through one partition of one topic, and not its namesakes. */
function checkReads({ events, logs }: History, group: Group, log: Log, report: Report): Demand[] {
  const isHere = (it: Partition) => it.topic === log.topic && it.partition === log.partition;
  const records = new Map(log.records.map((record) => [record.offset, record]));
  const { generation = 0 } = log;
  const deletions = select(events, "deleted").filter(({ topic }) => topic === log.topic);
  const [start, end] = [deletions[generation - 1], deletions[generation]]
    .map((deletion) => deletion && events.indexOf(deletion));
  const lifetime = new Set(events.slice(start, end));
  const namesakes = logs.filter((other) => other !== log && isHere(other));
  const truncations = select(events, "truncated").filter(isHere);
  const isTruncated = (entry: Entry) =>
    truncations.some(({ removed }) => removed.some((it) => isSameEntry(it, entry)));
  // A position in a truncated range can refer to the records that were there before.
  const cutBack = (position: number) =>
    truncations.reduce((at, it) => at <= it.endOffset ? Math.min(at, it.offset) : at, position);
  const visible = log.records.filter((record) => record.isCommitted || group.readsUncommitted);
  let unfinished = new Set(visible.map((record) => record.offset));
  const findUnfinished = (end: number, isRelevant = (_offset: number) => true) => {
    for (const offset of unfinished) {
      if (offset >= end) return;
      if (isRelevant(offset)) return offset;
    }
  };
  /** Returns the first record that a member's seek has made due again, and that is missing. */
  const findUnrepeated = (
    { soughtOffset = Infinity }: Ownership,
    end: number,
    isMissing: (offset: number) => boolean,
  ) =>
    soughtOffset < end
      ? visible.find(({ offset }) => offset >= soughtOffset && offset < end && isMissing(offset))
        ?.offset
      : undefined;
  const demands = new Map(visible.map(({ offset, id }) => [offset, { id, min: 1, max: 1 }]));
  const listDemands = (from: number, to: number) =>
    [...demands].flatMap(([offset, demand]) => offset >= from && offset < to ? demand : []);
  const skip = (from: number, to: number) => {
    for (const offset of unfinished) if (offset < to) unfinished.delete(offset);
    for (const demand of listDemands(from, to)) demand.min = 0;
  };
  const owners = new Map<string, Ownership>();
  const keys = new Map(select(events, "send").map(({ id, key }) => [id, key]));
  /** The members whose order within an assignment is left to `checkDeliveries`. */
  const orderings = new Map<string, Ordering>();
  /** The records that were only ever finished after the older ones with their key. */
  const isInKeyOrder = new Map<number, boolean>();
  /** The deliveries from loops that keep no order. They can finish after another loop has begun. */
  const unordered = new Set<string>();
  let committed = 0;
  let lastCommit: EventOf<"committed"> | undefined;
  let startOffset = 0;
  let deliveredEnd = 0;
  // A commit that names its topic can be meant for a predecessor, and mislead the next reader.
  const predecessorEnd = Math.max(
    0,
    ...namesakes.flatMap((it) => (it.generation ?? 0) < generation ? it.endOffset ?? 0 : []),
  );
  let misleadingOffset = 0;
  // Otherwise an offset in a commit or a position can be about the record that had it before.
  const areOffsetsUnique = truncations.length + namesakes.length === 0;
  /** The ranges that the group's commit lists as finished, if its members can know them. */
  let listed: NonNullable<EventOf<"committed">["finished"]> = [];
  const ignoringLists = new Set<string>();
  /** The commits that have gone back behind a record that a transaction has copied for good. */
  const undoing: { readonly event: EventOf<"committed">; readonly id: string }[] = [];

  for (const event of events) {
    if ("group" in event && event.group !== group.name) continue;
    if ("partition" in event && !isHere(event)) continue;
    if ("partitions" in event && !event.partitions.some(isHere)) continue;
    const client = "client" in event ? event.client : group.name;
    const owner = owners.get(client);
    const fail: Report = (kind, what) => {
      const place = formatPlace(log, (event as Entry).offset);
      report(kind, `${client}: ${event.type} ${place} at ${event.atMs} ms, ${what}`);
    };
    switch (event.type) {
      case "assigned":
        owners.set(client, {
          delivered: new Set(),
          owed: new Set(),
          floor: committed,
          hasPosition: false,
        });
        skip(0, misleadingOffset);
        break;
      case "revoked":
      case "lost":
      case "crashed":
        owners.delete(client);
        break;
      case "rewound":
        if (owner) Object.assign(owner, { floor: 0, hasPosition: false });
        if (owner) skip(0, misleadingOffset);
        break;
      case "loopStarted":
        orderings.set(client, event.ordering);
        break;
      case "listsIgnored":
        ignoringLists.add(client);
        break;
      case "sought":
        skip(committed, event.offset);
        for (const demand of listDemands(event.offset, deliveredEnd)) demand.max++;
        if (!owner) break;
        Object.assign(owner, {
          floor: event.offset,
          hasPosition: true,
          soughtOffset: event.offset,
        });
        owner.delivered.clear();
        owner.owed.clear();
        break;
      case "endListed":
        skip(committed, event.offset);
        if (owner) owner.soughtOffset = Math.max(owner.soughtOffset!, event.offset);
        break;
      case "position": {
        if (!owner || !event.isFinal || !areOffsetsUnique) break;
        const isNew = (offset: number) => !owner.delivered.has(offset);
        const passed = findUnfinished(event.offset) ??
          findUnrepeated(owner, event.offset, isNew);
        if (passed !== undefined) {
          fail("wrongPosition", `but ${passed} is unfinished`);
        }
        break;
      }
      case "reset": {
        if (!lifetime.has(event)) break;
        const from = Math.max(event.offset, startOffset);
        unfinished = new Set(visible.map(({ offset }) => offset).filter((it) => it >= from));
        break;
      }
      case "expired":
        if (!lifetime.has(event)) break;
        skip(0, startOffset = event.offset);
        for (const it of owners.values()) it.owed.clear();
        break;
      case "delivered": {
        if (!["key", "partition"].includes(orderings.get(client) ?? "partition")) {
          unordered.add(`${client} ${event.delivery}`);
        }
        const record = records.get(event.offset);
        if (namesakes.some(({ records }) => records.some((it) => isSameEntry(it, event)))) {
          if (owner) owner.isInOldTopic = true;
          // A retry has put the record at the same offset in both topics.
          if (record?.id === event.id) owner?.delivered.add(event.offset);
          break;
        }
        if (!owner || owner.successor) {
          fail("twoOwners", owner ? `which ${owner.successor} has taken over` : "but is no owner");
        }
        for (const other of owners.values()) if (other !== owner) other.successor = client;
        if (isTruncated(event) && record?.id !== event.id) break;
        if (record?.id !== event.id) fail("unknownRecord", `but ${event.id} is not there`);
        else if (!record.isCommitted && !group.readsUncommitted) {
          fail("abortedRead", "which is not committed");
        }
        if (!owner) break;
        const ordering = orderings.get(client);
        const isMissing = (offset: number) =>
          !owner.delivered.has(offset) &&
          mustFollow(
            ordering ?? "partition",
            keys.get(event.id),
            keys.get(records.get(offset)!.id),
          );
        const skipped = findUnfinished(event.offset, isMissing);
        if (skipped !== undefined && !isTruncated(event)) {
          fail("skipped", `but not offset ${skipped}`);
        }
        const unrepeated = findUnrepeated(owner, event.offset, isMissing);
        if (unrepeated !== undefined) {
          fail("skipped", `but not offset ${unrepeated} after its seek`);
        }
        // A range with another leader epoch is about records that the log no longer has.
        const isListed = listed.some(({ first, last, leaderEpoch }) =>
          first <= event.offset && event.offset <= last &&
          (areOffsetsUnique || leaderEpoch === record?.leaderEpoch)
        );
        if (isListed && !ignoringLists.has(client)) {
          fail("listedButDelivered", "which the group's commit lists as finished");
        }
        if (event.offset < cutBack(owner.floor)) {
          const isNew = owner.hasPosition && !owner.delivered.has(event.offset);
          fail(isNew ? "reordered" : "duplicated", `but had reached offset ${owner.floor}`);
        }
        const key = keys.get(event.id);
        const hasKey = (offset: number) =>
          mustFollow("key", key, keys.get(records.get(offset)!.id));
        const passed = [...owner.owed].find((it) => it < event.offset && hasKey(it));
        if (passed !== undefined) {
          fail("skipped", `but not offset ${passed}, which has the same key`);
        }
        owner.owed.delete(event.offset);
        if (owner.soughtOffset === undefined && isInKeyOrder.has(event.offset)) {
          for (const [it, isInOrder] of isInKeyOrder) {
            const isLater = it > event.offset && !owner.delivered.has(it);
            if (isInOrder && isLater && hasKey(it)) owner.owed.add(it);
          }
        }
        owner.delivered.add(event.offset);
        deliveredEnd = Math.max(deliveredEnd, event.offset + 1);
        if (!ordering) owner.floor = event.offset + 1;
        owner.hasPosition = true;
        break;
      }
      case "finished": {
        if (records.get(event.offset)?.id !== event.id) break;
        unfinished.delete(event.offset);
        const isOrdered = !unordered.has(`${client} ${event.delivery}`);
        isInKeyOrder.set(event.offset, isOrdered && (isInKeyOrder.get(event.offset) ?? true));
        break;
      }
      case "commitRequested":
        if (records.get(event.offset)?.id === event.id) isInKeyOrder.set(event.offset, false);
        break;
      case "committedLate":
        if (!lifetime.has(event)) break;
        listed = [];
        if (undoing.at(-1)?.event === lastCommit) undoing.pop();
        for (const demand of listDemands(event.offset, deliveredEnd)) demand.max++;
        break;
      case "committed": {
        if (!lifetime.has(event)) break;
        lastCommit = event;
        if (group.copiesTo !== undefined && areOffsetsUnique && event.offset < committed) {
          const undone = listDemands(event.offset, committed).find((it) => it.min === it.max);
          if (undone) undoing.push({ event, id: undone.id });
        }
        const offset = findUnfinished(cutBack(event.offset));
        const isMisleading = event.offset <= predecessorEnd &&
          (event.offset > deliveredEnd || offset !== undefined);
        misleadingOffset = isMisleading ? event.offset : 0;
        committed = isMisleading ? 0 : event.offset;
        for (const it of owners.values()) {
          if (!it.hasPosition) it.floor = Math.min(it.floor, committed);
          if (!it.hasPosition && !it.isInOldTopic) skip(0, misleadingOffset);
        }
        if (offset !== undefined && !isMisleading) {
          fail("commitBeyondProcessed", `but ${offset} is unfinished`);
        }
        listed = event.finished ?? [];
        for (const { first, last } of event.isForged || !areOffsetsUnique ? [] : listed) {
          const named = findUnfinished(last + 1, (it) => it >= first);
          if (named !== undefined) fail("commitBeyondProcessed", `and names ${named} as finished`);
        }
        // An owner that has a rival or a successor may have lost the partition, and not have committed.
        const [only] = owners.size === 1 ? owners.values() : [];
        const owed = only && !only.successor ? only.owed : [];
        const passed = [...owed].find((it) => it < cutBack(event.offset));
        if (passed !== undefined && !isMisleading) {
          fail("skipped", `but ${passed} was not repeated after an older record with its key`);
        }
      }
    }
  }
  for (const { event: { offset, atMs }, id } of undoing) {
    const what = `${group.name}: committed ${formatPlace(log, offset)} at ${atMs} ms`;
    report("transactionUndone", `${what}, although ${id} has been copied`);
  }
  if (end !== undefined || group.hasStopped) skip(committed, Infinity);
  for (const offset of unfinished) {
    report("skipped", `${group.name} never finished ${formatPlace(log, offset)}`);
  }
  return [...demands.values()];
}

function checkCopy({ logs }: History, group: Group, demands: Demand[], report: Report): void {
  // A producer without idempotence may have written an input more than once.
  const totals = new Map<string | undefined, { min: number; max: number; copies: Set<string> }>();
  const getTotal = (id: string | undefined) =>
    totals.get(id) ?? totals.set(id, { min: 0, max: 0, copies: new Set() }).get(id)!;
  for (const { id, min, max } of demands) {
    getTotal(id).min += min;
    getTotal(id).max += max;
  }
  for (const { records } of logs.filter(({ topic }) => topic === group.copiesTo)) {
    for (const { id, source, isCommitted } of records) {
      if (isCommitted) getTotal(source).copies.add(id);
    }
  }
  for (const [id, { min, max, copies }] of totals) {
    if (copies.size < min) report("lost", `${group.name} did not copy ${id}`);
    if (copies.size > max) report("duplicated", `${group.name} copied ${id} too often`);
  }
}

function isSameEntry(a: Entry, b: Entry): boolean {
  return a.offset === b.offset && a.id === b.id;
}

function getId({ id }: Entry): string {
  return id;
}
