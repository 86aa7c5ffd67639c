// Explains what a capture contains apart from Kafka messages.

import type { SkippedCounts } from "../../capture/event.ts";
import { formatCount, formatNumber } from "../../capture/format.ts";
import { DAMAGE_CODES } from "../traffic/unread.ts";
import type { CaptureSummary } from "./types.ts";

type Reason = Exclude<keyof SkippedCounts, "unsupportedLinkPackets">;

const DESCRIPTIONS: Readonly<Record<Reason, readonly [unit: string, reason: string]>> = {
  unreadablePackets: ["packet", "invalid or incomplete headers"],
  ipFragments: ["packet", "IP fragments are not reassembled"],
  nonIpPackets: ["packet", "not IP"],
  nonTcpPackets: ["packet", "not TCP"],
  otherPortConnections: ["connection", "failed or empty, and not to a known broker port"],
  idleConnections: ["connection", "no data during the capture"],
  undecidedAttempts: ["connection attempt", "the outcome was not captured"],
  otherProtocolBytes: ["byte", "encrypted or not Kafka"],
  duplicateBytes: ["byte", "retransmitted or captured twice"],
  outOfStreamBytes: ["byte", "before the start or after the end of their connection"],
};

/** Describes the `protocol` of connections that have no Kafka messages. */
function describeProtocol(protocol: string): string {
  if (protocol === "tls") return "undecrypted TLS";
  return protocol === "unknown" ? "unknown protocol" : protocol.toUpperCase();
}

/** Returns one line for each reason for skipping, such as `12 packets skipped: not TCP`. */
export function formatSkipped({ skipped, skippedLinkTypes }: CaptureSummary): string[] {
  const lines = skippedLinkTypes.map(({ linkType, packets }) =>
    `${formatCount(packets, "packet")} skipped: unsupported link type ${linkType}`
  );
  for (const [name, [unit, reason]] of Object.entries(DESCRIPTIONS)) {
    const count = skipped[name as Reason] -
      (name === "unreadablePackets" ? skipped.ipFragments : 0);
    if (count > 0) lines.push(`${formatCount(count, unit)} skipped: ${reason}`);
  }
  return lines;
}

/** Completes "The file is" if {@linkcode isDamagedBeyondReading}. */
export const DAMAGED: string =
  "damaged, and nothing of it could be read. Copy it again, whole and " +
  "not through a terminal (ssh -t, docker -t or kubectl -t).";

/** Returns whether a file is damaged, and nothing of it could be read. */
export function isDamagedBeyondReading(summary: CaptureSummary): boolean {
  const codes = summary.warnings.map(({ code }) => code);
  if (hasKafkaData(summary) || !codes.some((code) => DAMAGE_CODES.includes(code))) return false;
  // Damage inside a packet is noticed only at the next one, so the first may be nonsense.
  if (summary.packets <= 1) return true;
  // Many captures are truncated and otherwise intact. A corrupt one must show something of use.
  const { refused, unanswered, notKafka } = summary.connections;
  return codes.includes("capture-corrupt") && refused + unanswered === 0 &&
    notKafka.every(({ protocol }) => protocol === "unknown");
}

function hasKafkaData({ apis, otherFrames, batches }: CaptureSummary): boolean {
  return apis.length > 0 || otherFrames > 0 || batches > 0;
}

/**
 * Returns sentences that explain why a capture has no Kafka messages and what to try, or nothing if
 * it has some.
 *
 * @param settings What the user interface calls the options `ports` and `keyLog`.
 */
export function explainEmptyCapture(
  summary: CaptureSummary,
  settings: { readonly ports: string; readonly keyLog: string },
): string[] {
  const { packets, connections, skipped, gaps } = summary;
  // If every batch of a log was too large, its warnings are the explanation.
  if (hasKafkaData(summary) || summary.warnings.some(({ code }) => code === "too-large")) return [];
  const contents = packets > 0 ? ` in ${formatCount(packets, "packet")}` : "";
  const lines = [`Found no Kafka messages${contents}.`];
  const { refused, unanswered, notKafka, total } = connections;
  if (refused + unanswered > 0) {
    lines.push(`${formatCount(refused + unanswered, "connection attempt")} failed.`);
  }
  for (const { protocol, connections } of notKafka) {
    lines.push(`${formatCount(connections, "connection")}: ${describeProtocol(protocol)}.`);
  }
  if (gaps.count > 0) {
    lines.push(`${formatNumber(gaps.bytes)} bytes are not part of a whole frame.`);
  }
  lines.push(...formatSkipped(summary).map((line) => `${line}.`));

  if (notKafka.some(({ protocol }) => protocol === "tls")) {
    lines.push(
      `To decrypt a connection, its handshake must be in the capture and its secrets in the key log (${settings.keyLog}).`,
    );
  } else if (packets > 0 && notKafka.some(({ protocol }) => protocol === "unknown")) {
    lines.push(
      `If this is Kafka traffic, set ${settings.ports} to the broker's port, and capture whole ` +
        "packets (tcpdump -s 0).",
    );
  } else if (packets > 0 && skipped.nonIpPackets === packets) {
    lines.push(
      "The file may declare the wrong link type, as those from pktmon do. For bare IP packets, " +
        "correct it with editcap -T rawip.",
    );
  } else if (total === 0 && packets === skipped.nonIpPackets + skipped.nonTcpPackets) {
    lines.push("The capture has no TCP traffic. Check its interface and its capture filter.");
  }
  return lines;
}

/** Returns the note for a filter that matched none of the events. */
export function explainEmptyFilter(events: number, showsRecords: boolean): string {
  const limit = showsRecords ? " It does not search the keys, values or headers of records." : "";
  return `The filter matched none of the ${formatCount(events, "event")}.${limit}`;
}
