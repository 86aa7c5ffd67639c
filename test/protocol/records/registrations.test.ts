import { describe, expect, it } from "vitest";
import type { MessageCodec } from "kafka-wire";
import {
  AbortTransactionRecordCodec,
  BeginTransactionRecordCodec,
  BrokerRegistrationChangeRecordCodec,
  EndTransactionRecordCodec,
  FenceBrokerRecordCodec,
  NoOpRecordCodec,
  RegisterBrokerRecordCodec,
  UnfenceBrokerRecordCodec,
  UnregisterBrokerRecordCodec,
} from "kafka-wire/messages";
import { encodeMetadataRecord, encodePlainBatch } from "kafka-wire/records";
import type { BrokerHistory } from "../../../codec/protocol/records/broker_history.ts";
import { readRegistrations } from "../../support/registrations.ts";
import { fromHex } from "../../support/hex.ts";
import { BROKER_RECORD } from "../messages/sample_messages.ts";
import { POD } from "../messages/sample_vectors.ts";
import { logFile } from "./files.ts";
import { referenceBatches } from "./reference_batches.ts";

/** Builds a log with one batch per value. Offsets and timestamps start at 0. */
function createLog(...values: Uint8Array[]): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(
    values.flatMap((value, i) => [
      ...encodePlainBatch({
        baseOffset: BigInt(i),
        records: [{ timestamp: 1_000n + BigInt(i), value }],
      }),
    ]),
  );
}

function encodeValue<T extends object>(codec: MessageCodec<T>, message: object, version = 0) {
  return encodeMetadataRecord(codec, message as T, version);
}

function registered(brokerId: number, brokerEpoch: bigint, more: object = {}) {
  return encodeValue(RegisterBrokerRecordCodec, {
    ...BROKER_RECORD,
    brokerId,
    brokerEpoch,
    ...more,
  }, 4);
}

function changed(brokerId: number, brokerEpoch: bigint, more: object, version = 3) {
  return encodeValue(
    BrokerRegistrationChangeRecordCodec,
    { brokerId, brokerEpoch, ...more },
    version,
  );
}

const begin = encodeValue(BeginTransactionRecordCodec, {});
const end = encodeValue(EndTransactionRecordCodec, {});
const abort = encodeValue(AbortTransactionRecordCodec, {});
const noOp = encodeValue(NoOpRecordCodec, {});

async function readHistory(...values: Uint8Array[]): Promise<readonly BrokerHistory[]> {
  return await readRegistrations(createLog(...values));
}

/** Lists each broker's epochs, with the ended ones in brackets. */
async function summarizeEpochs(...values: Uint8Array[]): Promise<string> {
  const texts = (await readHistory(...values)).map(({ brokerId, registrations }) => {
    const epochs = registrations.map(({ brokerEpoch, end }) =>
      end ? `(${brokerEpoch})` : `${brokerEpoch}`
    );
    return `${brokerId}: ${epochs.join(" ")}`;
  });
  return texts.join(", ");
}

describe("replayRegistrations() with a recorded log", () => {
  it("returns the histories of the broker and the three test registrations", async () => {
    const log = await logFile("single/__cluster_metadata-0/00000000000000000000.log");
    const brokers = await readRegistrations(log);
    expect(brokers.map(({ brokerId }) => brokerId)).toEqual([1, 50, 51, 52]);
    const [first, probe] = brokers.map(({ registrations }) => registrations[0]!);
    expect(first).toMatchObject({
      brokerEpoch: 16n,
      registered: { offset: 16n, time: 1_795_995_213_615n },
      fenced: true, // It was fenced again at shutdown.
      inControlledShutdown: true,
      end: null,
    });
    expect(first!.record!.endPoints.map(({ name, port }) => `${name}:${port}`)).toEqual(
      ["PLAINTEXT:19092", "SSL:19094", "SASL_PLAINTEXT:19095", "SASL_SSL:19096"],
    );
    expect(first!.changes.map(({ offset, version }) => [offset, version])).toEqual(
      [[18n, 3], [19n, 0], [3383n, 1], [3399n, 0]],
    );
    expect(probe).toMatchObject({
      brokerEpoch: 1657n,
      fenced: true,
      end: { offset: 1661n, by: "UnregisterBrokerRecord" },
    });
  });
  it("reads a snapshot", async () => {
    const name = "__cluster_metadata-0/00000000000000000441-0000000001.checkpoint";
    const brokers = await readRegistrations(new Blob([await logFile(name)]));
    expect(brokers.map(({ brokerId, registrations: [one] }) => [brokerId, one!.record!.rack]))
      .toEqual([[1, "r1"], [2, "r2"], [3, "r3"]]);
    expect(brokers.every(({ registrations: [one] }) => one!.fenced === false)).toBe(true);
  });
});

