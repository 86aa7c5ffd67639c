import type { PodBroker } from "./cluster.ts";

/**
 * What a series of responses has shown about the pod of one broker.
 *
 * @experimental
 */
export interface PodObservation {
  /** The broker's node ID. */
  readonly nodeId: number;
  /** The most recently reported pod, or `null` if none is known. */
  readonly pod: string | null;
  /** `seen` if the latest response contained the pod, `stale` if only an earlier one did. */
  readonly confidence: "seen" | "stale" | "none";
  /** Whether the latest response listed the broker. */
  readonly isListed: boolean;
  /** The last two responders that reported a pod, most recent first. */
  readonly seenBy: readonly (number | string)[];
  /** When the pod was last reported, in milliseconds, or `null` if no pod is known. */
  readonly seenMs: number | null;
  /** How many responses since then contained pods for other brokers but not for this one. */
  readonly omissions: number;
}

const DEFAULT_METADATA_MAX_AGE_MS = 300_000;
const MAX_OMISSIONS = 2;
const MAX_UNLISTED_BROKERS = 1_000;

/**
 * Returns the observations after one more Metadata or DescribeCluster response, sorted by node ID.
 *
 * During a rolling upgrade, only some brokers report pods. A pod that is missing from a response
 * therefore becomes `stale` rather than being dropped. It is dropped when:
 *
 * - two responses that contain other pods have omitted it,
 * - the only responder that reported it omits it, or
 * - it was last reported more than twice `maxAgeMs` ago.
 *
 * Up to 1,000 brokers that are no longer listed are remembered until that age.
 *
 * @param previous The result of the previous call, or an empty array.
 * @param response The `brokers` in the response, the `responder` (a node ID or address), and the
 *   time on a monotonic clock. `maxAgeMs` is `metadata.max.age.ms` and defaults to 300,000.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { observePods } from "kafka-wire/pods";
 *
 * const first = observePods([], { responder: 1, nowMs: 0, brokers: [{ id: 1, pod: "main" }] });
 * // Broker 2 has not been upgraded yet and reports no pods.
 * const [broker] = observePods(first, { responder: 2, nowMs: 1_000, brokers: [{ id: 1 }] });
 * assert.deepEqual([broker?.pod, broker?.confidence], ["main", "stale"]);
 * ```
 *
 * @experimental
 */
export function observePods(previous: readonly PodObservation[], response: {
  readonly responder: number | string;
  readonly nowMs: number;
  readonly brokers: readonly PodBroker[];
  readonly maxAgeMs?: number | undefined;
}): readonly PodObservation[] {
  const { responder, nowMs, brokers, maxAgeMs = DEFAULT_METADATA_MAX_AGE_MS } = response;
  const recent = previous.filter(({ seenMs }) => seenMs !== null && nowMs - seenMs <= 2 * maxAgeMs);
  const recentById = new Map(recent.map((observation) => [observation.nodeId, observation]));
  const supportsPods = brokers.some(({ pod }) => typeof pod === "string");

  const listed = brokers.map(({ id: nodeId, pod = null }): PodObservation => {
    const last = recentById.get(nodeId);
    const otherResponders = last?.seenBy.filter((other) => other !== responder) ?? [];
    const base = { nodeId, pod, isListed: true, omissions: 0 };
    if (pod !== null) {
      const seenBy = [responder, ...otherResponders.slice(0, 1)];
      return { ...base, confidence: "seen", seenBy, seenMs: nowMs };
    }
    const omissions = (last?.omissions ?? 0) + (supportsPods ? 1 : 0);
    if (last && otherResponders.length > 0 && omissions < MAX_OMISSIONS) {
      return { ...last, confidence: "stale", isListed: true, omissions };
    }
    return { ...base, confidence: "none", seenBy: [], seenMs: null };
  });

  for (const { id } of brokers) recentById.delete(id);
  const unlisted = [...recentById.values()].slice(0, MAX_UNLISTED_BROKERS)
    .map((last): PodObservation => ({ ...last, confidence: "stale", isListed: false }));
  return [...listed, ...unlisted].sort((a, b) => a.nodeId - b.nodeId);
}

/**
 * Returns copies of the brokers with `pod` and `confidence` taken from {@linkcode observePods}.
 *
 * @experimental
 */
export function applyPodObservations(
  brokers: readonly PodBroker[],
  observations: readonly PodObservation[],
): readonly PodBroker[] {
  const byId = new Map(observations.map((observation) => [observation.nodeId, observation]));
  return brokers.map((broker) => {
    const { pod = null, confidence = "none" } = byId.get(broker.id) ?? {};
    return { ...broker, pod, confidence };
  });
}
