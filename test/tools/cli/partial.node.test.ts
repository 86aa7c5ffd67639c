// Runs the commands in virtual time, against a cluster of which a part is down or slow.

import { describe, expect } from "vitest";
import { ErrorCode } from "kafka-wire";
import { OffsetCommit } from "kafka-wire/messages/offset-commit";
import { Arguments } from "../../../codec/tools/cli/arguments.ts";
import { runQuery } from "../../../codec/tools/cli/client/run_admin.ts";
import { runConsume } from "../../../codec/tools/cli/client/run_consume.ts";
import { consumeCommand } from "../../../codec/tools/cli/commands/consume.ts";
import { groupsCommand } from "../../../codec/tools/cli/commands/groups.ts";
import type { CliIo } from "../../../codec/tools/cli/io.ts";
import { Output } from "../../../codec/tools/cli/output.ts";
import { allowOnly, OPEN_BY_DEFAULT } from "../../client/admin/grants.ts";
import { runRelease } from "../../client/producer/fixtures.ts";
import { configure, connect } from "../../client/share_consumer/fixtures.ts";
import { type Deployment, scenario } from "../../support/kit.ts";
import { Network } from "../../support/network.ts";
import { splitLines } from "./run_cli.ts";

/** Partition n is only on broker n + 1. */
const UNREPLICATED = { topics: [{ name: "orders", assignments: [[1], [2], [3]] }] };
const SECONDS = 9_000;
const ALL = ["0a", "0b", "0c", "1a", "1b", "1c", "2a", "2b", "2c"];

/** Appends `ALL`, and gives the group "g" a lag of 2 in each partition. */
async function fill(site: Deployment): Promise<void> {
  site.cluster.setCoordinator("g", 1);
  for (const value of ALL) site.cluster.appendRecords("orders", [{ value, partition: +value[0]! }]);
  await (await site.connectAdmin()).resetOffsets("g", { topic: "orders", to: 1n });
}

/** Creates groups with a lag of 3, on all brokers. */
async function createGroups(site: Deployment, count: number): Promise<void> {
  const admin = await site.connectAdmin();
  const partitions = [0, 1, 2].map((partitionIndex) => ({ partitionIndex, committedOffset: 2n }));
  const topics = [{ name: "orders", partitions }];
  await Promise.all(Array.from({ length: count }, (_, i) => {
    const [groupId, node] = [`group-${i}`, i % 3 + 1];
    site.cluster.setCoordinator(groupId, node);
    return admin.call(OffsetCommit, { groupId, topics }, { route: { node } });
  }));
}

/** Unlike `runCli`, it imports nothing on demand, during which virtual time would run ahead. */
async function run(site: Deployment, line: string, overrides: Partial<CliIo> = {}) {
  const { clock, cluster, link } = site;
  const network = new Network(cluster.brokers, { clock });
  network.setLink(link);
  let [out, err] = ["", ""];
  const io: CliIo = {
    open: () => Promise.reject(new Error("There are no files.")),
    writeOutput: (bytes) => Promise.resolve(void (out += new TextDecoder().decode(bytes))),
    writeError: (text) => void (err += text),
    isTerminal: { output: false, error: false },
    nowMs: () => clock.nowMs(),
    clock,
    dialer: network.dialer,
    ...overrides,
  };
  const [name, ...rest] = line.split(" ");
  const { options } = name === "consume" ? consumeCommand : groupsCommand;
  const args = new Arguments(name!, options, [...rest, "-b", "broker-1:9092"]);
  const startMs = clock.nowMs();
  const status = name === "consume"
    ? await runConsume(args, io, new Output(io))
    : await runQuery(name === "topics" ? "topic" : "group", args, io, new Output(io));
  const lines = out ? splitLines(out) : [];
  return { status, lines, lastError: splitLines(err).at(-1), durationMs: clock.nowMs() - startMs };
}

