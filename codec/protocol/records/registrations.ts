import type { Registry } from "../wire/mod.ts";
import { type BrokerHistory, buildBrokerHistories } from "./broker_history.ts";
import type { ByteSource } from "./byte_source.ts";
import { readCommittedRecords } from "./committed_records.ts";
import { readSegment, type ReadSegmentOptions } from "./read_segment.ts";
import type { SegmentEvent } from "./segment_event.ts";

/** The record types that affect registrations, by ID. */
const RECORD_TYPES: { readonly [type: number]: string } = {
  0: "RegisterBrokerRecord",
  1: "UnregisterBrokerRecord",
  7: "FenceBrokerRecord",
  8: "UnfenceBrokerRecord",
  17: "BrokerRegistrationChangeRecord",
  23: "BeginTransactionRecord",
  24: "EndTransactionRecord",
  25: "AbortTransactionRecord",
};

/**
 * Reads the registration history of every broker from a KRaft metadata log.
 *
 * Records of aborted or unfinished metadata transactions are ignored, and so is a truncated batch
 * at the end of the log. A record that contradicts the earlier ones is listed in `ignored`.
 *
 * @param source A segment or snapshot of `__cluster_metadata`.
 * @param registry Must have the broker registration, fencing and transaction records.
 * @returns The brokers, sorted by node ID.
 * @throws {DecodeError} If a batch or one of those records is corrupt, because the result depends on
 * the whole log.
 * @throws {OptionsError} If an option is unknown or invalid.
 * @throws {TypeError} If the registry lacks one of those records.
 */
export async function readRegistrations(
  source: ByteSource,
  registry: Registry,
  options: Pick<ReadSegmentOptions, "decompressors" | "limits"> = {},
): Promise<readonly BrokerHistory[]> {
  for (const [type, name] of Object.entries(RECORD_TYPES)) {
    if (registry.record(Number(type))) continue;
    throw new TypeError(`Cannot read registrations: the registry has no codec for ${name}`);
  }
  const events = readSegment(source, { ...options, registry, topic: "__cluster_metadata" });
  return await replayRegistrations(events);
}

/** Like {@linkcode readRegistrations}, for the events of one or more files. */
export async function replayRegistrations(
  events: AsyncIterable<SegmentEvent>,
): Promise<readonly BrokerHistory[]> {
  return buildBrokerHistories(await readCommittedRecords(events, (type) => type in RECORD_TYPES));
}
