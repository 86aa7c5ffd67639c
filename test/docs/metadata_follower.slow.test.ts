// The example follower of the metadata log, against the fake cluster and scripted responses.

import { describe, expect, it, onTestFinished } from "vitest";
import { ErrorCode } from "kafka-wire";
import * as messages from "kafka-wire/messages";
import { encodeMetadataRecord, encodePlainBatch } from "kafka-wire/records";
import { type RunningCluster, startCluster } from "kafka-wire/testing";
import { eventually } from "../support/eventually.ts";
import { Program } from "../support/program.ts";

function startFollower({ bootstrapControllers }: RunningCluster): Program {
  const follower = Program.startExample("metadata_follower.ts", bootstrapControllers);
  onTestFinished(() => follower.kill("SIGKILL"));
  return follower;
}

it("the follower prints the fake cluster's pods, and follows its active controller", async () => {
  const cluster = await startCluster({ brokers: [{}, { pod: "canary" }], controllers: 3 });
  onTestFinished(() => cluster.close());
  const follower = startFollower(cluster);
  expect(await follower.nextLine()).toBe('Brokers: 1, 2 in pod "canary"');

  cluster.electController(101); // The old leader keeps its connections.
  cluster.stop(1);
  expect(await follower.nextLine()).toBe('Brokers: 1 (fenced), 2 in pod "canary"');

  cluster.stop(101);
  cluster.start(1, { pod: "blue" });
  await eventually(() =>
    expect(follower.lines.slice(2)).toEqual(['Brokers: 1 in pod "blue", 2 in pod "canary"'])
  );
});

