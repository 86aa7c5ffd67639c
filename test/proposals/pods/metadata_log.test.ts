// A Kafka 4.4.0 controller drops the pod tag, so these tests add pods to the broker registrations
// of a recorded metadata log.

import { describe, expect, it } from "vitest";
import { DecodeError } from "kafka-wire";
import {
  type RegisterBrokerRecord,
  RegisterBrokerRecordCodec,
  registry,
} from "kafka-wire/messages";
import { auditPlacement, canaryRules, groupByPod } from "kafka-wire/pods";
import {
  decodeMetadataRecord,
  encodeMetadataRecord,
  encodePlainBatch,
  readBatches,
  readRecords,
  readRegistrations,
} from "kafka-wire/records";
import { readClusterFromLog } from "../../../codec/tools/cli/pods/metadata_log.ts";
import { concat } from "../../support/capture_writer.ts";
import { readRepoFile } from "../../support/read_file.ts";

const SNAPSHOT =
  "test/fixtures/captures/logs/__cluster_metadata-0/00000000000000000441-0000000001.checkpoint";
const PODS: Readonly<Record<number, string | null>> = { 1: "main", 2: "main", 3: "canary-broker" };
const REGISTER_BROKER = 0;

/** Re-encodes the log with the given pods in its registrations. */
function withPods(log: Uint8Array, pods: typeof PODS): Uint8Array {
  const batches = [...readBatches(log)].map((batch) => {
    if (batch.isControl) return batch.bytes;
    const records = readRecords(batch).map((record) => ({
      ...record,
      value: record.value && addPod(record.value, pods),
    }));
    const { baseOffset, partitionLeaderEpoch, timestampType } = batch;
    return encodePlainBatch({ records, baseOffset, partitionLeaderEpoch, timestampType });
  });
  return concat(...batches);
}

function addPod(value: Uint8Array, pods: typeof PODS): Uint8Array {
  const { type, version, data } = decodeMetadataRecord(value, registry);
  if (type !== REGISTER_BROKER) return value;
  const registration = data as RegisterBrokerRecord;
  const pod = pods[registration.brokerId] ?? null;
  return encodeMetadataRecord(RegisterBrokerRecordCodec, { ...registration, pod }, version);
}

describe("a recorded metadata log with pods added", () => {
  it("can be grouped by pod and audited", async () => {
    const cluster = await readClusterFromLog(withPods(await readRepoFile(SNAPSHOT), PODS), {});
    const groups = [...groupByPod(cluster.brokers)].map(([pod, brokers]) => [
      pod,
      brokers.map(({ id }) => id),
    ]);
    expect(groups.sort()).toEqual([[null, []], ["canary-broker", [3]], ["main", [1, 2]]]);
    const { findings } = auditPlacement({ ...cluster, rules: canaryRules({ interval: 2 }) });
    const codes = new Set(findings.map(({ code }) => code));
    expect([...codes].sort()).toEqual(
      ["LEADER_OUTSIDE", "LEAK", "NO_CANARY", "RACK_NARROW", "SKEW", "SPILL", "UNDERSIZED"],
    );
  });
  it("causes a DecodeError if a batch has a wrong checksum or length", async () => {
    const log = await readRepoFile(SNAPSHOT);
    const second = [...readBatches(log)][1]!;
    const checksum = log.slice();
    checksum[second.offset + second.bytes.length - 1]! ^= 1;
    const length = log.slice();
    length[second.offset + 8] = 255; // negative
    for (const broken of [checksum, length]) {
      await expect(readRegistrations(broken, registry)).rejects.toThrow(DecodeError);
      await expect(readClusterFromLog(broken, {})).rejects.toThrow(DecodeError);
    }
  });
});
