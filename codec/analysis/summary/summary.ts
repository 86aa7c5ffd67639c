import type { CaptureReading } from "../../capture/decode_capture.ts";
import type { CaptureEvent, CaptureStatistics, GapEvent } from "../../capture/event.ts";
import type { CaptureTime } from "../../capture/packet.ts";
import { elapsedMs } from "../../capture/time.ts";
import type { FrameEvent } from "../event_fields.ts";
import { ApiStatistics, getRequestVersion } from "./api_statistics.ts";
import { BrokerVersions } from "./broker_versions.ts";
import { ClientStatistics } from "./client_statistics.ts";
import { ConnectionStatistics, type OpenConnection } from "./connection_statistics.ts";
import { increment, MemoryBudget, sortByCount } from "./counting.ts";
import type { CaptureSummary } from "./types.ts";

export type { CaptureSummary };

/** Kafka 4.4 has 368 combinations of API and version. */
const MAX_API_VERSIONS = 500;
const MAX_CLIENTS = 10_000;
const MAX_REPORTED_GAPS = 10;

/**
 * Collects statistics while a capture is decoded: requests, latencies and errors by API, clients
 * and their versions, unanswered requests, and gaps. Its memory use is bounded, whatever the
 * capture contains.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { Summary } from "kafka-wire/analysis";
 * import { decodeCapture } from "kafka-wire/capture";
 * import { registry } from "kafka-wire/messages";
 *
 * const events = decodeCapture("0000000b 0012 0000 00000001 0001 61", registry);
 * const summary = new Summary(events);
 * for await (const _event of events); // The summary observes the events as they are read.
 *
 * const { apis, clients } = summary.read();
 * assert.equal(apis[0]?.apiName, "ApiVersions");
 * assert.equal(clients[0]?.clientId, "a");
 * ```
 */
export class Summary {
  readonly #statistics: CaptureStatistics | undefined;
  readonly #budget = new MemoryBudget();
  readonly #connections = new ConnectionStatistics(this.#budget);
  readonly #brokerVersions = new BrokerVersions();
  readonly #apis = new Map<number, ApiStatistics>();
  readonly #clients = new Map<string | null, ClientStatistics>();
  readonly #skippedLinkTypes = new Map<number, number>();
  readonly #warnings = new Map<string, number>();
  #gaps: CaptureSummary["gaps"] = { count: 0, bytes: 0, missing: 0, longest: [] };
  #otherClients: ClientStatistics | undefined;
  #otherFrames = 0;
  #batches = 0;
  #records = 0;
  #from: CaptureTime | undefined;
  #to: CaptureTime | undefined;

  /**
   * Creates a summary of `source`, which must not have been iterated yet. Without a source, pass
   * the events to {@linkcode Summary.add} yourself; the packet counts are then 0.
   */
  constructor(source?: Pick<CaptureReading, "observe" | "statistics">) {
    this.#statistics = source?.statistics;
    source?.observe((event) => this.add(event));
  }

