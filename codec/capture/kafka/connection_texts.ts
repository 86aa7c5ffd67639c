// The texts that describe how a connection or an attempt to connect ended.

import type { TcpConnectionEvent } from "../event.ts";
import { formatCount } from "../format.ts";
import type { CloseCause, FailedAttempt } from "../packet.ts";
import { formatSeconds } from "../time.ts";

/** For each way to end: the event's `detail`, and the wording in the "unanswered" warning. */
const CLOSE_TEXTS = {
  fin: { detail: "fin", reason: "was closed" },
  reset: { detail: "reset", reason: "was reset" },
  idle: { detail: "idle", reason: "was idle" },
  reused: { detail: "ports reused", reason: "was replaced by a new one with the same ports" },
  evicted: { detail: "no longer followed (limits.connections)", reason: "was evicted" },
  end: { detail: "end of capture", reason: undefined },
} as const;

const ICMP_ERRORS = {
  network: "ICMP network unreachable",
  host: "ICMP host unreachable",
  port: "ICMP port unreachable",
  prohibited: "ICMP administratively prohibited",
} as const;

/**
 * Returns the `detail` of a close event, and the end of the sentence "The connection …", which the
 * end of the capture does not have.
 */
export function describeClose(
  how: CloseCause,
  closedBy: TcpConnectionEvent["closedBy"],
  idleMs: number | undefined,
): { readonly detail: string; readonly reason: string | undefined } {
  const { detail, reason } = CLOSE_TEXTS[how];
  let suffix = closedBy ? ` by the ${closedBy}` : "";
  if (how === "idle") suffix = idleMs === undefined ? "" : ` for ${formatSeconds(idleMs)}`;
  return {
    detail: closedBy ? `${detail} by ${closedBy}` : detail,
    reason: reason && reason + suffix,
  };
}

/** Returns the `detail` of a failed attempt, unless it was refused with an RST. */
export function describeAttempt(
  { outcome, syns, waitedMs, icmp }: FailedAttempt,
): string | undefined {
  if (icmp) return ICMP_ERRORS[icmp];
  if (outcome !== "unanswered") return undefined;
  return `no response to ${formatCount(syns, "SYN")} in ${formatSeconds(waitedMs)}`;
}
