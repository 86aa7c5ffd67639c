// Reading from followers (KIP-392)
//
// Each Fetch names the consumer's rack, and a leader can respond with a follower to read from. The
// partition then has a lease on that follower for `metadataMaxAgeMs`, after which the leader
// chooses again.
//
// We trust a follower only for records. It can lag, so only the leader can say that an offset does
// not exist, or where the log ends. Whatever goes wrong on a follower therefore just sends the
// partition back to its leader.

import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import { describePartition } from "../../cluster/partitions.ts";
import { addContext } from "../../errors/causes.ts";
import { ClientError } from "../../errors/client_error.ts";
import type { ConsumerContext } from "../options.ts";
import type { FetchingPartition } from "../partition_access.ts";

/**
 * How long a follower may lag behind its leader, or be overdue with a response, before the
 * partition goes back to the leader.
 */
const MAX_DELAY_MS = 3_000;
/**
 * How long the requests to a leader omit `rackId` after one of its followers has failed. With the
 * rack, the leader would keep choosing that follower, even if the consumer cannot reach it at all,
 * and no record would arrive.
 */
const SUSPENSION_MS = 30_000;
/**
 * Replaces `SUSPENSION_MS` if the follower has timed out without ever responding. It is longer
 * because each new attempt to reach such a follower holds up the records for several seconds.
 */
const LONG_SUSPENSION_MS = 300_000;

/** Decides when a partition moves between its leader and a follower. */
export class Followers {
  readonly #context: ConsumerContext;
  /** Until when the requests to each leader omit `rackId`. */
  readonly #suspensions = new Map<number, number>();

  constructor(context: ConsumerContext) {
    const { clientRack } = context.settings;
    const racks = new Set(context.cluster.view.nodes.flatMap(({ rack }) => rack ?? []));
    this.#context = context;
    if (clientRack === "" || racks.has(clientRack)) return;
    // Metadata leaves out the brokers that are down.
    const [own, others] = [JSON.stringify(clientRack), JSON.stringify([...racks].sort())];
    const message = `No broker is up in the rack ${own} of clientRack, so records come from ` +
      `other racks. The brokers that are up are in ${others}.`;
    context.emit({ type: "unknownRack", level: "warn", message });
  }

  /** Returns the `rackId` for a Fetch to a broker. */
  getRackId(nodeId: number, nowMs: number): string {
    return nowMs < (this.#suspensions.get(nodeId) ?? 0) ? "" : this.#context.settings.clientRack;
  }

  /** Moves a partition to the follower that its leader prefers. */
  follow(partition: FetchingPartition, nodeId: number, nowMs: number): void {
    const leaseEndMs = nowMs + this.#context.settings.metadataMaxAgeMs;
    const follower = { nodeId, leaseEndMs, end: -1n, expectedEnd: -1n, caughtUpMs: nowMs };
    partition.replicas.setFollower(follower);
  }

  /**
   * Sends a partition back to its leader if its follower's response is too late, or if its time
   * with that follower (the lease) is over.
   *
   * @param silentMs How long the follower's response is overdue.
   */
  checkLease(partition: FetchingPartition, silentMs: number, nowMs: number): void {
    const { leaseEndMs, end } = partition.replicas.follower!;
    if (silentMs > MAX_DELAY_MS) {
      const advice = "Check that the consumer can reach every broker in its rack.";
      const error = new ClientError("it has not responded", { reason: "STALLED", advice });
      this.abandon(partition, error, nowMs);
    } else if (nowMs >= leaseEndMs && end >= partition.end.offset!) {
      // Let the leader choose again only if the follower has caught up. Each choice restarts the
      // timer with which `checkEnd` detects a lagging follower. If the leader chose again at the
      // end of every lease, and leases were shorter than `MAX_DELAY_MS`, that timer would never
      // expire.
      partition.replicas.setFollower(undefined);
    }
  }

  /**
   * Stores the end offset that a partition's follower has reported. Returns an error if the
   * follower has been behind the leader for longer than `MAX_DELAY_MS`.
   */
  checkEnd(partition: FetchingPartition, end: bigint, nowMs: number): ClientError | undefined {
    const follower = partition.replicas.follower!;
    follower.end = end;
    partition.end.raise(end);
    if (end >= follower.expectedEnd) {
      follower.expectedEnd = partition.end.offset!;
      follower.caughtUpMs = nowMs;
    }
    if (nowMs <= follower.caughtUpMs + MAX_DELAY_MS) return undefined;
    const problem = `it is at offset ${end}, and its leader at ${partition.end.offset}`;
    return new ClientError(problem, {
      reason: "ERROR_RESPONSE",
      errorCode: ErrorCode.OFFSET_NOT_AVAILABLE,
    });
  }

  /**
   * Sends a partition back to its leader because its follower has failed or lags. For a while, the
   * requests to that leader then omit `rackId`, so that it does not choose the follower again.
   */
  abandon(partition: FetchingPartition, cause: ClientError, nowMs: number): void {
    const { topic, partition: index, replicas: { leaderId } } = partition;
    const { nodeId, caughtUpMs, end } = partition.replicas.follower!;
    // Tolerate OFFSET_NOT_AVAILABLE for a short time. A Redpanda follower returns it until it has
    // learned of the leader's latest high watermark.
    const isLag = cause.errorCode === ErrorCode.OFFSET_NOT_AVAILABLE;
    if (isLag && nowMs - caughtUpMs <= MAX_DELAY_MS) return;
    partition.replicas.setFollower(undefined);
    if (nowMs < (this.#suspensions.get(leaderId) ?? 0)) return;
    // Use `LONG_SUSPENSION_MS` only if this follower has never responded since the leader chose it.
    // If it has responded before, it may just be restarting, or reading from a slow disk.
    const isSilent = cause.reason === "STALLED" && end < 0n;
    const durationMs = isSilent ? LONG_SUSPENSION_MS : SUSPENSION_MS;
    this.#suspensions.set(leaderId, nowMs + durationMs);
    const action = `read ${describePartition(partition)} from its follower on node ${nodeId}`;
    const outcome = `It is read from its leader for ${durationMs / 1000} s.`;
    const error = addContext(action, cause, { topic, partition: index, nodeId, outcome });
    this.#context.emit({ type: "retrying", level: isSilent ? "warn" : "info", error });
  }
}
