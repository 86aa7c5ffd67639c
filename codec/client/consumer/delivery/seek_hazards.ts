// When `seek` throws
//
// A seek drops the unfinished records of its partition. With Java's consumer, a single thread seeks
// between two polls, so it knows which records it gives up. Here, other handlers or a transaction
// may have records that the caller knows nothing about. This file has the error for each such case,
// and `Delivery.findSeekHazard` detects them. Guessing which records the caller means to keep would
// repeat some and lose others.
//
// Where possible, a case depends on how the consumer is used, and not on what happens to be in
// progress. For example, `seek` throws in any loop with the ordering "key", even if no other
// handler is running. So the mistake shows at the first try, and not only under load.

const RETRY_OR_END =
  "Call retry() to repeat a record. To move the partition, end the loop first, or seek in onPartitionsAssigned.";

export type SeekHazard =
  | "ordering"
  | "explicitMode"
  | "failedHandler"
  | "lostRecord"
  | "transaction"
  | "unknownOutcome";

export const SEEK_HAZARDS: Record<SeekHazard, readonly [problem: string, advice: string]> = {
  ordering: [
    'a loop is running with the ordering "key" or "unordered", so a seek could skip the records of other handlers',
    RETRY_OR_END,
  ],
  explicitMode: [
    'a loop is running with acknowledgementMode "explicit", so a seek could skip unacknowledged records',
    RETRY_OR_END,
  ],
  failedHandler: [
    "a concurrent handler has thrown, so a seek could skip other records that were waiting for their key or a retry",
    "To skip a record, catch its error inside the handler.",
  ],
  lostRecord: [
    "the record in progress is from before the partition was lost or its topic replaced, so a seek to that record could skip others",
    "Do not seek if record.signal has aborted.",
  ],
  transaction: [
    "its records are the input of a transaction, which goes back to them if it aborts",
    "Seek after the transaction has ended.",
  ],
  unknownOutcome: [
    "its last transaction may have committed, and the consumer is still finding that out",
    "No seek is needed to repeat the input: the consumer goes back to it if the transaction has aborted.",
  ],
};
