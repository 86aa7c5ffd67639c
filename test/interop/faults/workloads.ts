// What the fault test and its worker processes agree on.

import type { ConsumerOptions, ForEachOptions } from "../../../mod.ts";
import type { Group, HistoryEvent } from "../../client/history/history.ts";

export const INPUT = "input";
export const PARTITIONS = [0, 1, 2, 3, 4, 5];

export interface Workload extends Group {
  readonly options: Partial<ConsumerOptions>;
  /** Without one, a member in explicit mode has a loop that reads ahead. */
  readonly ordering?: ForEachOptions["ordering"];
  /** With this, it uses `forEachBatch`. Otherwise a copy uses `batches`. */
  readonly concurrentBatches?: number;
}

const topics = [INPUT];
const classic = { sessionTimeoutMs: 10_000, heartbeatIntervalMs: 1_000 };
const eager = { ...classic, partitionAssignmentStrategy: ["range"] } as const;
const cooperative = { ...classic, partitionAssignmentStrategy: ["cooperative-sticky"] } as const;
const kip848 = { groupProtocol: "consumer" } as const;
const explicit = { acknowledgementMode: "explicit" } as const;

export const CLASSIC_GROUPS: readonly Workload[] = [
  { name: "eager", topics, options: eager, ordering: "partition" },
  { name: "cooperative", topics, options: cooperative, ordering: "key" },
  { name: "unordered", topics, options: { ...eager, ...explicit }, ordering: "unordered" },
  { name: "read-ahead", topics, options: { ...cooperative, ...explicit } },
  { name: "batches", topics, options: cooperative, concurrentBatches: 2 },
  { name: "classic-copy", topics, options: cooperative, copiesTo: "classic-output" },
];

export const KIP_848_GROUPS: readonly Workload[] = [
  { name: "kip-848", topics, options: { ...kip848, ...explicit }, ordering: "key" },
  {
    name: "kip-848-copy",
    topics,
    options: { ...kip848, ...explicit },
    copiesTo: "kip-848-output",
    concurrentBatches: 2,
  },
];

export interface WorkerOptions {
  readonly bootstrapServers: string;
  /** Where the worker writes one `WorkerEvent` per line. */
  readonly file: string;
  /** Is different for each process. */
  readonly name: string;
  /** Is the same for a process and its replacement, which therefore fences its transactions. */
  readonly slot: string;
  /** The worker runs one member of each group. Without any, it produces the input. */
  readonly groups: readonly Workload[];
}

/** Evidence that a fault has had an effect. The checker does not need it. */
export interface Note {
  readonly type: "note";
  readonly atMs: number;
  readonly client: string;
  readonly what: "retrying" | "commitFailed" | "transactionFailed" | "holding";
  readonly message?: string;
}

export type WorkerEvent = HistoryEvent | Note;

/** Returns the time on a clock that all processes share. */
export function nowMs(): number {
  return performance.timeOrigin + performance.now();
}
