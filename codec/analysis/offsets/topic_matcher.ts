// Finds the signs that a topic ID and a name belong together, for `TopicIds` to weigh.
//
// There are two signs. An offset that a client commits by name is at or shortly before the end of a
// log that it fetches by ID. And a batch that was produced by name is fetched by ID, or the reverse.

import type { RecordSet } from "../../capture/event.ts";
import { limitName } from "../../capture/kafka/resources.ts";
import type { ConsumerClient } from "../traffic/members.ts";
import type { TopicIdentity, TopicIds } from "../traffic/topic_ids.ts";
import type { PartitionLog } from "./types.ts";

const MAX_IDS_PER_PARTITION = 50;
const MAX_BATCHES = 1_000;
/** A client's commits count after it has fetched for this long, and so has shown its topic IDs. */
const MIN_FETCH_SECONDS = 1;

/** How strong a sign is. A consumer that is behind may commit any offset before the end. */
const WEIGHTS = { beyondEnd: -Infinity, beforeEnd: 1, nearEnd: 2, batch: 3 } as const;
/** A commit is near the end if no more than this share of what was seen to be fetched is left. */
const NEAR_END_SHARE = 0.05;

export class TopicMatcher {
  readonly #topicIds: TopicIds;
  /** The logs that each client has fetched by an unnamed ID, by partition index. */
  readonly #unnamedLogs = new WeakMap<ConsumerClient, Map<number, Set<PartitionLog>>>();
  /** The topics of the latest produced batches by checksum, or `null` if a batch went to two. */
  readonly #batches = new Map<number, string | null>();

  constructor(topicIds: TopicIds) {
    this.#topicIds = topicIds;
  }

  /** Notes that a client fetches a partition. */
  addReader(client: ConsumerClient, log: PartitionLog): void {
    if (!this.#topicIds.isUnnamed(log.topic)) return;
    const byPartition = this.#unnamedLogs.get(client) ?? new Map<number, Set<PartitionLog>>();
    const logs = byPartition.get(log.partition) ?? new Set();
    if (logs.size < MAX_IDS_PER_PARTITION) logs.add(log);
    this.#unnamedLogs.set(client, byPartition.set(log.partition, logs));
  }

  /** Adds the offsets in one commit, and returns the topics that it identifies. */
  addCommits(
    clients: readonly ConsumerClient[],
    commits: readonly (readonly [log: PartitionLog, offset: number])[],
    time: number,
  ): TopicIdentity[] {
    const topicIds = this.#topicIds;
    let hasSigns = false;
    for (const [{ topic: name, partition }, offset] of commits) {
      if (!topicIds.lacksId(name)) continue;
      for (const client of clients) {
        if (time - client.fetches.start < MIN_FETCH_SECONDS) continue;
        for (const log of this.#unnamedLogs.get(client)?.get(partition) ?? []) {
          const { topic: id, endOffset: end, consumers } = log;
          if (end === undefined || !topicIds.isUnnamed(id)) continue;
          const fetched = end - (consumers.get(client.key)?.firstOffset ?? end);
          const isNear = end - offset <= NEAR_END_SHARE * fetched;
          const sign = offset > end ? "beyondEnd" : isNear ? "nearEnd" : "beforeEnd";
          topicIds.addSign([id, name], WEIGHTS[sign]);
          hasSigns = true;
        }
      }
    }
    return hasSigns ? topicIds.infer() : [];
  }

  /** Adds the batches in a Produce request. */
  addProduced(sets: readonly RecordSet[]): void {
    if (!this.#topicIds.hasUnnamed) return;
    if (this.#batches.size >= MAX_BATCHES) this.#batches.clear();
    for (const { topicId, topic = topicId, batches: [batch] } of sets) {
      if (topic === undefined || batch === undefined) continue;
      const [name, known] = [limitName(topic), this.#batches.get(batch.crc)];
      this.#batches.set(batch.crc, known === undefined || known === name ? name : null);
    }
  }

  /** Adds the batches in a Fetch response, and returns the topics that they identify. */
  addFetched(sets: readonly RecordSet[]): TopicIdentity[] {
    const topicIds = this.#topicIds;
    if (!topicIds.hasUnnamed) return [];
    let hasSigns = false;
    for (const { topicId, topic = topicId, batches } of sets) {
      const produced = this.#batches.get(batches.at(-1)?.crc!);
      if (topic === undefined || !produced) continue;
      const fetched = limitName(topic);
      const [id, name] = topicIds.isUnnamed(fetched) ? [fetched, produced] : [produced, fetched];
      if (!topicIds.isUnnamed(id) || !topicIds.lacksId(name)) continue;
      topicIds.addSign([id, name], WEIGHTS.batch);
      hasSigns = true;
    }
    return hasSigns ? topicIds.infer() : [];
  }
}
