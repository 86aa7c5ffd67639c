// Replays metadata records to reconstruct the registrations of each broker.

import type { BrokerRegistrationChangeRecord } from "../messages/broker-registration-change-record.ts";
import type { FenceBrokerRecord } from "../messages/fence-broker-record.ts";
import type { RegisterBrokerRecord } from "../messages/register-broker-record.ts";
import type { UnregisterBrokerRecord } from "../messages/unregister-broker-record.ts";
import { type CommittedRecord, readCommittedRecords } from "./committed_records.ts";
import type { MetadataRecord } from "./metadata_record.ts";
import type { SegmentEvent } from "./segment_event.ts";

/** The registrations of one broker in a metadata log. */
export interface BrokerHistory {
  /** The broker's node ID. */
  readonly brokerId: number;
  /**
   * The registrations, oldest first. Each shows its state after all changes. A field is `null` if
   * the record that set it precedes the start of the log. Times are in epoch milliseconds.
   */
  readonly registrations: readonly {
    /** The broker epoch, which identifies the registration. */
    readonly brokerEpoch: bigint;
    /**
     * The offset and timestamp of the RegisterBrokerRecord. If `isInSnapshot` is set, they belong to
     * the snapshot's copy of the record, and the broker registered earlier.
     */
    readonly registered:
      | { readonly offset: bigint; readonly time: bigint; readonly isInSnapshot?: true }
      | null;
    /** The RegisterBrokerRecord, with the pod, rack, listeners and features. */
    readonly record: RegisterBrokerRecord | null;
    /** Whether the broker is fenced. */
    readonly fenced: boolean | null;
    /** Whether the broker is in controlled shutdown. */
    readonly inControlledShutdown: boolean | null;
    /** The IDs of the broker's log directories. */
    readonly logDirs: readonly string[] | null;
    /** The IDs of the log directories that accept no new replicas (KIP-1066). */
    readonly cordonedLogDirs: readonly string[] | null;
    /** The records that changed the registration, in log order. */
    readonly changes: readonly (Omit<MetadataRecord, "type"> & {
      readonly offset: bigint;
      readonly time: bigint;
    })[];
    /** The record that ended the registration, or `null` if it is still active. */
    readonly end: {
      readonly offset: bigint;
      readonly time: bigint;
      readonly by: "UnregisterBrokerRecord" | "RegisterBrokerRecord";
    } | null;
  }[];
  /**
   * The records that were not applied, because they contradict the earlier ones. Kafka fails to
   * replay such a log. `problem` is a description, such as `the broker's epoch is 7, not 6`.
   */
  readonly ignored: readonly (BrokerHistory["registrations"][number]["changes"][number] & {
    readonly problem: string;
  })[];
}

export type Registration = BrokerHistory["registrations"][number];
export type RegistrationChange = Registration["changes"][number];

type MutableRegistration =
  & { -readonly [K in keyof Registration]: Registration[K] }
  & { readonly changes: RegistrationChange[] };

interface MutableHistory extends BrokerHistory {
  readonly registrations: MutableRegistration[];
  readonly ignored: BrokerHistory["ignored"][number][];
}

