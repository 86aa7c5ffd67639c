// The outcome of these tests depends on real time.

import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { type Clock, ErrorCode } from "kafka-wire";
import { eventually } from "../../support/eventually.ts";
import { utf8 } from "../../support/bytes.ts";
import { GROUP, sendSignal, setUp } from "./client_commands.ts";
import { splitLines } from "./run_cli.ts";

/** Makes the ten seconds until a stall pass in a third of one. */
const FAST_CLOCK: Clock = {
  nowMs: () => 30 * performance.now(),
  schedule(delayMs, callback) {
    const timer = setTimeout(callback, delayMs / 30);
    return () => clearTimeout(timer);
  },
};

describe("kafka-wire produce", () => {
  it("reports no recovery while only the bootstrap server responds", async () => {
    const { produce } = await setUp({ advertisedHost: "127.0.0.2" });
    const { err } = await produce("--topic orders --timeout 2000", "a\n");
    expect(err).toContain("127.0.0.2");
    expect(err).not.toContain("Connected");
  });

  it("sends no cut line if its input ends just before Ctrl-C arrives", async () => {
    const { produce, readValues } = await setUp();
    const input = async function* () {
      yield utf8("paid,100\npaid,1");
      await eventually(async () => expect(await readValues()).toEqual(["paid,100"]));
      setTimeout(() => sendSignal("SIGINT"), 10);
    };
    expect(await produce("--topic orders", input())).toMatchObject({ status: 130 });
    expect(await readValues()).toEqual(["paid,100"]);
  });

  it("says that it is waiting for a missing topic", async () => {
    const { produce } = await setUp({ defaultConfigs: { "auto.create.topics.enable": "false" } });
    const { status, err } = await produce("-t ordres --timeout 30000", "a", { clock: FAST_CLOCK });
    expect(status).toBe(1);
    expect(err).toMatch(/Waiting for a broker to acknowledge .*UNKNOWN_TOPIC/);
  });
});

describe("kafka-wire consume", () => {
  it("starts at the end by default, or at --offset", async () => {
    const { cluster, consume } = await setUp();
    cluster.appendRecords("orders", ["a", "b", "c"]);
    expect(await consume("--topic orders --timeout-ms 200")).toMatchObject({ status: 0, out: "" });
    expect((await consume("--topic orders --partition 0 --offset 1 --until-end")).out)
      .toBe("b\nc\n");
  });

  it("starts at the time of --since, and at the end if no record is that new", async () => {
    const { cluster, consume, follow } = await setUp();
    const write = (minutes: number) =>
      cluster.appendRecords("orders", [
        { value: `${minutes}`, timestamp: Date.now() - minutes * 60_000 },
      ]);
    for (const minutes of [3_000, 80, 20, 5]) write(minutes);
    const read = async (since: string) =>
      (await consume(`-t orders --since ${since} --until-end`)).out;
    expect(await Promise.all(["60s", "10m", "1h30m", "99999d"].map(read)))
      .toEqual(["", "5\n", "80\n20\n5\n", "3000\n80\n20\n5\n"]);
    const { printed, stop } = follow("-t orders --since 1m");
    write(0);
    await eventually(() => expect(printed.out).toBe("0\n"));
    await stop();
  });

  it("reports an outage, and continues after it", async () => {
    const { cluster, follow } = await setUp();
    cluster.appendRecords("orders", ["a"]);
    const { printed, stop } = follow("--topic orders --from-beginning", { clock: FAST_CLOCK });
    await eventually(() => expect(printed.out).toBe("a\n"));
    cluster.stop(1);
    await eventually(() =>
      expect(printed.err).toMatch(
        /^Cannot read topic "orders", .*STALLED.* node 1\b.* 127\.0\.0\.1.* ECONNREFUSED/m,
      )
    );
    cluster.start(1);
    cluster.appendRecords("orders", ["b"]);
    await eventually(() => expect(printed.out).toBe("a\nb\n"));
    await eventually(() => expect(printed.err).toContain("No longer waiting to"));
    await stop();
  });

  it("fails if no record has arrived within --timeout-ms because it is stalled", async () => {
    const { cluster, consume } = await setUp();
    const errorCode = ErrorCode.KAFKA_STORAGE_ERROR;
    cluster.injectFault({ kind: "error", api: "Fetch", errorCode, times: Infinity });
    const { status, err } = await consume("--topic orders --timeout-ms 1000", {
      clock: FAST_CLOCK,
    });
    expect([status, err]).toEqual([1, expect.stringContaining("KAFKA_STORAGE_ERROR")]);
  });

  it("does not take a pause of its process for the end of a failure", async () => {
    const { cluster, consume } = await setUp();
    const errorCode = ErrorCode.KAFKA_STORAGE_ERROR;
    cluster.injectFault({ kind: "error", api: "Fetch", errorCode, times: Infinity });
    let pausedMs = 0;
    const { status } = await consume("--topic orders --timeout-ms 6000", {
      clock: { ...FAST_CLOCK, nowMs: () => FAST_CLOCK.nowMs() + pausedMs },
      // The pause follows the first line about the failure, and lasts until after the timeout.
      writeError: (text) => void (pausedMs ||= text.includes("KAFKA_STORAGE_ERROR") ? 4_000 : 0),
    });
    expect([status, pausedMs]).toEqual([1, 4_000]);
  });
});

