// Byte-rate quotas (KIP-13, KIP-219). Each broker measures a client's traffic over a sliding window
// of about ten seconds. A client that exceeds its quota is told to wait until its average would be
// back at the quota, and the broker reads nothing from that connection meanwhile.
//
// A Produce request has been written by then. A fetch is only measured once its response is ready,
// so the broker removes the records from that response, and does not count them.

import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import type {
  ShareFetchRequest,
  ShareFetchResponseInit,
} from "../../protocol/messages/share-fetch.ts";
import type { FakeConfigValues } from "../configs/config_store.ts";

/** The limits of one client ID on each broker. A rate that is left out is unlimited. */
export interface FakeQuota {
  /** `producer_byte_rate`: the bytes of Produce requests per second. */
  readonly producerByteRate?: number | undefined;
  /** `consumer_byte_rate`: the bytes of Fetch and ShareFetch responses per second. */
  readonly consumerByteRate?: number | undefined;
}

/** The sender of a request, and the broker that has received it. */
interface Client {
  readonly clientId: string | null;
  readonly configs: FakeConfigValues;
  readonly node: { readonly nodeId: number };
  readonly nowMs: number;
}

interface ReceivedRequest {
  readonly apiKey: number;
  readonly body: unknown;
}

/** The traffic of one `quota.window.size.seconds`. */
interface Sample {
  readonly startMs: number;
  lastMs: number;
  bytes: number;
}

/** The quotas of a cluster, and the recent traffic of the clients that have one. */
export class Quotas {
  readonly #quotas = new Map<string | null, FakeQuota>();
  /** Keyed by broker, kind of quota and client ID. The oldest sample comes first. */
  readonly #samples = new Map<string, Sample[]>();

  set(clientId: string, quota: FakeQuota): void {
    this.#quotas.set(clientId, { ...quota });
  }

  /** Returns the limit on a fetch's `maxBytes`. Any more would exceed even an unused quota. */
  getMaxFetchBytes({ clientId, configs }: Client): number {
    const rate = this.#quotas.get(clientId)?.consumerByteRate ?? Infinity;
    const seconds = configs.getNumber("quota.window.size.seconds");
    return Math.floor(rate * Math.max(1, configs.getNumber("quota.window.num") - 1) * seconds);
  }

  /**
   * Counts a request or a response towards a quota, and returns the throttle time.
   *
   * @param measure Returns the size. It is only called if the client has that quota.
   */
  charge(client: Client, kind: keyof FakeQuota, measure: () => number): number {
    const { clientId, configs, node, nowMs } = client;
    const rate = this.#quotas.get(clientId)?.[kind];
    if (rate === undefined) return 0;
    const sampleMs = 1000 * configs.getNumber("quota.window.size.seconds");
    const sampleCount = configs.getNumber("quota.window.num");
    const key = `${node.nodeId} ${kind} ${clientId}`;
    const samples = (this.#samples.get(key) ?? [])
      .filter(({ lastMs }) => nowMs - lastMs < sampleCount * sampleMs);
    this.#samples.set(key, samples);
    if (nowMs - (samples.at(-1)?.startMs ?? -Infinity) >= sampleMs) {
      samples.push({ startMs: nowMs, lastMs: nowMs, bytes: 0 });
    }

    // A short history is padded with whole samples, so that a first burst is not a huge rate.
    const ageMs = nowMs - samples[0]!.startMs;
    const windowMs = Math.max(ageMs, (sampleCount - 1) * sampleMs + ageMs % sampleMs);
    const bytes = measure();
    const totalBytes = samples.reduce((total, sample) => total + sample.bytes, bytes);
    const throttleTimeMs = Math.max(0, Math.round(1000 * totalBytes / rate - windowMs));
    const latest = samples.at(-1)!;
    latest.lastMs = nowMs;
    if (kind === "producerByteRate" || throttleTimeMs === 0) latest.bytes += bytes;
    return throttleTimeMs;
  }
}

export function isFetch({ apiKey }: ReceivedRequest): boolean {
  return apiKey === ApiKey.Fetch || apiKey === ApiKey.ShareFetch;
}

/**
 * Returns a throttled Fetch or ShareFetch response. Only the results of acknowledgements remain.
 * The records that a ShareFetch has acquired stay locked, and their delivery counts.
 */
export function emptyFetchResponse({ apiKey, body }: ReceivedRequest, response: object): object {
  const topics = apiKey === ApiKey.ShareFetch ? (body as ShareFetchRequest).topics : [];
  const hasAcknowledgements = topics
    .some(({ partitions }) => partitions.some((it) => it.acknowledgementBatches.length > 0));
  if (!hasAcknowledgements) return { ...response, responses: [], nodeEndpoints: [] };

  const responses = (response as ShareFetchResponseInit).responses.map((topic) => {
    const listed = topics.filter(({ topicId }) => topicId === topic.topicId)
      .flatMap(({ partitions }) => partitions.map(({ partitionIndex }) => partitionIndex));
    const partitions = topic.partitions
      .filter(({ partitionIndex }) => listed.includes(partitionIndex))
      .map((partition) => ({
        ...partition,
        errorCode: ErrorCode.NONE,
        errorMessage: null,
        currentLeader: { leaderId: 0, leaderEpoch: 0 },
        records: new Uint8Array(0),
        acquiredRecords: [],
      }));
    return { ...topic, partitions };
  }).filter(({ partitions }) => partitions.length > 0);
  return { ...response, responses, nodeEndpoints: [] };
}
