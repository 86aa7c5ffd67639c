import { describe, expect } from "vitest";
import { ErrorCode, OptionsError } from "kafka-wire";
import { ListGroupsServer, ListOffsetsServer } from "kafka-wire/messages";
import { type Deployment, P0, P1, scenario } from "../../support/kit.ts";
import { catchClientError, hang } from "../../support/promises.ts";
import { describeGroups } from "../consumer/fixtures.ts";
import { runRelease } from "../producer/fixtures.ts";
import { configure, connect, readRest, reportShareOffset } from "../share_consumer/fixtures.ts";
import { allowOnly, OPEN_BY_DEFAULT } from "./grants.ts";

const NINE = Array.from({ length: 9 }, (_, i) => `group-${i}`);

/** Creates nine groups, three on each broker. */
async function createGroups(site: Deployment): Promise<void> {
  for (const [i, groupId] of NINE.entries()) {
    site.cluster.setCoordinator(groupId, i % 3 + 1);
    await commit(site, 0n, groupId);
  }
}

/** Creates a group with an offset for `orders-0`. */
async function commit(site: Deployment, to: bigint, groupId = "g"): Promise<void> {
  const admin = await site.connectAdmin();
  await admin.resetOffsets(groupId, { topic: "orders", partitions: [0], to });
}

describe("listGroups", () => {
  scenario("returns an empty ID that the other methods accept", async (site) => {
    await commit(site, 0n, "");
    const admin = await site.connectAdmin();
    const { groupId } = (await admin.listGroups())[0]!;
    expect(await admin.describeGroup(groupId))
      .toMatchObject({ groupId: "", type: "classic", offsets: [{ ...P0, committed: 0n }, P1] });
    await admin.deleteGroups([groupId]);
    expect(await admin.listGroups()).toEqual([]);
  });

  scenario("returns the groups of every broker, after one has loaded them", async (site) => {
    await createGroups(site);
    const admin = await site.connectAdmin();
    const errorCode = ErrorCode.COORDINATOR_LOAD_IN_PROGRESS;
    site.cluster.broker(2).injectFault({ kind: "error", api: "ListGroups", errorCode, times: 2 });
    expect(await admin.listGroups()).toEqual(
      NINE.map((groupId) => ({ groupId, type: "classic", state: "Empty" })),
    );
  });

  scenario("names a broker that does not respond, in a warning and its error", async (site) => {
    await createGroups(site);
    const admin = await site.connectAdmin({ defaultApiTimeoutMs: 15_000 });
    site.cluster.freeze(3);
    const error = await catchClientError(admin.listGroups());
    expect(error.nodeId).toBe(3);
    expect(error.message).toMatch(/^Cannot list the groups .*broker-3:9092/);
    const warnings = site.events.get(admin)!.filter(({ level }) => level === "warn");
    expect(warnings.map(({ message }) => message).join()).toMatch(/list the groups.*node 3/);
  });

  scenario("returns all groups once another broker has taken over", async (site) => {
    await createGroups(site);
    const admin = await site.connectAdmin();
    site.cluster.freeze(3);
    const listing = admin.listGroups();
    await site.sleep(9_000);
    site.cluster.stop(3);
    expect((await listing).map(({ groupId }) => groupId)).toEqual(NINE);
  });

  scenario("names a stopped broker that has the only copy of some groups", async (site) => {
    site.cluster.createTopic({ name: "__consumer_offsets", assignments: [[1], [2], [3]] });
    const admin = await site.connectAdmin({ defaultApiTimeoutMs: 2_000 });
    site.cluster.stop(3);
    const { message } = await catchClientError(admin.listGroups());
    expect(message).toContain("__consumer_offsets-2 has no leader. It is stored on node 3");
  });

  scenario("starts again if groups move between the responses", async (site) => {
    await createGroups(site);
    site.cluster.createTopic({ name: "__consumer_offsets", assignments: [[1, 2]] });
    const admin = await site.connectAdmin();
    site.cluster.broker(1).on(ListGroupsServer, (request, { next }) => {
      if (site.cluster.findLeader("__consumer_offsets", 0) === 2) return next(request);
      site.cluster.setLeader("__consumer_offsets", 0, 2);
      return { ...next(request)!, groups: [] };
    });
    expect((await admin.listGroups()).length).toBe(9);
  });
});