for (
  const [outage, cause] of [["stop", "no leader"], ["freeze", "no connection to node 2"]] as const
) {
  describe(`after a ${outage} of one broker`, () => {
    const runPartly = async (site: Deployment, line: string) => {
      await fill(site);
      site.cluster[outage](2);
      const { status, lines, lastError, durationMs } = await run(site, line);
      expect([status, durationMs < SECONDS]).toEqual([1, true]);
      expect(lastError).toMatch(/^Cannot .* orders-1\b.*node 2/);
      expect(lastError).toContain(cause);
      return lines;
    };

    scenario("topics NAME has the offsets of the other partitions", async (site) => {
      expect((await runPartly(site, "topics orders")).slice(1)).toEqual([
        expect.stringMatching(/ 0 +3$/),
        expect.stringMatching(/ \? +\? +(offline|unavailable)$/),
        expect.stringMatching(/ 0 +3$/),
      ]);
    }, UNREPLICATED);

    scenario("groups NAME has their lag, but no total", async (site) => {
      expect(await runPartly(site, "groups g")).toEqual([
        "Group g: Empty, 0 members, total lag unknown (at least 4, with 1 partition unavailable)",
        "",
        "Topic   Partition  Committed  End  Lag",
        "orders          0          1    3    2",
        "orders          1          1    ?    ?",
        "orders          2          1    3    2",
      ]);
    }, UNREPLICATED);

    scenario("groups has no total either", async (site) => {
      expect((await runPartly(site, "groups"))[1]).toMatch(/^g .* \? +1 partition unavailable$/);
    }, UNREPLICATED);

    for (const line of ["topics orders", "groups", "groups g"]) {
      scenario(`${line} --json has another shape`, async (site) => {
        const [json] = await runPartly(site, `${line} --json`);
        expect(Object.keys(JSON.parse(json!))).toEqual(["errors", "partial"]);
      }, UNREPLICATED);
    }

    scenario("consume --tail prints the other partitions", async (site) => {
      expect(await runPartly(site, "consume -t orders --tail 1")).toEqual(["0c", "2c"]);
    }, UNREPLICATED);

    scenario("consume --until-end prints the other partitions", async (site) => {
      expect((await runPartly(site, "consume -t orders --until-end")).sort())
        .toEqual(ALL.filter((value) => value[0] !== "1"));
    }, UNREPLICATED);

    scenario("consume --tail does not call its only partition empty", async (site) => {
      expect(await runPartly(site, "consume -t orders --partition 1 --tail 1")).toEqual([]);
    }, UNREPLICATED);
  });
}

describe("a cluster that is only slow", () => {
  const LINES = ["topics orders", "groups", "groups g", "consume -t orders --tail 9"];

  for (const line of LINES) {
    scenario(`gives ${line} a complete result over a distant link`, async (site) => {
      await fill(site);
      const near = await run(site, line);
      site.link = { latencyMs: 2_500 };
      expect(await run(site, line)).toMatchObject({ status: 0, lines: near.lines });
    }, UNREPLICATED);

    scenario(`gives ${line} a complete result after an election`, async (site) => {
      await fill(site);
      const before = await run(site, line);
      site.cluster.stop(2);
      site.sleep(2_000).then(() => site.cluster.start(2));
      expect(await run(site, line)).toMatchObject({ status: 0, lines: before.lines });
    }, UNREPLICATED);
  }
});

describe("consume --until-end", () => {
  const LINE = "consume -t orders --until-end";
  /** Makes each Fetch return one record of a partition. */
  const SMALL =
    "--command-property fetch.max.bytes=1 --command-property max.partition.fetch.bytes=1";

  scenario("waits for a slow reader", async (site) => {
    await fill(site);
    let out = "";
    const writeOutput = async (bytes: Uint8Array) => {
      await site.sleep(15_000);
      out += new TextDecoder().decode(bytes);
    };
    expect((await run(site, `${LINE} ${SMALL}`, { writeOutput })).status).toBe(0);
    expect(splitLines(out).sort()).toEqual(ALL);
  }, UNREPLICATED);

  scenario("waits for a leader that responds, but is slow to return records", async (site) => {
    await fill(site);
    site.cluster.broker(2).injectFault({ kind: "slow", api: "Fetch", delayMs: 25_000 });
    const { status, lines } = await run(site, LINE);
    expect([status, lines.sort()]).toEqual([0, ALL]);
  }, UNREPLICATED);

  for (const outage of ["stop", "freeze"] as const) {
    scenario(`says where it has got to after a ${outage} in the middle`, async (site) => {
      await fill(site);
      site.link = { latencyMs: 50 };
      const printed: string[] = [];
      const writeOutput = (bytes: Uint8Array) => {
        printed.push(...splitLines(new TextDecoder().decode(bytes)));
        if (printed.includes("1a")) site.cluster[outage](2);
        return Promise.resolve();
      };
      const { status, lastError, durationMs } = await run(site, `${LINE} ${SMALL}`, {
        writeOutput,
      });
      const count = printed.filter((value) => value[0] === "1").length;
      expect([status, printed.length, durationMs < 25_000]).toEqual([1, 6 + count, true]);
      expect(lastError).toMatch(`Cannot read orders-1 from offset ${count}`);
    }, UNREPLICATED);
  }

  scenario("gives up on a partition whose every Fetch fails", async (site) => {
    await fill(site);
    const errorCode = ErrorCode.KAFKA_STORAGE_ERROR;
    site.cluster.broker(2).injectFault({ kind: "error", api: "Fetch", errorCode, times: Infinity });
    const { status, lines, lastError } = await run(site, LINE);
    expect([status, lines.length]).toEqual([1, 6]);
    expect(lastError).toMatch(/^Cannot read orders-1 from offset 0.*KAFKA_STORAGE_ERROR/);
  }, UNREPLICATED);
});

