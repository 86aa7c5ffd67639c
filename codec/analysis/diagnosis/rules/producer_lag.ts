// A producer cannot send its records as fast as it gets them, so that they are older and older when
// they are sent. Only the growth of their age counts, which does not depend on the producer's clock.

import { formatNumber } from "../../../capture/format.ts";
import { quoteName } from "../../text/strings.ts";
import { type Connection, Evidence, type Request } from "../../traffic/evidence.ts";
import type { Losses } from "../../traffic/losses.ts";
import { findGrowth, MIN_GROWTH, Series } from "../growth.ts";
import { conclude, concludeOrDoubt, findBrevity, LOSS_REASON, type Result, Rule } from "../rule.ts";
import { formatDuration } from "../wording.ts";

/** The samples are in tenths of a second, so that the minimum growth is two seconds. */
const UNITS_PER_SECOND = 10;
/** Timestamps that advance more slowly than this, relative to the clock, are not creation times. */
const MIN_PACE = 0.1;

interface Stream {
  readonly topic: string;
  readonly series: Series;
  readonly requests: Evidence;
  bytes: number;
}

export class ProducerLag extends Rule {
  readonly check = "send delay";
  readonly #streams = this.createTable<string, Stream>(10_000);

  onRequest({ client, host }: Connection, request: Request): void {
    const { id, time, connection, batches: [batch], bytes } = request;
    if (batch === undefined || batch.timestamp <= 0) return;
    const { topic, timestamp } = batch;
    const stream = this.#streams.getOrAdd(`${host} ${client} ${topic}`, () => ({
      topic,
      series: new Series(),
      requests: new Evidence(),
      bytes: 0,
    }));
    const end = time * UNITS_PER_SECOND;
    stream.series.add({
      id,
      time,
      connection,
      end,
      lag: end - timestamp / 1_000 * UNITS_PER_SECOND,
    });
    stream.requests.add(request);
    stream.bytes += bytes;
  }

  read(): Result[] {
    return [...this.#streams.values()].map((stream) => check(stream, this.traffic.losses));
  }
}

function check({ topic, series: { samples }, requests, bytes }: Stream, losses: Losses): Result {
  const [first, last] = findGrowth(samples) ?? [];
  const growth = first && last ? (last.lag - first.lag) / UNITS_PER_SECOND : 0;
  const evidence = new Evidence(first && last ? [first, last] : []);
  if (!first || growth > (1 - MIN_PACE) * evidence.duration) {
    const hasGrown = samples.at(-1)!.lag - samples[0]!.lag >= MIN_GROWTH;
    // Missing requests can make a steady growth look like a jump.
    if (hasGrown && [...requests.connections].some((one) => losses.hasGap(one))) {
      return concludeOrDoubt(`client ${requests.clients}`, LOSS_REASON);
    }
    const obstacle = hasGrown && "its timestamps may not be the times at which records were made";
    return conclude(`client ${requests.clients}`, findBrevity(requests.duration), obstacle);
  }
  return {
    kind: "producer-lag",
    severity: "warning",
    title: `Client ${requests.clients} is falling behind with its records for topic ` +
      quoteName(topic),
    detail: `In ${formatDuration(evidence.duration)}, the time from a record's timestamp until ` +
      `it was sent grew by ${formatDuration(growth)}. The client sent ` +
      `${formatNumber(Math.round(bytes / requests.duration))} bytes per second.`,
    advice: "If that is all that its link can carry, enable compression or send less. Otherwise " +
      "raise batch.size and linger.ms. If it copies timestamps from its input, it reads too " +
      "slowly. Records fail once they are older than delivery.timeout.ms.",
    evidence,
    symptomOf: ["brokers", "replication", `server ${first.connection!.server.name}`, "connections"],
  };
}
