// Lists what the other rules could not examine, so that an unreadable capture does not look healthy.
// These are properties of the capture, and never a fault of a client or broker.

import { findDefects } from "../../../capture/defects.ts";
import type { CaptureEvent, MessageEvent } from "../../../capture/event.ts";
import { formatCount } from "../../../capture/format.ts";
import { ApiKey } from "../../../protocol/catalog/constants.ts";
import { toArgument } from "../../../protocol/shell.ts";
import { increment } from "../../summary/counting.ts";
import type { Closure } from "../../traffic/connections.ts";
import { type Connection, Evidence } from "../../traffic/evidence.ts";
import { type Holdup, MIN_STALL_SECONDS } from "../../traffic/holdups.ts";
import { formatDecodeCommand } from "../advice.ts";
import { type Result, Rule } from "../rule.ts";
import { joinSentences } from "../wording.ts";

/** A connection with fewer frames may just have been cut off by the start or end of the capture. */
const MIN_ONE_WAY_FRAMES = 3;
/** TLS connections that ended for these reasons carried no application data. */
const EMPTY_TLS_REASONS = ["no-server-hello", "other-protocol", "handshake-failed", "no-data"];
const BUFFER = "Give tcpdump a larger buffer (-B) or a narrower filter.";
const BOTH_DIRECTIONS =
  "Capture both directions. On a host with containers, NAT can give them different addresses, so " +
  "capture in the network namespace of the client's or the broker's container.";
const LIST = "This command lists what is affected.";

/** For each flaw, what is counted, what happened to it, and the advice. */
const FLAWS = {
  "tls": ["TLS connection", "could not be decrypted", "Pass a key log with --keylog."],
  "one-way": ["connection", "had messages in only one direction", BOTH_DIRECTIONS],
  "snaplen": [
    "place",
    "lacked data because of the snap length",
    "Capture whole packets (tcpdump -s 0). Cut packets can hide a problem.",
  ],
  "lost-segment": ["place", "lacked data because packets were not captured", BUFFER],
  "encrypted": ["place", "lacked data because it could not be decrypted", LIST],
  "discarded": ["place", "lacked data because of a memory limit", LIST],
  "bad-length": ["place", "had a frame size that is negative or above the limit", LIST],
  "dropped": ["packet", "got dropped by the capture tool", BUFFER],
  "unreadable": ["packet", "could not be read", LIST],
  "undecodable": ["message", "could not be decoded", LIST],
  "unread": [
    "message",
    "had record batches that were not read",
    "Unless an export has masked them, raise --limit messageRecords.",
  ],
  "damaged": ["file", "had truncated or corrupt data", LIST],
  "untimed": [
    "message",
    "had no timestamp, so delays cannot be seen",
    "Use a pcap or pcapng file.",
  ],
} as const;

type Flaw = keyof typeof FLAWS;

export class IncompleteCapture extends Rule {
  readonly check = undefined;
  readonly #evidence = new Evidence();
  readonly #counts = new Map<Flaw, number>();
  readonly #losses = new Evidence();
  /** The connections whose latest hole is counted as `lost-segment`. */
  readonly #holes = new WeakSet<Connection>();
  #tlsAdvice: string | undefined;

