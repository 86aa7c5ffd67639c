// Checks that no handler stays idle while its member has a record that may start, beyond the
// `maxWaitMs` of a batch, and that a batch with space leaves no such record out. It covers the records
// that are written after `calm`, and the loops that state an `expectation`.

import { mustFollow } from "./deliveries.ts";
import {
  type EventOf,
  formatPlace,
  type Group,
  type History,
  type Partition,
  type Report,
  select,
} from "./history.ts";

/** The time between two looks at the members. */
const STEP_MS = 100;
/** A listener can take this long, and the member has to look up where the partition starts. */
const ASSIGNMENT_MS = 4_000;

interface Written {
  readonly offset: number;
  readonly id: string;
  readonly key: string | null | undefined;
  readonly atMs: number;
}

interface Idle {
  readonly sinceMs: number;
  readonly offset: number;
  /** The first batch with space that started when the record must have arrived. */
  batch?: EventOf<"batchStarted">;
}

interface Assignment extends Partition {
  readonly records: readonly Written[];
  readonly readyMs: number;
  /** The latest delivery of each offset, and when its retry is due. */
  readonly deliveries: Map<number, { delivery?: number; state: string; dueMs: number }>;
  /** After a seek, exactly the records from here on are due, even those that were finished before. */
  soughtOffset?: number;
  /** The highest offset that the member has requested. */
  fetchOffset: number;
  /** Since when a handler has been free and one of its records could have started. */
  idle: Idle | undefined;
}

interface Member {
  loop?: EventOf<"loopStarted"> | undefined;
  /** The latest batch of that loop. */
  batch?: EventOf<"batchStarted"> | undefined;
  readonly assignments: Map<string, Assignment>;
  readonly running: Map<number | undefined, EventOf<"delivered">>;
}

export function checkIdleHandlers({ events, logs }: History, group: Group, report: Report): void {
  const calmIndex = events.findIndex(({ type }) => type === "calm");
  if (calmIndex < 0) return;
  const sends = new Map(select(events.slice(calmIndex), "send").map((it) => [it.id, it]));
  const getName = ({ topic, partition }: Partition) => `${topic} ${partition}`;
  const listRecords = (partition: Partition) =>
    logs.filter((log) => getName(log) === getName(partition)).flatMap(({ records }) => records)
      .flatMap(({ offset, id }) => {
        const send = sends.get(id);
        return send ? { offset, id, key: send.key, atMs: send.atMs } : [];
      });
  const members = new Map<string, Member>();
  const finishedIds = new Set<string>();
  let nowMs = events[calmIndex]!.atMs;

  for (const event of events) {
    for (; nowMs < event.atMs; nowMs += STEP_MS) {
      for (const member of members.values()) {
        for (const it of member.assignments.values()) {
          const offset = findStartable(member, it, finishedIds, nowMs);
          it.idle = offset === undefined ? undefined : it.idle ?? { sinceMs: nowMs, offset };
        }
      }
    }
    if (event.type === "closed" || event.type === "crashed") members.delete(event.client);
    if (!("client" in event && "group" in event) || event.group !== group.name) continue;
    const { client, atMs } = event;
    const member: Member = members.get(client) ?? { assignments: new Map(), running: new Map() };
    members.set(client, member);
    const assignment = "partition" in event ? member.assignments.get(getName(event)) : undefined;
    switch (event.type) {
      case "loopStarted":
        member.loop = event;
        member.batch = undefined;
        break;
      case "batchStarted": {
        member.batch = event;
        const { hasAmpleMemory, maxIdleMs = 0 } = member.loop?.expectation ?? {};
        if (!hasAmpleMemory || event.size === event.maxRecords) break;
        for (const { idle } of member.assignments.values()) {
          if (idle && atMs - idle.sinceMs > maxIdleMs) idle.batch ??= event;
        }
        break;
      }
      case "assigned":
        for (const it of event.partitions) {
          member.assignments.set(getName(it), {
            ...it,
            records: listRecords(it),
            readyMs: atMs + ASSIGNMENT_MS,
            deliveries: new Map(),
            fetchOffset: -1,
            idle: undefined,
          });
        }
        break;
      case "revoked":
      case "lost":
        // The history does not show when the rebalance began, after which no record may start.
        for (const it of event.partitions) member.assignments.delete(getName(it));
        break;
      case "fetching":
        if (!assignment || event.offset <= assignment.fetchOffset) break;
        assignment.fetchOffset = event.offset;
        // The member is still reading the records before that one, which wait for their keys.
        if (event.offset <= (assignment.idle?.offset ?? -1)) assignment.idle = undefined;
        break;
      case "sought":
        if (!assignment) break;
        assignment.fetchOffset = -1;
        assignment.soughtOffset = event.offset;
        assignment.idle = undefined;
        assignment.deliveries.clear();
        break;
      case "delivered": {
        if (member.loop?.concurrency !== undefined) member.running.set(event.delivery, event);
        if (!assignment) break;
        const { idle, deliveries } = assignment;
        // Backlogs are divided among the free handlers, whose batches then run at the same time.
        const isDivided = idle?.batch?.atMs === atMs &&
          [...member.running.values()].some((it) => it.batch === idle.batch!.batch);
        if (idle?.batch && idle.batch !== member.batch && !isDivided) {
          const what = `a batch with space has left out ${formatPlace(event, idle.offset)}`;
          report("unfilledBatch", `${client}: ${what} at ${idle.batch.atMs} ms`);
        }
        const waitMs = member.batch?.maxWaitMs ?? 0;
        if (idle && atMs - idle.sinceMs > member.loop!.expectation!.maxIdleMs + waitMs) {
          const place = formatPlace(event, idle.offset);
          const time = `from ${idle.sinceMs} to ${atMs} ms`;
          report("idleHandler", `${client}: a handler was idle ${time}, but ${place} could start`);
        }
        assignment.idle = undefined;
        deliveries.set(event.offset, { delivery: event.delivery!, state: "started", dueMs: 0 });
        break;
      }
      case "finished":
      case "retried": {
        if (event.type === "finished") finishedIds.add(event.id);
        const latest = assignment?.deliveries.get(event.offset);
        if (!latest || latest.delivery !== event.delivery) break;
        latest.state = event.type;
        if (event.type === "retried") latest.dueMs = atMs + event.delayMs;
        break;
      }
      case "handlerEnded":
        member.running.delete(event.delivery);
    }
  }
}

