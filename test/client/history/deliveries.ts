// Checks what a member's loops do within one assignment of a partition: the ordering, the concurrency
// and the retries. In an undisturbed group, it also checks the handover to the next owner. It covers
// the members that record `loopStarted`.

import {
  type EventOf,
  formatPlace,
  type Group,
  type HistoryEvent,
  type Ordering,
  type Partition,
  type Report,
  select,
} from "./history.ts";

/** A real timer can fire a little early, and a loop pauses now and then to let I/O run. */
const TOLERANCE_MS = 50;
/** How long a rebalance waits for an acknowledgement that holds up no other record. */
const ACKNOWLEDGE_WAIT_MS = 5_000;
/** Covers the time to the next heartbeat, and to join again. */
const CONFIRMATION_MS = 4_000;

interface Delivery {
  readonly event: EventOf<"delivered">;
  readonly key: string | null | undefined;
  /** That of the loop which has received it. */
  readonly ordering: Ordering;
  state: "started" | "retried" | "returned" | "finished";
  /** When its retry is due. */
  dueMs: number;
}

interface Member {
  loop: EventOf<"loopStarted">;
  /** When a handler of that loop has thrown, or its signal has aborted. */
  failedMs: number;
  /** When it last did something that can let another record start. */
  activeMs: number;
  /** Until when it may hold records back, because a long rebalance may have outlasted its session. */
  heldUntilMs?: number;
  /** The deliveries whose handlers are running, including those of former assignments. */
  readonly running: Set<Delivery>;
}

interface Assignment extends Partition {
  readonly client: string;
  /** The latest delivery of each offset, unless a seek has ended it. */
  readonly deliveries: Map<number, Delivery>;
  /** Whether an offset can mean two records, because the log was truncated or deleted. */
  isAmbiguous: boolean;
  /** How many deliveries of a record a cancelled loop can have counted, but not passed on. */
  unseenCount: number;
}

/** Returns whether a record has to wait for an earlier one of its partition. */
export function mustFollow(ordering: Ordering, key: Delivery["key"], earlierKey: Delivery["key"]) {
  return ordering === "key"
    ? typeof key === "string" && key === earlierKey
    : ordering !== "unordered";
}

