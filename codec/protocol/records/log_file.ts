// Identifies the files in a broker's log directory by name.

/** The type of a file in a log directory. */
export interface LogFileKind {
  readonly kind:
    | "segment"
    | "snapshot"
    | "offset-index"
    | "time-index"
    | "transaction-index"
    | "producer-snapshot"
    | "checkpoint-text"
    | "properties"
    | "quorum-state"
    | "lock";
  /** A description for messages, such as "an offset index". */
  readonly what: string;
}

const KINDS: readonly (readonly [name: RegExp, kind: LogFileKind["kind"], what: string])[] = [
  [/^\d{20}\.log$/, "segment", "a log segment"],
  [/^(?:\d{20}-\d{10}|bootstrap)\.checkpoint$/, "snapshot", "a snapshot of the metadata log"],
  [/^\d{20}\.index$/, "offset-index", "an offset index"],
  [/^\d{20}\.timeindex$/, "time-index", "a time index"],
  [/^\d{20}\.txnindex$/, "transaction-index", "an index of aborted transactions"],
  [/^\d{20}\.snapshot$/, "producer-snapshot", "a producer state snapshot"],
  [
    /^(?:leader-epoch|recovery-point-offset|log-start-offset|replication-offset|cleaner-offset)-checkpoint$/,
    "checkpoint-text",
    "a plain-text offset checkpoint",
  ],
  [/^(?:meta\.properties|partition\.metadata)$/, "properties", "a plain-text metadata file"],
  [/^quorum-state$/, "quorum-state", "a controller's quorum state in JSON"],
  [/^(?:\.lock|\.kafka_cleanshutdown)$/, "lock", "a lock or shutdown marker"],
];

/**
 * Returns the type of a file, or `undefined` if Kafka writes no file with that name. Directories
 * and temporary suffixes such as `.deleted` are ignored.
 */
export function identifyLogFile(name: string): LogFileKind | undefined {
  const base = name.replace(/^.*[\\/]/, "").replace(/\.(?:deleted|part|cleaned|swap|tmp)$/, "");
  const found = KINDS.find(([pattern]) => pattern.test(base));
  return found && { kind: found[1], what: found[2] };
}