describe("replayRegistrations() with pods", () => {
  const body = (id: keyof typeof POD) => fromHex(POD[id]);
  const framed = (version: number, bytes: Uint8Array) => Uint8Array.of(1, 0, version, ...bytes);
  it("returns the pod for every record version", async () => {
    for (const [id, version] of [["X4", 0], ["X5", 1], ["X6", 2], ["X7", 3], ["X8", 4]] as const) {
      const [broker] = await readHistory(framed(version, body(id)));
      const { record } = broker!.registrations[0]!;
      expect(record).toMatchObject({ pod: "canary-broker", rack: "r1", brokerId: 1 });
    }
  });
  it("returns the pod from the reference segment and snapshot", async () => {
    for (
      const ids of [
        ["leaderChange", "twoRecords"],
        ["snapshotHeader", "snapshotData", "snapshotFooter"],
      ] as const
    ) {
      const log = Uint8Array.from(ids.flatMap((id) => [...referenceBatches[id]]));
      const [broker] = await readRegistrations(log);
      expect(broker!.registrations[0]!.record!.pod).toBe("canary-broker");
    }
  });
});

describe("replayRegistrations()", () => {
  it("ends a registration when the broker registers again", async () => {
    expect(await summarizeEpochs(registered(1, 5n), registered(2, 6n), registered(1, 7n)))
      .toBe("1: (5) 7, 2: 6");
    const [broker] = await readHistory(registered(1, 5n), registered(1, 7n));
    expect(broker!.registrations[0]!.end).toEqual({
      offset: 1n,
      time: 1_001n,
      by: "RegisterBrokerRecord",
    });
  });
  it("ends a registration when its epoch is unregistered", async () => {
    const gone = (brokerEpoch: bigint) =>
      encodeValue(UnregisterBrokerRecordCodec, { brokerId: 1, brokerEpoch });
    expect(await summarizeEpochs(registered(1, 5n), gone(5n))).toBe("1: (5)");
    expect(await summarizeEpochs(registered(1, 5n), gone(4n))).toBe("1: 5");
    expect(await summarizeEpochs(registered(1, 5n), gone(5n), registered(1, 9n))).toBe("1: (5) 9");
  });
  it("lists a record that contradicts the earlier ones, and does not apply it", async () => {
    const gone = encodeValue(UnregisterBrokerRecordCodec, { brokerId: 1, brokerEpoch: 7n });
    const [broker] = await readHistory(
      registered(1, 5n, { fenced: true }),
      registered(1, 7n, { fenced: true }),
      changed(1, 5n, { fenced: -1 }),
      encodeValue(UnfenceBrokerRecordCodec, { id: 1, epoch: 8n }),
      changed(1, 7n, { fenced: -2 }),
      changed(1, 7n, { fenced: -1, inControlledShutdown: -1 }),
      gone,
      changed(1, 7n, { fenced: -1 }),
      gone,
    );
    expect(broker!.registrations).toMatchObject([
      { fenced: true, changes: [], end: { offset: 1n } },
      { fenced: true, changes: [], end: { offset: 6n } },
    ]);
    expect(broker!.ignored.map(({ offset, problem }) => `${offset}: ${problem}`)).toEqual([
      "2: the broker's epoch is 7, not 5",
      "3: the broker's epoch is 7, not 8",
      "4: fenced=-2 is invalid",
      "5: inControlledShutdown=-1 is invalid",
      "7: the broker was unregistered at offset 6",
      "8: the broker was unregistered at offset 6",
    ]);
  });
  it("applies changes in order and lists them", async () => {
    const dirs = ["AAAAAAAAAAAAAAAAAAAAAQ"];
    const [broker] = await readHistory(
      registered(1, 5n, { fenced: true, logDirs: [], cordonedLogDirs: null }),
      changed(1, 5n, { fenced: -1 }),
      changed(1, 5n, { logDirs: dirs }),
      changed(1, 5n, { cordonedLogDirs: dirs }),
      changed(1, 5n, { inControlledShutdown: 1 }),
    );
    const [{ fenced, inControlledShutdown, logDirs, cordonedLogDirs, changes, record }] = broker!
      .registrations as [BrokerHistory["registrations"][number]];
    expect({ fenced, inControlledShutdown, logDirs, cordonedLogDirs }).toEqual(
      { fenced: false, inControlledShutdown: true, logDirs: dirs, cordonedLogDirs: dirs },
    );
    expect(changes.map(({ offset, name }) => `${offset} ${name}`)).toEqual(
      [1, 2, 3, 4].map((offset) => `${offset} BrokerRegistrationChangeRecord`),
    );
    expect(record!.fenced).toBe(true);
  });
  it("applies the older FenceBrokerRecord and UnfenceBrokerRecord", async () => {
    const fence = encodeValue(FenceBrokerRecordCodec, { id: 1, epoch: 5n });
    const unfence = encodeValue(UnfenceBrokerRecordCodec, { id: 1, epoch: 5n });
    const fencedAfter = async (...values: Uint8Array[]) =>
      (await readHistory(registered(1, 5n), ...values))[0]!.registrations[0]!.fenced;
    expect(await fencedAfter()).toBe(BROKER_RECORD.fenced);
    expect(await fencedAfter(unfence)).toBe(false);
    expect(await fencedAfter(unfence, fence)).toBe(true);
  });
  it("keeps changes to a registration that predates the log", async () => {
    const [broker] = await readHistory(noOp, changed(3, 9n, { fenced: -1 }));
    expect(broker!.registrations).toMatchObject([
      { brokerEpoch: 9n, registered: null, record: null, fenced: false, logDirs: null, end: null },
    ]);
  });
});

