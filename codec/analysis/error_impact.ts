// What each of Kafka's error codes means for the client that receives it.
//
// Kafka's own `retriable` flag is not enough. A consumer recovers from UNKNOWN_MEMBER_ID by joining
// again although the flag is false, and no retry repairs CORRUPT_MESSAGE although it is true.

import { ErrorCode } from "../protocol/catalog/constants.ts";

/**
 * - `routine`: a step of a protocol, or a report that there was nothing to do.
 * - `recovered`: the client starts a new session at once, so only a frequent one has a cost.
 * - `retriable`: the client recovers by itself if the cause is brief, as when a leader moves.
 * - `fatal`: the operation has failed, and it fails again until someone intervenes.
 */
type ErrorImpact = "routine" | "recovered" | "retriable" | "fatal";

/** Error codes that have the same impact and the same remedy. */
export interface ErrorFamily {
  readonly impact: ErrorImpact;
  /** What to check or change. */
  readonly advice: string;
}

type Entry = readonly [names: readonly (keyof typeof ErrorCode)[], advice: string];

const ROUTINE: Entry = [[
  "NONE",
  "MEMBER_ID_REQUIRED",
  "REBALANCE_IN_PROGRESS",
  "OPERATION_NOT_ATTEMPTED",
  "TOPIC_ALREADY_EXISTS",
  "ELECTION_NOT_NEEDED",
  "NO_REASSIGNMENT_IN_PROGRESS",
  "DUPLICATE_SEQUENCE_NUMBER",
  "OFFSET_MOVED_TO_TIERED_STORAGE",
  "THROTTLING_QUOTA_EXCEEDED",
  "NEW_LEADER_ELECTED",
  "GROUP_ID_NOT_FOUND",
  "TRANSACTIONAL_ID_NOT_FOUND",
  "REPLICA_NOT_AVAILABLE",
  "CONCURRENT_TRANSACTIONS",
  "UNKNOWN_SUBSCRIPTION_ID",
  "TELEMETRY_TOO_LARGE",
], ""];

const RECOVERED: readonly Entry[] = [
  [
    ["FETCH_SESSION_ID_NOT_FOUND", "SHARE_SESSION_NOT_FOUND"],
    "The broker evicted the session, or restarted. If it has more clients than sessions, raise " +
    "max.incremental.fetch.session.cache.slots or group.share.max.share.sessions.",
  ],
  [
    ["INVALID_FETCH_SESSION_EPOCH", "INVALID_SHARE_SESSION_EPOCH"],
    "A request of the session was lost or repeated. Look for requests that time out, and for a " +
    "proxy that retries them.",
  ],
  [
    ["FETCH_SESSION_TOPIC_ID_ERROR"],
    "The client switched between topic names and IDs within a session. That is expected while a " +
    "cluster is upgraded, and is otherwise a bug in the client or a proxy.",
  ],
];

