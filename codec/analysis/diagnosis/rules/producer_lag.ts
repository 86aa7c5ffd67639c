// A producer cannot send its records as fast as it gets them, so that they are older and older when
// they are sent. Only the growth of their age counts, which does not depend on the producer's clock.

import { formatNumber } from "../../../capture/format.ts";
import { Evidence, Table } from "../evidence.ts";
import { findGrowth, Series } from "../growth.ts";
import type { Observations, Report, Rule } from "../rule.ts";
import type { Connection, Request } from "../traffic.ts";
import { formatDuration } from "../wording.ts";

/** The samples are in tenths of a second, so that the minimum growth is two seconds. */
const UNITS_PER_SECOND = 10;
/** Timestamps that advance more slowly than this, relative to the clock, are not creation times. */
const MIN_PACE = 0.1;

interface Stream {
  readonly client: string;
  readonly server: string;
  readonly topic: string;
  readonly series: Series;
  readonly requests: Evidence;
  bytes: number;
}

export class ProducerLag implements Rule {
  readonly #streams: Table<string, Stream>;

  constructor({ budget }: Observations) {
    this.#streams = new Table(budget, 10_000);
  }

  onRequest({ client, host, server }: Connection, request: Request): void {
    const { id, time, batches: [batch], bytes } = request;
    if (batch === undefined || batch.timestamp <= 0) return;
    const { topic, timestamp } = batch;
    const stream = this.#streams.getOrAdd(`${host} ${client} ${topic}`, () => ({
      client,
      server: server.name,
      topic,
      series: new Series(),
      requests: new Evidence(),
      bytes: 0,
    }));
    const end = time * UNITS_PER_SECOND;
    stream.series.add({ id, time, end, lag: end - timestamp / 1_000 * UNITS_PER_SECOND });
    stream.requests.add(request);
    stream.bytes += bytes;
  }

  read(): Report[] {
    return [...this.#streams.values()].flatMap(
      ({ client, server, topic, series, requests, bytes }) => {
        const { first, peak } = findGrowth(series.samples) ?? {};
        if (!first || !peak) return [];
        const evidence = new Evidence([first, peak]);
        const growth = (peak.lag - first.lag) / UNITS_PER_SECOND;
        if (growth > (1 - MIN_PACE) * evidence.duration) return [];
        return {
          kind: "producer-lag",
          severity: "warning",
          title: `Client ${client} is falling behind with its records for topic ${topic}`,
          detail:
            `In ${formatDuration(evidence.duration)}, the time from a record's timestamp until ` +
            `it was sent grew by ${formatDuration(growth)}. The client sent ` +
            `${formatNumber(Math.round(bytes / requests.duration))} bytes per second.`,
          advice:
            "If that is all that its link can carry, enable compression or send less. Otherwise " +
            "raise batch.size and linger.ms. If it copies timestamps from its input, it reads too " +
            "slowly. Records fail once they are older than delivery.timeout.ms.",
          ...evidence.read(),
          symptomOf: ["brokers", "replication", `server ${server}`, `client ${client}`],
        };
      },
    );
  }
}
