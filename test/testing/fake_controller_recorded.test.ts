// Starts a fake controller from a prefix of a real controller's log, and checks that it continues
// with the same records and responses, byte for byte.

import { describe, expect, it } from "vitest";
import { decodeResponseFrame } from "kafka-wire";
import {
  ApiVersions,
  BrokerHeartbeat,
  NoOpRecordCodec,
  UnregisterBroker,
} from "kafka-wire/messages";
import { type Batch, encodeMetadataRecord, readBatches, readRecords } from "kafka-wire/records";
import { FakeController, type FakeControllerOptions, type FakeSession } from "kafka-wire/testing";
import { fromHex, toHex } from "../support/hex.ts";
import { readRepoFile } from "../support/read_file.ts";
import { withPod } from "./expected_bytes.ts";
import { type Exchange, isAdvertised, readExchanges } from "./recordings.ts";
import { call } from "./requests.ts";

const LOG = "test/fixtures/captures/logs/single/__cluster_metadata-0/00000000000000000000.log";

const REAL: FakeControllerOptions = {
  clusterId: "a2Fma2Etd2lyZS10ZXN0MQ",
  nodeId: 1,
  host: "127.0.0.1",
  port: 19093,
  directoryId: "EFBGXXbXQNqWsesGUkhjEA",
};

/** The metadata log of a real Kafka 4.4 controller. */
class RealLog {
  readonly bytes: Uint8Array;
  readonly batches: readonly Batch[];

  private constructor(bytes: Uint8Array) {
    this.bytes = bytes;
    this.batches = [...readBatches(bytes)];
  }

  static async read(): Promise<RealLog> {
    return new RealLog(await readRepoFile(LOG));
  }

  at(offset: bigint): Batch {
    return this.batches.find(({ baseOffset }) => baseOffset === offset)!;
  }

  /** Returns a controller with the real log up to `offset` and the real log's timestamps. */
  before(offset: bigint): FakeController {
    const log = this.bytes.subarray(0, this.at(offset).offset);
    const nowMs = (): number => Number(this.at(controller.log.endOffset).maxTimestamp);
    const controller: FakeController = new FakeController({ ...REAL, log, clock: { nowMs } });
    return controller;
  }
}

function getValues(batch: Batch): string[] {
  return readRecords(batch).map(({ value }) => toHex(value!));
}

/** Returns the log from an offset onwards, as hex. */
function readLogHex(controller: FakeController, from: bigint): string {
  return toHex(controller.log.read(from));
}

const HEARTBEAT = {
  brokerId: 1,
  brokerEpoch: 16n,
  currentMetadataOffset: 17n,
  wantFence: true,
  wantShutDown: false,
};

describe("A new FakeController's log matches a real controller's", () => {
  it("in the control records of the first batch", async () => {
    const real = await RealLog.read();
    const clock = { nowMs: () => Number(real.at(0n).maxTimestamp) };
    const controller = new FakeController({ ...REAL, clock });
    const first = controller.log.read(0n, { maxBytes: 0, minOneBatch: true });
    expect(toHex(first)).toBe(toHex(real.at(0n).bytes));
  });
  it("in the features of the bootstrap transaction", async () => {
    const real = getValues((await RealLog.read()).at(3n));
    const controller = new FakeController(REAL);
    const [, fake] = [...readBatches(controller.log.read(0n))];
    const clusterSpecific = real.slice(7, 10); // Two SCRAM credentials and a config of the real cluster.
    expect(getValues(fake!)).toEqual(real.filter((value) => !clusterSpecific.includes(value)));
    expect(fake!.baseOffset).toBe(3n);
  });
});