const RETRIABLE: readonly Entry[] = [
  [
    ["UNKNOWN_TOPIC_OR_PARTITION"],
    "Check the topic's name and its number of partitions, and create it if it does not exist.",
  ],
  [
    ["UNKNOWN_TOPIC_ID", "INCONSISTENT_TOPIC_ID"],
    "The topic was probably deleted. If it was created again, restart the clients that still use " +
    "its old ID.",
  ],
  [
    [
      "LEADER_NOT_AVAILABLE",
      "PREFERRED_LEADER_NOT_AVAILABLE",
      "ELIGIBLE_LEADERS_NOT_AVAILABLE",
      "BROKER_NOT_AVAILABLE",
    ],
    "Start a broker that has an in-sync replica of the partition.",
  ],
  [
    [
      "NOT_LEADER_OR_FOLLOWER",
      "FENCED_LEADER_EPOCH",
      "UNKNOWN_LEADER_EPOCH",
      "OFFSET_NOT_AVAILABLE",
    ],
    "Check that each broker's advertised address leads to that broker and not to a load balancer " +
    "or another broker, and that the client refreshes its metadata.",
  ],
  [["LISTENER_NOT_FOUND"], "Configure the listener that this client uses on every broker."],
  [
    ["NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS_AFTER_APPEND"],
    "Bring any missing replicas back in sync. With more replicas than min.insync.replicas, one " +
    "broker can be offline. In a transaction, also check whether its coordinator is moving or down.",
  ],
  [
    ["REQUEST_TIMED_OUT", "NETWORK_EXCEPTION"],
    "The broker waited in vain for other nodes. Check the partition's followers, or for an admin " +
    "request the controllers.",
  ],
  [["KAFKA_STORAGE_ERROR"], "Check the broker for a disk that is full or has failed."],
  [
    ["COORDINATOR_NOT_AVAILABLE", "COORDINATOR_LOAD_IN_PROGRESS", "NOT_COORDINATOR"],
    "Check that __consumer_offsets and __transaction_state have leaders, and that there are " +
    "enough brokers for offsets.topic.replication.factor, " +
    "transaction.state.log.replication.factor and their minimum ISR.",
  ],
  [
    ["UNKNOWN_MEMBER_ID", "ILLEGAL_GENERATION", "FENCED_MEMBER_EPOCH", "STALE_MEMBER_EPOCH"],
    "Check whether the consumer exceeds max.poll.interval.ms or session.timeout.ms. A client that " +
    "is not a member cannot commit while the group has members.",
  ],
  [
    ["UNSTABLE_OFFSET_COMMIT"],
    "An open transaction holds the group's offsets. Find its producer with kafka-wire check " +
    "--topic __consumer_offsets, or list all transactions with kafka-transactions.sh list.",
  ],
  [
    ["OUT_OF_ORDER_SEQUENCE_NUMBER", "UNKNOWN_PRODUCER_ID", "TRANSACTION_ABORTABLE"],
    "Look for the error that failed an earlier batch, and for a log that was truncated or whose " +
    "retention is shorter than the producer's pauses.",
  ],
  [["SHARE_SESSION_LIMIT_REACHED"], "Raise the broker's group.share.max.share.sessions."],
  [
    ["INVALID_RECORD_STATE"],
    "Acknowledge records before group.share.record.lock.duration.ms has passed.",
  ],
  [
    ["UNRELEASED_INSTANCE_ID"],
    "After a crash, this lasts until the old member's session has expired. Otherwise, give each " +
    "consumer its own group.instance.id.",
  ],
  [["DUPLICATE_BROKER_REGISTRATION"], "Check whether two brokers have the same node.id."],
  [
    ["REBOOTSTRAP_REQUIRED"],
    "Check that the client's bootstrap.servers lead to the right cluster.",
  ],
  [
    [
      "NOT_CONTROLLER",
      "STALE_CONTROLLER_EPOCH",
      "STALE_BROKER_EPOCH",
      "BROKER_ID_NOT_REGISTERED",
      "CONTROLLER_ID_NOT_REGISTERED",
      "INELIGIBLE_REPLICA",
      "INVALID_UPDATE_VERSION",
      "SNAPSHOT_NOT_FOUND",
      "POSITION_OUT_OF_RANGE",
      "FENCED_STATE_EPOCH",
      "TRANSACTION_COORDINATOR_FENCED",
    ],
    "Check the controller quorum with kafka-metadata-quorum.sh, and that every broker reaches it.",
  ],
];

