// A broker that enforces a quota reports the delay in `throttleTimeMs` (KIP-219). A Produce
// request with `acks=0` has no response, so nothing reports it there.

import { formatCount } from "../../../capture/format.ts";
import { toArgument } from "../../../platform/shell.ts";
import { getThrottleTimeMs } from "../../event_fields.ts";
import type { Response } from "../../traffic/connections.ts";
import { type Connection, Evidence, Names } from "../../traffic/evidence.ts";
import { formatClientCommand } from "../advice.ts";
import { conclude, findBrevity, findSilence, type Report, type Result, Rule } from "../rule.ts";
import { formatDuration, joinSentences } from "../wording.ts";

/** Throttling that costs a client fewer seconds than this in total is not a warning. */
const MIN_WARNING_SECONDS = 0.5;

class Throttling {
  readonly evidence = new Evidence();
  readonly apis = new Names();
  /** The seconds during which at least one of the client's connections was throttled. */
  lost = 0;
  longest = 0;
  until = 0;
}

export class Throttled extends Rule {
  readonly check = "quotas";
  readonly #clients = this.createTable<string, Throttling>();

  onResponse({ client }: Connection, response: Response): void {
    const delay = response.body ? getThrottleTimeMs(response.event) / 1_000 : 0;
    if (delay === 0) return;
    const state = this.#clients.getOrAdd(client, () => new Throttling());
    state.evidence.add(response);
    state.apis.add(response.event.apiName ?? "unknown");
    state.longest = Math.max(state.longest, delay);
    // Without timestamps, every delay starts at 0 and they can only be added up.
    const until = (response.event.time ? response.time : state.until) + delay;
    state.lost += Math.max(0, Math.min(delay, until - state.until));
    state.until = Math.max(state.until, until);
  }

  read(): Result[] {
    const others = [...this.context.clients].filter(([client]) => !this.#clients.has(client));
    return [
      ...[...this.#clients].map(([client, state]) => describe(client, state)),
      ...others.map(([client, requests]) =>
        conclude(`client ${client}`, findSilence(requests), findBrevity(requests.duration))
      ),
    ];
  }
}

function describe(client: string, { evidence, apis, lost, longest }: Throttling): Report {
  const [connection] = evidence.connections;
  const property = connection?.clientId && toArgument`client.id=${connection.clientId}`;
  return {
    kind: "throttled",
    severity: lost >= MIN_WARNING_SECONDS ? "warning" : "info",
    title: `Client ${client} lost ${formatDuration(lost)} to a quota`,
    detail: joinSentences(
      `${evidence.servers.after("broker")} throttled it in ${
        formatCount(evidence.count, "response")
      } ` +
        `to ${apis}, for up to ${formatDuration(longest)} at a time.`,
      "A broker reads no further requests from a connection while it is throttled.",
    ),
    advice: "List the quotas of this client and its user with kafka-wire check. Raise the " +
      "quota with kafka-configs.sh, or reduce the client's traffic.",
    command: formatClientCommand("check", connection, { "command-property": property || false }),
    evidence,
    refutableBy: [],
    explains: lost >= MIN_WARNING_SECONDS ? ["connections"] : [],
  };
}
