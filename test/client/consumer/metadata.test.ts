// What a consumer with a pattern asks for in Metadata requests, and how often.

import { describe, expect } from "vitest";
import { ErrorCode } from "kafka-wire";
import { type MetadataRequest, MetadataServer } from "kafka-wire/messages/metadata";
import { type Deployment, ONE_BROKER, P0, P1, scenario } from "../../support/kit.ts";
import { EAGER, MANUAL } from "./fixtures.ts";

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

  scenario("reads its own offline partition soon after it is back", async (t) => {
    t.append(1);
    t.cluster.stop(1);
    const reader = await t.start(PATTERN);
    await t.sleep(5_000);
    t.cluster.start(1);
    await t.untilEqual(() => reader.records.length, 1, 2_500);
  }, TOPIC_PER_BROKER);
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