const FATAL: readonly Entry[] = [
  [
    ["UNKNOWN_SERVER_ERROR"],
    "The broker threw an exception, and its log has the stack trace. For a Produce request, the " +
    "cause may be a batch that cannot be decompressed: kafka-wire decode --filter malformed " +
    "checks the records.",
  ],
  [
    ["OFFSET_OUT_OF_RANGE"],
    "Set auto.offset.reset or reset the group's offsets, and keep records for longer than the " +
    "consumer can be away.",
  ],
  [
    ["CORRUPT_MESSAGE"],
    "A batch has a wrong checksum or size. Check the producer's library and any proxy that changes " +
    "batches or, for a fetch, the broker's disk. Old brokers also send this code for a record " +
    "without a key in a compacted topic.",
  ],
  [
    ["INVALID_RECORD"],
    "A compacted topic needs a key in every record. Otherwise, check the producer's library and " +
    "any proxy that changes batches. kafka-wire decode --filter malformed checks the records.",
  ],
  [
    ["INVALID_TIMESTAMP"],
    "Check the producer's clock, and that timestamps are in milliseconds. The limits are " +
    "message.timestamp.before.max.ms and message.timestamp.after.max.ms.",
  ],
  [
    ["MESSAGE_TOO_LARGE", "RECORD_LIST_TOO_LARGE", "INVALID_FETCH_SIZE"],
    "Raise the topic's max.message.bytes (for RECORD_LIST_TOO_LARGE, segment.bytes), compress or " +
    "split large records, or lower the producer's batch.size.",
  ],
  [
    ["OFFSET_METADATA_TOO_LARGE", "INVALID_COMMIT_OFFSET_SIZE"],
    "Commit less metadata with each offset, or raise offset.metadata.max.bytes.",
  ],
  [
    ["INVALID_TOPIC_EXCEPTION"],
    "A topic's name has at most 249 letters, digits, dots, hyphens and underscores. Clients cannot " +
    "write to internal topics.",
  ],
  [["INVALID_REQUIRED_ACKS"], "Set acks to 0, 1 or all."],
  [
    ["UNSUPPORTED_VERSION", "UNSUPPORTED_FOR_MESSAGE_FORMAT", "UNSUPPORTED_COMPRESSION_TYPE"],
    "Upgrade the client, or enable the feature on the brokers. zstd needs a client for Kafka 2.1.",
  ],
  [
    ["INCONSISTENT_GROUP_PROTOCOL", "UNSUPPORTED_ASSIGNOR"],
    "All members of a group need an assignor in common in partition.assignment.strategy. To change " +
    "it, list both for one rolling restart. Different applications need different group IDs.",
  ],
  [["INVALID_GROUP_ID"], "Set group.id."],
  [
    ["INVALID_SESSION_TIMEOUT"],
    "Set session.timeout.ms between the broker's group.min.session.timeout.ms and " +
    "group.max.session.timeout.ms.",
  ],
  [["GROUP_MAX_SIZE_REACHED"], "Run fewer consumers, or raise the broker's group.max.size."],
  [["FENCED_INSTANCE_ID"], "Give each consumer its own group.instance.id."],
  [["INVALID_REGULAR_EXPRESSION"], "Write the subscription's pattern in RE2 syntax."],
  [
    ["PRODUCER_FENCED", "INVALID_PRODUCER_EPOCH", "INVALID_TXN_STATE"],
    "Check whether two producers share a transactional.id, or a transaction exceeds " +
    "transaction.timeout.ms.",
  ],
  [
    ["INVALID_PRODUCER_ID_MAPPING"],
    "Create a new producer, and raise transactional.id.expiration.ms if it is often idle.",
  ],
  [
    ["INVALID_TRANSACTION_TIMEOUT"],
    "Lower transaction.timeout.ms, or raise the broker's transaction.max.timeout.ms.",
  ],
  [
    [
      "TOPIC_AUTHORIZATION_FAILED",
      "GROUP_AUTHORIZATION_FAILED",
      "CLUSTER_AUTHORIZATION_FAILED",
      "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
      "DELEGATION_TOKEN_AUTHORIZATION_FAILED",
    ],
    "For a producer or consumer, run kafka-wire check with its settings and --topic or --group " +
    "to see which permission it lacks. kafka-acls.sh --list shows the ACLs, and the broker's " +
    "kafka-authorizer.log names the principal and the operation that were denied.",
  ],
  [
    [
      "SASL_AUTHENTICATION_FAILED",
      "UNSUPPORTED_SASL_MECHANISM",
      "ILLEGAL_SASL_STATE",
      "PRINCIPAL_DESERIALIZATION_FAILURE",
      "DELEGATION_TOKEN_EXPIRED",
    ],
    "Compare the client's SASL settings and credentials with the listener's.",
  ],
  [
    ["SECURITY_DISABLED", "DELEGATION_TOKEN_AUTH_DISABLED", "TOPIC_DELETION_DISABLED"],
    "This operation is turned off in the broker's configuration.",
  ],
  [
    ["INVALID_REPLICATION_FACTOR", "INVALID_REPLICA_ASSIGNMENT", "INVALID_PARTITIONS"],
    "Request at most as many replicas as there are brokers online, and more partitions than the " +
    "topic has. Topics that are created automatically use default.replication.factor.",
  ],
  [
    ["NON_EMPTY_GROUP", "GROUP_SUBSCRIBED_TO_TOPIC", "GROUP_DELETION_FAILED"],
    "Stop the group's members first.",
  ],
  [["REASSIGNMENT_IN_PROGRESS"], "Wait for the reassignment to finish, or cancel it."],
  [
    [
      "STREAMS_INVALID_TOPOLOGY",
      "STREAMS_INVALID_TOPOLOGY_EPOCH",
      "STREAMS_TOPOLOGY_FENCED",
      "STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED",
    ],
    "Run the same topology on every instance with this application.id.",
  ],
  [
    [
      "INCONSISTENT_CLUSTER_ID",
      "INCONSISTENT_VOTER_SET",
      "INVALID_REGISTRATION",
      "INVALID_VOTER_KEY",
      "UNKNOWN_CONTROLLER_ID",
    ],
    "Compare the node's meta.properties and quorum settings with those of the controllers.",
  ],
  [
    ["MISMATCHED_ENDPOINT_TYPE", "UNSUPPORTED_ENDPOINT_TYPE"],
    "Connect to a broker for this request, or to a controller if it was sent to a broker.",
  ],
  [
    [
      "INVALID_REQUEST",
      "INVALID_CONFIG",
      "POLICY_VIOLATION",
      "FEATURE_UPDATE_FAILED",
      "LOG_DIR_NOT_FOUND",
      "RESOURCE_NOT_FOUND",
      "DUPLICATE_RESOURCE",
      "UNACCEPTABLE_CREDENTIAL",
      "INVALID_PRINCIPAL_TYPE",
      "DELEGATION_TOKEN_NOT_FOUND",
      "DELEGATION_TOKEN_OWNER_MISMATCH",
      "DELEGATION_TOKEN_REQUEST_NOT_ALLOWED",
      "DUPLICATE_VOTER",
      "VOTER_NOT_FOUND",
    ],
    "Correct the request. The broker does not accept it as it is.",
  ],
];

const FAMILIES = new Map(
  ([
    ["routine", [ROUTINE]],
    ["recovered", RECOVERED],
    ["retriable", RETRIABLE],
    ["fatal", FATAL],
  ] as const)
    .flatMap(([impact, entries]) =>
      entries.flatMap(([names, advice]) => {
        const family: ErrorFamily = { impact, advice };
        return names.map((name): [number, ErrorFamily] => [ErrorCode[name], family]);
      })
    ),
);

/** Kafka's clients treat a code that they do not know as UNKNOWN_SERVER_ERROR. */
const UNKNOWN: ErrorFamily = {
  impact: "fatal",
  advice: "Look up the code in the documentation of the broker's version or vendor.",
};

/** Returns what an error code means for a client. Codes of one family return the same object. */
export function getErrorFamily(code: number): ErrorFamily {
  return FAMILIES.get(code) ?? UNKNOWN;
}
