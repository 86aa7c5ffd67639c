import { describe, expect } from "vitest";
import { type Admin, ErrorCode, PartialGroupError } from "kafka-wire";
import { type Deployment, scenario } from "../../support/kit.ts";
import { catchClientError } from "../../support/promises.ts";
import { configure, connect } from "../share_consumer/fixtures.ts";

/** Partition n is only on broker n + 1. */
const UNREPLICATED = { topics: [{ name: "orders", assignments: [[1], [2], [3]] }] };
const SECONDS = 9_000;

const OUTAGES = {
  stopped: (site: Deployment, _: Admin, id: number) => site.cluster.stop(id),
  frozen: (site: Deployment, _: Admin, id: number) => site.cluster.freeze(id),
  "cut off": (site: Deployment, admin: Admin, id: number) => {
    site.networks.get(admin)!.listener(`broker-${id}:9092`).isPartitioned = true;
  },
};

/** Gives the group "g" a lag of 2 in each partition, and broker 1 as its coordinator. */
async function createLag(site: Deployment): Promise<void> {
  site.cluster.setCoordinator("g", 1);
  for (const partition of [0, 1, 2]) site.append(3, partition);
  await (await site.connectAdmin()).resetOffsets("g", { topic: "orders", to: 1n });
}

async function getPartial(site: Deployment, admin: Admin): Promise<PartialGroupError> {
  const failing = catchClientError(admin.describeGroup("g"));
  expect(await site.measure(failing)).toBeLessThan(SECONDS);
  expect(await failing).toBeInstanceOf(PartialGroupError);
  return await failing as PartialGroupError;
}

