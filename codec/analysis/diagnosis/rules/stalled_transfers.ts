// The path or a client holds up a connection for seconds. `UnresponsiveBroker` has the third case.

import { findSilences } from "../../traffic/connections.ts";
import { Evidence } from "../../traffic/evidence.ts";
import type { Holdup } from "../../traffic/holdups.ts";
import { concludeOrDoubt, listClients, MIN_STALL_SECONDS, type Result, Rule } from "../rule.ts";
import { formatDuration, joinSentences } from "../wording.ts";

/** A healthy consumer may leave a response unread for a while, as it handles earlier records. */
const MIN_UNREAD_SECONDS = 10;

const OBSERVATIONS: { readonly [cause in Holdup["cause"]]?: string } = {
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
    const key = by === "path" ? connection.host : connection.clientKey;
    const stalls = this.#stalls.getOrAdd(
      key,
      () => ({ evidence: new Evidence(), longest: holdup }),
    );
    stalls.evidence.add({ id: request?.id ?? id, time: start, connection }).add({ id, time: end });
    if (end - start > stalls.longest.end - stalls.longest.start) stalls.longest = holdup;
  }

  read(): Result[] {
    return [...this.#stalls.values()]
      .filter(({ longest }) => this.traffic.connections.mayBeBroker(longest.connection.server))
      .map(({ evidence, longest }) => this.#describe(evidence, longest));
  }

  #describe(evidence: Evidence, holdup: Holdup): Result {
    const { by, cause, direction, start, end, isOngoing, connection } = holdup;
    const { server, host, client } = connection;
    if (end - start < MIN_STALL_SECONDS) {
      return concludeOrDoubt(`host ${host}`, "the capture ends before a lost packet has arrived");
    }
    const { cluster } = this.traffic;
    const [broker, duration] = [cluster.describe(server), formatDuration(end - start)];
    const { size } = evidence.connections;
    const detail = joinSentences(
      OBSERVATIONS[cause],
      isOngoing && "The connection was not seen to recover.",
      size > 1 && `Several connections to ${evidence.servers.after("broker")} stalled.`,
    );
    if (by === "client") {
      const isBrief = end - start < MIN_UNREAD_SECONDS;
      const problem = cause === "unsent" ? "finish a request to" : "read the responses of";
      return {
        kind: "inefficient-client",
        severity: isBrief ? "info" : "warning",
        title: `Client ${client} did not ${problem} ${broker} for ${duration}`,
        detail,
        advice: "Look on the client for a handler that blocks, a long garbage collection or a " +
          "paused process. If it connects through a proxy, check that too.",
        evidence,
        contradicts: { efficiency: listClients(evidence), progress: listClients(evidence) },
        explains: isBrief ? [] : ["connections"],
      };
    }
    const isRequest = direction === "request";
    const [from, to] = isRequest ? [host, broker] : [broker, host];
    const problem = cause === "unacknowledged"
      ? "were not acknowledged"
      : cause === "missing"
      ? "did not arrive"
      : "stopped in the middle of a message";
    // If nothing else came from the broker either, its host may be down for everyone.
    const mayBeDown = cause === "unacknowledged" && isRequest &&
      findSilences(server, start + 1, end - 1).length === 1;
    const brokers = mayBeDown ? [cluster.name(server)] : [];
    return {
      kind: "packet-loss",
      severity: mayBeDown && size > 1 ? "error" : "warning",
      title: `Packets from ${from} to ${to} ${problem} for ${duration}`,
      detail: `This held up the ${direction}s of ${evidence.clients.after("client")}. ${detail}`,
      advice: "Check the network path, and that both hosts were running. If small packets get " +
        "through, suspect a tunnel or VPN that drops full-size packets, and lower the MTU or " +
        "clamp the MSS.",
      evidence,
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
