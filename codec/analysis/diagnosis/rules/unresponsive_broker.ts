// A broker is unresponsive if it sends nothing on any connection while a response is due.
//
// A broker handles one request per connection at a time, so only the oldest pending request can be
// overdue, and only after its own timeout, such as the `maxWaitMs` of a Fetch. A wait is recorded
// when the response arrives or the connection ends. By then the decoder has reported any lost
// packets, and a wait that they could explain is discarded.

import { ApiKey } from "../../../protocol/catalog/constants.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import { getThrottleTimeMs, isLongPoll } from "../../event_fields.ts";
import { findSilences, hasReliableTime, IMMEDIATE_APIS } from "../../traffic/connections.ts";
import type { Closure, Response } from "../../traffic/connections.ts";
import {
  type Connection,
  Evidence,
  mergeEvidence,
  type Moment,
  Names,
  type Request,
  type Server,
} from "../../traffic/evidence.ts";
import { conclude, concludeOrDoubt, findBrevity, type Report, type Result, Rule } from "../rule.ts";
import { formatDuration, joinSentences } from "../wording.ts";

/** The shortest silence that is reported. Shorter ones are common on a loaded machine. */
const MIN_SILENT_SECONDS = 3;
/** Shorter waits do not count, for example those of a client that is shutting down. */
const MIN_WAIT_SECONDS = 0.9;
/** The default of `offsets.commit.timeout.ms`, for which a coordinator waits for its replicas. */
const COORDINATOR_WRITE_SECONDS = 5;
const MAX_WAITS = 10_000;

/** The time for which a request was overdue during one silence of its server. */
interface Wait {
  readonly request: Request;
  /** The response before the silence. */
  readonly after: Moment | undefined;
  readonly evidence: Evidence;
}

export class UnresponsiveBroker extends Rule {
  readonly check = "responsiveness";
  /** The waits that have ended. */
  readonly #waits: Wait[] = [];

  onResponse(_connection: Connection, response: Response): void {
    const { request, event, readyAt } = response;
    // Skip throttled responses, because before KIP-219 a broker delayed the response itself.
    if (!request || getThrottleTimeMs(event) > 0 || !hasReliableTime(response)) return;
    this.#keep(listWaits(request, readyAt, response));
  }

  onClose(connection: Connection, closure: Closure): void {
    this.#keep(listPendingWaits(connection, closure));
  }

  read(now: number): Result[] {
    const { connections, cluster } = this.traffic;
    const open = connections.listOpen().flatMap((one) =>
      listPendingWaits(one, { id: 0, time: now })
    );
    const waits = groupBy([...this.#waits, ...open], ({ request }) => request.connection.server);
    return connections.listBrokers().map((server) => {
      const own = server.isOneWay ? [] : waits.get(server) ?? [];
      const [longest] = [...groupBy(own, ({ after }) => after).values()]
        .sort((a, b) => mergeEvidence(b).duration - mergeEvidence(a).duration);
      if (longest && mergeEvidence(longest).duration >= MIN_SILENT_SECONDS) {
        return this.#describe(server, longest);
      }
      const isOverdue = own.some(({ after }) => after === server.lastResponse);
      if (isOverdue) {
        return concludeOrDoubt(cluster.name(server), "a response was overdue at the end");
      }
      const doubt = server.failures.refused > 0 && "it refused connections";
      return conclude(cluster.name(server), doubt, findBrevity(server.respondedFor));
    });
  }

  #keep(waits: readonly Wait[]): void {
    if (this.#waits.length < MAX_WAITS) this.#waits.push(...waits);
    else this.traffic.budget.noteOmission();
  }

  #describe(server: Server, waits: readonly Wait[]): Report {
    const evidence = mergeEvidence(waits);
    const apis = new Names(waits.map(({ request }) => request.apiName));
    // These requests depend on this broker alone. Others may have waited for replicas elsewhere.
    const isLocal = waits.some(({ request }) =>
      IMMEDIATE_APIS.has(request.apiKey) || isLongPoll(request) || request.acks === 1
    );
    const problem = isLocal ? "did not respond" : "delayed writes";
    const broker = this.traffic.cluster.describe(server);
    const subjects = [this.traffic.cluster.name(server)];
    return {
      kind: "unresponsive-broker",
      severity: isLocal && waits.length > 1 ? "error" : "warning",
      title: joinSentences(`${broker} ${problem} for ${formatDuration(evidence.duration)}`),
      detail: joinSentences(
        `It sent no response on any connection, while ${evidence.clients.after("client")} ` +
          `waited for ${apis}.`,
        !isLocal && "It may have been waiting for replicas on other brokers.",
        waits.length === 1 && "Only one request shows this.",
        waits[0]!.after === server.lastResponse && "It had not responded when the capture ended.",
      ),
      advice: `Look on the broker${isLocal ? "" : " and its followers"} for a long garbage ` +
        "collection, a stalled disk, or a paused process or virtual machine. If there was none, " +
        "check the network path for dropped packets.",
      evidence,
      contradicts: { latency: subjects, availability: isLocal ? subjects : [] },
      explains: isLocal ? ["brokers"] : [],
      symptomOf: [
        `silence ${server.name}`,
        ...isLocal ? [] : ["brokers", "replication", `path ${server.name}`] as const,
      ],
    };
  }
}

function listPendingWaits(connection: Connection, end: Moment & Partial<Closure>): Wait[] {
  const { pending: [oldest], responses, requests, isMidstream, server, readyAt } = connection;
  // Without any response, only an opening ApiVersions request counts. Several unanswered requests
  // suggest that the capture has only one direction.
  const isOpening = !isMidstream && requests === 1 && oldest?.apiKey === ApiKey.ApiVersions;
  const waits = oldest && (responses > 0 || isOpening) ? listWaits(oldest, readyAt, end) : [];
  // If neither side was seen to close the connection, the capture may lack its last packets. Only
  // the time since the server's last response on any connection counts then.
  return waits.filter(({ after }) => end.closedBy || after === server.lastResponse);
}

function listWaits(request: Request, readyAt: number, end: Moment): Wait[] {
  const { server, unacknowledged } = request.connection;
  const due = Math.max(request.time, readyAt) + getAllowance(request);
  // With acks=0, the broker may throttle the connection without any response that shows it.
  if (unacknowledged || !(end.time - due >= MIN_WAIT_SECONDS)) return [];
  return findSilences(server, due, end.time).map(({ after, until }) => {
    const from = { ...request, time: Math.max(due, after?.time ?? 0) };
    const to = { id: end.id || request.id, time: Math.min(end.time, until?.time ?? Infinity) };
    return { request, after, evidence: new Evidence([from, to]) };
  }).filter(({ evidence }) => evidence.duration >= MIN_WAIT_SECONDS);
}

/** Returns the seconds for which a healthy broker may hold a request. */
function getAllowance(request: Request): number {
  const { apiKey, timeout } = request;
  if (apiKey === ApiKey.Produce || IMMEDIATE_APIS.has(apiKey)) return 0;
  if (isLongPoll(request)) return timeout ?? Infinity;
  return Math.max(timeout ?? 0, COORDINATOR_WRITE_SECONDS);
}
