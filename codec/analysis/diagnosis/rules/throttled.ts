// A broker that enforces a quota reports the delay in `throttleTimeMs` (KIP-219). A Produce
// request with `acks=0` has no response, so there the only sign is that later requests have to wait.

import { formatCount } from "../../../capture/format.ts";
import { ApiKey } from "../../../protocol/catalog/constants.ts";
import { getThrottleTimeMs } from "../../event_fields.ts";
import { Evidence, Names, Table } from "../evidence.ts";
import type { Observations, Report, Rule } from "../rule.ts";
import { type Connection, hasReliableTime, type Request, type Response } from "../traffic.ts";
import { formatDuration, joinSentences } from "../wording.ts";

/** Throttling that costs a client fewer seconds than this in total is not a warning. */
const MIN_WARNING_SECONDS = 0.5;
/** A shorter wait behind requests with `acks=0` may be an ordinary backlog. */
const MIN_UNREPORTED_SECONDS = 3;
const ADVICE = "List the quotas of this client and its user with kafka-configs.sh --describe " +
  "--entity-type clients (or users). Raise the quota, or reduce the client's traffic.";

class Throttling {
  readonly evidence = new Evidence();
  readonly apis = new Names();
  readonly servers = new Names();
  /** The seconds during which at least one of the client's connections was throttled. */
  lost = 0;
  longest = 0;
  until = 0;
}

export class Throttled implements Rule {
  readonly #clients: Table<string, Throttling>;
  /** The longest wait of each client behind its requests with `acks=0`. */
  readonly #waits: Table<string, { server: string; evidence: Evidence }>;
  readonly #unacknowledged = new WeakSet<Connection>();

  constructor({ budget }: Observations) {
    this.#clients = new Table(budget);
    this.#waits = new Table(budget);
  }

  onRequest(connection: Connection, { acks }: Request): void {
    if (acks === 0) this.#unacknowledged.add(connection);
  }

  onResponse(connection: Connection, response: Response): void {
    const { client, server } = connection;
    if (this.#unacknowledged.has(connection)) this.#addWait(connection, response);
    const delay = response.body ? getThrottleTimeMs(response.event) / 1_000 : 0;
    if (delay === 0) return;
    const state = this.#clients.getOrAdd(client, () => new Throttling());
    state.evidence.add(response);
    state.apis.add(response.event.apiName ?? "unknown");
    state.servers.add(server.name);
    state.longest = Math.max(state.longest, delay);
    // Without timestamps, every delay starts at 0 and they can only be added up.
    const until = (response.event.time ? response.time : state.until) + delay;
    state.lost += Math.max(0, Math.min(delay, until - state.until));
    state.until = Math.max(state.until, until);
  }

  read(): Report[] {
    return [...this.#describeDelays(), ...this.#describeWaits()];
  }

  #addWait({ client, server: { name: server } }: Connection, response: Response): void {
    const { request } = response;
    if (request?.apiKey !== ApiKey.Metadata || !hasReliableTime(response)) return;
    const evidence = new Evidence([request, response]);
    if (evidence.duration < MIN_UNREPORTED_SECONDS) return;
    const longest = this.#waits.getOrAdd(client, () => ({ server, evidence }));
    if (evidence.duration > longest.evidence.duration) Object.assign(longest, { server, evidence });
  }

  #describeWaits(): Report[] {
    return [...this.#waits].map(([client, { server, evidence }]) => ({
      kind: "throttled",
      severity: "warning",
      title: `Client ${client} waited ${formatDuration(evidence.duration)}, probably for a quota`,
      detail: `Broker ${server} took that long to reach a Metadata request behind the client's ` +
        "Produce requests. The evidence is indirect: with acks=0 a broker does not report " +
        "throttling, and a stalled broker looks the same.",
      advice: ADVICE,
      ...evidence.read(),
    }));
  }

  #describeDelays(): Report[] {
    return [...this.#clients].map(([client, { evidence, apis, servers, lost, longest }]) => ({
      kind: "throttled",
      severity: lost >= MIN_WARNING_SECONDS ? "warning" : "info",
      title: `Client ${client} lost ${formatDuration(lost)} to a quota`,
      detail: joinSentences(
        `${servers.after("broker")} throttled it in ${formatCount(evidence.count, "response")} ` +
          `to ${apis}, for up to ${formatDuration(longest)} at a time.`,
        "A broker reads no further requests from a connection while it is throttled.",
      ),
      advice: ADVICE,
      ...evidence.read(),
      explains: lost >= MIN_WARNING_SECONDS ? [`client ${client}`] : [],
    }));
  }
}
