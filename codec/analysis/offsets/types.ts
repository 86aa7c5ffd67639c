import type { Moment } from "../traffic/evidence.ts";
import type { ConsumerClient } from "../traffic/members.ts";

/** What the capture has shown of a partition's log. An offset is absent until it is seen. */
export interface PartitionLog {
  /** The topic's name if the capture reveals it, and otherwise its ID. */
  topic: string;
  readonly partition: number;
  logStartOffset?: number | undefined;
  /** The last stable offset, while an open transaction holds it below the high watermark. */
  lastStableOffset?: number | undefined;
  /** The high watermark, or the end of the latest acknowledged batch if that is higher. */
  endOffset?: number;
  /** When a Produce or ListOffsets response last showed the end, in seconds from the first packet. */
  extendedAt?: number;
  /** How many records the captured producers appended, and when they first and last did. */
  writes?: { readonly first: Moment; last: Moment; records: number };
  /** The latest Fetch response that reported the offsets, or confirmed them by omitting them. */
  session?: { id: number; time: number };
  /** Where the end went back to, if only doubtful timestamps show that. */
  doubtfulEnd?: number | undefined;
  /** Whether the topic has been deleted since, or turned out to be mistaken for another one. */
  isRemoved?: boolean;
  /** By group ID, or by client for consumers that are not known to belong to a group. */
  readonly consumers: Map<string, Progress>;
}

/** How far one group, or one client without a group, has read one partition. */
export interface Progress {
  readonly log: PartitionLog;
  /** The group for which the client has requested or committed the partition's offset. */
  readonly group: string | undefined;
  /** The client that last fetched or committed as a consumer. Absent if only tools were seen. */
  client?: ConsumerClient;
  /** Whether the partition is fetched on the same connection as one that has a `group`. */
  hasGroupConnection?: boolean;
  /** The progress that replaced this one, when its group or the name of its topic became known. */
  mergedInto?: Progress;
  /** The lowest offset that was fetched. A group's lag counts from here until it has committed. */
  firstOffset?: number;
  /** The offset after the last batch that the consumer received, or else its fetch offset. */
  position?: number;
  /** The offset after the last received record that is neither a control record nor aborted. */
  recordsEnd?: number;
  /** The committed offset. For a share group, the one after the highest accepted or rejected. */
  committed?: number | undefined;
  /** The clock of the file that last showed the committed offset. */
  commitClock?: number | undefined;
  /** Whether the offset was committed in a transaction, which may still be aborted. */
  isCommitProvisional?: boolean;
  /** Whether the consumer fetches with `isolation.level=read_committed`. */
  readsCommitted?: boolean;
  /** For a share group, the latest ShareFetch response that reached the end of its partitions. */
  shareSession?: Moment;
  /** The ID of the latest response that has rejected its position with OFFSET_OUT_OF_RANGE. */
  rejection?: number;
  /** Whether its fetches may come from several consumers, which leaves no `position`. */
  isShared?: boolean;
  /** Whether the start of the log has passed offsets that it was not seen to receive. */
  mayBeOvertaken?: boolean;
}

/** Something that a request or response shows about a partition. */
export type OffsetChange =
  /** The end of a log was reported. */
  | { readonly type: "log"; readonly log: PartitionLog }
  /** The log used to reach offset `from`, and now ends at `to`. */
  | {
    readonly type: "truncation";
    readonly log: PartitionLog;
    readonly from: number;
    readonly to: number;
  }
  /** A consumer received a response from `offset` on. */
  | {
    readonly type: "fetch";
    readonly progress: Progress;
    readonly offset: number;
    readonly hasRecords: boolean;
  }
  /** A consumer started, or continued somewhere else than at `from`, where it had stopped. */
  | {
    readonly type: "seek";
    readonly progress: Progress;
    readonly from: number | undefined;
    readonly to: number;
    readonly cause: SeekCause;
    /** Whether `to` is lower than all the offsets that the consumer had fetched. */
    readonly isBeforeFirst: boolean;
  }
  /** A commit succeeded. An external one comes from a client that does not consume, like a tool. */
  | {
    readonly type: "commit";
    readonly progress: Progress;
    readonly from: number | undefined;
    /** The clock of the file that showed `from`. */
    readonly fromClock: number | undefined;
    readonly to: number;
    readonly isExternal: boolean;
  }
  /** What was known as `from` turned out to be a part of `progress`. */
  | { readonly type: "merge"; readonly progress: Progress; readonly from: Progress }
  /** A share consumer acquired or acknowledged the records from `first` to `last` (KIP-932). */
  | {
    readonly type: "share";
    readonly progress: Progress;
    /** `expired` is an acknowledgement that came after the locks had expired. */
    readonly action: "acquired" | "accepted" | "released" | "rejected" | "expired";
    readonly first: number;
    readonly last: number;
    /** How often acquired records have been delivered, including this time. */
    readonly deliveryCount?: number;
  };

/**
 * - `out-of-range`: the broker rejected the old position with OFFSET_OUT_OF_RANGE.
 * - `no-offset`: the group has no committed offset, so `auto.offset.reset` applied.
 * - `explicit`: the consumer chose the offset, by ListOffsets or between two fetches.
 * - `other`: it resumed at the committed offset, or the capture does not show why.
 */
export type SeekCause = "out-of-range" | "no-offset" | "explicit" | "other";

/**
 * The lag of one group, or of one client without a group, on one partition.
 *
 * @experimental
 */
export interface ConsumerLag {
  /** The group ID. Absent if the capture does not link the consumer to a group. */
  readonly group?: string;
  /** The client ID of the latest consumer. Absent if only a tool requested the group's offsets. */
  readonly clientId?: string;
  /** The topic's name if the capture reveals it, and otherwise its ID. */
  readonly topic: string;
  /** The partition index. */
  readonly partition: number;
  /** The offset from which the consumer fetches next. */
  readonly position?: number;
  /** The group's committed offset. */
  readonly committed?: number;
  /** Where an open transaction stops `read_committed` consumers. Absent if none is open. */
  readonly lastStableOffset?: number;
  /** The high watermark, or the end of the latest acknowledged batch if that is higher. */
  readonly endOffset: number;
  /**
   * The offsets from `committed` to `endOffset`. They count from the first fetch for a group that
   * has not committed, and from `position` for a client without a group.
   */
  readonly lag: number;
}
