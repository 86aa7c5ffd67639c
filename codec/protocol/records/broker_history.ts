// Replays metadata records to reconstruct the registrations of each broker.

import type { BrokerRegistrationChangeRecord } from "../messages/broker-registration-change-record.ts";
import type { FenceBrokerRecord } from "../messages/fence-broker-record.ts";
import type { RegisterBrokerRecord } from "../messages/register-broker-record.ts";
import type { UnregisterBrokerRecord } from "../messages/unregister-broker-record.ts";
import type { CommittedRecord } from "./committed_records.ts";
import type { MetadataRecord } from "./metadata_record.ts";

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
    /** The offset and timestamp of the RegisterBrokerRecord. */
    readonly registered: { readonly offset: bigint; readonly time: bigint } | null;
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
}

export type Registration = BrokerHistory["registrations"][number];
export type RegistrationChange = Registration["changes"][number];

type MutableRegistration =
  & { -readonly [K in keyof Registration]: Registration[K] }
  & { readonly changes: RegistrationChange[] };

/** Returns the history of every broker that the records mention, sorted by node ID. */
export function buildBrokerHistories(
  records: readonly CommittedRecord[],
): readonly BrokerHistory[] {
  const brokers = new BrokerTable();
  for (const record of records) brokers.replay(record);
  return brokers.toHistories();
}

class BrokerTable {
  readonly #byBroker = new Map<number, MutableRegistration[]>();
  readonly #byBrokerAndEpoch = new Map<string, MutableRegistration>();

  replay({ offset, time, name, version, data }: CommittedRecord): void {
    const change = { offset, time, name, version, data };
    switch (name) {
      case "RegisterBrokerRecord": {
        const record = data as RegisterBrokerRecord;
        const previous = this.#byBroker.get(record.brokerId)?.at(-1);
        if (previous?.end === null) previous.end = { offset, time, by: name };
        this.#add(record.brokerId, record.brokerEpoch, record).registered = { offset, time };
        break;
      }
      case "UnregisterBrokerRecord": {
        const { brokerId, brokerEpoch } = data as UnregisterBrokerRecord;
        this.#find(brokerId, brokerEpoch).end = { offset, time, by: name };
        break;
      }
      case "FenceBrokerRecord":
      case "UnfenceBrokerRecord": {
        const { id, epoch } = data as FenceBrokerRecord;
        const registration = this.#find(id, epoch);
        registration.fenced = name === "FenceBrokerRecord";
        registration.changes.push(change);
        break;
      }
      case "BrokerRegistrationChangeRecord": {
        const record = data as BrokerRegistrationChangeRecord;
        const { fenced, inControlledShutdown, logDirs, cordonedLogDirs } = record;
        const registration = this.#find(record.brokerId, record.brokerEpoch);
        // The flags are 1 to set, -1 to clear and 0 for no change.
        if (fenced !== 0) registration.fenced = fenced > 0;
        if (inControlledShutdown !== 0) {
          registration.inControlledShutdown = inControlledShutdown > 0;
        }
        if (logDirs.length > 0) registration.logDirs = logDirs;
        if (cordonedLogDirs !== null) registration.cordonedLogDirs = cordonedLogDirs;
        registration.changes.push(change);
      }
    }
  }

  toHistories(): BrokerHistory[] {
    return Array.from(this.#byBroker, ([brokerId, registrations]) => ({ brokerId, registrations }))
      .sort((a, b) => a.brokerId - b.brokerId);
  }

  /** Returns the registration with this epoch. Adds a placeholder if it predates the log. */
  #find(brokerId: number, brokerEpoch: bigint): MutableRegistration {
    return this.#byBrokerAndEpoch.get(`${brokerId}/${brokerEpoch}`) ??
      this.#add(brokerId, brokerEpoch, null);
  }

  #add(brokerId: number, brokerEpoch: bigint, record: RegisterBrokerRecord | null) {
    const registration: MutableRegistration = {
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
    const registrations = this.#byBroker.get(brokerId) ?? [];
    registrations.push(registration);
    this.#byBroker.set(brokerId, registrations);
    this.#byBrokerAndEpoch.set(`${brokerId}/${brokerEpoch}`, registration);
    return registration;
  }
}
