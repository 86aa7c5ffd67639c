// What the workloads need from a library. Each library has a file here that provides it.

import type { Library } from "../measure.ts";

/** Shorter than the usual 5 s, so that every consumer commits during a run. */
export const COMMIT_INTERVAL_MS = 500;

/** Options with the names that the library documents. */
type Options = Readonly<Record<string, string | number | boolean>>;

/** One way to use a library. The page shows it next to the library's result. */
export interface Usage {
  readonly library: Library;
  /** Selects an API, if the library has several for the job. See the library's file. */
  readonly api?: string;
  /** How many calls are outstanding, and how many records each has. */
  readonly calls?: readonly [count: number, records: number];
  readonly client?: Options;
  readonly producer?: Options;
  readonly consumer?: Options;
}

/** The cluster to connect to. */
export interface Target {
  readonly brokers: string[];
  readonly clientId: string;
  /** The broker's certificate as PEM, for TLS. */
  readonly ca?: string;
}

export interface OutgoingRecord {
  readonly topic: string;
  readonly key: string;
  readonly value: string;
}

/** A producer is idempotent with `"all"`. */
export type Acks = "all" | 1;

/** A producer whose promises resolve when the broker has acknowledged the records. */
export interface Producer {
  send(record: OutgoingRecord): Promise<unknown>;
  /** Sends records of one topic. */
  sendAll(records: OutgoingRecord[]): Promise<unknown>;
  /** Replaces `sendAll` for records of different topics, if that does not accept them. */
  readonly sendToTopics?: (records: OutgoingRecord[]) => Promise<unknown>;
  /** Waits until `send` accepts another record, if the library has backpressure. */
  readonly ready?: () => Promise<void>;
}

export interface Subscription {
  readonly groupId: string;
  readonly topics: string[];
  readonly from: "earliest" | "latest";
}

export type Handler = (key: Field, value: Field) => void;
type Field = Uint8Array | string | null;

export interface Client {
  connectProducer(acks: Acks): Promise<Producer>;
  /** Joins a group and reads. Returns a function that closes the consumer. */
  consume(subscription: Subscription, handle: Handler): Promise<() => Promise<unknown>>;
}

/** Loads a CommonJS package. `import` would take longer, because it first scans for exports. */
export async function requirePackage(name: string, from: string | URL = import.meta.url) {
  const { createRequire } = await import("node:module");
  return createRequire(from)(name);
}
