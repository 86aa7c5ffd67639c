// What the test of share groups and its worker processes agree on.

export const GROUP = "workers";
export const LOCK_MS = 6_000;
/** Kafka's maximum, so that the faults do not use up the deliveries of a record. */
export const DELIVERY_LIMIT = 25;

/** Each worker has one member of each kind. Kafka shares partitions once members outnumber them. */
export const KINDS = ["fast", "slow", "explicit", "batches"] as const;
