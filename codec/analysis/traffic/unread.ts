// Counts what a capture has but does not show. Every total, filter and "nothing found" about a
// capture ends with this count, so that what is encrypted, cut or masked is not taken for absent.

import { findDefects } from "../../capture/defects.ts";
import type {
  CaptureEvent,
  CaptureStatistics,
  MessageEvent,
  TlsInfo,
} from "../../capture/event.ts";
import { formatCount } from "../../capture/format.ts";
import { ApiKey } from "../../protocol/catalog/constants.ts";
import { isFinalState } from "../connection_table.ts";
import type { FrameEvent } from "../event_fields.ts";
import { increment } from "../summary/counting.ts";

/** The warnings about a capture file or a log segment that is truncated or corrupt. */
export const DAMAGE_CODES: readonly string[] = [
  "capture-truncated",
  "capture-corrupt",
  "partial",
  "corrupt",
  "scan-limit",
];

/** TLS connections that ended for these reasons carried no application data. */
const EMPTY_TLS_REASONS = ["no-server-hello", "other-protocol", "handshake-failed", "no-data"];

/** For each flaw, what is counted, and what happened to it. */
const FLAWS = {
  "tls": ["TLS connection", "could not be decrypted"],
  "unidentified": ["connection", "had an unknown protocol"],
  "one-way": ["connection", "had messages in only one direction"],
  "snaplen": ["place", "lacked data because of the snap length"],
  "lost-segment": ["place", "lacked data because TCP segments were missing"],
  "encrypted": ["place", "lacked data because it could not be decrypted"],
  "discarded": ["place", "lacked data because of a memory limit"],
  "masked": ["message", "had been masked when the file was written"],
  "bad-length": ["place", "had a frame size that is negative or above the limit"],
  "fragment": ["place", "had bytes that are not a whole frame"],
  "dropped": ["packet", "got dropped by the capture tool"],
  "unreadable": ["packet", "could not be read"],
  "ip-fragment": ["packet", "got skipped, because IP fragments are not reassembled"],
  "orphan": ["response", "could not be decoded for lack of a request"],
  "undecodable": ["message", "could not be decoded"],
  "skipped": ["message", "had only the header decoded, and no error codes or other fields"],
  "unread": ["message", "had record batches that were not read"],
  "damaged": ["file", "had truncated or corrupt data"],
  "stopped": ["file", "had more data when reading was stopped"],
  "log": ["place", "in the log could not be read"],
  "untimed": ["message", "had no timestamp, so delays cannot be seen"],
} as const;

/** A reason why a capture shows less than what happened. */
export type Flaw = keyof typeof FLAWS;

/** The flaws that the events of a capture reveal. */
export class Unread {
  readonly #needsBody: ((frame: FrameEvent) => boolean) | undefined;
  readonly #counts = new Map<Flaw, number>();
  /** The open connections that are counted as `tls`. */
  readonly #encrypted = new Set<number>();

  /** @param needsBody Selects the frames of which the report reads more than the header. */
  constructor(needsBody?: (frame: FrameEvent) => boolean) {
    this.#needsBody = needsBody;
  }

  /** Counts the flaw of the next event, if it has one, and returns it. */
  add(event: CaptureEvent): Flaw | undefined {
    if (event.kind === "connection") {
      // The `tls` event is repeated if the keys arrive late, so undo the count of the earlier one.
      const isRepeated = event.state === "tls" && this.#encrypted.delete(event.connection);
      if (isRepeated) increment(this.#counts, "tls", -1);
      if (isFinalState(event.state)) this.#encrypted.delete(event.connection);
      else if (isEncrypted(event.tls)) this.#encrypted.add(event.connection);
    }
    const hasHeader = "header" in event && event.apiKey !== undefined;
    const flaw = hasHeader && this.#needsBody?.(event) === false ? undefined : findFlaw(event);
    if (flaw) increment(this.#counts, flaw);
    return flaw;
  }

  /** Returns how often each flaw has occurred, which may be 0. */
  count(statistics: CaptureStatistics | undefined): Map<Flaw, number> {
    const { unsupportedLinkPackets = 0, unreadablePackets = 0 } = statistics?.skipped ?? {};
    const fragments = statistics?.skipped.ipFragments ?? 0;
    return new Map(this.#counts).set("dropped", statistics?.lostPackets ?? 0)
      .set("unreadable", unsupportedLinkPackets + unreadablePackets - fragments)
      .set("ip-fragment", fragments);
  }

  /** Returns a paragraph on what a report could not count, or nothing if it has counted all. */
  explain(statistics: CaptureStatistics | undefined): string[] {
    const flaws = [...this.count(statistics)].filter(([, count]) => count > 0)
      .map(([flaw, count]) => describeFlaw(flaw, count));
    return flaws.length === 0 ? [] : [`The result may be incomplete. ${flaws.join(" ")}`];
  }
}

/** Returns a sentence such as `2 TLS connections could not be decrypted.` */
export function describeFlaw(flaw: Flaw, count: number): string {
  const [noun, problem] = FLAWS[flaw];
  return `${formatCount(count, noun)} ${problem}.`;
}

function findFlaw(event: CaptureEvent): Flaw | undefined {
  switch (event.kind) {
    case "message":
      if (event.range.missing > 0) return "lost-segment";
      if (event.masked || event.trailingBytes) return "undecodable";
      return !event.message ? "skipped" : hasUnreadBatches(event) ? "unread" : undefined;
    case "undecodable":
      if (event.reason !== "orphan" && event.reason in FLAWS) return event.reason as Flaw;
      if (event.range.missing > 0) return "lost-segment";
      return event.reason === "orphan" ? "orphan" : "undecodable";
    case "gap":
      return event.cause in FLAWS ? event.cause as Flaw : "fragment";
    case "batch":
      return event.issues.length > 0 ? "log" : undefined;
    case "warning":
      if (event.code === "stopped") return "stopped";
      if (event.code === "capture-truncated" || event.code === "capture-corrupt") return "damaged";
      return DAMAGE_CODES.includes(event.code) || event.code === "too-large" ? "log" : undefined;
    case "connection":
      if (event.state !== "not-kafka") return isEncrypted(event.tls) ? "tls" : undefined;
      return (event.protocol ?? "unknown") === "unknown" ? "unidentified" : undefined;
    default:
      return undefined;
  }
}

/** A part of a snapshot need not start with a batch, and a corrupt batch has a finding of its own. */
function hasUnreadBatches(event: MessageEvent): boolean {
  return !!event.records?.some(({ unreadBytes }) => unreadBytes) &&
    event.apiKey !== ApiKey.FetchSnapshot && findDefects(event).length === 0;
}

/** Returns whether a connection may have application data that was not decrypted. */
export function isEncrypted(tls: TlsInfo | undefined): boolean {
  return tls !== undefined && !tls.decrypted && !EMPTY_TLS_REASONS.includes(tls.reason!);
}
