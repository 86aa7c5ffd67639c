// A broker responds, but slowly: much more slowly than before, or so slowly that no network
// explains it.
//
// Produce requests with `acks=all` and commits wait for the followers, and are measured apart from
// the rest. A response is timed by its first byte. Long polls, throttling, slow transfers and the
// requests that are queued behind them do not count.

import { ApiKey } from "../../../protocol/catalog/constants.ts";
import { getThrottleTimeMs } from "../../event_fields.ts";
import { IMMEDIATE_APIS } from "../../traffic/connections.ts";
import type { Response } from "../../traffic/connections.ts";
import { type Connection, Evidence, findMedian } from "../../traffic/evidence.ts";
import type { Holdup } from "../../traffic/holdups.ts";
import { conclude, findBrevity, MIN_TREND_SECONDS, type Result, Rule } from "../rule.ts";
import { formatDuration, joinSentences } from "../wording.ts";

const MIN_SECONDS = 5;
/** A peak below this is common on a busy machine, and counts only after `MIN_TREND_SECONDS`. */
const MIN_BRIEF_PEAK_SECONDS = 0.25;
/** The current latency is the median of this many periods of a second. */
const PERIODS = 3;
/**
 * A latency is high if it is `MIN_RATIO` times the usual one, and at least `MIN_HIGH_SECONDS`. The
 * usual latency is capped at `MIN_HIGH_SECONDS`, so half a second is always high.
 */
const MIN_RATIO = 5;
const MIN_HIGH_SECONDS = 0.1;

/** Follows one broker's latency for one kind of request. */
class Latency {
  /** The latest latency, and the lowest so far. */
  current = 0;
  usual = Infinity;
  /** The longest period in which the latency was high, and its peak in that period. */
  longest: { readonly evidence: Evidence; peak: number } | undefined;
  #run: Latency["longest"];
  /**
   * The latest periods. They add up logarithms of latencies, so that an outlier has little weight.
   */
  readonly #periods: { readonly start: number; count: number; logSum: number }[] = [];

  add(response: Response, seconds: number): void {
    const periods = this.#periods;
    if (response.time - (periods[0]?.start ?? -Infinity) >= 1) {
      if (periods.length === PERIODS) this.#update(response);
      periods.unshift({ start: response.time, count: 0, logSum: 0 });
      periods.splice(PERIODS);
    }
    periods[0]!.count++;
    periods[0]!.logSum += Math.log(seconds);
  }

  #update(response: Response): void {
    this.current = findMedian(this.#periods.map(({ logSum, count }) => Math.exp(logSum / count)));
    const usual = Math.min(this.usual, this.current);
    this.usual = usual;
    const limit = Math.max(MIN_RATIO * Math.min(usual, MIN_HIGH_SECONDS), MIN_HIGH_SECONDS);
    if (this.current < limit) {
      this.#run = undefined;
      return undefined;
    }
    const run = this.#run ??= { evidence: new Evidence(), peak: 0 };
    run.evidence.add(response);
    run.peak = Math.max(run.peak, this.current);
    const minSeconds = run.peak < MIN_BRIEF_PEAK_SECONDS ? MIN_TREND_SECONDS : MIN_SECONDS;
    if (run.evidence.duration >= Math.max(this.longest?.evidence.duration ?? 0, minSeconds)) {
      this.longest = run;
    }
  }
}

export class HighLatency extends Rule {
  readonly check = "latency";
  /** The latencies by server, and by whether the requests wait for followers. */
  readonly #latencies = this.createTable<string, Latency>();
  /** When each connection was last held up for a reason that is not latency. */
  readonly #readyAt = new WeakMap<Connection, number>();
  /** When each connection last got the response to a write, which delays the requests after it. */
  readonly #writtenAt = new WeakMap<Connection, number>();

  onHoldup({ by, connection, end }: Holdup): void {
    if (by !== "broker") this.#holdUntil(connection, end);
  }

  onResponse(connection: Connection, response: Response): void {
    const { request, time, startedAt, event, errors } = response;
    const isReplicated = request?.acks === -1 || event.apiKey === ApiKey.OffsetCommit;
    const isMeasured = request && getThrottleTimeMs(event) === 0 &&
      (isReplicated || event.apiKey === ApiKey.Produce || IMMEDIATE_APIS.has(event.apiKey));
    if (!isMeasured) return this.#holdUntil(connection, connection.readyAt);
    const writtenAt = isReplicated ? 0 : this.#writtenAt.get(connection) ?? 0;
    if (isReplicated) this.#writtenAt.set(connection, time);
    const isQueued = request.time < Math.max(this.#readyAt.get(connection) ?? 0, writtenAt);
    if (startedAt < time) this.#holdUntil(connection, time);
    if (isQueued || startedAt <= request.time || errors.length > 0) return;
    this.#latencies.getOrAdd(`${connection.server.name} ${isReplicated}`, () => new Latency())
      .add(response, startedAt - request.time);
  }

  #holdUntil(connection: Connection, time: number): void {
    this.#readyAt.set(connection, Math.max(this.#readyAt.get(connection) ?? 0, time));
  }

  read(): Result[] {
    const { cluster, connections } = this.traffic;
    return connections.listBrokers().map((server) => {
      const [direct, replicated] = [false, true].map((is) =>
        this.#latencies.get(`${server.name} ${is}`)
      );
      const { longest, usual = 0 } = (direct?.longest ? direct : replicated) ?? {};
      if (longest === undefined) {
        // A broker that is far away, or was slow before the capture, has no faster time to compare.
        const latency = Math.max(direct?.current ?? 0, replicated?.current ?? 0);
        const doubt = latency === 0
          ? "it has too few requests that are not long polls"
          : latency >= MIN_HIGH_SECONDS && `${formatDuration(latency)} may be usual for it`;
        return conclude(cluster.name(server), findBrevity(server.respondedFor), doubt);
      }
      const { evidence, peak } = longest;
      const broker = cluster.describe(server);
      return {
        kind: "high-latency",
        severity: "warning",
        title: direct?.longest
          ? joinSentences(`${broker} took ${formatDuration(peak)} to respond`)
          : `Writes to ${broker} took ${formatDuration(peak)} to be stored and replicated`,
        detail: `For ${formatDuration(evidence.duration)}, its responses to ` +
          `${direct?.longest ? "simple requests" : "writes"} were slow. At its best, it took ${
            formatDuration(usual)
          }.`,
        advice: direct?.longest
          ? "Check the broker's disks, CPU and request queue, and the network path."
          : "Writes wait for every replica in the ISR. Look for a follower that the slow " +
            "partitions have in common, and check its disks, its network and its replica.fetch " +
            "settings. Then check the same on this broker.",
        evidence,
        // One slow broker delays the writes of every leader that it follows.
        contradicts: { responsiveness: [cluster.name(server)] },
        explains: [`server ${server.name}`, "replication"],
        symptomOf: direct?.longest ? ["brokers"] : ["brokers", "replication"],
      };
    });
  }
}
