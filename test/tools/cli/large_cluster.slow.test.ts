import { expect, it } from "vitest";
import { ApiKey } from "kafka-wire/messages";
import { concat } from "../../support/bytes.ts";
import { createLargeTopics, PARTITION_COUNT } from "../../support/large_cluster.ts";
import { request, response } from "./frames.ts";
import { runCli } from "./run_cli.ts";

it("decode knows the ID of the last of 200,000 topics with a vendor's tag", async () => {
  const topics = createLargeTopics(PARTITION_COUNT);
  const { name, topicId } = topics.at(-1)!;
  const q = concat(
    request(ApiKey.Metadata, 12, 1, { topics: null }),
    request(ApiKey.Fetch, 13, 2, { topics: [{ topicId }] }),
  );
  const s = concat(
    response(ApiKey.Metadata, 12, 1, { topics }),
    response(ApiKey.Fetch, 13, 2, { responses: [{ topicId }] }),
  );
  const { out } = await runCli(["decode", "--ndjson", "--filter", "Fetch", "q", "s"], { q, s });
  expect(out).toContain(name);
});

it("diagnose finds the one offline partition among 200,000 topics", async () => {
  const topics = createLargeTopics(PARTITION_COUNT);
  const last = topics.at(-1)!;
  last.partitions = [{ ...last.partitions[0]!, leaderId: -1, isrNodes: [] }];
  const brokers = [1, 2, 3].map((nodeId) => ({ nodeId, host: `broker-${nodeId}`, port: 9092 }));
  const q = request(ApiKey.Metadata, 12, 1, { topics: null });
  const s = response(ApiKey.Metadata, 12, 1, { brokers, topics });
  const { out } = await runCli(["diagnose", "q", "s"], { q, s });
  expect(out).toContain(last.name);
  expect(out).not.toContain("left out");
});
