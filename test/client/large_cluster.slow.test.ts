// The fake cluster is limited to 50,000 partitions, so these tests add the rest to its Metadata.

import { expect } from "vitest";
import { MetadataServer } from "kafka-wire/messages";
import { type Deployment, ONE_BROKER, scenario } from "../support/kit.ts";
import { createLargeTopics, PARTITION_COUNT } from "../support/large_cluster.ts";

function addTopics(t: Deployment, topics: ReturnType<typeof createLargeTopics>): void {
  t.on(MetadataServer, (request, next) => {
    const response = next(request)!;
    return request.topics ? response : { ...response, topics: [...response.topics, ...topics] };
  });
}

scenario("an admin client describes 200,000 partitions with a vendor's tag", async (t) => {
  addTopics(t, createLargeTopics(1));
  const [topic] = await (await t.connectAdmin()).describeTopics();
  expect(topic!.partitions.length).toBe(PARTITION_COUNT);
}, ONE_BROKER);

scenario("a pattern finds its topic among 200,000 with a vendor's tag", async (t) => {
  addTopics(t, createLargeTopics(PARTITION_COUNT));
  t.append(1);
  const reader = await t.start({ topics: [/^ord/] });
  await t.until(() => reader.records.length > 0);
  expect(reader.offsets()).toEqual([0]);
}, ONE_BROKER);

scenario("a response that exceeds the budget names no option, as a client has none", async (t) => {
  const admin = await t.connectAdmin();
  const unknownTaggedFields = Array.from(
    { length: 100 },
    (_, i) => ({ tag: 9 + i, data: Uint8Array.of(1) }),
  );
  addTopics(
    t,
    new Array(100).fill({ errorCode: 0, name: "a", partitions: [], unknownTaggedFields }),
  );
  await expect(admin.listTopics()).rejects.toThrow(/the message needs too much memory\.$/);
}, ONE_BROKER);