describe("kafka-wire consume, while no record arrives", () => {
  const io = { clock: FAST_CLOCK };
  const NO_COORDINATOR = {
    kind: "error",
    api: "FindCoordinator",
    errorCode: ErrorCode.COORDINATOR_NOT_AVAILABLE,
    times: Infinity,
  } as const;
  const COORDINATOR = 'for the coordinator of group "billing" to assign partitions.';

  it("says how to print the records that it has skipped", async () => {
    const { cluster, follow } = await setUp();
    cluster.appendRecords("orders", ["a"]);
    const { printed, stop } = follow("-t orders --command-property fetch.max.wait.ms=10", io);
    await eventually(() => expect(printed.err).toMatch(/Waiting for new records\. .* --tail N/));
    expect((await stop()).status).toBe(0);
  });

  it("fails if it is stopped before it has reached the cluster", async () => {
    const { cluster, follow } = await setUp();
    cluster.freeze(1);
    const { printed, stop } = follow("-t orders --timeout 600000", io);
    const subject = `for a connection to ${cluster.bootstrapServers}.`;
    await eventually(() => expect(printed.err).toContain(`Waiting ${subject}`));
    expect((await stop()).status).toBe(1);
    expect(printed.err).toContain(`Stopped while waiting ${subject}`);
  });

  it("fails if it is stopped before it has joined its group", async () => {
    const { cluster, follow } = await setUp();
    cluster.injectFault(NO_COORDINATOR);
    const { printed, stop } = follow(GROUP, io);
    await eventually(() => expect(printed.err).toContain(`Waiting ${COORDINATOR}`));
    expect((await stop()).status).toBe(1);
  });

  for (const limit of ["--timeout-ms 100", "--timeout 30000"]) {
    it(`gives up on a group without a coordinator, with ${limit}`, async () => {
      const { cluster, consume } = await setUp();
      cluster.injectFault(NO_COORDINATOR);
      const { status, err } = await consume(`${GROUP} ${limit}`, io);
      expect([status, splitLines(err).at(-1)])
        .toEqual([1, expect.stringContaining(`Stopped while waiting ${COORDINATOR}`)]);
    });
  }

  it("fails if the broker goes down shortly before --timeout-ms", async () => {
    const { cluster, consume } = await setUp();
    cluster.appendRecords("orders", ["a"]);
    const writeOutput = () => Promise.resolve(cluster.stop(1));
    const line = "-t orders --from-beginning --timeout-ms 3000";
    expect((await consume(line, { ...io, writeOutput })).status).toBe(1);
  });

  it("waits for a rebalance that takes longer than --timeout-ms", async () => {
    const defaultConfigs = { "group.initial.rebalance.delay.ms": "400" };
    const { cluster, consume } = await setUp({ defaultConfigs });
    cluster.appendRecords("orders", ["a"]);
    expect(await consume(`${GROUP} --timeout-ms 1`)).toMatchObject({ status: 0, out: "a\n" });
  });
});

it("produce sends no more input after a failure, while another line of its chunk is pending", async () => {
  const topics = [{ name: "orders", assignments: [[1], [2]] }];
  const { cluster, produce, readValues } = await setUp({ brokers: 2, topics });
  const errorCode = ErrorCode.INVALID_RECORD;
  cluster.broker(1).injectFault({ kind: "error", api: "Produce", errorCode });
  cluster.broker(2).injectFault({ kind: "slow", api: "Produce", delayMs: 1_500 });
  const input = async function* () {
    yield utf8('{"partition":0,"value":"bad"}\n{"partition":1,"value":"slow"}\n');
    await eventually(() => expect(cluster.broker(1).requests.at(-1)?.apiName).toBe("Produce"));
    await sleep(700);
    yield utf8('{"partition":0,"value":"late"}\n');
  };
  expect((await produce("--topic orders --ndjson", input())).err)
    .toContain("Stopped after line 2: 1 record written, 1 failed.");
  expect(await readValues()).toEqual(["slow"]);
});