describe("with scripted responses, the follower", () => {
  const register = (brokerId: number, pod: string | null = null) => {
    const incarnationId = "AAAAAAAAAAAAAAAAAAAAAQ";
    const record = { brokerId, brokerEpoch: 0n, incarnationId, pod, fenced: false };
    const rest = { endPoints: [], features: [], rack: null };
    return encodeRecord("RegisterBrokerRecord", { ...record, ...rest }, 4);
  };
  const BEGIN = encodeRecord("BeginTransactionRecord", {});
  const END = encodeRecord("EndTransactionRecord", {});
  const ABORT = encodeRecord("AbortTransactionRecord", {});
  const LOST = "The metadata log has lost committed records";

  function encodeRecord(name: string, record: object, version = 0) {
    return encodeMetadataRecord(messages[`${name}Codec` as never], record, version);
  }

  function batch(baseOffset: number, values: Uint8Array[], partitionLeaderEpoch = 1) {
    const records = values.map((value) => ({ timestamp: 0n, value }));
    return encodePlainBatch({ baseOffset: BigInt(baseOffset), partitionLeaderEpoch, records });
  }

  const fetched = (highWatermark: number, ...batches: Uint8Array[]) => (
    { highWatermark: BigInt(highWatermark), records: Buffer.concat(batches) }
  );

  /**
   * Responds to each Fetch with the next partition, and then with a diverging epoch, which ends the
   * program. `readChunk` responds to FetchSnapshot.
   */
  async function follow(script: object[], readChunk?: (position: bigint) => object) {
    const cluster = await startCluster();
    onTestFinished(() => cluster.close());
    const positions: string[] = [];
    cluster.controller.on(messages.FetchServer, ({ topics: [topic] }) => {
      const { fetchOffset, lastFetchedEpoch } = topic!.partitions[0]!;
      positions.push(`${fetchOffset} in epoch ${lastFetchedEpoch}`);
      const next = script.shift() ?? { divergingEpoch: { epoch: 0, endOffset: 0n } };
      const partitions = [{ partitionIndex: 0, errorCode: 0, ...fetched(-1), ...next }];
      return { responses: [{ topicId: topic!.topicId, partitions }] };
    });
    cluster.controller.on(messages.FetchSnapshotServer, ({ topics: [topic] }) => {
      const { snapshotId, position } = topic!.partitions[0]!;
      const empty = { index: 0, errorCode: 0, size: 0n, unalignedRecords: new Uint8Array(0) };
      const partitions = [{ ...empty, snapshotId, position, ...readChunk!(position) }];
      return { errorCode: 0, topics: [{ name: topic!.name, partitions }] };
    });
    const follower = startFollower(cluster);
    await expect(follower.finish()).rejects.toThrow("exited with 1");
    return { lines: follower.lines, stderr: follower.stderr, positions };
  }

  it("applies a transaction only when it has ended", async () => {
    const { lines } = await follow([
      fetched(3, batch(0, [register(1), BEGIN, register(2)])),
      fetched(4, batch(3, [register(3)])),
      fetched(5, batch(4, [END])),
      fetched(8, batch(5, [register(4), BEGIN, register(5)])),
    ]);
    expect(lines).toEqual(["Brokers: 1", "Brokers: 1, 2, 3", "Brokers: 1, 2, 3, 4"]);
  });

  it("discards an aborted transaction", async () => {
    const fence = encodeRecord("FenceBrokerRecord", { id: 1, epoch: 0n });
    const { lines } = await follow([
      fetched(4, batch(0, [register(1), BEGIN, register(2), fence])),
      fetched(6, batch(4, [ABORT, register(3)], 2)),
      fetched(9, batch(6, [BEGIN, register(4), END], 2)),
    ]);
    expect(lines).toEqual(["Brokers: 1", "Brokers: 1, 3", "Brokers: 1, 3, 4"]);
  });

  it("prints nothing from above the high watermark, and fetches it again", async () => {
    const { lines, positions } = await follow([
      fetched(1, batch(0, [register(1)]), batch(1, [register(2)])),
      { errorCode: ErrorCode.FENCED_LEADER_EPOCH },
      // The new leader has dropped broker 2, and does not know its high watermark at first.
      fetched(-1, batch(1, [register(3)], 2)),
      fetched(2, batch(1, [register(3)], 2)),
    ]);
    expect(lines).toEqual(["Brokers: 1", "Brokers: 1, 3"]);
    expect(positions).toEqual(["0 in epoch 0", ...Array(3).fill("1 in epoch 1"), "2 in epoch 2"]);
  });

  it("prints nothing until it has caught up", async () => {
    const script = [fetched(2, batch(0, [register(10)])), fetched(2, batch(1, [register(9)]))];
    expect((await follow(script)).lines).toEqual(["Brokers: 9, 10"]);
  });

  it("replays every record that fences, unfences or removes a broker", async () => {
    const broker = { brokerId: 1, brokerEpoch: 0n };
    const change = (fields: object) =>
      encodeRecord("BrokerRegistrationChangeRecord", { ...broker, ...fields }, 1);
    const values = [
      register(1),
      encodeRecord("FenceBrokerRecord", { id: 1, epoch: 0n }),
      encodeRecord("UnfenceBrokerRecord", { id: 1, epoch: 0n }),
      change({ fenced: 1 }),
      change({ fenced: -1 }),
      change({ fenced: 1 }),
      change({ inControlledShutdown: 1 }),
      encodeRecord("UnregisterBrokerRecord", broker),
    ];
    const { lines } = await follow(values.map((value, i) => fetched(i + 1, batch(i, [value]))));
    expect(lines.map((line) => line.replace("Brokers: ", "")))
      .toEqual(["1", "1 (fenced)", "1", "1 (fenced)", "1", "1 (fenced)", "none"]);
  });

  it("replaces its state with a snapshot, and starts over if that is deleted", async () => {
    const file = Buffer.concat([batch(0, [register(3)]), batch(1, [register(4)])]);
    let chunks = 0;
    const { lines, positions } = await follow([
      fetched(3, batch(0, [register(1), BEGIN, register(2)])),
      { snapshotId: { endOffset: 10n, epoch: 2 } },
      { snapshotId: { endOffset: 20n, epoch: 3 } },
      fetched(21, batch(20, [register(5)], 4)),
    ], (position) => {
      if (++chunks === 2) return { errorCode: ErrorCode.SNAPSHOT_NOT_FOUND };
      const unalignedRecords = file.subarray(Number(position), Number(position) + 50);
      return { size: BigInt(file.length), unalignedRecords };
    });
    expect(lines).toEqual(["Brokers: 1", "Brokers: 3, 4, 5"]);
    expect(positions.slice(2)).toEqual(["3 in epoch 1", "20 in epoch 3", "21 in epoch 4"]);
  });

  // A value starts with the frame version, the type and the version.
  it("skips a newer version of a record about partitions", async () => {
    const script = [fetched(2, batch(0, [Uint8Array.of(1, 3, 99), register(1)]))];
    const { lines, stderr } = await follow(script);
    expect(lines).toEqual(["Brokers: 1"]);
    expect(stderr).toContain(LOST);
  });

  for (
    const [name, value] of [
      ["a newer version of a record about brokers", Uint8Array.of(1, 0, 99)],
      ["an unknown type of record", Uint8Array.of(1, 99, 0)],
    ] as const
  ) {
    it(`stops at ${name}`, async () => {
      const { lines, stderr } = await follow([fetched(2, batch(0, [register(1), value]))]);
      expect(lines).toEqual([]);
      expect(stderr).toMatch(/DecodeError.* 99/);
    });
  }

  it("escapes the control characters in a pod", async () => {
    const { lines } = await follow([fetched(1, batch(0, [register(1, "a\n\x1b[2J\x9b")]))]);
    expect(lines).toEqual([String.raw`Brokers: 1 in pod "a\n\x1b[2J\x9b"`]);
  });
});