describe("consume, behind an open transaction", () => {
  /** Writes "a", a transaction with "b" that stays open for a while, and "c". */
  async function open(site: Deployment, durationMs: number): Promise<void> {
    site.cluster.appendRecords("orders", ["a"]);
    const producer = await site.connectProducer({ transactionalId: "t" });
    await new Promise<void>((resolve) => {
      producer.transaction(async (transaction) => {
        await transaction.send({ topic: "orders", partition: 0, value: "b" });
        resolve();
        await site.sleep(durationMs);
      }).catch(() => {});
    });
    site.cluster.appendRecords("orders", [{ value: "c", partition: 0 }]);
  }

  for (const flag of ["--until-end", "--tail 5"]) {
    const line = `consume -t orders ${flag}`;

    scenario(`${flag} says that records are held back`, async (site) => {
      await open(site, 30_000);
      expect(await run(site, line)).toMatchObject({
        status: 1,
        lines: ["a"],
        lastError: expect.stringContaining("holds back the records of orders-0 from offset 1"),
      });
      expect(await run(site, `${line} --command-property isolation.level=read_uncommitted`))
        .toMatchObject({ status: 0, lines: ["a", "b", "c"] });
    });

    scenario(`${flag} waits for a short one`, async (site) => {
      await open(site, 2_000);
      expect(await run(site, line)).toMatchObject({ status: 0, lines: ["a", "b", "c"] });
    });
  }
});

describe("the list of groups", () => {
  scenario("has the lag of hundreds of groups after a few round trips [slow]", async (site) => {
    await fill(site);
    await createGroups(site, 630);
    site.link = { latencyMs: 300 };
    const { status, lines, durationMs } = await run(site, "groups");
    expect([status, lines.filter((line) => line.endsWith(" 3")).length]).toEqual([0, 630]);
    expect(durationMs).toBeLessThan(20 * 300);
  }, UNREPLICATED);

  scenario("has the lag on a broker that takes one group in each request", async (site) => {
    await fill(site);
    await createGroups(site, 20);
    const { status, lines } = await run(site, "groups");
    expect([status, lines.filter((line) => line.endsWith(" 3")).length]).toEqual([0, 20]);
  }, { ...UNREPLICATED, ...runRelease("2.1.1") });

  scenario("has the lag of a share group", async (site) => {
    await configure(site);
    site.append(3);
    const worker = await connect(site);
    worker.read();
    await site.sleep(3_000);
    await worker.consumer.close();
    site.append(2);
    expect((await run(site, "groups")).lines[1]).toMatch(/^g +share +Empty +2$/);
  });

  scenario("marks a group that the user may list but not describe", async (site) => {
    await fill(site);
    await createGroups(site, 1);
    allowOnly(site.cluster, "GROUP", "g");
    const { status, lines } = await run(site, "groups --json");
    expect([status, JSON.parse(lines[0]!)]).toMatchObject([0, [
      { groupId: "g", lag: "unknown", problem: "not authorized" },
      { groupId: "group-0", lag: 3 },
    ]]);
  }, { ...UNREPLICATED, ...OPEN_BY_DEFAULT });

  scenario("has no total for a group whose member reads a denied topic", async (site) => {
    await fill(site);
    await site.start({ groupId: "g" });
    await site.sleep(10_000);
    allowOnly(site.cluster, "TOPIC", "orders");
    const { status, lines } = await run(site, "groups");
    expect([status, lines[1]]).toEqual([
      0,
      expect.stringMatching(/ \? +\d partitions unavailable$/),
    ]);
  }, { ...UNREPLICATED, ...OPEN_BY_DEFAULT });

  for (
    const [groupProtocol, api] of [
      ["classic", "DescribeGroups"],
      ["consumer", "ConsumerGroupDescribe"],
    ] as const
  ) {
    scenario(`has no total for a ${groupProtocol} group if ${api} fails`, async (site) => {
      await fill(site);
      await site.start({ groupId: "g", groupProtocol });
      await site.sleep(10_000);
      const errorCode = ErrorCode.UNKNOWN_SERVER_ERROR;
      site.cluster.injectFault({ kind: "error", api, errorCode, times: Infinity });
      expect((await run(site, "groups")).lines[1]).toMatch(/ \? +unknown assignments$/);
    }, UNREPLICATED);
  }

  scenario("names a frozen coordinator, and does not claim that there are none", async (site) => {
    site.cluster.freeze(3);
    expect(await run(site, "groups"))
      .toMatchObject({ status: 1, lines: ["The groups of node 3 may be missing."] });
  });

  scenario("names an offline partition of the offsets topic", async (site) => {
    site.cluster.createTopic({ name: "__consumer_offsets", assignments: [[1], [2], [3]] });
    site.cluster.stop(3);
    expect(await run(site, "groups")).toMatchObject({
      status: 1,
      lastError: expect.stringMatching(/groups of __consumer_offsets-2: .* on node 3/),
    });
  });
});
