import type { Connection, Moment } from "./evidence.ts";

/**
 * Timestamps of different connections show an order only from this distance. With much less, reordered
 * packets and files that another tool has merged would pass for lost records. An election takes longer.
 */
const MIN_DISTANCE_SECONDS = 1;

/** A moment, without the reference that would keep its connection in memory. */
export interface Stamp extends Pick<Connection, "server" | "clock"> {
  readonly connectionId: number;
  readonly time: number;
}

export function toStamp({ connection: { id, server, clock }, time }: Required<Moment>): Stamp {
  return { connectionId: id, server, clock, time };
}

/** Returns whether a message that was reported before another one is known to have come first. */
export function isKnownToPrecede(earlier: Stamp, { connection, time }: Required<Moment>): boolean {
  return earlier.connectionId === connection.id ||
    earlier.clock === connection.clock && time - earlier.time >= MIN_DISTANCE_SECONDS;
}
