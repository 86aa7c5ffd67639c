import { ApiCounts, expectsAnswer, type FrameEvent, versionOf } from "./api_statistics.ts";
import { ClientCounts } from "./client_statistics.ts";
import { Connections, type OpenConnection } from "./connection_statistics.ts";
import { elapsedMs } from "../../capture/time.ts";
import type {
  CaptureEvent,
  CaptureStatistics,
  ConnectionEvent,
  GapEvent,
  RecordSet,
} from "../../capture/event.ts";
import type { CaptureReading } from "../../capture/decode_capture.ts";
import { Offers } from "./broker_versions.ts";
import type { CaptureTime } from "../../capture/packet.ts";
import type { CaptureSummary, GapCounts, GapSummary } from "./types.ts";
import { ranked, Room, tally } from "./counting.ts";
import { Unanswered } from "./unanswered.ts";

export type * from "./types.ts";

const GAPS = 10;

/**
 * Counts what comes out of a capture, in bounded memory: no message is kept, nor any single latency.
 */
export class Summary {
  readonly #room = new Room();
  readonly #apis = new ApiCounts(this.#room);
  readonly #clients = new ClientCounts(this.#room);
  readonly #connections = new Connections(this.#room);
  readonly #offers = new Offers();
  readonly #unanswered = new Unanswered();
  readonly #gaps = new Gaps();
  readonly #links = new Map<number, number>();
  readonly #warnings = new Map<string, number>();
  readonly #statistics: CaptureStatistics | undefined;
  #batches = 0;
  #records = 0;
  #from: CaptureTime | undefined;
  #to: CaptureTime | undefined;

  /**
   * Creates a summary of `source`, which must not have been iterated yet. Without a source, pass
   * the events to {@linkcode Summary.event} yourself.
   */
  constructor(source?: Pick<CaptureReading, "observe" | "statistics">) {
    this.#statistics = source?.statistics;
    source?.observe((event) => this.event(event));
  }

  /** The next event. */
  event(event: CaptureEvent): void {
    switch (event.kind) {
      case "message":
      case "undecodable":
        this.#at(event.time);
        return this.#frame(event);
      case "connection":
        this.#at(event.time);
        return this.#connection(event);
      case "sasl":
        this.#at(event.time);
        return void this.#connections.kafka(event.connection);
      case "gap":
        this.#at(event.time);
        return this.#gaps.add(event);
      case "warning":
        return this.#warning(event);
      case "batch":
        return this.#batch(event.count ?? 1);
    }
  }

  #warning(event: CaptureEvent & { kind: "warning" }): void {
    tally(this.#warnings, event.code, event.count);
    if ("linkType" in event) tally(this.#links, event.linkType!, event.count);
  }

  #at(time: CaptureTime | undefined): void {
    if (time === undefined) return;
    if (this.#from === undefined || elapsedMs(time, this.#from) > 0) this.#from = time;
    if (this.#to === undefined || elapsedMs(this.#to, time) > 0) this.#to = time;
  }

  #frame(event: FrameEvent): void {
    const connection = this.#connections.kafka(event.connection);
    this.#apis.add(event);
    if (event.pairedWith !== undefined) {
      this.#unanswered.answer(connection.waiting, event.pairedWith);
    }
    if (event.direction === "request") this.#request(event, connection);
    else this.#learn(event, connection);
    if (event.kind === "message") this.#recordSets(event.records ?? []);
  }

  #learn(response: FrameEvent, connection: OpenConnection): void {
    const offer = this.#offers.learn(response, connection.server);
    if (offer === undefined) return;
    connection.offer = offer;
    this.#clients.offer(response.header.clientId, offer);
  }

  #request(event: FrameEvent, connection: OpenConnection): void {
    const { client, server, offer = this.#offers.of(server), waiting } = connection;
    const isForwarded = event.enclosedBy !== undefined; // then the other end is a broker, not this client
    this.#clients.add(event, isForwarded ? {} : { address: client?.address, offer });
    const version = versionOf(event);
    const isAnswered = event.pairedWith !== undefined || !expectsAnswer(event);
    if (event.apiKey === undefined || version === undefined || isAnswered) return;
    this.#unanswered.add(waiting, event, version);
  }

  #recordSets(sets: readonly RecordSet[]): void {
    for (const { batches } of sets) {
      for (const { count, records } of batches) this.#batch(count ?? records?.length ?? 1);
    }
  }

  #batch(records: number): void {
    this.#batches++;
    this.#records += records;
  }

  #connection(event: ConnectionEvent): void {
    const { connection: number, state, detail } = event;
    switch (state) {
      case "open":
      case "midstream":
        return this.#connections.open(number, event);
      case "not-kafka":
        return this.#connections.notKafka(number, detail ?? "unknown");
      case "closed":
      case "reset": {
        const waiting = this.#connections.close(number)?.waiting;
        if (waiting) this.#unanswered.end(waiting, event.time, detail ?? state);
      }
    }
  }

  /** What has been counted so far. */
  read(): CaptureSummary {
    const { packets = 0, bytes = 0, lostPackets = 0, connections = 0 } = this.#statistics ?? {};
    const apis = this.#apis.read();
    const otherClients = this.#clients.readOthers();
    return {
      packets,
      bytes,
      lostPackets,
      skippedLinkTypes: ranked(this.#links).map(([linkType, packets]) => ({ linkType, packets })),
      ...(this.#from && { from: this.#from }),
      ...(this.#to && { to: this.#to }),
      connections: this.#connections.read(connections),
      apis,
      otherFrames: this.#apis.others,
      unanswered: {
        requests: apis.reduce((sum, { unanswered }) => sum + unanswered, 0),
        longest: this.#unanswered.read(this.#connections.waiting(), this.#to),
      },
      clients: this.#clients.read(),
      ...(otherClients && { otherClients }),
      gaps: this.#gaps.read(),
      batches: this.#batches,
      records: this.#records,
      warnings: ranked(this.#warnings).map(([code, count]) => ({ code, count })),
      cut: this.#room.isCut,
    };
  }
}

class Gaps {
  #count = 0;
  #bytes = 0;
  #missing = 0;
  #longest: GapSummary[] = [];

  add({ id, connection, direction, bytes, cause, time, range }: GapEvent): void {
    this.#count++;
    this.#bytes += bytes;
    this.#missing += range.missing;
    this.#longest.push({ id, connection, direction, bytes, cause, ...(time && { time }) });
    this.#longest.sort((a, b) => b.bytes - a.bytes);
    this.#longest.length = Math.min(this.#longest.length, GAPS);
  }

  read(): GapCounts {
    const longest = this.#longest.slice();
    return { count: this.#count, bytes: this.#bytes, missing: this.#missing, longest };
  }
}