describe("describeGroup during an outage", () => {
  for (const [name, fail] of Object.entries(OUTAGES)) {
    scenario(`rejects with the other partitions if a leader is ${name}`, async (site) => {
      await createLag(site);
      const admin = await site.connectAdmin();
      await admin.describeGroup("g");
      fail(site, admin, 2);
      const { partial, unavailable, message } = await getPartial(site, admin);
      expect(partial.offsets.map(({ partition, lag }) => [partition, lag]))
        .toEqual([[0, 2n], [2, 2n]]);
      expect(unavailable).toMatchObject([{ topic: "orders", partition: 1, committed: 1n }]);
      expect(message).toMatch(/group "g".*orders-1 is unavailable: .*node 2/);
    }, UNREPLICATED);
  }

  scenario("waits only once for several frozen leaders", async (site) => {
    await createLag(site);
    const admin = await site.connectAdmin({ bootstrapServers: "broker-1:9092" });
    for (const id of [2, 3]) site.cluster.freeze(id);
    const { unavailable } = await getPartial(site, admin);
    expect(unavailable.map(({ error }) => error.nodeId)).toEqual([2, 3]);
  }, UNREPLICATED);

  scenario("names a frozen coordinator", async (site) => {
    await createLag(site);
    const admin = await site.connectAdmin();
    site.cluster.freeze(1);
    const failing = catchClientError(admin.describeGroup("g"));
    expect(await site.measure(failing)).toBeLessThan(SECONDS);
    expect((await failing).message).toMatch(/its coordinator: .*broker-1:9092: connect timed out/);
  }, UNREPLICATED);

  scenario("names the broker that a share group's coordinator is waiting for", async (site) => {
    site.cluster.setCoordinator("g", 1);
    const admin = await configure(site);
    (await connect(site)).read();
    await site.sleep(3_000);
    site.networks.get(admin)!.held.add("DescribeShareGroupOffsets");
    site.cluster.freeze(2);
    const { partial, unavailable } = await catchClientError(
      admin.describeGroup("g"),
    ) as PartialGroupError;
    expect([partial.members.length, unavailable.length]).toEqual([1, 3]);
    expect(unavailable[0]!.error.message).toMatch(
      /, and node 2 at broker-2:9092 cannot be reached/,
    );
  }, UNREPLICATED);

  scenario("returns everything if the leader is back within seconds", async (site) => {
    await createLag(site);
    const admin = await site.connectAdmin();
    site.cluster.stop(2);
    site.sleep(4_000).then(() => site.cluster.start(2));
    expect((await admin.describeGroup("g")).offsets).toHaveLength(3);
  }, UNREPLICATED);

  scenario("asks the new leader after it has waited for a frozen one", async (site) => {
    await createLag(site);
    site.cluster.setLeader("orders", 1, 2);
    const admin = await site.connectAdmin({ bootstrapServers: "broker-1:9092" });
    site.cluster.freeze(2);
    site.sleep(2_000).then(() => [0, 1, 2].map((it) => site.cluster.setLeader("orders", it, 1)));
    expect((await admin.describeGroup("g")).offsets).toHaveLength(3);
  }, { topics: [{ name: "orders", partitions: 3 }] });

  scenario("waits as long as timeoutMs says", async (site) => {
    await createLag(site);
    const admin = await site.connectAdmin();
    site.cluster.stop(2);
    site.sleep(20_000).then(() => site.cluster.start(2));
    expect(await site.measure(catchClientError(admin.describeGroup("g", { timeoutMs: 500 }))))
      .toBeLessThan(1_000);
    expect((await admin.describeGroup("g", { timeoutMs: 30_000 })).offsets).toHaveLength(3);
  }, UNREPLICATED);

  scenario("keeps the error of a partition that its leader rejects", async (site) => {
    await createLag(site);
    const admin = await site.connectAdmin();
    const errorCode = ErrorCode.KAFKA_STORAGE_ERROR;
    site.cluster.broker(3)
      .injectFault({ kind: "error", api: "ListOffsets", errorCode, times: Infinity });
    expect(await getPartial(site, admin)).toMatchObject({ errorCode, partition: 2 });
  }, UNREPLICATED);

  scenario("names the connection failure if no broker can be reached", async (site) => {
    const redirector = "broker-1:9092 => broker-1:9092";
    const admin = await site.connectAdmin({ bootstrapServers: "broker-1:9092", redirector });
    for (const id of [1, 2, 3]) {
      site.networks.get(admin)!.listener(`broker-${id}:9092`).mode = "down";
    }
    const { message, lastFailure } = await catchClientError(admin.describeGroup("g"));
    expect([message, lastFailure])
      .toEqual([expect.stringContaining("the client has no connection"), "CONNECT_REFUSED"]);
  });

  scenario("does not take a closed client for an outage", async (site) => {
    await createLag(site);
    const admin = await site.connectAdmin({ bootstrapServers: "broker-1:9092" });
    site.cluster.freeze(2);
    site.sleep(2_000).then(() => admin.close());
    expect(await catchClientError(admin.describeGroup("g")))
      .toMatchObject({ name: "ClientError", reason: "CLOSED" });
  }, UNREPLICATED);

  for (const latencyMs of [300, 2_500]) {
    scenario(`does not take a round trip of ${latencyMs} ms for one`, async (site) => {
      await createLag(site);
      site.link = { latencyMs };
      const admin = await site.connectAdmin();
      expect((await admin.describeGroup("g")).offsets).toHaveLength(3);
    }, UNREPLICATED);
  }
});

describe("an admin client with a frozen bootstrap server", () => {
  scenario("asks another broker if it freezes after connecting", async (site) => {
    // The seed decides which broker the client tries next, and that can be the frozen one.
    const admins = [];
    for (let seed = 0; seed < 12; seed++) {
      admins.push(await site.connectAdmin({ bootstrapServers: "broker-1:9092", seed }));
    }
    site.cluster.freeze(1);
    expect(await site.measure(Promise.all(admins.map((it) => it.listTopics())))).toBeLessThan(
      3_000,
    );
  });

  scenario("names its node in a timeout on the bootstrap connection", async (site) => {
    const options = { bootstrapServers: "broker-3:9092", defaultApiTimeoutMs: 500 };
    const admin = await site.connectAdmin(options);
    site.cluster.freeze(3);
    expect((await catchClientError(admin.listGroups())).message)
      .toContain("node 3 at broker-3:9092 has not responded");
  });

  scenario("connects to the next one within seconds", async (site) => {
    site.cluster.freeze(1);
    const connecting = Array.from({ length: 12 }, (_, seed) => site.connectAdmin({ seed }));
    expect(await site.measure(Promise.all(connecting))).toBeLessThan(4_000);
  });
});