describe("replayRegistrations() with metadata transactions", () => {
  const one = registered(1, 5n);
  const two = registered(2, 6n);
  it("applies a transaction only once it has ended", async () => {
    expect(await summarizeEpochs(one, begin, two, end)).toBe("1: 5, 2: 6");
    expect(await summarizeEpochs(one, begin, two, abort)).toBe("1: 5");
    expect(await summarizeEpochs(one, begin, two)).toBe("1: 5");
    expect(await summarizeEpochs(begin, one, abort, begin, two, end)).toBe("2: 6");
  });
  it("ignores the changes and unregistrations of an aborted transaction", async () => {
    const gone = encodeValue(UnregisterBrokerRecordCodec, { brokerId: 1, brokerEpoch: 5n });
    const [broker] = await readHistory(one, begin, gone, changed(1, 5n, { fenced: -1 }), abort);
    expect(broker!.registrations[0]).toMatchObject({ end: null, fenced: true, changes: [] });
  });
  it("accepts a log that starts inside a transaction", async () => {
    expect(await summarizeEpochs(one, end, two)).toBe("1: 5, 2: 6");
    expect(await summarizeEpochs(one, abort, two)).toBe("2: 6");
  });
  it("rejects a nested transaction and an end without a begin", async () => {
    await expect(readHistory(begin, one, begin)).rejects.toThrow(
      "the BeginTransactionRecord at offset 2 is inside another transaction",
    );
    await expect(readHistory(begin, end, two, abort)).rejects.toThrow(
      "the AbortTransactionRecord at offset 3 is outside a transaction",
    );
  });
});

describe("replayRegistrations() with invalid input", () => {
  it("rejects a corrupt batch", async () => {
    const log = createLog(registered(1, 5n), registered(2, 6n));
    log[80]! ^= 1;
    await expect(readRegistrations(log)).rejects.toMatchObject({ reason: "corrupt" });
  });
  it("rejects a batch with a negative length", async () => {
    const log = createLog(registered(1, 5n), registered(2, 6n));
    log[8] = 255;
    await expect(readRegistrations(log)).rejects.toMatchObject({ reason: "corrupt" });
  });
  it("rejects a corrupt broker record but ignores other corrupt records", async () => {
    const broken = Uint8Array.of(1, 0, 4, 0);
    const unknown = Uint8Array.of(1, 99, 0, 0);
    await expect(readHistory(broken)).rejects.toMatchObject({ reason: "truncated" });
    expect(await summarizeEpochs(unknown, registered(1, 5n))).toBe("1: 5");
  });
  it("rejects an unknown record version", async () => {
    await expect(readHistory(Uint8Array.of(1, 0, 9, 0))).rejects.toThrow(
      "Cannot decode RegisterBrokerRecord at byte 3: expected version 0 to 4, found version 9",
    );
  });
  it("ignores a truncated last batch", async () => {
    const log = createLog(registered(1, 5n), registered(2, 6n));
    const brokers = await readRegistrations(log.subarray(0, log.length - 1));
    expect(brokers.map(({ brokerId }) => brokerId)).toEqual([1]);
  });
});
