// What a consumer with a pattern asks for in Metadata requests, and how often.

import { describe, expect } from "vitest";
import { type Consumer, ErrorCode, type ShareConsumer } from "kafka-wire";
import { type MetadataRequest, MetadataServer } from "kafka-wire/messages/metadata";
import {
  type Deployment,
  ONE_BROKER,
  P0,
  P1,
  Reader,
  scenario,
  TWO_TOPICS,
} from "../../../support/kit.ts";
import { configure } from "../../share_consumer/fixtures.ts";
import { COOPERATIVE, EAGER, hide, KIP_848, MANUAL } from "../fixtures.ts";

const PATTERN = { topics: [/^orders$/] };
const TOPIC_PER_BROKER = {
  topics: [{ name: "orders", assignments: [[1]] }, { name: "theirs", assignments: [[3]] }],
};

/** Returns a list that collects the Metadata requests from now on. */
function watchRequests(t: Deployment): MetadataRequest[] {
  const requests: MetadataRequest[] = [];
  t.on(MetadataServer, (request, next) => {
    requests.push(request);
    return next(request);
  });
  return requests;
}

/** Makes Metadata report an error for a topic, until the returned function is called. */
function failTopic(t: Deployment, name: string): () => void {
  let errorCode: number = ErrorCode.LEADER_NOT_AVAILABLE;
  t.on(MetadataServer, (request, next) => {
    const response = next(request)!;
    const topics = response.topics!.map((it) => it.name === name ? { ...it, errorCode } : it);
    return { ...response, topics };
  });
  return () => errorCode = ErrorCode.NONE;
}

describe("a consumer with a pattern", () => {
  const faults = {
    "an offline partition": (t: Deployment) => t.cluster.stop(3),
    "an error": (t: Deployment) => failTopic(t, "theirs"),
  };
  for (const [name, start] of Object.entries(faults)) {
    scenario(`does not keep refreshing while another topic has ${name}`, async (t) => {
      start(t);
      await t.start({ ...EAGER, ...PATTERN });
      await t.sleep(5_000);
      const count = t.count("Metadata");
      await t.sleep(5_000);
      expect(t.count("Metadata")).toBe(count);
    }, TOPIC_PER_BROKER);
  }

  scenario("reads a matching topic soon after its error has ended", async (t) => {
    t.append(1);
    const repair = failTopic(t, "orders");
    const reader = await t.start(PATTERN);
    await t.sleep(5_000);
    repair();
    await t.untilEqual(() => reader.records.length, 1, 1_500);
  }, TOPIC_PER_BROKER);

  scenario("does so too if the topic already had its error at subscribe()", async (t) => {
    t.append(1);
    const repair = failTopic(t, "orders");
    const reader = await t.start({ topics: [/^theirs$/] });
    await reader.consumer.subscribe(PATTERN.topics);
    await t.sleep(5_000);
    repair();
    await t.untilEqual(() => reader.records.length, 1, 1_500);
  }, TOPIC_PER_BROKER);

  scenario("does so too if other topics in the response have errors", async (t) => {
    t.append(1);
    let failing = ["audit", "orders", "theirs"];
    t.on(MetadataServer, (request, next) => {
      const response = next(request)!;
      const errorCode = ErrorCode.LEADER_NOT_AVAILABLE;
      const topics = response.topics!.map((it) =>
        failing.includes(it.name!) ? { ...it, errorCode } : it
      );
      return { ...response, topics };
    });
    const reader = await t.start(PATTERN);
    await t.sleep(5_000);
    failing = ["audit", "theirs"];
    await t.untilEqual(() => reader.records.length, 1, 1_500);
  }, { topics: [{ name: "audit" }, { name: "orders" }, { name: "theirs" }] });

  scenario("reads its own offline partition soon after it is back", async (t) => {
    t.append(1);
    t.cluster.stop(1);
    const reader = await t.start(PATTERN);
    await t.sleep(5_000);
    t.cluster.start(1);
    await t.untilEqual(() => reader.records.length, 1, 2_500);
  }, TOPIC_PER_BROKER);
});

