// A client does its work, but with far more connections or requests than that takes.
//
// Clients are identified by host and client ID without its digits, because libraries number their
// instances, as in `producer-1`.

import { formatCount, formatNumber } from "../../../capture/format.ts";
import { HANDSHAKE_APIS } from "../../traffic/connections.ts";
import type { Response } from "../../traffic/connections.ts";
import { type Connection, Evidence, type Request } from "../../traffic/evidence.ts";
import { conclude, findBrevity, type Result, Rule } from "../rule.ts";
import { formatDuration, joinSentences } from "../wording.ts";

const INSTANCE_NUMBER = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|\d+/g;
/** Any waste must go on for this long, and a connection that is used for less is short-lived. */
const MIN_SECONDS = 5;
const MIN_CONNECTIONS = 20;

/** By API, the wasteful rate in requests per second on one connection, and the finding's texts. */
const EXCESSES: Readonly<Record<string, readonly [rate: number, problem: string, advice: string]>> =
  {
    Produce: [
      100,
      "sent each record in its own request",
      "Raise linger.ms, and do not wait after each record.",
    ],
    Fetch: [
      30,
      "polled in a busy loop",
      "Raise fetch.max.wait.ms, and keep fetch.min.bytes above 0.",
    ],
    OffsetCommit: [5, "committed too often", "Commit once for each batch, or on a timer."],
    Metadata: [
      5,
      "flooded the cluster with Metadata requests",
      "Do not look up topics before each send.",
    ],
  };

class Usage {
  readonly activity = new Evidence();
  /** The successful requests by API name. For Fetch, only those that returned nothing. */
  readonly requests = new Map<string, Evidence>();
  /** The first requests of the connections that the client opened during the capture. */
  readonly openings = new Evidence();
  /** The number of connections that are open, its maximum, and how many were used for long. */
  open = 0;
  peak = 0;
  reused = 0;
  records = 0;
  fetchesWithRecords = 0;
}

export class InefficientClient extends Rule {
  readonly check = "efficiency";
  readonly #usages = this.createTable<string, Usage>();
  readonly #byConnection = new WeakMap<Connection, { usage: Usage; isReused?: boolean }>();

  onRequest(connection: Connection, request: Request): void {
    const { host, client, isMidstream, openedAt } = connection;
    // Skip the handshake, because a proxy that logs in for a client does so with its own client ID.
    if (HANDSHAKE_APIS.has(request.apiKey)) return;
    let entry = this.#byConnection.get(connection);
    if (entry === undefined) {
      const key = `${host} ${client.replace(INSTANCE_NUMBER, "")}`;
      const usage = this.#usages.getOrAdd(key, () => new Usage());
      usage.peak = Math.max(usage.peak, ++usage.open);
      if (!isMidstream) usage.openings.add(request);
      entry = { usage };
      this.#byConnection.set(connection, entry);
    }
    entry.usage.activity.add(request);
    if (entry.isReused || !request.isWork || request.time - openedAt < MIN_SECONDS) return;
    entry.isReused = true;
    entry.usage.reused++;
  }

  onResponse(connection: Connection, response: Response): void {
    const { request, errors, event } = response;
    const { usage } = this.#byConnection.get(connection) ?? {};
    if (!usage || !request || errors.length > 0 || connection.isFollower) return;
    const { apiName, batches, timeout = 0 } = request;
    // A Fetch that allows a long wait is not the client's fault if the broker responds at once, as
    // it does below `min.insync.replicas`.
    const mayWait = apiName === "Fetch" && timeout > 1 / EXCESSES["Fetch"]![0];
    const hasRecords = event.kind === "message" ? event.records?.length : apiName === "Fetch";
    if (hasRecords) usage.fetchesWithRecords++;
    else if (apiName in EXCESSES && !mayWait) {
      usage.requests.set(apiName, (usage.requests.get(apiName) ?? new Evidence()).add(response));
      for (const { records } of batches) usage.records += records;
    }
  }

  onClose(connection: Connection): void {
    const entry = this.#byConnection.get(connection);
    if (entry) entry.usage.open--;
  }

  read(): Result[] {
    return [...this.#usages.values()].flatMap<Result>((usage) => {
      const { activity: { clients, connections, duration, hosts }, openings, reused } = usage;
      const waste = findChurn(usage) ?? findExcess(usage);
      if (waste === undefined) {
        const doubt = openings.count - reused >= MIN_CONNECTIONS / 2 &&
          "it opened many connections";
        return [...connections].map(({ client }) =>
          conclude(`client ${client}`, findBrevity(duration), doubt)
        );
      }
      const [evidence, problem, count, advice] = waste;
      const work = usage.records > 0 ? `, for ${formatCount(usage.records, "record")}` : "";
      return {
        kind: "inefficient-client",
        severity: "warning",
        title: joinSentences(`${clients.after("client")} ${problem}`),
        detail: `In ${formatDuration(evidence.duration)}, it ${count}${work}.`,
        advice,
        evidence,
        symptomOf: ["brokers", "connections", `host ${hosts}`],
      };
    });
  }
}

type Waste = [evidence: Evidence, problem: string, count: string, advice: string];

function findChurn({ openings, reused, peak }: Usage): Waste | undefined {
  const { count, duration } = openings;
  // An application opens a few connections for bootstrapping for each one that it keeps using.
  const isLeak = Math.min(peak, count) - 3 * reused >= MIN_CONNECTIONS;
  const isChurn = count - Math.max(peak, 3 * reused) >= Math.max(MIN_CONNECTIONS, duration);
  return duration < MIN_SECONDS || !(isLeak || isChurn) ? undefined : [
    openings,
    isLeak
      ? "kept opening connections without closing them"
      : "kept opening and closing connections",
    `opened ${formatCount(count, "connection")}`,
    "Create one client and reuse it, and check that connections.max.idle.ms is not too low. Each " +
    "connection costs handshakes, and each producer an ID that the brokers remember.",
  ];
}

function findExcess({ requests, peak, records, fetchesWithRecords }: Usage): Waste | undefined {
  for (const [api, evidence] of requests) {
    const { count, duration } = evidence;
    const [maxRate, problem, advice] = EXCESSES[api]!;
    // Produce requests are useful if they batch records. Commits and empty fetches are useful if
    // they keep pace with the fetches that have records: some clients commit after each by default.
    const isUseful = api === "Produce"
      ? records >= 2 * count
      : api !== "Metadata" && count < 3 * fetchesWithRecords;
    // The rate is per connection, because instances often share a client ID. The evidence lists
    // only the first connections, so beyond those the peak count is used.
    const { size } = evidence.connections;
    const rate = count / duration / (size < MIN_CONNECTIONS ? size : Math.max(size, peak));
    if (isUseful || duration < MIN_SECONDS || rate < maxRate) continue;
    return [evidence, problem, `sent ${formatNumber(count)} ${api} requests`, advice];
  }
  return undefined;
}
