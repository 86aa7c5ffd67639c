// Emits events in capture order, even if an event cannot be completed until later packets arrive.

import type {
  CaptureEvent,
  MessageEvent,
  MessageEventBase,
  UndecodableEvent,
  WarningEvent,
} from "../event.ts";
import type { CaptureTime } from "../packet.ts";
import { getHeapBytes } from "./heap_budget.ts";

/** An event that does not have its ID yet. */
export type Draft<E = Exclude<CaptureEvent, MessageEvent> | MessageEventBase> = E extends unknown
  ? Omit<E, "id">
  : never;

export type FrameDraft = Draft<MessageEventBase | UndecodableEvent>;

/** A warning without its time and connection. `count` defaults to 1. */
export type Warning =
  & Pick<WarningEvent, "code" | "text">
  & Partial<Omit<WarningEvent, "kind" | "id" | "time" | "connection">>;

/** A position in the output. Until it has an event, everything after it is delayed. */
export interface Slot {
  /** The sequence number of the input that produced it. */
  readonly seq: number;
  readonly t?: CaptureTime | undefined;
  /** `undefined` while the event is undecided, and `null` once it has been emitted. */
  event: Draft | null | undefined;
  /** The event exceeds `limits.eventsPerError`. It gets an ID, but only observers receive it. */
  isSuppressed?: boolean;
  /** The approximate memory that the slot holds until it is emitted. Defaults to its event's. */
  bytes?: number;
  /** The heap that its event's fields take in addition. The queue sets it. */
  heapBytes?: number;
  /** Assigned when the event is emitted. */
  id?: number;
  pairedWith?: Slot | undefined;
  enclosedBy?: Slot | undefined;
}

/** Delays all events from `seq` onwards while a connection's protocol is being detected. */
export interface Barrier {
  readonly seq: number;
  readonly t: CaptureTime | undefined;
}

export class EventQueue {
  /** The active barriers, which must be added in ascending order of `seq`. */
  readonly barriers: Set<Barrier> = new Set();
  /** Functions that receive every event, including suppressed ones. */
  readonly observers: ((event: CaptureEvent) => void)[] = [];
  readonly #slots: Slot[] = [];
  #lastId = 0;
  #bytes = 0;
  #heapBytes = 0;

  /** The approximate memory held by the slots that have not been emitted. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The heap that the decoded fields of their events take in addition. */
  get heapBytes(): number {
    return this.#heapBytes;
  }

  /** The number of slots that have not been emitted. */
  get length(): number {
    return this.#slots.length;
  }

  /** Inserts a slot after all slots with the same or a lower sequence number, and returns it. */
  add(slot: Slot): Slot {
    this.#bytes += slot.bytes ??= estimateBytes(slot.event);
    this.#heapBytes += slot.heapBytes = slot.event ? getHeapBytes(slot.event) : 0;
    const slots = this.#slots;
    let index = slots.length;
    while (index > 0 && slots[index - 1]!.seq > slot.seq) index--;
    if (index === slots.length) slots.push(slot);
    else slots.splice(index, 0, slot);
    return slot;
  }

  /** Moves what the client of a connection has sent since an undecided slot to just before it. */
  moveRequestsBefore(slot: Slot, connection: number): void {
    const isRequest = ({ event }: Slot) =>
      event && "direction" in event && event.direction === "request" &&
      event.connection === connection;
    const later = this.#slots.splice(this.#slots.lastIndexOf(slot));
    for (const one of later) {
      if (isRequest(one)) this.#slots.push(Object.assign(one, { seq: slot.seq }));
    }
    for (const one of later) if (!isRequest(one)) this.#slots.push(one);
  }

  /** Gives an undecided slot its event. */
  fill(slot: Slot, event: Draft): void {
    slot.event = event;
    this.#heapBytes += slot.heapBytes = getHeapBytes(event);
  }

  /** Inserts a warning, as {@linkcode add} does. */
  warn(
    seq: number,
    connection: number | undefined,
    time: CaptureTime | undefined,
    { code, text, count = 1, ...details }: Warning,
  ): void {
    const origin = { ...(time && { time }), ...(connection !== undefined && { connection }) };
    this.add({ seq, event: { kind: "warning", ...origin, code, text, count, ...details } });
  }

  /** Removes the events that are no longer delayed, assigns their IDs and returns them. */
  drain(): CaptureEvent[] {
    const events: CaptureEvent[] = [];
    if (this.#slots.length === 0) return events;
    const barrier = this.barriers.size > 0 ? this.barriers.values().next().value : undefined;
    let count = 0;
    for (const slot of this.#slots) {
      if (slot.event === undefined || barrier && slot.seq >= barrier.seq) break;
      this.#bytes -= slot.bytes!;
      this.#heapBytes -= slot.heapBytes!;
      count++;
    }
    for (const slot of this.#slots.splice(0, count)) {
      const event = slot.event as Draft & { id: number; pairedWith?: number; enclosedBy?: number };
      event.id = slot.id = ++this.#lastId;
      if (slot.pairedWith?.id !== undefined) event.pairedWith = slot.pairedWith.id;
      if (slot.enclosedBy?.id !== undefined) event.enclosedBy = slot.enclosedBy.id;
      // A request keeps its slot until the response arrives, but must not keep the event alive.
      slot.event = null;
      for (const observer of this.observers) observer(event as CaptureEvent);
      if (!slot.isSuppressed) events.push(event as CaptureEvent);
    }
    return events;
  }
}

/** The memory of a decoded batch header, which can be 20 times its size on the wire. */
const BATCH_BYTES = 512;

function estimateBytes(event: Slot["event"]): number {
  if (event?.kind !== "message" && event?.kind !== "undecodable") return 0;
  let bytes = event.range.length - event.range.missing;
  if (event.kind === "message" && event.records) {
    for (const { batches } of event.records) bytes += BATCH_BYTES * batches.length;
  }
  return bytes;
}
