// Lists what the application, the driver and the broker can do in each state, including invalid
// inputs.

import type { RedirectDecision } from "kafka-wire";
import { ApiKey } from "kafka-wire/messages";
import type { ConnectionInput, ConnectionOptions, ConnectionReport } from "kafka-wire/client-parts";
import { concat } from "../../support/bytes.ts";
import { responseFrame } from "../../support/connection_harness.ts";
import { type Delivery, liveAttempts, type Observed } from "./observer.ts";
import {
  APPLICATION_API,
  APPLICATION_VERSION,
  type BrokerTraits,
  encodeReply,
  type Frame,
  INVALID_BYTES,
  listReplies,
  type Reply,
} from "./broker.ts";

export interface Move {
  readonly label: string;
  readonly input: ConnectionInput;
  /** Set for bytes that are a well-formed response or part of one. */
  readonly delivery?: Delivery;
  /** The move that a healthy driver and broker would make in this state. */
  readonly friendly?: boolean;
  /** The move must have no effect, so it is only tried at one time. */
  readonly timeless?: boolean;
}

/** Which moves are available in a configuration. */
export interface Traits extends BrokerTraits {
  /** The possible DNS results. */
  readonly addresses: readonly (readonly string[])[];
  /** The possible decisions of an asynchronous redirector. */
  readonly decisions: readonly (RedirectDecision | null)[];
  /** The offsets at which a response may be split. */
  readonly splits: readonly number[];
  readonly invalidBytes: readonly (keyof typeof INVALID_BYTES)[];
  /** Whether requests that expect no response are sent. */
  readonly acksZero: boolean;
  /** Whether the broker may respond to those requests, as some other servers do. */
  readonly respondsToAcksZero: boolean;
  /** The delay of `postponeTimeouts`, or 0 to leave that command out. */
  readonly graceMs: number;
  /** Whether ApiVersions may get anything but a good response. */
  readonly versionFaults: boolean;
  /** Request timeouts to try besides the default. */
  readonly timeouts: readonly number[];
  /** Whether two responses may arrive in one chunk. */
  readonly coalesce: boolean;
  /** Whether the broker may respond with REBOOTSTRAP_REQUIRED. */
  readonly wrongCluster: boolean;
}

export class Environment {
  readonly #options: ConnectionOptions;
  readonly #traits: Traits;

  constructor(options: ConnectionOptions, traits: Traits) {
    this.#options = options;
    this.#traits = traits;
  }

  moves(seen: Observed, nowMs: number): Move[] {
    const live = liveAttempts(seen);
    return [
      { label: "tick", input: { type: "tick" } },
      ...this.#commands(seen),
      ...this.#postponements(seen, nowMs),
      ...live.flatMap((attempt) => this.#reports(seen, attempt)),
      ...this.#stale(seen, live),
    ];
  }

  #commands(seen: Observed): Move[] {
    const { host } = seen;
    const other = otherHost(host);
    return [
      { label: "connect", input: { type: "connect" } },
      {
        label: "connect asap",
        input: { type: "connect", asap: true },
        friendly: seen.state === "idle",
      },
      ...this.#sends(seen),
      { label: "probe", input: { type: "probe" } },
      { label: "drain", input: { type: "drain" } },
      { label: "drain in 1", input: { type: "drain", timeoutMs: 1 } },
      { label: "close", input: { type: "close" } },
      { label: "reset", input: { type: "reset", reason: "test" } },
      { label: "fail", input: { type: "fail", id: 1, detail: "test" } },
      ...this.#throttles(seen),
      { label: "retarget", input: { type: "retarget", host: other, port: 9092 } },
      { label: "retarget rack", input: { type: "retarget", host, port: 9092, rack: "r" } },
    ];
  }

  #sends(seen: Observed): Move[] {
    const used = seen.requests.map(({ id }) => id);
    const id = [1, 2, 3].find((id) => !used.includes(id))!;
    const moves = [
      send("send", id),
      send("send unknown version", id, { apiVersion: APPLICATION_VERSION + 1 }),
      ...this.#traits.timeouts.map((timeoutMs) => send(`send in ${timeoutMs}`, id, { timeoutMs })),
    ];
    if (this.#traits.acksZero) moves.push(send("send acks=0", id, { expectResponse: false }));
    if (used.length > 0) moves.push(send("send a duplicate ID", used[0]!));
    return moves;
  }