export function checkDeliveries(
  events: readonly HistoryEvent[],
  group: Group,
  report: Report,
): void {
  const keys = new Map(select(events, "send").map(({ id, key }) => [id, key]));
  const members = new Map<string, Member>();
  const assignments = new Map<string, Assignment>();
  const getName = (client: string, { topic, partition }: Partition) =>
    `${client} ${topic} ${partition}`;
  /** By partition, the offsets that former owners have finished, or had no reason to leave. */
  const handedOver = new Map<string, Set<number>>();
  const getHandedOver = (partition: Partition) => {
    const name = getName("", partition);
    return handedOver.get(name) ?? handedOver.set(name, new Set()).get(name)!;
  };
  const hurried = new Set<string>();
  const closed = new Set<string>();

  for (const event of events) {
    if (event.type === "truncated" || event.type === "deleted") {
      for (const it of assignments.values()) it.isAmbiguous ||= it.topic === event.topic;
    }
    if (event.type === "hurried") hurried.add(event.client);
    if (event.type === "closed") closed.add(event.client);
    if (!("client" in event && "group" in event) || event.group !== group.name) continue;
    const { client, atMs } = event;
    const member = members.get(client);
    const assignment = "partition" in event ? assignments.get(getName(client, event)) : undefined;
    switch (event.type) {
      case "assigned":
        for (const it of event.partitions) {
          const added = {
            ...it,
            client,
            deliveries: new Map(),
            isAmbiguous: false,
            unseenCount: 0,
          };
          assignments.set(getName(client, it), added);
        }
        break;
      case "revoked":
        for (const it of event.partitions) {
          const deliveries = [...assignments.get(getName(client, it))?.deliveries ?? []];
          const leftKeys = new Set<Delivery["key"]>();
          for (const [offset, delivery] of deliveries.sort(([a], [b]) => a - b)) {
            const { key } = delivery;
            // A record that has overtaken an older one with its key may be repeated with that one.
            const isLeft = mayLeave(member!, delivery, atMs, hurried.has(client));
            if (!isLeft && !leftKeys.has(key)) getHandedOver(it).add(offset);
            else if (typeof key === "string") leftKeys.add(key);
          }
        }
        break;
      case "loopStarted": {
        const running = member?.running ?? new Set();
        members.set(client, { loop: event, failedMs: Infinity, activeMs: atMs, running });
        for (const own of [...assignments.values()].filter((it) => it.client === client)) {
          const { deliveries } = own;
          if (event.followsCancellation) own.unseenCount++;
          for (const it of deliveries.values()) if (it.state === "started") it.state = "returned";
        }
        break;
      }
      case "unconfirmed":
        if (member) member.heldUntilMs = atMs + CONFIRMATION_MS;
        break;
      case "sought":
        // A member that seeks forgets what its predecessors have finished.
        getHandedOver(event).clear();
        assignment?.deliveries.clear();
        break;
      case "position":
        if (member && assignment && !assignment.isAmbiguous) {
          checkPosition(member, assignment, event, closed.has(client), report);
        }
        break;
      case "loopAborted":
        if (member) member.failedMs = Math.min(member.failedMs, atMs);
        break;
      case "delivered": {
        if (!member || !assignment) break;
        const { ordering, concurrency } = member.loop;
        const key = keys.get(event.id);
        const delivery: Delivery = { event, key, ordering, state: "started", dueMs: -Infinity };
        const place = formatPlace(event, event.offset);
        const fail: Report = (kind, what) =>
          report(kind, `${client}: delivered ${place} at ${atMs} ms, ${what}`);
        checkHandlers(member, delivery, fail);
        if (!assignment.isAmbiguous) checkSequence(assignment, delivery, fail);
        if (group.isUndisturbed) {
          if (getHandedOver(event).has(event.offset)) {
            fail("duplicated", "although the handover was orderly");
          }
          for (const [name, other] of members) {
            if (name === client || hurried.has(name)) continue;
            checkFormerOwner(other, assignments.get(getName(name, event)), delivery, fail);
          }
          checkPromptness(member, assignment, delivery, fail);
        }
        assignment.deliveries.set(event.offset, delivery);
        if (concurrency !== undefined) member.running.add(delivery);
        break;
      }
      case "finished":
      case "retried": {
        const delivery = assignment?.deliveries.get(event.offset);
        if (!member || !delivery || delivery.event.delivery !== event.delivery) break;
        delivery.state = event.type;
        if (event.type === "retried") delivery.dueMs = atMs + event.delayMs;
        member.activeMs = atMs;
        break;
      }
      case "handlerEnded":
        if (!member) break;
        for (const it of member.running) {
          if (it.event.delivery !== event.delivery) continue;
          member.running.delete(it);
          if (event.hasThrown && it.state === "started") it.state = "returned";
        }
        if (event.hasFailed) member.failedMs = Math.min(member.failedMs, atMs);
        member.activeMs = atMs;
    }
  }
}

/** Returns whether a member that releases a partition may leave a record to the next owner. */
function mayLeave(member: Member, delivery: Delivery, nowMs: number, isHurried: boolean): boolean {
  const { state, ordering, event } = delivery;
  if (state === "retried") return true;
  // In implicit mode, a record is finished a little later than the application says.
  const mayBeRunning = member.running.has(delivery) || member.loop.concurrency === undefined;
  if (isHurried) return state !== "finished" || mayBeRunning;
  return state === "started" && !isOrdered(ordering) && nowMs - event.atMs >= ACKNOWLEDGE_WAIT_MS;
}

function isOrdered(ordering: Ordering): boolean {
  return ordering === "key" || ordering === "partition";
}