describeGroups("describeGroup", (group) => {
  scenario("returns the members, their partitions and the lag", async (site) => {
    site.append(5);
    site.append(2, 1);
    await commit(site, 3n);
    const reader = await site.connect({ ...group, clientId: "shop", enableAutoCommit: false });
    reader.read();
    await site.untilEqual(() => reader.owned.length, 2);
    await site.sleep(2_000);
    const admin = await site.connectAdmin();
    const type = group.groupProtocol ?? "classic";
    const { members, ...rest } = await admin.describeGroup("g");
    expect(members.length).toBe(1);
    expect(members[0]).toMatchObject({
      clientId: "shop",
      host: "127.0.0.1",
      topics: ["orders"],
      partitions: [P0, P1],
    });
    expect(rest).toEqual({
      groupId: "g",
      type,
      state: "Stable",
      offsets: [
        { ...P0, committed: 3n, metadata: "", end: 5n, lag: 2n },
        { ...P1, committed: undefined, metadata: undefined, end: 2n, lag: undefined },
      ],
    });
    expect(await admin.listGroups()).toEqual([{ groupId: "g", type, state: "Stable" }]);
  });

  scenario("is refused a reset and a deletion until its members have stopped", async (site) => {
    site.append(5);
    const reader = await site.start(group);
    await site.untilEqual(() => site.committed(), 5);
    const admin = await site.connectAdmin();
    const reset = () => admin.resetOffsets("g", { topic: "orders", to: "start" });
    for (
      const error of [
        await catchClientError(reset()),
        await catchClientError(admin.deleteGroups(["g"])),
      ]
    ) {
      expect(error.errorCode).toBe(ErrorCode.NON_EMPTY_GROUP);
      expect(error.message).toMatch(/group "g".*Stop its consumers first/);
    }
    expect(site.committed()).toBe(5);
    await reader.consumer.close();
    await reset();
    expect(site.committed()).toBe(0);
    await admin.deleteGroups(["g"]);
    expect(await admin.listGroups()).toEqual([]);
  });
});

