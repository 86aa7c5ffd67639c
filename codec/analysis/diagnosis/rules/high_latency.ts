// A broker responds, but slowly: much more slowly than before or than the other brokers, or so
// slowly that no network explains it.
//
// Produce requests with `acks=all` and commits wait for the followers, and are measured apart from
// the rest. If only they are slow, the cause is replication. Long polls, throttling and the requests
// that are queued behind them do not count.

import { ApiKey } from "../../../protocol/catalog/constants.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import { getThrottleTimeMs } from "../../event_fields.ts";
import { Evidence, findMedian, type Moment, Names, Table } from "../evidence.ts";
import type { Observations, Report, Rule } from "../rule.ts";
import {
  type Connection,
  hasReliableTime,
  IMMEDIATE_APIS,
  type Request,
  type Response,
  type Server,
} from "../traffic.ts";
import { formatDuration, joinSentences } from "../wording.ts";

const MIN_SECONDS = 5;
const MIN_RESPONSES = 5;
const MIN_PERIODS = 3;
/** A latency is high if it is both this many times the usual one and this many seconds more. */
const MIN_RATIO = 5;
const MIN_RISE_SECONDS = 0.1;
/** Without anything to compare it with, a latency is high from this many seconds on. */
const MIN_SLOW_SECONDS = 0.5;
/** A broker that always takes this much longer than the others may be in another region. */
const MAX_DISTANCE_SECONDS = 0.25;
const MAX_PERIODS = 120;

/** The responses of one second, or of a longer time in a long capture. */
interface Period {
  readonly first: Moment;
  last: Moment;
  count: number;
  /** The sum of the logarithms of the latencies, so that one outlier has little weight. */
  logSum: number;
}

class LatencySeries {
  readonly server: Server;
  readonly isReplicated: boolean;
  readonly apis = new Names();
  periods: Period[] = [];
  #width = 1;

  constructor(server: Server, isReplicated: boolean) {
    this.server = server;
    this.isReplicated = isReplicated;
  }

  add({ id, time }: Moment, seconds: number): void {
    const moment = { id, time };
    this.#append({ first: moment, last: moment, count: 1, logSum: Math.log(seconds) });
    while (this.periods.length > MAX_PERIODS) {
      this.#width *= 2;
      for (const period of this.periods.splice(0)) this.#append(period);
    }
  }

  #append(period: Period): void {
    const latest = this.periods.at(-1);
    if (!latest || period.first.time - latest.first.time >= this.#width) {
      return void this.periods.push(period);
    }
    latest.last = period.last;
    latest.count += period.count;
    latest.logSum += period.logSum;
  }
}

interface Slowness {
  readonly series: LatencySeries;
  readonly periods: readonly Period[];
  /** The words that compare it with what is usual. */
  readonly comparison: string;
}

export class HighLatency implements Rule {
  readonly #observations: Observations;
  readonly #series: Table<string, LatencySeries>;
  /** When each connection was last held up for a reason that is not latency. */
  readonly #readyAt = new WeakMap<Connection, number>();

  constructor(observations: Observations) {
    this.#observations = observations;
    this.#series = new Table(observations.budget);
  }

  onResponse(connection: Connection, response: Response): void {
    const { request, time, event, errors } = response;
    const { server } = connection;
    const throttleSeconds = getThrottleTimeMs(event) / 1_000;
    const isReplicated = request && needsFollowers(request);
    const isMeasured = request && throttleSeconds === 0 && hasReliableTime(response) &&
      (isReplicated || request.apiKey === ApiKey.Produce || IMMEDIATE_APIS.has(request.apiKey));
    const readyAt = this.#readyAt.get(connection) ?? 0;
    if (!isMeasured) return void this.#readyAt.set(connection, time + throttleSeconds);
    if (request.time < readyAt || time <= request.time || errors.length > 0) return;
    const key = `${server.name} ${isReplicated}`;
    const series = this.#series.getOrAdd(key, () => new LatencySeries(server, isReplicated!));
    series.apis.add(request.apiName);
    series.add(response, time - request.time);
  }

