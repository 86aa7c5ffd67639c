import type { Finding } from "../../../analysis/diagnosis/types.ts";

/** Why each kind of finding matters. These are facts about Kafka, and not about the capture. */
export const CONSEQUENCES: Readonly<Record<Finding["kind"], string>> = {
  "unreachable-advertised-listener":
    "A client cannot use the partitions and groups of a broker that it cannot reach.",
  "mixed-clusters": "Records and offsets can end up in the wrong cluster.",
  "protocol-mismatch": "Retrying does not help while the two sides disagree.",
  "authentication-failure": "A client can neither produce nor consume until it is accepted.",
  "broker-down":
    "Clients that need this broker wait or fail, until it is back or another takes over.",
  "unresponsive-broker": "Clients wait until their requests time out, and their records wait too.",
  "planned-shutdown": "Clients move to other brokers, so brief errors are normal.",
  "under-replicated": "Writes with acks=all can fail, and another failure can lose records.",
  "corrupt-batch": "The records are not stored, or consumers fail on them or misread them.",
  "mismatched-responses":
    "Clients fail the requests or close the connection, and can lose records.",
  "malformed-message": "The receiver cannot read the message, and usually closes the connection.",
  "authorization-failure": "The request keeps failing until an ACL allows it.",
  "message-too-large": "Rejected records are lost unless the application handles the error.",
  "throttled": "The client cannot go faster than its quota, so work can pile up.",
  "high-latency": "Slow responses limit throughput, and can end in timeouts and retries.",
  "dropped-connections": "A client cannot tell if a request took effect, so a retry can repeat it.",
  "packet-loss": "Each retransmission delays everything behind it on the connection.",
  "fenced-producer": "A fenced producer cannot commit, and its open transaction is aborted.",
  "open-transaction": "Consumers with read_committed see nothing after it until it ends.",
  "lost-records": "Records that applications took to be safe are no longer in the log.",
  "skipped-records": "The application has not processed the records that it skipped.",
  "repeated-records": "The application can process the same records twice.",
  "rebalance-storm":
    "Partitions are not consumed while they move, and uncommitted work is repeated.",
  "slow-rebalance": "The partitions of the waiting members may not be consumed meanwhile.",
  "uneven-assignment": "The group does less work than its members could.",
  "stuck-consumer": "Its records wait, and retention can delete them unread.",
  "consumer-lag": "Records are processed late, and retention can delete them unread.",
  "producer-lag": "Records arrive late, and sends block or fail once the buffer is full.",
  "timestamps-in-seconds": "Retention by time deletes such records at once, even unread ones.",
  "inefficient-client": "The extra work takes broker capacity from other clients.",
  "error-responses": "An operation that fails has to be retried, or is not done.",
  "hot-partition": "One broker and one consumer do most of the work, however many there are.",
  "incomplete-capture": "A problem in the traffic that could not be read would go unnoticed.",
};
