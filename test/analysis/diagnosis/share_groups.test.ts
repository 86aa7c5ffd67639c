import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { Summary } from "kafka-wire/analysis";
import { decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { AcknowledgeType } from "../../../codec/protocol/enums.ts";
import { all, describeCases, type Stage } from "./cases.ts";
import { BROKER, diagnose, every, ONE, Scenario } from "./scenario.ts";

const { ACCEPT, RELEASE, REJECT } = AcknowledgeType;
const ORDERS = "AAECAwQFBgcICQoLDA0ODw";

interface Step {
  /** The first offset of the two records that it acquires, and how often they were delivered. */
  readonly offset: number;
  readonly deliveryCount?: number;
  /** How the next request acknowledges them, and the result. */
  readonly types?: readonly number[];
  readonly acknowledgeErrorCode?: number;
}

/** A share consumer sends one ShareFetch request a second for 40 s. */
function consume(getStep: (index: number) => Step, maxRecords = 500): Stage {
  return (s) => {
    const link = s.bootstrap();
    const getRange = ({ offset }: Step) => ({
      firstOffset: BigInt(offset),
      lastOffset: BigInt(offset + 1),
    });
    for (const index of every(1, 40)) {
      const [previous, step] = [index > 0 ? getStep(index - 1) : undefined, getStep(index)];
      const acknowledgementBatches = previous
        ? [{ ...getRange(previous), acknowledgeTypes: previous.types ?? [ACCEPT] }]
        : [];
      const member = { groupId: "g", memberId: "m", shareSessionEpoch: index + 1 };
      const topics = [{
        topicId: ORDERS,
        partitions: [{ partitionIndex: 0, acknowledgementBatches }],
      }];
      const partitions = [{
        partitionIndex: 0,
        errorCode: 0,
        acknowledgeErrorCode: previous?.acknowledgeErrorCode ?? 0,
        currentLeader: { leaderId: 1, leaderEpoch: 0 },
        records: new Uint8Array(),
        acquiredRecords: [{ ...getRange(step), deliveryCount: step.deliveryCount ?? 1 }],
      }];
      const request = { ...member, maxWaitMs: 500, minBytes: 1, maxRecords, batchSize: 2, topics };
      link.call(index + 1, "ShareFetch", 1, request, {
        throttleTimeMs: 0,
        errorCode: 0,
        acquisitionLockTimeoutMs: 30_000,
        responses: [{ topicId: ORDERS, partitions }],
        nodeEndpoints: [],
      });
    }
  };
}

const accept = (index: number) => ({ offset: 2 * index });

const write = (records: number): Stage => (s) =>
  every(1, 40, 0.5).reduce((link, time) => link.produce(time, { records }), s.bootstrap(ONE, "in"));

describeCases("a share group", {
  "may accept what is written": [all(consume(accept), write(2))],
  "falls behind a producer that is faster": [
    all(consume(accept, 2), write(5)),
    'warning consumer-lag: Group "g" is falling behind on orders-0 | On orders-0 it has acknowledged',
  ],
  "may release some records, and accept them the next time": [
    consume((index) =>
      index % 10 === 5
        ? { offset: 2 * index, types: [ACCEPT, RELEASE] }
        : index % 10 === 6
        ? { offset: 2 * index - 1, deliveryCount: 2 }
        : accept(index)
    ),
  ],
  "releases a record until the broker drops it": [
    consume((i) =>
      i >= 10 && i < 15 ? { offset: 20, deliveryCount: i - 9, types: [RELEASE] } : accept(i)
    ),
    'warning repeated-records: Share group "g" keeps releasing records of orders-0…offset 20 of orders-0 was delivered 5 times',
  ],
  "is warned one delivery before the broker drops a record": [
    consume((i) =>
      i >= 10 && i < 14 ? { offset: 20, deliveryCount: i - 9, types: [RELEASE] } : accept(i)
    ),
    'warning repeated-records: Share group "g" keeps releasing…was delivered 4 times',
  ],
  "releases every record once": [
    consume((i) =>
      i % 2 === 0 ? { offset: i, types: [RELEASE] } : { offset: i - 1, deliveryCount: 2 }
    ),
    'warning repeated-records: Share group "g" keeps releasing…80 records, of which 40 had been',
  ],
  "keeps receiving a few records again that it did not release": [
    consume((i) => ({ ...accept(i), deliveryCount: i % 10 === 5 ? 2 : 1 })),
    'warning repeated-records: Share group "g" lets the locks expire…of which 8 had been',
  ],
  "may take over the records of a member that has crashed": [
    consume((i) => ({ ...accept(i), deliveryCount: i >= 10 && i < 14 ? 2 : 1 })),
  ],
  "acknowledges after the locks have expired": [
    consume((index) =>
      index % 2 === 0
        ? { offset: index, acknowledgeErrorCode: ErrorCode.INVALID_RECORD_STATE }
        : { offset: index - 1, deliveryCount: 2 }
    ),
    'error repeated-records: Share group "g" lets the locks expire…Related: Client "app" received INVALID_RECORD_STATE',
  ],
  "acknowledges ten records too late": [
    consume((i) => ({
      ...accept(i),
      acknowledgeErrorCode: i > 33 ? ErrorCode.INVALID_RECORD_STATE : 0,
    })),
    'error repeated-records: Share group "g" lets the locks expire…acknowledged 10 too late',
  ],
  "may reject a few records": [
    consume((index) => ({ ...accept(index), types: [index % 5 === 0 ? REJECT : ACCEPT] })),
  ],
  "rejects every record": [
    consume((index) => ({ ...accept(index), types: [REJECT] })),
    'warning skipped-records: Share group "g" rejects most records of orders-0 | It rejected 78',
  ],
});

describe("A share group", () => {
  const record = (stage: Stage) => {
    const scenario = new Scenario();
    stage(scenario);
    return scenario.toFile();
  };

  it("keeps up if its responses are not full, and is inconclusive if they are", async () => {
    expect((await diagnose(record(consume(accept)))).examined.scope)
      .toEqual(['Group "g" keeps up on the one partition in the capture.']);
    expect((await diagnose(record(consume(accept, 2)))).verdict).toBe("inconclusive");
  });

  it("is inconclusive if one acknowledgement came too late", async () => {
    const getError = (index: number) => index === 5 ? ErrorCode.INVALID_RECORD_STATE : 0;
    const stage = consume((i) => ({ ...accept(i), acknowledgeErrorCode: getError(i) }));
    expect((await diagnose(record(stage))).examined.unchecked).toContainEqual(
      expect.objectContaining({
        isRequired: true,
        reason: expect.stringContaining("locks expired"),
      }),
    );
  });

  it("does not take a silent member for a spare one, because members share partitions", async () => {
    const idle: Stage = (s) => {
      const link = s.resume(BROKER, "hung");
      const member = { groupId: "g", memberId: "hung", memberEpoch: 1 };
      const response = { ...member, throttleTimeMs: 0, errorCode: 0, heartbeatIntervalMs: 5_000 };
      for (const time of every(5, 9)) link.call(time, "ShareGroupHeartbeat", 1, member, response);
    };
    expect((await diagnose(record(all(consume(accept), idle)))).read().map(({ title }) => title))
      .toEqual(['A member of group "g" sends heartbeats but does not fetch']);
  });

  it("has a lag in the summary, which includes the records that it has released", async () => {
    const stage = consume((i) => ({ ...accept(i), types: [i < 38 ? ACCEPT : RELEASE] }), 2);
    const events = decodeCapture(record(all(stage, write(5))), registry);
    const summary = new Summary(events);
    for await (const _event of events);
    expect(summary.read().lags).toMatchObject([{ group: "g", topic: "orders", lag: 200 - 76 }]);
  });
});