describe("FakeController writes the same batch as a real controller", () => {
  it("for a first heartbeat that reports cordoned directories", async () => {
    const real = await RealLog.read();
    const controller = real.before(18n);
    const response = call(controller, BrokerHeartbeat, { ...HEARTBEAT, cordonedLogDirs: [] });
    expect(response).toMatchObject({ errorCode: 0, isCaughtUp: true, isFenced: true });
    expect(readLogHex(controller, 18n)).toBe(toHex(real.at(18n).bytes));
  });
  it("for a heartbeat that unfences the broker", async () => {
    const real = await RealLog.read();
    const controller = real.before(19n);
    const heartbeat = { ...HEARTBEAT, wantFence: false, cordonedLogDirs: [] };
    expect(call(controller, BrokerHeartbeat, heartbeat)).toMatchObject({ isFenced: false });
    expect(readLogHex(controller, 19n)).toBe(toHex(real.at(19n).bytes));
  });
  it("for the controlled shutdown of the only broker", async () => {
    const real = await RealLog.read();
    const controller = real.before(3383n);
    const response = call(controller, BrokerHeartbeat, {
      ...HEARTBEAT,
      wantFence: false,
      wantShutDown: true,
    });
    expect(response).toMatchObject({ errorCode: 0, isFenced: false, shouldShutDown: false });
    const [batch] = [...readBatches(controller.log.read(3383n))];
    const [first, ...partitions] = getValues(batch!);
    const [realFirst, ...realPartitions] = getValues(real.at(3383n));
    expect(first).toBe(realFirst);
    expect(partitions.sort()).toEqual(realPartitions.sort()); // Kafka's order is unspecified.
    expect(partitions.length).toBeGreaterThan(10);
    const again = { ...HEARTBEAT, wantFence: false, wantShutDown: true };
    expect(call(controller, BrokerHeartbeat, again)).toMatchObject({ shouldShutDown: true });
  });
  it("for new topics with and without configs", async () => {
    const real = await RealLog.read();
    const orders = real.before(68n);
    orders.cluster.createTopic({
      name: "orders",
      topicId: "TyGrZ1l3QqGwCeU6PRHvkA",
      partitions: 2,
    });
    expect(readLogHex(orders, 68n)).toBe(toHex(real.at(68n).bytes));
    const offsets = real.before(100n);
    offsets.cluster.createTopic({
      name: "__consumer_offsets",
      topicId: "BdUplHwrQZidYZdgmzZp6A",
      partitions: 3,
      configs: {
        "compression.type": "producer",
        "cleanup.policy": "compact",
        "segment.bytes": "104857600",
      },
    });
    expect(readLogHex(offsets, 100n)).toBe(toHex(real.at(100n).bytes));
    expect(offsets.cluster.topic("__consumer_offsets")?.isInternal).toBe(true);
  });
});

const NO_OP = encodeMetadataRecord(NoOpRecordCodec, {}, 0);

/** Copies the NoOpRecords that the real controller wrote while it was idle. */
function copyNoOps(real: RealLog, controller: FakeController): void {
  const isNoOp = () => {
    const batch = real.at(controller.log.endOffset);
    return getValues(batch).every((value) => value === toHex(NO_OP));
  };
  while (isNoOp()) controller.write(getValues(real.at(controller.log.endOffset)).map(() => NO_OP));
}

/** Replays requests against a controller, with one session per recorded connection. */
class Replayer {
  readonly controller: FakeController;
  readonly #sessions: Map<number, FakeSession> = new Map();

  constructor(controller: FakeController) {
    this.controller = controller;
  }

  replay({ connection, frame }: Exchange): string | undefined {
    const session = this.#sessions.get(connection) ?? this.controller.accept();
    this.#sessions.set(connection, session);
    const [action] = session.receive(frame);
    return action?.type === "send" ? toHex(action.bytes) : undefined;
  }
}

/** Returns the exchanges with the controller listener in a recording. */
async function readControllerExchanges(name: string): Promise<Exchange[]> {
  const all = await readExchanges(name);
  return all.filter(({ port, apiName }) => port === 19093 && apiName !== "Envelope");
}

