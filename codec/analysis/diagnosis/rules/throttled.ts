// A broker that enforces a quota reports the delay in `throttleTimeMs` (KIP-219).

import { getThrottleTimeMs } from "../../event_fields.ts";
import { formatCount } from "../../text/strings.ts";
import { Evidence, Names, Table } from "../evidence.ts";
import type { Observations, Rule } from "../rule.ts";
import type { Connection, Response } from "../traffic.ts";
import type { Finding } from "../types.ts";
import { formatDuration, joinSentences } from "../wording.ts";

/** A client that loses fewer seconds than this has only touched its quota. */
const MIN_WARNING_SECONDS = 0.5;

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

  constructor({ budget }: Observations) {
    this.#clients = new Table(budget);
  }

  onResponse({ client, server }: Connection, response: Response): void {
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

  read(): Finding[] {
    return [...this.#clients].map(([client, { evidence, apis, servers, lost, longest }]) => ({
      kind: "throttled",
      severity: lost >= MIN_WARNING_SECONDS ? "warning" : "info",
      title: `Client ${client} lost ${formatDuration(lost)} to a quota`,
      detail: joinSentences(
        `${servers.after("broker")} throttled it in ${formatCount(evidence.count, "response")} ` +
          `to ${apis}, for up to ${formatDuration(longest)} at a time.`,
        "A broker reads no further requests from a connection while it is throttled.",
      ),
      advice: "List the quotas of this client and its user with kafka-configs.sh --describe " +
        "--entity-type clients (or users). Raise the quota, or reduce the client's traffic.",
      ...evidence.read(),
    }));
  }
}
