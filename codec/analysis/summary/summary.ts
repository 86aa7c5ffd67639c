import type { CaptureReading } from "../../capture/decode_capture.ts";
import { findDefects } from "../../capture/defects.ts";
import type {
  CaptureEvent,
  GapEvent,
  LogBatchEvent,
  TcpConnectionEvent,
} from "../../capture/event.ts";
import { formatEndpoint } from "../../capture/format.ts";
import type { CaptureTime } from "../../capture/packet.ts";
import { createSkipCounters } from "../../capture/statistics.ts";
import { elapsedMs } from "../../capture/time.ts";
import { ApiKey } from "../../protocol/catalog/constants.ts";
import { aString, validateOptions } from "../../protocol/options/validate.ts";
import type { ResponseError } from "../../protocol/response/find_errors.ts";
import {
  countFrameRecords,
  expectsResponse,
  findErrors,
  findGroups,
  type FrameEvent,
  getRequestVersion,
} from "../event_fields.ts";
import { parseFilter } from "../filter/filter.ts";
import type { Response } from "../traffic/connections.ts";
import { getLag } from "../traffic/consumers.ts";
import { type Connection, isFromBroker, type Request } from "../traffic/evidence.ts";
import { Traffic } from "../traffic/traffic.ts";
import { ClientStatistics } from "./client_statistics.ts";
import { ConnectionStatistics } from "./connection_statistics.ts";
import { increment, MemoryBudget, sortByCount } from "./counting.ts";
import { TopicStatistics } from "./topic_statistics.ts";
import { ApiStatistics, BrokerStatistics } from "./traffic_statistics.ts";
import type { CaptureSummary } from "./types.ts";

/** The limit on the entries in `apis`. Kafka 4.4 has 368 combinations of API and version. */
const MAX_API_VERSIONS = 500;
const MAX_BROKERS = 1_000;
const MAX_CLIENTS = 10_000;
const MAX_TRAFFIC_ENTRIES = 1_000_000;
const MAX_MATCHED_REQUESTS = 100_000;

/**
 * Collects statistics while a capture is decoded: requests, latencies and errors by API, broker and
 * client, records by topic and partition, consumer lag, the history of each group, unanswered
 * requests, and gaps. Its memory use is bounded, whatever the capture contains.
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
 *
 * @experimental
 */
export class Summary {
  readonly #traffic: Traffic;
  readonly #filter: string | undefined;
  readonly #matchesFilter: ((event: CaptureEvent) => boolean) | undefined;
  /** With a filter, the event IDs of the requests that match it and wait for a response. */
  readonly #matchedRequests = new Set<number>();
  readonly #matchedGroups = new Set<string>();
  readonly #budget = new MemoryBudget();
  /** Latency histograms have their own budget, so that they cannot crowd out clients and topics. */
  readonly #trafficBudget = new MemoryBudget(MAX_TRAFFIC_ENTRIES);
  readonly #brokers = new Map<string, BrokerStatistics>();
  readonly #topics = new TopicStatistics(this.#budget);
  readonly #connections = new ConnectionStatistics();
  readonly #apis = new Map<number, ApiStatistics>();
  readonly #clients = new Map<string | null, ClientStatistics>();
  readonly #skippedLinkTypes = new Map<number, number>();
  readonly #warnings = new Map<string, number>();
  readonly #gaps = { count: 0, bytes: 0, missing: 0 };
  #otherClients: ClientStatistics | undefined;
  /** Whether the current event matches the filter. */
  #matches = true;
  #otherFrames = 0;
  #batches = 0;
  #corruptBatches = 0;
  #records = 0;
  #hasUncountedRecords = false;
  /** The `id` of the last batch in a log whose header has no count. */
  #legacyBatch: number | undefined;
  #start: CaptureTime | undefined;
  #end: CaptureTime | undefined;