/** The record types that affect registrations, by ID. */
export const BROKER_RECORD_TYPES: { readonly [type: number]: string } = {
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
 * Returns the history of every broker in the events of a KRaft metadata log. Aborted or unfinished
 * transactions are ignored, and so is a truncated batch at the end of the log.
 *
 * @throws {DecodeError} If a batch or a record about a broker is corrupt.
 */
export async function replayRegistrations(
  events: AsyncIterable<SegmentEvent>,
): Promise<readonly BrokerHistory[]> {
  return buildBrokerHistories(
    await readCommittedRecords(events, (type) => type in BROKER_RECORD_TYPES),
  );
}

/** Returns the history of every broker that the records mention, sorted by node ID. */
export function buildBrokerHistories(
  records: readonly CommittedRecord[],
): readonly BrokerHistory[] {
  const brokers = new BrokerTable();
  for (const record of records) brokers.replay(record);
  return brokers.toHistories();
}

class BrokerTable {
  readonly #brokers = new Map<number, MutableHistory>();

  replay({ offset, time, name, version, data, isInSnapshot }: CommittedRecord): void {
    const change = { offset, time, name, version, data };
    switch (name) {
      case "RegisterBrokerRecord": {
        const record = data as RegisterBrokerRecord;
        const { registrations } = this.#getHistory(record.brokerId);
        const previous = registrations.at(-1);
        if (previous?.end === null) previous.end = { offset, time, by: name };
        const registered = { offset, time, ...(isInSnapshot && { isInSnapshot }) };
        registrations.push({ ...createRegistration(record.brokerEpoch, record), registered });
        break;
      }
      case "UnregisterBrokerRecord": {
        const { brokerId, brokerEpoch } = data as UnregisterBrokerRecord;
        const registration = this.#findTarget(brokerId, brokerEpoch, change);
        if (registration) registration.end = { offset, time, by: name };
        break;
      }
      case "FenceBrokerRecord":
      case "UnfenceBrokerRecord": {
        const { id, epoch } = data as FenceBrokerRecord;
        const registration = this.#findTarget(id, epoch, change);
        if (!registration) break;
        registration.fenced = name === "FenceBrokerRecord";
        registration.changes.push(change);
        break;
      }
      case "BrokerRegistrationChangeRecord":
        this.#applyChange(change);
    }
  }

  toHistories(): BrokerHistory[] {
    return [...this.#brokers.values()].sort((a, b) => a.brokerId - b.brokerId);
  }

  #applyChange(change: RegistrationChange): void {
    const { brokerId, brokerEpoch, fenced, inControlledShutdown, logDirs, cordonedLogDirs } = change
      .data as BrokerRegistrationChangeRecord;
    // The flags are 1 to set and 0 for no change. Only `fenced` can be cleared, with -1.
    if (Math.abs(fenced) > 1 || inControlledShutdown !== 0 && inControlledShutdown !== 1) {
      const flag = Math.abs(fenced) > 1
        ? `fenced=${fenced}`
        : `inControlledShutdown=${inControlledShutdown}`;
      this.#getHistory(brokerId).ignored.push({ ...change, problem: `${flag} is invalid` });
      return;
    }
    const registration = this.#findTarget(brokerId, brokerEpoch, change);
    if (!registration) return;
    if (fenced !== 0) registration.fenced = fenced > 0;
    if (inControlledShutdown !== 0) registration.inControlledShutdown = true;
    if (logDirs.length > 0) registration.logDirs = logDirs;
    if (cordonedLogDirs !== null) registration.cordonedLogDirs = cordonedLogDirs;
    registration.changes.push(change);
  }

  /**
   * Returns the broker's active registration if it has this epoch, and otherwise adds `change` to
   * the ignored records. A broker's first record may refer to a registration that predates the log.
   */
  #findTarget(
    brokerId: number,
    brokerEpoch: bigint,
    change: RegistrationChange,
  ): MutableRegistration | undefined {
    const { registrations, ignored } = this.#getHistory(brokerId);
    if (registrations.length === 0) registrations.push(createRegistration(brokerEpoch, null));
    const latest = registrations.at(-1)!;
    if (latest.end === null && latest.brokerEpoch === brokerEpoch) return latest;
    const problem = latest.end
      ? `the broker was unregistered at offset ${latest.end.offset}`
      : `the broker's epoch is ${latest.brokerEpoch}, not ${brokerEpoch}`;
    ignored.push({ ...change, problem });
    return undefined;
  }

  #getHistory(brokerId: number): MutableHistory {
    const history = this.#brokers.get(brokerId) ?? { brokerId, registrations: [], ignored: [] };
    this.#brokers.set(brokerId, history);
    return history;
  }
}

function createRegistration(
  brokerEpoch: bigint,
  record: RegisterBrokerRecord | null,
): MutableRegistration {
  return {
    brokerEpoch,
    registered: null,
    record,
    fenced: record?.fenced ?? null,
    inControlledShutdown: record?.inControlledShutdown ?? null,
    logDirs: record?.logDirs ?? null,
    cordonedLogDirs: record?.cordonedLogDirs ?? null,
    changes: [],
    end: null,
  };
}
