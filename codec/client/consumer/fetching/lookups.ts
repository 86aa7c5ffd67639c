import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import { OffsetSpec } from "../../../protocol/enums.ts";
import { toClientError } from "../../errors/causes.ts";
import { ClientError } from "../../errors/client_error.ts";
import { createResponseError } from "../../errors/response_errors.ts";
import type { AssignedPartition } from "../partition.ts";
import type { EpochOffset } from "./leader_epochs.ts";
import {
  describeReadError,
  findEpochEnds,
  getResult,
  listOffsets,
  type Results,
} from "./leader_requests.ts";
import type { FetchParts, Responses } from "./responses.ts";

/**
 * How often to look for a leader that is as recent as the committed offset. There may be none, if the
 * offset was copied from another cluster.
 */
const MAX_STALE_LEADER_RETRIES = 10;
/** How often to look for a partition that is missing. One broker's metadata can lag behind. */
const MAX_MISSING_RETRIES = 5;

type Partitions = readonly AssignedPartition[];

/**
 * Makes the requests that prepare a Fetch, or stand in for one. Each method resolves once its
 * response is applied.
 */
export class Lookups {
  readonly #parts: FetchParts;
  readonly #responses: Responses;

  constructor(parts: FetchParts, responses: Responses) {
    this.#parts = parts;
    this.#responses = responses;
  }

  /** Refreshes the metadata, which would otherwise show a new leader only after `metadataMaxAgeMs`. */
  async findLeaders(partitions: Partitions): Promise<void> {
    const { context, assignment, waits } = this.#parts;
    const nowMs = context.clock.nowMs();
    for (const partition of partitions) waits.add(partition, nowMs);
    const error = await context.cluster.refreshMetadata().catch(toClientError);
    for (const partition of partitions.filter(({ replicas }) => replicas.leaderId < 0)) {
      this.#responses.backOff(partition);
      if (!error) this.#checkExists(partition);
    }
    assignment.markChanged(partitions);
  }

  /** Finds the start, the end or the time that each partition's `lookup` names. */
  findPositions(nodeId: number, partitions: Partitions): Promise<void> {
    const { context, positions } = this.#parts;
    const queries = partitions.map(({ topic, partition, replicas: { leaderEpoch }, lookup }) => (
      { topic, partition, leaderEpoch, timestamp: positions.getTimestamp(lookup!) }
    ));
    const sending = listOffsets(context, { node: nodeId }, queries);
    return this.#apply(partitions, sending, (it, found) => positions.handleLookupResult(it, found));
  }

  /** Checks that a new leader has the records up to each position (KIP-320). */
  validatePositions(nodeId: number, partitions: Partitions): Promise<void> {
    const { context, positions } = this.#parts;
    const sending = findEpochEnds(context, { node: nodeId }, partitions);
    return this.#apply(partitions, sending, (partition, { endOffset, leaderEpoch }) => {
      const { epochs, buffer, replicas } = partition;
      // A former leader would report the offset as out of range, and cause a reset.
      const isStale = epochs.findBefore(buffer!.fetchOffset) > replicas.leaderEpoch;
      if (isStale && replicas.failures < MAX_STALE_LEADER_RETRIES) {
        context.cluster.refreshMetadata().catch(() => {});
        this.#responses.backOff(partition);
      } else positions.handleEpochEnd(partition, { offset: endOffset, leaderEpoch });
    });
  }

  /**
   * Requests the ends of partitions that are paused, full or read from a follower, and of those
   * whose list of finished offsets has to be checked.
   */
  refreshEnds(
    nodeId: number,
    partitions: Partitions,
    isFull: (partition: AssignedPartition) => boolean,
  ): Promise<void> {
    const { context, positions, waits } = this.#parts;
    // If this request fails, the next must be a Fetch.
    for (const { end } of partitions) end.cancelRefresh();
    const queries = partitions.map(({ topic, partition, replicas: { leaderEpoch } }) => (
      { topic, partition, leaderEpoch, timestamp: OffsetSpec.LATEST }
    ));
    const sending = listOffsets(context, { node: nodeId }, queries);
    // The end is no progress for a partition whose Fetch has failed and will be repeated.
    const isProgress = (it: AssignedPartition) => !waits.hasFailed(it) || isFull(it);
    const onResult = (it: AssignedPartition, end: EpochOffset) =>
      positions.handleLogEnd(it, end.offset);
    return this.#apply(partitions, sending, onResult, isProgress);
  }

  /**
   * Fails a partition that stays missing, if `partitions` lists it or `until` waits for its end.
   */
  #checkExists(partition: AssignedPartition): void {
    const { cluster: { view }, settings } = this.#parts.context;
    const count = view.partitionsOf(partition.topic).length;
    const isNeeded = settings.until ? !partition.isFetched : settings.partitions && count > 0;
    const isMissing = partition.partition >= count &&
      partition.replicas.failures > MAX_MISSING_RETRIES;
    if (!isNeeded || !isMissing) return;
    const error = createResponseError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    partition.setError(describeReadError(partition, error, partition.position));
  }

  /** Handles a request to a leader whose response has an entry for each of these partitions. */
  async #apply<Result>(
    partitions: Partitions,
    sending: Promise<Results<Result>>,
    onResult: (partition: AssignedPartition, result: Result) => void,
    isProgress?: (partition: AssignedPartition) => boolean,
  ): Promise<void> {
    const { context, assignment } = this.#parts;
    const sentMs = context.clock.nowMs();
    const snapshots = partitions.map((it) => it.takeSnapshot());
    const results = await sending.catch(toClientError);
    const outcomes = snapshots.map((it) => [it, getResult(results, it.partition)] as const)
      // A leader that fails is no reason to stop reading from its follower.
      .filter(([{ partition }, result]) =>
        !partition.replicas.follower || !(result instanceof ClientError)
      );
    this.#responses.apply(outcomes, sentMs, onResult, isProgress);
    assignment.markChanged(partitions);
  }
}