  /** Counts the next event. */
  add(event: CaptureEvent): void {
    if (event.kind === "record") return;
    if (event.kind === "batch") return this.#addBatch(event.count ?? 1);
    if (event.kind === "warning") {
      increment(this.#warnings, event.code, event.count);
      if ("linkType" in event) increment(this.#skippedLinkTypes, event.linkType!, event.count);
      return;
    }
    const { time } = event;
    if (time && (!this.#from || elapsedMs(time, this.#from) > 0)) this.#from = time;
    if (time && (!this.#to || elapsedMs(this.#to, time) > 0)) this.#to = time;
    if (event.kind === "connection") this.#connections.update(event);
    else if (event.kind === "sasl") this.#connections.markAsKafka(event.connection);
    else if (event.kind === "gap") this.#addGap(event);
    else this.#addFrame(event);
  }

  /** Returns the statistics for the events so far. It can be called at any time. */
  read(): CaptureSummary {
    const { packets = 0, bytes = 0, lostPackets = 0, connections = 0 } = this.#statistics ?? {};
    const { start: from = this.#from, end: to = this.#to } = this.#statistics ?? {};
    const apis = [...this.#apis].sort(([a], [b]) => a - b).map(([, api]) => api.read());
    return {
      packets,
      bytes,
      lostPackets,
      skippedLinkTypes: sortByCount(this.#skippedLinkTypes)
        .map(([linkType, packets]) => ({ linkType, packets })),
      ...(from && { from }),
      ...(to && { to }),
      connections: this.#connections.read(connections),
      apis,
      otherFrames: this.#otherFrames,
      unanswered: {
        requests: apis.reduce((sum, { unanswered }) => sum + unanswered, 0),
        longest: this.#connections.readLongestWaits(to),
      },
      clients: [...this.#clients].map(([clientId, client]) => ({ clientId, ...client.read() }))
        .sort((a, b) => b.requests - a.requests),
      ...(this.#otherClients && { otherClients: this.#otherClients.read() }),
      gaps: this.#gaps,
      batches: this.#batches,
      records: this.#records,
      warnings: sortByCount(this.#warnings).map(([code, count]) => ({ code, count })),
      cut: this.#budget.hasOmitted,
    };
  }

  #addFrame(frame: FrameEvent): void {
    const connection = this.#connections.markAsKafka(frame.connection);
    this.#connections.trackFrame(connection, frame);
    const api = this.#getApi(frame);
    if (api) api.add(frame);
    else this.#otherFrames++;
    if (frame.direction === "request") this.#addRequest(frame, connection);
    else this.#addResponse(frame, connection);
    if (frame.kind !== "message") return;
    for (const { batches } of frame.records ?? []) {
      for (const { count, records } of batches) this.#addBatch(count ?? records?.length ?? 1);
    }
  }

  #addRequest(request: FrameEvent, connection: OpenConnection): void {
    const { clientId } = request.header;
    if (clientId === undefined) return;
    const client = this.#getClient(clientId);
    // A request inside an Envelope travels on the forwarding broker's connection, not the client's.
    if (request.enclosedBy !== undefined) return client.addRequest(request);
    const versions = connection.brokerVersions ?? this.#brokerVersions.get(connection.server);
    client.addRequest(request, connection.clientAddress, versions);
  }

  #addResponse(response: FrameEvent, connection: OpenConnection): void {
    const versions = this.#brokerVersions.update(connection.server, response);
    if (versions === undefined) return;
    connection.brokerVersions = versions;
    const { clientId } = response.header;
    if (clientId !== undefined) this.#clients.get(clientId)?.addBrokerVersions(versions);
  }

  #addBatch(records: number): void {
    this.#batches++;
    this.#records += records;
  }

  #addGap({ id, connection, direction, bytes, cause, time, range }: GapEvent): void {
    const gaps = this.#gaps;
    const gap = { id, connection, direction, bytes, cause, ...(time && { time }) };
    this.#gaps = {
      count: gaps.count + 1,
      bytes: gaps.bytes + bytes,
      missing: gaps.missing + range.missing,
      longest: [...gaps.longest, gap].sort((a, b) => b.bytes - a.bytes).slice(0, MAX_REPORTED_GAPS),
    };
  }

  #getApi(frame: FrameEvent): ApiStatistics | undefined {
    const { apiKey, apiName } = frame;
    const version = getRequestVersion(frame);
    if (apiKey === undefined || version === undefined) return undefined;
    const key = apiKey * 65_536 + version; // Sorts by API key, then by version.
    if (!this.#apis.has(key)) {
      if (this.#apis.size >= MAX_API_VERSIONS) this.#budget.noteOmission();
      else this.#apis.set(key, new ApiStatistics(apiKey, apiName, version, this.#budget));
    }
    return this.#apis.get(key);
  }

  #getClient(clientId: string | null): ClientStatistics {
    let client = this.#clients.get(clientId);
    if (client !== undefined) return client;
    if (!this.#budget.admit(this.#clients, clientId, MAX_CLIENTS)) {
      return this.#otherClients ??= new ClientStatistics(this.#budget);
    }
    client = new ClientStatistics(this.#budget);
    this.#clients.set(clientId, client);
    return client;
  }
}