describe("describeGroup", () => {
  for (const [name, options] of [["Kafka 4", {}], ["Kafka 2.1", runRelease("2.1.1")]] as const) {
    scenario(`finds an empty group and rejects an unknown one on ${name}`, async (site) => {
      site.append(2);
      await commit(site, 1n);
      const admin = await site.connectAdmin();
      expect((await admin.describeGroup("g")).offsets.map(({ lag }) => lag)).toEqual([1n, 0n]);
      const error = await catchClientError(admin.describeGroup("biling"));
      expect(error.errorCode).toBe(ErrorCode.GROUP_ID_NOT_FOUND);
      expect(error.message).toContain('Cannot describe group "biling"');
    }, options);
  }

  scenario("counts only the unfinished records of a share group", async (site) => {
    const admin = await configure(site);
    site.append(5);
    (await connect(site, { clientId: "worker" })).read(({ offset }) => offset === 1n && hang(), 2);
    await site.sleep(3_000);
    expect(await admin.listGroups()).toEqual([{ groupId: "g", type: "share", state: "Stable" }]);
    expect(await admin.describeGroup("g")).toMatchObject({
      type: "share",
      members: [{ clientId: "worker", topics: ["orders"], partitions: [P0, P1] }],
      offsets: [{ ...P0, committed: 1n, end: 5n, lag: 1n }, { ...P1, lag: 0n }],
    });
  });

  for (
    const [startOffset, lag, expected] of [
      [2n, 0n, { committed: 2n, lag: 0n }],
      [0n, 0n, { committed: 0n, lag: 0n }],
      [0n, 2n ** 63n - 1n, { committed: 0n, lag: 2n ** 63n - 1n }],
      // Without the coordinator's lag, the distance to the end is the best estimate.
      [0n, -1n, { committed: 0n, lag: 5n }],
      [5n, -1n, { committed: 5n, lag: 0n }],
      [-1n, -1n, { committed: undefined, lag: undefined }],
    ] as const
  ) {
    const name =
      `has the lag ${expected.lag} for a share group at ${startOffset} that reports ${lag}`;
    scenario(name, async (site) => {
      const admin = await configure(site);
      site.append(5);
      (await connect(site)).read();
      await site.sleep(3_000);
      reportShareOffset(site, startOffset, lag);
      expect((await admin.describeGroup("g")).offsets[0]).toMatchObject({ ...expected, end: 5n });
    });
  }

  for (const [to, lag] of [[0n, 5n], [5n, 0n]] as const) {
    scenario(`has the lag ${lag} for a consumer group at offset ${to}`, async (site) => {
      site.append(5);
      await commit(site, to);
      const admin = await site.connectAdmin();
      expect((await admin.describeGroup("g")).offsets).toMatchObject([{ committed: to, lag }, P1]);
    });
  }

  scenario("follows the coordinator and the leaders", async (site) => {
    site.append(2);
    await commit(site, 1n);
    const admin = await site.connectAdmin();
    const before = await admin.describeGroup("g");
    site.moveCoordinator();
    site.fail("ListOffsets", ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    site.fail("ListOffsets", ErrorCode.NOT_LEADER_OR_FOLLOWER);
    site.cluster.injectFault({ kind: "reset", api: "OffsetFetch" });
    expect(await admin.describeGroup("g")).toEqual(before);
  });

  scenario("names a group that is denied", async (site) => {
    await createGroups(site);
    allowOnly(site.cluster, "GROUP", "group-1");
    const admin = await site.connectAdmin();
    const { message } = await catchClientError(admin.describeGroup("group-1"));
    expect(message).toMatch(/group "group-1".*GROUP_AUTHORIZATION_FAILED.*Check the ACLs/);
    const error = await catchClientError(admin.deleteGroups(["group-0", "group-1", "other"]));
    expect(error.succeeded).toEqual(["group-0"]);
    expect(error.errors!.map(({ group, name }) => [group, name])).toEqual([
      ["group-1", "GROUP_AUTHORIZATION_FAILED"],
      ["other", "GROUP_ID_NOT_FOUND"],
    ]);
  }, OPEN_BY_DEFAULT);
});

describe("deleteGroups", () => {
  scenario("does not report success after a lost response", async (site) => {
    await commit(site, 0n);
    const admin = await site.connectAdmin();
    site.cluster.injectFault({ kind: "close", api: "DeleteGroups" });
    expect((await catchClientError(admin.deleteGroups(["g"]))).reason).toBe("OUTCOME_UNKNOWN");
  });
});

describe("resetOffsets", () => {
  const append = (site: Deployment, partition: number, ...times: number[]) =>
    site.cluster.appendRecords("orders", times.map((timestamp) => ({ partition, timestamp })));

  scenario("moves a partition without a later record to its end", async (site) => {
    append(site, 0, 1_000, 2_000, 3_000);
    append(site, 1, 1_000, 1_500);
    const admin = await site.connectAdmin();
    const to = new Date(2_000);
    const expected = [{ ...P0, offset: 1n }, { ...P1, offset: 2n }];
    expect(await admin.listOffsets("orders", to)).toEqual(expected);
    expect(await admin.resetOffsets("g", { topic: "orders", to })).toEqual(expected);
    expect([site.committed(0), site.committed(1)]).toEqual([1, 2]);
  });

  scenario("does not skip a record that arrives during the search", async (site) => {
    const admin = await site.connectAdmin();
    site.on(ListOffsetsServer, (request, next) => {
      const response = next(request);
      if (request.topics[0]!.partitions[0]!.timestamp > 0n) append(site, 0, 5_000);
      return response;
    });
    await admin.resetOffsets("g", { topic: "orders", to: new Date(2_000) });
    expect(site.committed()).toBe(0);
  }, { topics: [{ name: "orders" }] });

  scenario("commits nothing if an offset or a partition is outside the topic", async (site) => {
    site.append(5);
    site.append(2, 1);
    const admin = await site.connectAdmin();
    const topic = "orders";
    expect((await catchClientError(admin.resetOffsets("g", { topic, to: 3n }))).message)
      .toContain("offset 3 is outside the log of orders-1, which starts at 0 and ends at 2");
    expect(
      (await catchClientError(admin.resetOffsets("g", { topic, partitions: [0, 2], to: 0n })))
        .message,
    )
      .toContain("has the partitions 0 to 1, not 2");
    expect([site.committed(0), site.committed(1)]).toEqual([undefined, undefined]);
    await admin.resetOffsets("g", { topic, partitions: [0], to: 5n });
    await admin.resetOffsets("g", { topic, partitions: [1], to: "end" });
    expect([site.committed(0), site.committed(1)]).toEqual([5, 2]);
    site.cluster.applyRetention(topic, Date.now() + 1e12);
    expect(
      (await catchClientError(admin.resetOffsets("g", { topic, partitions: [0], to: 4n }))).reason,
    )
      .toBe("NO_OFFSET");
  });

  scenario("names the partitions that it has moved if another fails", async (site) => {
    const admin = await site.connectAdmin();
    const errorCode = ErrorCode.OFFSET_METADATA_TOO_LARGE;
    site.cluster.injectFault({ kind: "error", api: "OffsetCommit", ...P1, errorCode });
    const error = await catchClientError(admin.resetOffsets("g", { topic: "orders", to: "end" }));
    expect([error.succeeded, error.errors![0]!.partition]).toEqual([["orders-0"], 1]);
  });

  scenario(
    "sets a different offset for each partition of several topics, or none",
    async (site) => {
      site.append(5);
      site.append(2, 1);
      const admin = await site.connectAdmin();
      await admin.createTopics([{ name: "refunds" }]);
      const refunds = { topic: "refunds", partition: 0, offset: 0n };
      const offsets = [{ ...P1, offset: 1n }, refunds, { ...P0, offset: 4n }];
      const error = await catchClientError(
        admin.resetOffsets("g", [offsets[0]!, { ...refunds, offset: 1n }]),
      );
      expect(error).toMatchObject({ reason: "NO_OFFSET", topic: "refunds", offset: 1n });
      expect(await admin.resetOffsets("g", [])).toEqual([]);
      expect(await admin.listGroups()).toEqual([]);

      expect(await admin.resetOffsets("g", offsets)).toEqual(offsets);
      expect((await admin.describeGroup("g")).offsets.map((it) => it.committed)).toEqual([
        4n,
        1n,
        0n,
      ]);

      const errorCode = ErrorCode.OFFSET_METADATA_TOO_LARGE;
      site.cluster.injectFault({ kind: "error", api: "OffsetCommit", ...P1, errorCode });
      expect((await catchClientError(admin.resetOffsets("g", offsets))).succeeded)
        .toEqual(["orders-0", "refunds-0"]);
    },
  );

  scenario(
    "rejects a partition that is listed twice, and an offset that is a number",
    async (site) => {
      const admin = await site.connectAdmin();
      await expect(admin.resetOffsets("g", [{ ...P0, offset: 0n }, { ...P0, offset: 1n }]))
        .rejects.toThrow("without duplicates");
      for (const offset of [-1n, -2n]) {
        for (const target of [[{ ...P0, offset }], { topic: "orders", to: offset }]) {
          await expect(admin.resetOffsets("g", target)).rejects.toThrow(/"start".*"end"/);
        }
      }
      await expect(admin.resetOffsets("g", [{ ...P0, offset: 0 as never }])).rejects.toThrow(
        "bigint",
      );
    },
  );

  scenario("moves a share group once its members have stopped", async (site) => {
    const admin = await configure(site);
    site.append(3);
    const worker = await connect(site);
    worker.read();
    await site.sleep(3_000);
    const error = await catchClientError(admin.resetOffsets("g", { topic: "orders", to: "start" }));
    expect(error.errorCode).toBe(ErrorCode.NON_EMPTY_GROUP);
    expect(error.message).toContain("Stop its consumers first");
    await worker.consumer.close();

    await admin.resetOffsets("g", { topic: "orders", to: "start" });
    expect(await readRest(site)).toEqual(["0#1", "1#1", "2#1"]);
    await admin.resetOffsets("g", [{ ...P0, offset: 2n }]);
    expect(await readRest(site)).toEqual(["2#1"]);
    await admin.deleteGroups(["g"]);
    expect(await admin.listGroups()).toEqual([]);
  });

  scenario("works after the topic has been recreated", async (site) => {
    const admin = await site.connectAdmin();
    await admin.resetOffsets("g", { topic: "orders", to: "end" });
    await admin.deleteTopics(["orders"]);
    await admin.createTopics([{ name: "orders" }]);
    site.append(3);
    await admin.resetOffsets("g", { topic: "orders", to: "end" });
    expect(site.committed()).toBe(3);
  });
});

describe("the partitions in which a group has no offset", () => {
  const topics = [{ name: "orders", partitions: 4 }, { name: "other" }];

  scenario("have an unknown lag, unless they are empty", async (site) => {
    for (const partition of [0, 1, 2]) site.append(3, partition);
    site.log(2).deleteBefore(3n);
    await commit(site, 1n);
    const { offsets } = await (await site.connectAdmin()).describeGroup("g");
    expect(offsets.map(({ partition, committed, lag }) => [partition, committed, lag]))
      .toEqual([[0, 1n, 2n], [1, undefined, undefined], [2, undefined, 0n], [3, undefined, 0n]]);
  }, { topics });
});

describe("the isolationLevel of listOffsets", () => {
  const COMMITTED = { isolationLevel: "read_committed" } as const;

  scenario("stops the end, but no time, at an open transaction", async (site) => {
    site.append(2);
    const admin = await site.connectAdmin();
    const producer = await site.connectProducer({ transactionalId: "x" });
    const read = async (...args: [Date | "end", object?]) =>
      (await admin.listOffsets("orders", ...args))[0]!.offset;
    await producer.transaction(async (transaction) => {
      await transaction.send({ ...P0, value: "open" });
      expect([await read("end"), await read("end", COMMITTED)]).toEqual([3n, 2n]);
      const later = new Date(Date.now() + 60_000);
      expect(await read(later, COMMITTED)).toBe(3n);
      await transaction.send({ ...P0, value: "later", timestamp: later.getTime() });
      expect([await read(later), await read(later, COMMITTED)]).toEqual([3n, 3n]);
    });
    await expect(read("end", { isolationLevel: 1 })).rejects.toThrow(OptionsError);
  });

  scenario("is not dropped for a broker that lacks it", async (site) => {
    const admin = await site.connectAdmin();
    const error = await catchClientError(admin.listOffsets("orders", "end", COMMITTED));
    expect(error.reason).toBe("UNSUPPORTED_VERSION");
  }, { versions: { ListOffsets: { max: 1 } } });
});

describe("the metadata of resetOffsets", () => {
  scenario("is stored with each offset", async (site) => {
    const admin = await site.connectAdmin();
    const read = async () => (await admin.describeGroup("g")).offsets.map((it) => it.metadata);
    await admin.resetOffsets("g", { topic: "orders", to: "end", metadata: "replay" });
    expect(await read()).toEqual(["replay", "replay"]);
    await admin.resetOffsets("g", [{ ...P1, offset: 0n, metadata: "one" }, { ...P0, offset: 0n }]);
    expect(await read()).toEqual(["", "one"]);
  });

  scenario("is rejected for a share group, which cannot store it", async (site) => {
    const admin = await site.connectAdmin();
    const { consumer } = await connect(site);
    await site.sleep(2_000);
    await consumer.close();
    await expect(admin.resetOffsets("g", { topic: "orders", to: "end", metadata: "replay" }))
      .rejects.toThrow(OptionsError);
  });
});