  read(): Report[] {
    const all = [...this.#series.values()];
    const slow = all.flatMap((series) => findSlowness(series, all) ?? []);
    // One slow follower delays the writes of every leader.
    return [...groupBy(slow, ({ series }) => {
      const isBroker = slow.some((s) =>
        s.series.server === series.server && !s.series.isReplicated
      );
      return isBroker ? series.server : "replication";
    })].map(([subject, slow]) => this.#describe(slow, subject === "replication"));
  }

  #describe(slow: readonly Slowness[], isReplication: boolean): Report {
    const { cluster, formatTime } = this.#observations;
    const brokers = new Names(slow.map(({ series }) => cluster.describe(series.server)));
    const evidence = new Evidence(
      slow.flatMap(({ periods }) => [periods[0]!.first, periods.at(-1)!.last]),
    );
    const latency = formatDuration(Math.max(...slow.map(({ periods }) => findLatency(periods))));
    const isRestFast = isReplication &&
      slow.every(({ series: { server } }) =>
        this.#series.get(`${server.name} false`)?.periods.some((period) =>
          period.last.time >= evidence.start && period.first.time <= evidence.end
        )
      );
    return {
      kind: "high-latency",
      severity: "warning",
      title: joinSentences(`${brokers} took ${latency} to ${isRestFast ? "replicate" : "respond"}`),
      detail: joinSentences(
        ...slow.slice(0, 3).map(({ series, periods, comparison }) =>
          `From ${formatTime(periods[0]!.first.time)} to ${
            formatTime(periods.at(-1)!.last.time)
          }, ` +
          `${series.apis} at ${series.server.name} typically took ` +
          `${formatDuration(findLatency(periods))}${comparison}.`
        ),
        isRestFast && "Requests that do not wait for followers were not slow.",
      ),
      advice: joinSentences(
        isReplication && "Look for a slow follower, because acks=all waits for every replica in " +
            "the ISR.",
        !isRestFast && "Check the broker's disks, CPU and request queue, and the network path.",
      ),
      ...evidence.read(),
      explains: slow.map(({ series }) => `server ${series.server.name}` as const),
      symptomOf: isReplication ? ["brokers", "replication"] : ["brokers"],
    };
  }
}

function needsFollowers({ apiKey, acks }: Request): boolean {
  return apiKey === ApiKey.Produce ? acks === -1 : apiKey === ApiKey.OffsetCommit;
}

function findSlowness(series: LatencySeries, all: readonly LatencySeries[]): Slowness | undefined {
  const { periods, isReplicated } = series;
  const findSlowerThan = (usual: number) =>
    findLongestRun(periods, Math.max(usual * MIN_RATIO, usual + MIN_RISE_SECONDS));
  if (periods.length < MIN_PERIODS) return undefined;

  // The usual latency is that of the fastest few consecutive periods.
  const own = Math.min(
    ...periods.slice(MIN_PERIODS - 1).map((_, i) => findLatency(periods.slice(i, i + MIN_PERIODS))),
  );
  const risen = findSlowerThan(own);
  // Clients and brokers are slow while they warm up, so a slow start that ends is no rise.
  if (risen && risen[0] !== periods[0]) {
    return { series, periods: risen, comparison: `, against ${formatDuration(own)} otherwise` };
  }
  const others = all.filter((other) =>
    other !== series && other.isReplicated === isReplicated && other.periods.length >= MIN_PERIODS
  ).map(({ periods }) => findLatency(periods));
  const usual = Math.min(...others);
  const slower = findSlowerThan(usual);
  if (slower && slower.at(-1) === periods.at(-1) && findLatency(slower) > MAX_DISTANCE_SECONDS) {
    return { series, periods: slower, comparison: `, against ${formatDuration(usual)} elsewhere` };
  }
  const slow = findLongestRun(periods, MIN_SLOW_SECONDS);
  return slow && { series, periods: slow, comparison: "" };
}

/** Returns the longest sequence of periods with at least this latency, if it is long enough. */
function findLongestRun(periods: readonly Period[], seconds: number): Period[] | undefined {
  const runs: Period[][] = [[]];
  for (const period of periods) {
    if (findLatency([period]) >= seconds) runs.at(-1)!.push(period);
    else runs.push([]);
  }
  const longest = runs.reduce((a, b) => b.length > a.length ? b : a);
  const isLong = longest.length >= MIN_PERIODS &&
    longest.at(-1)!.last.time - longest[0]!.first.time >= MIN_SECONDS &&
    longest.reduce((sum, { count }) => sum + count, 0) >= MIN_RESPONSES;
  return isLong ? longest : undefined;
}

function findLatency(periods: readonly Period[]): number {
  return findMedian(periods.map(({ logSum, count }) => Math.exp(logSum / count)));
}