describe("a topic that is named beside a pattern", () => {
  const topics = ["refunds", "orders", /^x/];
  const consumers: Record<string, (t: Deployment) => Promise<Reader<Consumer | ShareConsumer>>> = {
    "a consumer without a group": (t) => t.connect({ topics }),
    "an eager member": (t) => t.connect({ ...EAGER, topics }),
    "a cooperative member": (t) => t.connect({ ...COOPERATIVE, topics }),
    "a KIP-848 member": (t) => t.connect({ ...KIP_848, topics }),
    "a share consumer": async (t) => {
      await configure(t);
      return new Reader(t, await t.connectShareConsumer({ topics }));
    },
  };

  /** Deletes `orders` for ten seconds, and returns the Metadata requests of the last five. */
  async function recreateLater(t: Deployment): Promise<MetadataRequest[]> {
    await t.sleep(5_000);
    t.cluster.deleteTopic("orders");
    await t.sleep(5_000);
    const requests = watchRequests(t);
    await t.sleep(5_000);
    t.cluster.createTopic({ name: "orders" });
    t.append(1);
    return [...requests];
  }

  for (const [name, connect] of Object.entries(consumers)) {
    scenario(`is read by ${name} soon after it has been created again`, async (t) => {
      const reader = await connect(t);
      reader.read();
      const requests = await recreateLater(t);
      await t.untilEqual(() => reader.records.length, 1, 5_000);
      // Without a group, the partitions stay assigned, and keep asking for their leaders.
      if (name.includes("without")) return;
      expect(requests.filter((it) => !it.topics)).toEqual([]);
      expect(requests.length).toBeLessThan(15);
    }, TWO_TOPICS);

    scenario(`fails ${name} if it comes back denied`, async (t) => {
      const reading = (await connect(t)).read();
      await recreateLater(t);
      hide(t, "orders", ErrorCode.TOPIC_AUTHORIZATION_FAILED);
      await expect(Promise.race([reading, t.sleep(5_000)])).rejects
        .toMatchObject({ topic: "orders", errorCode: ErrorCode.TOPIC_AUTHORIZATION_FAILED });
    }, TWO_TOPICS);
  }

  scenario("is assigned again soon if only the group's leader has the pattern", async (t) => {
    const leader = await t.start({ ...EAGER, topics: [/^refunds$/] });
    await t.untilEqual(() => leader.owned.length, 1);
    const follower = await t.start(EAGER);
    await t.untilEqual(() => follower.owned.length, 2);
    t.cluster.deleteTopic("orders");
    // The leader notices the deletion in the next rebalance.
    await t.start({ ...EAGER, topics: ["refunds"] });
    await t.sleep(15_000);
    t.cluster.createTopic({ name: "orders" });
    t.append(1);
    await t.untilEqual(() => follower.records.length, 1, 10_000);
  }, TWO_TOPICS);
});

describe("the commits of partitions that are not being fetched", () => {
  scenario("ask once for their topic alone, and do not wait for a long poll", async (t) => {
    t.append(1, 0);
    t.append(1, 1);
    const { consumer, records } = await t.start({
      ...MANUAL,
      topics: [/^orders$/, /^quiet$/],
      fetchMaxWaitMs: 5_000,
    });
    await t.untilEqual(() => records.length, 2);
    consumer.pause([P0, P1]);
    await t.sleep(12_000);
    const requests = watchRequests(t);
    for (const record of records) expect(await t.measure(consumer.commit(record))).toBeLessThan(20);
    expect(requests).toMatchObject([{
      topics: [{ name: "orders" }],
      allowAutoTopicCreation: false,
    }]);
  }, { ...ONE_BROKER, topics: [{ name: "orders", partitions: 2 }, { name: "quiet" }] });
});