/** Returns the offset of a record for which the member has a free handler, and no reason to wait. */
function findStartable(
  { loop, running }: Member,
  { topic, partition, records, readyMs, deliveries, soughtOffset }: Assignment,
  finishedIds: ReadonlySet<string>,
  nowMs: number,
): number | undefined {
  if (!loop?.expectation || nowMs < readyMs) return;
  const handlers = new Set(Array.from(running.values(), (it) => it.batch ?? it));
  if (handlers.size >= (loop.concurrency ?? 0)) return;
  const { ordering, expectation: { minRecordsAhead } } = loop;
  const runningOffsets = new Set<number>();
  for (const it of running.values()) {
    if (it.topic === topic && it.partition === partition) runningOffsets.add(it.offset);
  }
  // A handler holds up its key even if a seek has gone back to an earlier record.
  const blockers = runningOffsets.size > 0
    ? records.filter(({ offset }) => runningOffsets.has(offset))
    : [];
  const isDelayed = ({ dueMs }: { dueMs: number }) => dueMs > nowMs;
  if (ordering === "delivery" && [...deliveries.values()].some(isDelayed)) return;
  let oldestOffset: number | undefined;
  for (const record of records) {
    const { offset, id, key, atMs } = record;
    if (atMs > nowMs) return;
    const latest = deliveries.get(offset);
    const isFinished = latest
      ? latest.state === "finished"
      : soughtOffset === undefined
      ? finishedIds.has(id)
      : offset < soughtOffset;
    const isRunning = runningOffsets.has(offset);
    if (isFinished && !isRunning) continue;
    oldestOffset ??= offset;
    if (offset - oldestOffset >= minRecordsAhead) return;
    const isPending = !isRunning && (!latest || latest.state === "retried" && !isDelayed(latest));
    if (isPending && !blockers.some((it) => mustFollow(ordering, key, it.key))) return offset;
    if (ordering !== "delivery") blockers.push(record);
  }
}
