// Compares what clients observed with what the logs hold. It knows nothing of how they work.

import type { Entry, Group, History, HistoryEvent, Log, Partition } from "./history.ts";

export interface Violation {
  readonly kind:
    | "lost"
    | "duplicated"
    | "reordered"
    | "skipped"
    | "wrongOffset"
    | "unknownRecord"
    | "abortedRead"
    | "failedButWritten"
    | "partialTransaction"
    | "commitBeyondProcessed"
    | "twoOwners";
  readonly message: string;
}

type Report = (kind: Violation["kind"], message: string) => void;
type EventOf<Type> = HistoryEvent & { readonly type: Type };

/** Returns the violations of the guarantees of producers, groups and transactions. */
export function checkHistory(unsorted: History): Violation[] {
  const history = { ...unsorted, events: [...unsorted.events].sort((a, b) => a.atMs - b.atMs) };
  const violations: Violation[] = [];
  const report: Report = (kind, message) => violations.push({ kind, message });
  checkWrites(history, report);
  for (const group of history.groups) {
    for (const log of history.logs) {
      if (group.topics.includes(log.topic)) checkReads(history, group, log, report);
    }
    if (group.copiesTo !== undefined) checkCopy(history, group, report);
  }
  return violations;
}

function checkWrites({ events, logs }: History, report: Report): void {
  const sends = new Map(select(events, "send").map((send, order) => [send.id, { ...send, order }]));
  const acknowledged = new Map(select(events, "acknowledged").map((it) => [it.id, it]));
  const failed = new Map(select(events, "failed").map((it) => [it.id, it.sent]));
  const outcomes = new Map(select(events, "transactionEnded").map((it) => [it.transaction, it]));
  const truncated = new Set(select(events, "truncated").flatMap((it) => it.removed).map(getId));
  const written = new Map<string, string[]>();
  const committed = new Set<string>();

  for (const log of logs) {
    const latest = new Map<string, { id: string; order: number }>();
    for (const { id, offset, isCommitted } of log.records) {
      const place = formatPlace(log, offset);
      const send = sends.get(id);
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
  for (const { id, isIdempotent, transaction } of sends.values()) {
    const places = written.get(id) ?? [];
    const ack = acknowledged.get(id);
    if (places.length > 1 && isIdempotent !== false) {
      report("duplicated", `${id} is at ${places.join(" and ")}`);
    }
    if (places.length > 0 && failed.get(id) === "no") {
      report("failedButWritten", `${id} failed with sent: "no", but is at ${places}`);
    }
    if (truncated.has(id)) continue;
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
}

/** Follows one group through one partition. */
function checkReads({ events }: History, group: Group, log: Log, report: Report): void {
  const isHere = (it: Partition) => it.topic === log.topic && it.partition === log.partition;
  const records = new Map(log.records.map((record) => [record.offset, record]));
  const truncations = select(events, "truncated").filter(isHere);
  const isTruncated = ({ offset, id }: Entry) =>
    truncations.some(({ removed }) => removed.some((it) => it.offset === offset && it.id === id));
  // A position in a truncated range can refer to the records that were there before.
  const cutBack = (position: number) =>
    truncations.reduce((at, it) => at <= it.endOffset ? Math.min(at, it.offset) : at, position);
  const visible = log.records.filter((record) => record.isCommitted || group.readsUncommitted);
  const unfinished = new Set(visible.map((record) => record.offset));
  const findUnfinished = (end: number, except?: Set<number>) => {
    for (const offset of unfinished) {
      if (offset >= end) return;
      if (!except?.has(offset)) return offset;
    }
  };
  const owners = new Map<string, Ownership>();
  let committed = 0;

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
        owners.set(client, { delivered: new Set(), floor: committed, hasPosition: false });
        break;
      case "revoked":
      case "lost":
      case "crashed":
        owners.delete(client);
        break;
      case "rewound":
        if (owner) Object.assign(owner, { floor: 0, hasPosition: false });
        break;
      case "delivered": {
        const record = records.get(event.offset);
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
        const skipped = findUnfinished(event.offset, owner.delivered);
        if (skipped !== undefined && !isTruncated(event)) {
          fail("skipped", `but not offset ${skipped}`);
        }
        if (event.offset < cutBack(owner.floor)) {
          const isNew = owner.hasPosition && !owner.delivered.has(event.offset);
          fail(isNew ? "reordered" : "duplicated", `but had reached offset ${owner.floor}`);
        }
        owner.delivered.add(event.offset);
        Object.assign(owner, { floor: event.offset + 1, hasPosition: true });
        break;
      }
      case "finished":
        if (records.get(event.offset)?.id === event.id) unfinished.delete(event.offset);
        break;
      case "committed": {
        committed = event.offset;
        for (const it of owners.values()) {
          if (!it.hasPosition) it.floor = Math.min(it.floor, committed);
        }
        const offset = findUnfinished(cutBack(committed));
        if (offset !== undefined) fail("commitBeyondProcessed", `but ${offset} is unfinished`);
      }
    }
  }
  for (const offset of unfinished) {
    report("skipped", `${group.name} never finished ${formatPlace(log, offset)}`);
  }
}

function checkCopy({ logs }: History, group: Group, report: Report): void {
  const listCommitted = (topics: readonly (string | undefined)[]) =>
    logs.filter(({ topic }) => topics.includes(topic))
      .flatMap(({ records }) => records.filter(({ isCommitted }) => isCommitted));
  // A producer without idempotence may have written an input more than once.
  const missing = new Map<string | undefined, number>();
  for (const { id } of listCommitted(group.topics)) missing.set(id, (missing.get(id) ?? 0) + 1);
  for (const { source } of listCommitted([group.copiesTo])) {
    missing.set(source, (missing.get(source) ?? 0) - 1);
  }
  for (const [id, count] of missing) {
    if (count > 0) report("lost", `${group.name} did not copy ${id}`);
    if (count < 0) report("duplicated", `${group.name} copied ${id} too often`);
  }
}

function select<Type extends HistoryEvent["type"]>(events: readonly HistoryEvent[], type: Type) {
  return events.filter((event): event is EventOf<Type> => event.type === type);
}

function getId({ id }: Entry): string {
  return id;
}

function formatPlace({ topic, partition }: Partition, offset: number): string {
  return `${topic}-${partition}@${offset}`;
}