  onEvent(event: CaptureEvent, time: number, connection: Connection | undefined): void {
    if (event.kind === "connection" && event.state === "tls") {
      // The event is repeated if the TLS keys arrive late, so undo the count of the earlier one.
      if (isEncrypted(connection?.tls)) increment(this.#counts, "tls", -1);
      this.#tlsAdvice ??= event.advice;
    }
    const flaw = findFlaw(event, connection);
    if (flaw === undefined) return;
    increment(this.#counts, flaw);
    this.#evidence.add({ id: event.id, time });
    if (flaw !== "lost-segment" || !connection) return;
    this.#losses.add({ id: event.id, time, connection });
    this.#holes.add(connection);
  }

  /** Bytes that their receiver lacks too are no flaw of the capture. */
  onHoldup({ cause, connection, start, end, isOngoing }: Holdup): void {
    const isReported = cause === "missing" && (isOngoing || end - start >= MIN_STALL_SECONDS);
    if (isReported && this.#holes.delete(connection)) increment(this.#counts, "lost-segment", -1);
  }

  onClose(connection: Connection, { closedBy }: Closure): void {
    if (closedBy !== "server" && isOneWay(connection)) increment(this.#counts, "one-way");
  }

  read(): Result[] {
    const { connections, cuts, statistics, isIncomplete } = this.traffic;
    const { unsupportedLinkPackets = 0, unreadablePackets = 0 } = statistics?.skipped ?? {};
    const counts = new Map(this.#counts);
    increment(counts, "one-way", connections.listOpen().filter(isOneWay).length);
    increment(counts, "dropped", statistics?.lostPackets ?? 0);
    increment(counts, "unreadable", unsupportedLinkPackets + unreadablePackets);
    const specificAdvice: { [flaw in Flaw]?: string | false | undefined } = {
      "tls": this.#tlsAdvice,
      // Acknowledgements make a missing direction look like lost packets, but no buffer would help.
      "lost-segment": this.#lacksDirections() && BOTH_DIRECTIONS,
    };
    const flaws = [...counts].filter(([, count]) => count > 0).map(([flaw, count]) => {
      const [noun, problem, advice] = FLAWS[flaw];
      return [`${formatCount(count, noun)} ${problem}.`, specificAdvice[flaw] || advice];
    });
    if (isIncomplete) {
      flaws.push([
        "Some of the traffic was left out to limit memory use.",
        "Diagnose a shorter capture, or one with fewer clients.",
      ]);
    }
    const advice = new Set(flaws.map(([, advice]) => advice));
    const filter = toArgument`gap || undecodable || warning || flag==trailing-bytes`;
    // What a short snap length leaves can look like a healthy, idle client.
    const doubts = cuts.affects("any") ? [{ flaw: "the snap length has cut packets" }] : [];
    return flaws.length === 0 ? [] : [{
      kind: "incomplete-capture",
      severity: "info",
      title: "Some traffic could not be examined",
      detail: joinSentences(...flaws.map(([detail]) => detail)),
      advice: joinSentences(...advice),
      command: advice.has(LIST) ? formatDecodeCommand(this.context.input, { filter }) : undefined,
      evidence: this.#evidence,
      refutableBy: [],
    }, ...doubts];
  }

  /** Returns whether most of the connections that lack data have no message in one direction. */
  #lacksDirections(): boolean {
    const all = [...this.#losses.connections];
    const oneWay = all.filter(({ requests, responses }) => requests === 0 || responses === 0);
    return oneWay.length > all.length / 2;
  }
}

function findFlaw(event: CaptureEvent, connection: Connection | undefined): Flaw | undefined {
  switch (event.kind) {
    case "message":
      if (event.range.missing > 0) return "lost-segment";
      if (!event.message || event.masked || event.trailingBytes) return "undecodable";
      return hasUnreadBatches(event) ? "unread" : event.time ? undefined : "untimed";
    case "undecodable":
      if (event.reason in FLAWS) return event.reason as Flaw;
      return event.range.missing > 0
        ? "lost-segment"
        : event.reason === "orphan"
        ? undefined
        : "undecodable";
    case "gap":
      return event.cause in FLAWS ? event.cause as Flaw : undefined;
    case "warning":
      return event.code === "capture-truncated" || event.code === "capture-corrupt"
        ? "damaged"
        : undefined;
    case "connection":
      if (connection && event.state === "not-kafka" && !event.protocol) return "lost-segment";
      return isEncrypted(event.tls) ? "tls" : undefined;
    default:
      return undefined;
  }
}

/** A part of a snapshot need not start with a batch, and a corrupt batch has a finding of its own. */
function hasUnreadBatches(event: MessageEvent): boolean {
  return !!event.records?.some(({ unreadBytes }) => unreadBytes) &&
    event.apiKey !== ApiKey.FetchSnapshot && findDefects(event).length === 0;
}

function isEncrypted(tls: Connection["tls"]): boolean {
  return tls !== undefined && !tls.decrypted && !EMPTY_TLS_REASONS.includes(tls.reason!);
}

function isOneWay({ requests, responses, pending }: Connection): boolean {
  return responses === 0
    ? pending.length >= MIN_ONE_WAY_FRAMES
    : requests === 0 && responses >= MIN_ONE_WAY_FRAMES;
}
