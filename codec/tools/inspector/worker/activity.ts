// The data for the timeline of the Overview tab: requests, latency and errors by broker over time.

import { isLongPoll } from "../../../analysis/summary/traffic_statistics.ts";
import { formatEndpoint } from "../../../capture/format.ts";
import { elapsedMs } from "../../../capture/time.ts";
import type { Activity, BrokerActivity } from "../protocol.ts";
import type { CaptureSummary } from "../../../analysis/summary/types.ts";
import { ABSENT } from "./columns.ts";
import type { ConnectionTracker } from "./connections.ts";
import type { EventIndex } from "./event_index.ts";

const MAX_INTERVALS = 200;
/** The page has this many colours. With more brokers, the last series combines the rest. */
const MAX_SERIES = 8;

/** Returns the activity of each broker, or `undefined` if the source has no timed traffic. */
export function buildActivity(
  index: EventIndex,
  connections: ConnectionTracker,
  { brokers, end }: CaptureSummary,
): Activity | undefined {
  const { columns, startTime } = index;
  if (!startTime || !end || brokers.length === 0) return undefined;
  const seconds = Math.max(elapsedMs(startTime, end) / 1_000, 0.001);
  const intervalSeconds = chooseInterval(seconds, index.length);
  // The last interval takes the remainder, because a sliver would show as a sudden drop or peak.
  const length = Math.max(Math.round(seconds / intervalSeconds), 1);
  const boundaries = [...Array.from({ length }, (_, i) => i * intervalSeconds), seconds];
  const createSeries = (name: string, filter: string | undefined) => ({
    name,
    filter,
    requests: new Array<number>(length).fill(0),
    maxLatencyMs: new Array<number | null>(length).fill(null),
    errors: new Array<number>(length).fill(0),
  });

  const shown = brokers.slice(0, brokers.length > MAX_SERIES ? MAX_SERIES - 1 : MAX_SERIES)
    .sort((a, b) => a.address.localeCompare(b.address, "en", { numeric: true }));
  const byAddress = new Map(shown.map(({ address, nodeId }) => {
    const name = nodeId === undefined ? address : `${address} (broker ${nodeId})`;
    return [address, createSeries(name, `server==${JSON.stringify(address)}`)];
  }));
  const others = createSeries(`${brokers.length - shown.length} other brokers`, undefined);
  const byConnection = new Map<number, typeof others>();

  for (let row = 0; row < index.length; row++) {
    const time = index.getTime(row);
    const connection = columns.connection.get(row);
    if (!time || connection === ABSENT || index.isNested(row)) continue;
    let series = byConnection.get(connection);
    if (series === undefined) {
      const { server } = connections.getEndpoints(connection);
      series = (server && byAddress.get(formatEndpoint(server))) ?? others;
      byConnection.set(connection, series);
    }
    const position = Math.floor(elapsedMs(startTime, time) / 1_000 / intervalSeconds);
    const i = Math.min(Math.max(position, 0), length - 1);
    if (!index.isFrame(row)) {
      const event = index.storedEvents.get(row);
      const state = event?.kind === "connection" ? event.state : undefined;
      if (state === "refused" || state === "unanswered") series.errors[i]!++;
      continue;
    }
    if (index.getDirection(row) === "request") series.requests[i]!++;
    else if (columns.firstErrorCode.get(row) !== 0) series.errors[i]!++;
    const latencyMs = columns.latencyMs.get(row);
    if (latencyMs >= 0 && !isLongPoll({ apiKey: columns.apiKey.get(row) })) {
      series.maxLatencyMs[i] = Math.max(series.maxLatencyMs[i] ?? 0, latencyMs);
    }
  }
  const series: BrokerActivity[] = [...byAddress.values()];
  if (shown.length < brokers.length || others.requests.some(Boolean)) series.push(others);
  return { boundaries, brokers: series };
}

/**
 * Returns a round duration in seconds. A small capture gets fewer intervals, because a rate computed
 * from one or two requests is only noise.
 */
function chooseInterval(seconds: number, eventCount: number): number {
  const shortest = seconds / Math.min(Math.max(eventCount / 8, 40), MAX_INTERVALS);
  const power = 10 ** Math.floor(Math.log10(shortest));
  return [1, 2, 5, 10].map((factor) => factor * power).find((value) => value >= shortest)!;
}