  /**
   * Creates a summary of `source`, which must not have been iterated yet. Without a source, pass
   * the events to {@linkcode Summary.add} yourself; the packet counts are then 0.
   *
   * @param options `filter` is an expression for {@linkcode parseFilter}. Only the requests and
   * responses that match it are counted, and only the groups that they belong to are listed.
   * @throws {OptionsError} If the filter is invalid.
   */
  constructor(
    source?: Pick<CaptureReading, "observe" | "statistics">,
    options: { readonly filter?: string | undefined } = {},
  ) {
    validateOptions(options, { filter: aString });
    this.#filter = options.filter || undefined;
    const filterOptions = source && { statistics: source.statistics };
    this.#matchesFilter = options.filter ? parseFilter(options.filter, filterOptions) : undefined;
    this.#traffic = Traffic.of(source);
    this.#traffic.observe({
      onEvent: (event, _time, connection) => this.#addEvent(event, connection),
      onRequest: (connection, request, event) => this.#addFrame(event, connection, [], request),
      onResponse: (_connection, response) => this.#addResponse(response),
    });
  }

  /** Counts the next event. */
  add(event: CaptureEvent): void {
    this.#traffic.add(event);
  }

  #addEvent(event: CaptureEvent, connection: Connection | undefined): void {
    const matches = this.#matchesFilter?.(event) ?? true;
    this.#matches = matches;
    if (matches) this.#corruptBatches += findDefects(event).filter(({ batch }) => batch).length;
    if (event.kind === "batch" && matches) this.#addLogBatch(event);
    if (event.kind === "record" && event.batch === this.#legacyBatch) this.#records++;
    if (event.kind === "batch" || event.kind === "record") return;
    if (event.kind === "warning") {
      increment(this.#warnings, event.code, event.count);
      const failed = event.code === "unanswered" ? connection?.pending : undefined;
      for (const request of failed ?? []) this.#topics.completeProduce(request);
      for (const { apiKey, version, count } of "requests" in event && event.requests || []) {
        const api = this.#apis.get(apiKey * 65_536 + version);
        api?.settleRequests(count); // The capture lacks their responses.
      }
      if ("linkType" in event) increment(this.#skippedLinkTypes, event.linkType!, event.count);
      return;
    }
    const { time } = event;
    if (time && (!this.#start || elapsedMs(time, this.#start) > 0)) this.#start = time;
    if (time && (!this.#end || elapsedMs(this.#end, time) > 0)) this.#end = time;
    if (event.kind === "connection") this.#addConnection(event, connection);
    else if (event.kind === "gap") this.#addGap(event);
    else if (event.kind === "sasl") this.#connections.markAsKafka(connection!);
  }

  /** Returns the statistics for the events so far. It can be called at any time. */
  read(): CaptureSummary {
    const { statistics, groups } = this.#traffic;
    const { packets = 0, bytes = 0, lostPackets = 0, connections = 0 } = statistics ?? {};
    const { start = this.#start, end = this.#end } = statistics ?? {};
    const apis = [...this.#apis].sort(([a], [b]) => a - b).map(([, api]) => api.read());
    return {
      ...(this.#filter !== undefined && { filter: this.#filter }),
      packets,
      bytes,
      lostPackets,
      skipped: { ...statistics?.skipped ?? createSkipCounters() },
      skippedLinkTypes: sortByCount(this.#skippedLinkTypes)
        .map(([linkType, packets]) => ({ linkType, packets })),
      ...(start && { start }),
      ...(end && { end }),
      connections: this.#connections.read(connections),
      apis,
      otherFrames: this.#otherFrames,
      unanswered: { requests: apis.reduce((sum, { unanswered }) => sum + unanswered, 0) },
      brokers: this.#readBrokers(),
      topics: this.#topics.read(),
      groups: groups.read().filter(({ groupId }) =>
        !this.#filter || this.#matchedGroups.has(groupId)
      ),
      lags: this.#readLags(),
      clients: [...this.#clients].map(([clientId, client]) => ({ clientId, ...client.read() }))
        .sort((a, b) => b.requests - a.requests),
      ...(this.#otherClients && { otherClients: this.#otherClients.read() }),
      gaps: { ...this.#gaps },
      batches: this.#batches,
      corruptBatches: this.#corruptBatches,
      records: this.#records,
      ...(this.#hasUncountedRecords && { hasUncountedRecords: true }),
      warnings: sortByCount(this.#warnings).map(([code, count]) => ({ code, count })),
      cut: this.#budget.hasOmitted || this.#trafficBudget.hasOmitted || this.#traffic.isIncomplete,
    };
  }

  #readBrokers(): CaptureSummary["brokers"] {
    const { cluster, connections: { servers } } = this.#traffic;
    return [...this.#brokers].map(([address, broker]) => {
      const nodeId = cluster.findNodeId(servers.get(address) ?? { name: address });
      const name = { address, ...(nodeId !== undefined && { nodeId }) };
      return { ...name, ...broker.read(), failedConnections: broker.failedConnections };
    }).sort((a, b) => b.requests - a.requests);
  }

  /** With a filter, only the lag of the clients that it matches is listed. */
  #readLags(): CaptureSummary["lags"] {
    return this.#traffic.offsets.listProgress().flatMap((progress) => getLag(progress) ?? [])
      .filter(({ clientId }) => this.#filter === undefined || this.#clients.has(clientId ?? null))
      .sort((a, b) => b.lag - a.lag);
  }

  #addConnection(event: TcpConnectionEvent, connection: Connection | undefined): void {
    const { state, server } = event;
    this.#connections.update(event, connection);
    if ((state === "refused" || state === "unanswered") && this.#matches && server) {
      this.#getBroker(formatEndpoint(server))?.addFailedConnection();
    }
  }

  #addResponse({ connection, event, request, body, errors }: Response): void {
    // Unlike `Traffic`, the statistics also count the errors of a message that may be misread.
    const all = body ? errors : findErrors(event);
    this.#addFrame(event, connection, all);
    if (request) this.#topics.completeProduce(request, all);
    const client = this.#clients.get(event.header.clientId!);
    // Any program can send a broker's request, so it counts only if it has been answered.
    if (request && isFromBroker(request)) client?.markAsBroker();
    const { versions } = connection.server;
    if (event.apiKey === ApiKey.ApiVersions && versions) client?.addBrokerVersions(versions);
  }

  /**
   * Returns whether a frame completes a pair whose request is counted. A response does so even if it
   * does not match the filter, or its request would be called unanswered.
   */
  #completesPair(frame: FrameEvent): boolean {
    const matches = this.#matches;
    const { id, direction, pairedWith } = frame;
    if (this.#matchesFilter === undefined) return pairedWith !== undefined;
    const requests = this.#matchedRequests;
    if (pairedWith !== undefined) return requests.delete(pairedWith);
    if (!matches || direction !== "request" || !expectsResponse(frame)) return false;
    if (requests.add(id).size > MAX_MATCHED_REQUESTS) {
      requests.delete(requests.values().next().value!);
    }
    return false;
  }

  /** Counts a frame. `Traffic` omits those inside an Envelope, which would count twice. */
  #addFrame(
    frame: FrameEvent,
    connection: Connection,
    errors: readonly ResponseError[],
    request?: Request,
  ): void {
    this.#connections.markAsKafka(connection);
    const completesPair = this.#completesPair(frame);
    const api = completesPair || this.#matches ? this.#getApi(frame) : undefined;
    if (completesPair) api?.settleRequests(1);
    if (!this.#matches) return;
    if (this.#filter) findGroups(frame).forEach((id) => this.#budget.add(this.#matchedGroups, id));
    if (api) api.add(frame, errors);
    else this.#otherFrames++;
    const { server, host } = connection;
    if (server.endpoint) this.#getBroker(server.name)?.add(frame, errors);

    const { clientId } = frame.header;
    const client = clientId === undefined ? undefined : this.#getClient(clientId);
    client?.add(frame, errors);
    if (frame.direction === "request") {
      client?.addRequest(frame, host || undefined, server.versions);
    }

    this.#topics.add(frame, errors, request);
    const { records, isLowerBound = false } = countFrameRecords(frame);
    this.#records += records;
    this.#hasUncountedRecords ||= isLowerBound;
    if (frame.kind !== "message") return;
    for (const { batches } of frame.records ?? []) this.#batches += batches.length;
  }

  #addLogBatch(batch: LogBatchEvent): void {
    const { id, count, issues } = batch;
    this.#batches++;
    if (count !== null && findDefects(batch).length === 0) this.#records += count;
    else if (issues.length > 0) this.#hasUncountedRecords = true;
    else this.#legacyBatch = id;
  }

  #addGap({ bytes, cause, range }: GapEvent): void {
    this.#gaps.count++;
    this.#gaps.bytes += bytes;
    if (cause !== "encrypted") this.#gaps.missing += range.missing;
  }

  #getApi(frame: FrameEvent): ApiStatistics | undefined {
    const { apiKey, apiName } = frame;
    const version = getRequestVersion(frame);
    if (apiKey === undefined || version === undefined) return undefined;
    const key = apiKey * 65_536 + version; // Sorts by API key, then by version.
    const known = this.#apis.get(key);
    if (known) return known;
    if (this.#apis.size >= MAX_API_VERSIONS) this.#budget.noteOmission();
    else this.#apis.set(key, new ApiStatistics(apiKey, apiName, version, this.#trafficBudget));
    return this.#apis.get(key);
  }

  #getBroker(address: string): BrokerStatistics | undefined {
    const create = () => new BrokerStatistics(this.#trafficBudget);
    return this.#trafficBudget.getOrAdd(this.#brokers, address, create, MAX_BROKERS);
  }

  #getClient(clientId: string | null): ClientStatistics {
    const create = () => new ClientStatistics(this.#budget, this.#trafficBudget);
    return this.#budget.getOrAdd(this.#clients, clientId, create, MAX_CLIENTS) ??
      (this.#otherClients ??= create());
  }
}
