// The path or a client holds up a connection for seconds. `UnresponsiveBroker` has the third case.

import { isLongPoll } from "../../event_fields.ts";
import { findSilences } from "../../traffic/connections.ts";
import { Evidence } from "../../traffic/evidence.ts";
import { type Holdup, MIN_STALL_SECONDS } from "../../traffic/holdups.ts";
import { concludeOrDoubt, listClients, type Report, type Result, Rule } from "../rule.ts";
import { formatDuration, joinSentences } from "../wording.ts";

/** A client that holds up a connection for less than this gets only an `info`. */
const MIN_CLIENT_WARNING_SECONDS = 10;

type TextsByCause = { readonly [cause in Holdup["cause"]]?: string };

const PATH_PROBLEMS: TextsByCause = {
  unacknowledged: "were not acknowledged",
  missing: "did not arrive",
  unsent: "stopped in the middle of a message",
};

const OBSERVATIONS: TextsByCause = {
  "unacknowledged": "TCP sent the same bytes again and again, and got no acknowledgement.",
  "missing": "Later packets arrived, but the bytes before them did not.",
  "window-closed": "Its TCP window was closed, so the broker could send nothing more.",
  "unsent": "All that arrived was acknowledged. The rest was dropped or never sent, which a " +
    "capture on the sender's host would show.",
};

export class StalledTransfers extends Rule {
  readonly check = "packet loss";
  readonly #stalls = this.createTable<string, { evidence: Evidence; longest: Holdup }>();

  onHoldup(holdup: Holdup): void {
    const { by, id, cause, connection, start, end, request, isOngoing } = holdup;
    // A file ends with its last packet, which may be the one that shows a hole.
    const isCutOff = cause === "missing" && isOngoing && !connection.closedBy;
    if (by === "broker" || end - start < MIN_STALL_SECONDS && !isCutOff) return;
    if (!this.traffic.connections.mayBeBroker(connection.server)) return;
    const key = by === "path" ? connection.host : connection.clientKey;
    const stalls = this.#stalls.getOrAdd(
      key,
      () => ({ evidence: new Evidence(), longest: holdup }),
    );
    stalls.evidence.add({ id: request?.id ?? id, time: start, connection }).add({ id, time: end });
    if (end - start > stalls.longest.end - stalls.longest.start) stalls.longest = holdup;
  }

  read(): Result[] {
    return [...this.#stalls.values()].map(({ evidence, longest }) => {
      const { by, start, end, connection: { host } } = longest;
      if (end - start < MIN_STALL_SECONDS) {
        return concludeOrDoubt(`host ${host}`, "the capture ends before a lost packet has arrived");
      }
      return by === "client"
        ? this.#describeClient(evidence, longest)
        : this.#describePath(evidence, longest);
    });
  }

  #describeClient(evidence: Evidence, holdup: Holdup): Report {
    const { cause, start, end, isOngoing, request, connection } = holdup;
    // Some consumers read only when they are polled, and leave the next response in the socket until
    // they have handled the previous one. Without readable responses, any client may be one.
    const mayBeBusy = cause === "window-closed" &&
      (request ? isLongPoll(request) : connection.responses === 0);
    const isHarmless = end - start < MIN_CLIENT_WARNING_SECONDS || mayBeBusy && !isOngoing;
    const problem = cause === "unsent" ? "finish a request to" : "read the responses of";
    const broker = this.traffic.cluster.describe(connection.server);
    const duration = formatDuration(end - start);
    return {
      kind: "inefficient-client",
      severity: isHarmless ? "info" : "warning",
      title: `Client ${connection.client} did not ${problem} ${broker} for ${duration}`,
      detail: describeStalls(evidence, holdup),
      advice: joinSentences(
        mayBeBusy && "This is normal for a consumer that takes so long to handle its records.",
        `${mayBeBusy ? "Otherwise, look" : "Look"} on the client for a handler that blocks, a ` +
          "long garbage collection or a paused process. If it connects through a proxy, check " +
          "that too.",
      ),
      evidence,
      refutableBy: cause === "unsent" ? "any" : [],
      contradicts: { efficiency: listClients(evidence), progress: listClients(evidence) },
      explains: isHarmless ? [] : ["connections"],
    };
  }

  #describePath(evidence: Evidence, holdup: Holdup): Report {
    const { cause, direction, start, end, connection: { server, host } } = holdup;
    const { cluster } = this.traffic;
    const isRequest = direction === "request";
    const broker = cluster.describe(server);
    const [from, to] = isRequest ? [host, broker] : [broker, host];
    // If nothing else came from the broker either, its host may be down for everyone.
    const mayBeDown = cause === "unacknowledged" && isRequest &&
      findSilences(server, start + 1, end - 1).length === 1;
    const brokers = mayBeDown ? [cluster.name(server)] : [];
    return {
      kind: "packet-loss",
      severity: mayBeDown && evidence.connections.size > 1 ? "error" : "warning",
      title: `Packets from ${from} to ${to} ${PATH_PROBLEMS[cause]} for ` +
        formatDuration(end - start),
      detail: `This held up the ${direction}s of ${evidence.clients.after("client")}. ` +
        describeStalls(evidence, holdup),
      advice: joinSentences(
        "Check the network path, and that both hosts were running. If small packets get " +
          "through, suspect a tunnel or VPN that drops full-size packets, and lower the MTU or " +
          "clamp the MSS.",
        cause === "unsent" &&
          "If this capture is from the sender's host, look there instead for a stalled disk or a " +
            "paused process.",
      ),
      evidence,
      refutableBy: cause === "unsent" ? "any" : [],
      contradicts: {
        "packet loss": [`host ${host}`],
        availability: brokers,
        responsiveness: brokers,
      },
      explains: ["connections", `host ${host}`, mayBeDown ? "brokers" : `path ${server.name}`],
      symptomOf: ["brokers", `host ${host}`],
    };
  }
}

function describeStalls({ connections, servers }: Evidence, longest: Holdup): string {
  return joinSentences(
    OBSERVATIONS[longest.cause],
    longest.isOngoing && "The connection was not seen to recover.",
    connections.size > 1 && `Several connections to ${servers.after("broker")} stalled.`,
  );
}
