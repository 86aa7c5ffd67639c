// What producers and consumers observed during a run, and what the logs held afterwards. It is plain
// JSON, so several processes can each write their events and a test can concatenate them.

export interface Partition {
  readonly topic: string;
  readonly partition: number;
}

/** A record in a partition. Each call of `send` has its own `id`, which the record carries. */
export interface Entry {
  readonly offset: number;
  readonly id: string;
}

/** `client` names one producer or consumer. After a restart it has another name. */
export type Observation =
  // Producers. Record `send` before the call. One that never settles may or may not be written.
  | {
    readonly type: "send";
    readonly client: string;
    readonly id: string;
    /** Unless it is `false`, retries must not duplicate or reorder the record. */
    readonly isIdempotent?: boolean;
    readonly transaction?: string;
  }
  /** The offset is -1 if the broker did not report it. */
  | { readonly type: "acknowledged" } & Partition & Entry
  | { readonly type: "failed"; readonly id: string; readonly sent: "no" | "maybe" }
  | {
    readonly type: "transactionEnded";
    readonly transaction: string;
    readonly outcome: "committed" | "aborted" | "unknown";
  }
  // Consumers. One without a group records `assigned` too, and uses its own name as the group.
  /** Record these at the start of the rebalance listeners. */
  | {
    readonly type: "assigned" | "revoked" | "lost";
    readonly client: string;
    readonly group: string;
    readonly partitions: readonly Partition[];
  }
  /** In a transaction, a record is finished at the end of the callback. */
  | { readonly type: "delivered" | "finished"; readonly client: string; readonly group: string }
    & Partition
    & Entry
  /** Records may be delivered again, because a handler has thrown or a transaction has failed. */
  | { readonly type: "rewound"; readonly client: string }
  | { readonly type: "crashed"; readonly client: string }
  // Brokers.
  /** The coordinator has this offset. It can be recorded late, as by polling, but never early. */
  | { readonly type: "committed"; readonly group: string; readonly offset: number } & Partition
  /** The test has cut the log back from `endOffset` to `offset`. */
  | {
    readonly type: "truncated";
    readonly offset: number;
    readonly endOffset: number;
    readonly removed: readonly Entry[];
  } & Partition;

/**
 * `atMs` is from a clock that all clients share. Across processes, use
 * `performance.timeOrigin + performance.now()`. Events with the same time keep their order.
 */
export type HistoryEvent = Observation & { readonly atMs: number };

export interface LogRecord extends Entry {
  /** Whether `read_committed` returns it. */
  readonly isCommitted: boolean;
  /** In the output of a copy, the `id` of the input record. */
  readonly source?: string;
}

/** All records of a partition in order, read after the run and not by the consumer under test. */
export interface Log extends Partition {
  readonly records: readonly LogRecord[];
}

export interface Group {
  readonly name: string;
  /** The group has read these topics from their start to their end. */
  readonly topics: readonly string[];
  readonly readsUncommitted?: boolean;
  /** The topic to which it copies each record exactly once. */
  readonly copiesTo?: string;
}

export interface History {
  readonly events: readonly HistoryEvent[];
  readonly logs: readonly Log[];
  readonly groups: readonly Group[];
}