/** A position passes the records in progress, except at the end, and none that will come again. */
function checkPosition(
  { running, loop }: Member,
  { deliveries }: Assignment,
  position: EventOf<"position">,
  isClosed: boolean,
  report: Report,
): void {
  const { client, offset, isFinal, atMs } = position;
  const what = `${client}: has the position ${formatPlace(position, offset)} at ${atMs} ms`;
  for (const [other, delivery] of deliveries) {
    const { state } = delivery;
    const isPassed = other < offset && (isFinal ? state !== "finished" : state === "retried");
    // In implicit mode, a record is finished a little later than the application says.
    const mayBeRunning = running.has(delivery) || isClosed && loop.concurrency === undefined;
    if (isPassed || other === offset && state === "finished" && !mayBeRunning) {
      report("wrongPosition", `${what}, but offset ${other} is ${state}`);
    }
  }
}

/** A handover waits for the handlers, and for the acknowledgements that hold up other records. */
function checkFormerOwner(
  { running }: Member,
  assignment: Assignment | undefined,
  next: Delivery,
  fail: Report,
): void {
  const { topic, partition } = next.event;
  const started = [...assignment?.deliveries.values() ?? []]
    .filter(({ state, ordering }) => state === "started" && isOrdered(ordering));
  for (const { event } of [...running, ...started]) {
    if (event.topic !== topic || event.partition !== partition) continue;
    return fail("twoOwners", `while ${event.client} is processing offset ${event.offset}`);
  }
}

/** A handler holds up its key even if a seek, a retry or an acknowledgement has ended its delivery. */
function checkHandlers({ loop, running, failedMs }: Member, next: Delivery, fail: Report): void {
  const { topic, partition, atMs, batch } = next.event;
  if (atMs > failedMs) fail("startedEarly", "although its loop has to end");
  // `checkBatches` has the rules for those.
  if (batch !== undefined) return;
  if (running.size >= (loop.concurrency ?? Infinity)) {
    fail("tooManyHandlers", `while ${running.size} handlers are running`);
  }
  for (const { event, key } of running) {
    const isHere = event.topic === topic && event.partition === partition;
    if (isHere && mustFollow(next.ordering, next.key, key)) {
      fail("startedEarly", `while the handler of offset ${event.offset} is running`);
    }
  }
}

function checkSequence(
  { deliveries, unseenCount }: Assignment,
  next: Delivery,
  fail: Report,
): void {
  const { offset, atMs, deliveryCount } = next.event;
  const previous = deliveries.get(offset);
  const expectedCount = (previous?.event.deliveryCount ?? 0) + 1;
  if (previous?.state === "started" || previous?.state === "finished") {
    fail("duplicated", `which is ${previous.state}`);
  } else if (!(deliveryCount! >= expectedCount && deliveryCount! <= expectedCount + unseenCount)) {
    fail("wrongDeliveryCount", `as delivery ${deliveryCount} instead of ${expectedCount}`);
  }
  if (previous && atMs < previous.dueMs - TOLERANCE_MS) {
    fail("startedEarly", `but its retry is due at ${previous.dueMs} ms`);
  }
  for (const [otherOffset, { state, key, ordering }] of deliveries) {
    const isPassed = state === "finished" || state === "started" && next.ordering === "delivery";
    if (otherOffset < offset && !isPassed && mustFollow(next.ordering, next.key, key)) {
      fail("startedEarly", `but offset ${otherOffset} is ${state}`);
    }
    if (otherOffset > offset && !previous && mustFollow(ordering, key, next.key)) {
      fail("reordered", `after offset ${otherOffset}`);
    }
  }
}

/** A record that the member has for certain waits only for its handlers and retries. */
function checkPromptness(member: Member, { deliveries }: Assignment, next: Delivery, fail: Report) {
  const { offset, atMs, batch } = next.event;
  // In a batch, a partition's first record decides.
  if (batch !== undefined && [...deliveries.values()].some((it) => it.event.batch === batch)) {
    return;
  }
  // The requests of a loop without a handler are not in the history.
  if (member.loop.concurrency === undefined || atMs < (member.heldUntilMs ?? 0)) return;
  if (![...deliveries.keys()].some((other) => other >= offset)) return;
  const dueTimes = [...deliveries.values()].map(({ dueMs }) => dueMs).filter((it) => it <= atMs);
  const idleMs = atMs - Math.max(member.activeMs, ...dueTimes);
  if (idleMs > TOLERANCE_MS) fail("startedLate", `but could have started ${idleMs} ms earlier`);
}