describe("FakeController replaying pod-registration.pcap", () => {
  it("sends the same responses and writes the same records, plus the pods that Kafka 4.4 drops", async () => {
    const real = await RealLog.read();
    const replayer = new Replayer(real.before(1656n));
    const exchanges = await readControllerExchanges("pod-registration.pcap");
    for (const exchange of exchanges) {
      if (exchange.apiName === "BrokerRegistration") copyNoOps(real, replayer.controller);
      expect(replayer.replay(exchange)).toBe(
        exchange.responseFrame && toHex(exchange.responseFrame),
      );
    }
    expect(exchanges.length).toBe(16);
    const bytes = [1656n, 1657n, 1658n, 1659n, 1660n].map((at) => toHex(real.at(at).bytes));
    const [noOp, without, another, blue, blueToo] = bytes as [
      string,
      string,
      string,
      string,
      string,
    ];
    // Broker 50 sent no pod, 51 sent tag 0, and 52 sent tag 0 and the unknown tag 10000.
    const expected = [noOp, without, another, withPod(blue, "blue"), withPod(blueToo, "blue")];
    expect(readLogHex(replayer.controller, 1656n)).toBe(expected.join(""));
    const pods = [...replayer.controller.cluster.nodes.values()].map((
      { nodeId, pod },
    ) => [nodeId, pod]);
    expect(pods).toEqual([[1, null], [50, null], [51, "blue"], [52, "blue"]]);
  });
  it("writes the same batch for UnregisterBroker", async () => {
    const real = await RealLog.read();
    const controller = real.before(1661n);
    call(controller, UnregisterBroker, { brokerId: 50 });
    expect(readLogHex(controller, 1661n)).toBe(toHex(real.at(1661n).bytes));
  });
});

describe("FakeController replaying errors.pcap", () => {
  const isApiList = ({ apiName, responseFrame }: Exchange) =>
    apiName === "ApiVersions" && (responseFrame?.length ?? 0) > 40;
  // Responses of these sizes depend on the real controller's configs.
  const dependsOnState = ({ apiName, responseFrame }: Exchange) =>
    apiName === "DescribeConfigs" &&
    [112_018, 4667, 1986, 170].includes(responseFrame?.length ?? 0);
  it("sends the same bytes as the real controller, and also no response where it sent none", async () => {
    const real = await RealLog.read();
    const equal: Record<string, number> = {};
    let controller = real.before(2354n);
    for (const exchange of await readControllerExchanges("errors.pcap")) {
      if (isApiList(exchange) || dependsOnState(exchange)) continue;
      // Loading the log is slow, so reuse the controller until a request changes its log.
      if (controller.log.endOffset !== 2354n) controller = real.before(2354n);
      const replayer = new Replayer(controller); // A new session: many requests close theirs.
      const expected = exchange.responseFrame && toHex(exchange.responseFrame);
      const key = `${exchange.apiName} ${exchange.apiVersion}`;
      expect(`${key}: ${replayer.replay(exchange)}`).toBe(`${key}: ${expected}`);
      equal[key] = (equal[key] ?? 0) + 1;
    }
    expect(equal).toEqual({
      "-1 0": 1,
      "193 0": 1,
      "ApiVersions 3": 2,
      "ApiVersions 99": 2,
      "BrokerHeartbeat 2": 14,
      "DescribeCluster 0": 1,
      "DescribeCluster 2": 5,
      "DescribeConfigs 4": 12,
      "LeaderAndIsr 0": 1,
      "Metadata 99": 1,
      "Produce 2": 1,
      "undefined undefined": 2,
    });
  });
  it("reports the same version ranges and features as the real controller", async () => {
    let compared = 0;
    const controller = new FakeController(REAL);
    for (const exchange of (await readControllerExchanges("errors.pcap")).filter(isApiList)) {
      const { apiVersion, responseFrame } = exchange;
      const decoded = (hex: string) =>
        decodeResponseFrame(ApiVersions, fromHex(hex), apiVersion).body;
      const recorded = decoded(toHex(responseFrame!));
      const fake = decoded(new Replayer(controller).replay(exchange)!);
      const keys = fake.apiKeys.map(({ apiKey }) => apiKey);
      expect(recorded.apiKeys.filter(({ apiKey }) => keys.includes(apiKey))).toEqual(fake.apiKeys);
      const byName = (a: { name: string }, b: { name: string }) => a.name < b.name ? -1 : 1;
      expect(recorded.supportedFeatures.filter(isAdvertised).sort(byName)).toEqual(
        fake.supportedFeatures,
      );
      compared++;
    }
    expect(compared).toBe(8);
  });
});