  /** Allows one grace period at a time, because a chain of them would never end. */
  #postponements({ graceUntilMs, state }: Observed, nowMs: number): Move[] {
    const { graceMs: delayMs } = this.#traits;
    if (delayMs === 0 && state !== "closed" || nowMs < graceUntilMs) return [];
    return [{ label: "postpone", input: { type: "postponeTimeouts", delayMs } }];
  }

  /** Allows one throttle per request, probe or attempt, which keeps the number of states finite. */
  #throttles({ requests, probe, throttledInSetup, state }: Observed): Move[] {
    const { throttleMs } = this.#traits;
    if (throttleMs === 0 && state !== "closed") return [];
    if (throttledInSetup || probe?.extended || requests.some(({ extended }) => extended)) return [];
    return [{ label: "throttle", input: { type: "throttle", throttleMs } }];
  }

  /** Returns every report about the current attempt, including those that are invalid in this state. */
  #reports(seen: Observed, attempt: number): Move[] {
    const { state, round } = seen;
    const byteMoves = this.#bytes(seen, attempt);
    const reports: ConnectionReport[] = [
      ...this.#decisions(attempt),
      ...this.#traits.addresses.map((addresses) =>
        ({ type: "resolved", attempt, addresses }) as const
      ),
      ...STATELESS_REPORTS.map((report) => ({ ...report, attempt }) as ConnectionReport),
      ...[0, 1].map((ago): ConnectionReport => ({
        type: "flushed",
        attempt,
        writeSeq: seen.writeSeq - 1 - ago,
      })),
      { type: "flushed", attempt, writeSeq: seen.writeSeq },
      ...this.#tokens(attempt, round ?? 0),
      { type: "saslToken", attempt, round: (round ?? 0) + 1, token: Uint8Array.of(1) },
      { type: "saslFailed", attempt, round: round ?? 0, message: "test" },
    ];
    if (round !== null) {
      reports.push({ type: "saslFailed", attempt, round, message: "test", retriable: true });
    }
    if (byteMoves.length === 0) {
      reports.push({ type: "received", attempt, bytes: Uint8Array.of(0) });
    }
    const wanted = FRIENDLY[state];
    const first = reports.find((report) => wanted?.(report, this.#options, round));
    return [
      ...reports.map((input) => ({
        label: describeReport(input),
        input,
        friendly: input === first,
      })),
      ...byteMoves,
    ];
  }

  /** The mechanism finishes by its second round. */
  #tokens(attempt: number, round: number): ConnectionReport[] {
    const done = { type: "saslToken", attempt, round, token: NOTHING, done: true } as const;
    if (round > 0) return [done];
    return [{ type: "saslToken", attempt, round, token: Uint8Array.of(1) }, done];
  }

  #decisions(attempt: number): ConnectionReport[] {
    const { decisions } = this.#traits;
    const choices = decisions.length > 0 ? decisions : [null];
    return choices.map((decision) => ({ type: "redirected", attempt, decision }));
  }

  /** Returns every kind of report about an earlier attempt. */
  #stale(seen: Observed, live: readonly number[]): Move[] {
    const attempt = live.length > 0 ? Math.min(...live) - 1 : seen.attempt;
    const bytes = Uint8Array.of(0, 0);
    const reports: ConnectionReport[] = [
      { type: "redirected", attempt, decision: null },
      { type: "resolved", attempt, addresses: ["10.0.0.9"] },
      ...STATELESS_REPORTS.map((report) => ({ ...report, attempt }) as ConnectionReport),
      { type: "flushed", attempt, writeSeq: Math.max(seen.writeSeq - 1, 0) },
      { type: "saslToken", attempt, round: 0, token: bytes },
      { type: "saslFailed", attempt, round: 0, message: "test" },
      { type: "received", attempt, bytes },
    ];
    return reports.map((input) => ({
      label: `stale ${describeReport(input)}`,
      input,
      timeless: input.type !== "opened",
    }));
  }

  #bytes(seen: Observed, attempt: number): Move[] {
    if (!seen.transports.some(({ open }) => open)) return [];
    const received = (label: string, bytes: Uint8Array, more: Partial<Move> = {}): Move => ({
      label,
      input: { type: "received", attempt, bytes },
      ...more,
    });
    if (seen.restBytes) {
      const { rest: _, ...delivery } = seen.rest!;
      return [received("the rest", seen.restBytes, {
        delivery: { ...delivery, responses: 1 },
        friendly: true,
      })];
    }
    const moves = this.#invalidBytes().map(([label, bytes]) => received(label, bytes));
    if (seen.oneWayId !== null) {
      const delivery = { responses: 0, isOneWay: true };
      moves.push(received("a reply to acks=0", responseFrame(seen.oneWayId), { delivery }));
    }
    const [head, next] = seen.awaitingResponse;
    if (!head) return [...moves, received("unsolicited", INVALID_BYTES["unsolicited"]!)];
    moves.push(...this.#replies(head).map((reply) => this.#reply(received, head, reply)));
    const good = encodeReply(head, "good", this.#traits);
    for (const split of this.#traits.splits) {
      const delivery = { responses: 0, rest: good.subarray(split) };
      moves.push(received(`${split} bytes of a reply`, good.subarray(0, split), { delivery }));
    }
    if (next) moves.push(received("the second reply", encodeReply(next, "good", this.#traits)));
    if (next && this.#traits.coalesce) {
      const both = concat(good, encodeReply(next, "good", this.#traits));
      moves.push(received("two replies", both, { delivery: { responses: 2 } }));
    }
    return moves;
  }

  #invalidBytes(): (readonly [string, Uint8Array])[] {
    return this.#traits.invalidBytes.map((name) => [name, INVALID_BYTES[name]!] as const);
  }

  #replies(head: Frame): readonly Reply[] {
    const { wrongCluster, throttleMs, versionFaults } = this.#traits;
    const replies = listReplies(head).filter((reply) => reply !== "throttling" || throttleMs > 0);
    if (head.apiKey === ApiKey.ApiVersions) {
      if (!versionFaults) return ["good"];
      return wrongCluster ? [...replies, "wrongCluster"] : replies;
    }
    const isOAuth = this.#options.sasl?.mechanism === "OAUTHBEARER";
    return isOAuth && head.apiKey === ApiKey.SaslAuthenticate ? [...replies, "challenge"] : replies;
  }

  #reply(
    received: (label: string, bytes: Uint8Array, more: Partial<Move>) => Move,
    head: Frame,
    reply: Reply,
  ): Move {
    const throttleMs = reply === "throttling" ? this.#traits.throttleMs : 0;
    return received(`${reply} reply`, encodeReply(head, reply, this.#traits), {
      delivery: { responses: 1, throttleMs },
      friendly: reply === "good",
    });
  }
}

/** Alternates between two hosts that end in 1 and 2. */
function otherHost(host: string): string {
  return host.endsWith("1") ? `${host.slice(0, -1)}2` : `${host.slice(0, -1)}1`;
}

function send(label: string, id: number, more: object = {}): Move {
  return {
    label,
    input: {
      type: "send",
      id,
      apiKey: APPLICATION_API,
      apiVersion: APPLICATION_VERSION,
      flexible: false,
      body: new Uint8Array(0),
      ...more,
    },
  };
}

type WithoutAttempt<R> = R extends unknown ? Omit<R, "attempt"> : never;

const STATELESS_REPORTS: readonly WithoutAttempt<ConnectionReport>[] = [
  { type: "redirectFailed", message: "test" },
  { type: "resolveFailed", code: "ENOTFOUND" },
  { type: "opened", remote: "10.0.0.1:9092" },
  { type: "opened", remote: "10.0.0.1:9092", secured: true },
  { type: "openFailed", code: "ECONNREFUSED" },
  { type: "openFailed", code: "ECONNRESET" },
  { type: "unsupported", code: "NO_TLS", message: "test" },
  { type: "secured" },
  { type: "secureFailed", code: "BAD" },
  { type: "secureFailed", code: "BAD", authentication: true },
  { type: "halfClosed" },
  { type: "peerClosed" },
  { type: "peerClosed", code: "ECONNRESET" },
];

const NOTHING = new Uint8Array(0);

type Wanted = (
  report: ConnectionReport,
  options: ConnectionOptions,
  round: number | null,
) => boolean;

/** Recognizes the report that a healthy driver sends in each state. */
const FRIENDLY: { readonly [state: string]: Wanted } = {
  redirecting: ({ type }) => type === "redirected",
  resolving: ({ type }) => type === "resolved",
  tcp: (report, { transport }) =>
    report.type === "opened" && (report.secured ?? false) === (transport?.tls === "with-open"),
  tls: ({ type }) => type === "secured",
  sasl: (report, _, round) => round !== null && report.type === "saslToken",
};

function describeReport(report: ConnectionReport): string {
  const { type, attempt: _, ...more } = report;
  const words = Object.values(more).map((value) =>
    value instanceof Uint8Array ? `${value.length} bytes` : JSON.stringify(value)
  );
  return [type, ...words].join(" ");
}
