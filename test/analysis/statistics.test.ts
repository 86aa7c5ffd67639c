// Checks the statistics by broker, client and topic against what the recorded clients logged.

import { describe, expect, it } from "vitest";
import { OptionsError } from "kafka-wire";
import { Summary } from "kafka-wire/analysis";
import { formatSummary } from "../../codec/analysis/summary/format_summary.ts";
import { ApiKey, ErrorCode } from "kafka-wire/messages";
import { connectionEvent, request, response } from "./events.ts";
import { summarizeFixture } from "./summarize.ts";

describe("Summary by topic and partition", () => {
  it("counts the records produced to each partition", async () => {
    const { topics: [clicks] } = await summarizeFixture("incidents/hot-partition.pcap.gz");
    expect([clicks!.topic, clicks!.produced.records]).toEqual(["clicks", 553]);
    expect(clicks!.partitions.map(({ produced }) => produced.records))
      .toEqual([14, 8, 15, 18, 483, 15]);
  });
  it("counts fetched records under the topic's name, although Fetch uses IDs", async () => {
    const { topics } = await summarizeFixture("incidents/healthy.pcap.gz");
    // One record was written before the capture started.
    expect(topics).toMatchObject([
      { topic: "healthy", produced: { records: 57 }, fetched: { records: 58 } },
    ]);
  });
  it("counts errors for the partition that they apply to", async () => {
    const { topics: [uploads] } = await summarizeFixture("incidents/too-large.pcap.gz");
    const errors = [{ code: ErrorCode.MESSAGE_TOO_LARGE, count: 3 }];
    expect(uploads).toMatchObject({ topic: "uploads", errors, partitions: [{ errors }] });
  });
  it("merges what it counted under a topic's ID when the name appears", () => {
    const topicId = "AAAAAAAAAAAAAAAAAAAAAg";
    const partitions = [{ partitionIndex: 1, errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER }];
    const fetch = response({ responses: [{ topicId, partitions }] }, { apiKey: ApiKey.Fetch });
    const summary = new Summary();
    summary.add(fetch);
    expect(summary.read().topics).toMatchObject([{ topic: topicId }]);
    summary.add({ ...fetch, topicNames: { [topicId]: "orders" } });
    const errors = [{ code: ErrorCode.NOT_LEADER_OR_FOLLOWER, count: 2 }];
    expect(summary.read().topics)
      .toMatchObject([{ topic: "orders", errors, partitions: [{ partition: 1, errors }] }]);
  });
});

describe("Summary by broker and client", () => {
  it("names brokers by address and node ID, and counts failed connections", async () => {
    const { brokers } = await summarizeFixture("incidents/leader-killed.pcap.gz");
    const rows = brokers.map((broker) => [broker.address, broker.nodeId, broker.failedConnections]);
    expect(rows.sort()).toEqual([
      ["127.0.0.1:24102", 1, 0],
      ["127.0.0.1:24112", 2, 25],
      ["127.0.0.1:24122", 3, 0],
    ]);
  });
  it("attributes throttling to the client that exceeded its quota", async () => {
    const { clients } = await summarizeFixture("incidents/quota.pcap.gz");
    const seconds = clients.map(({ clientId, throttledMs }) => [clientId, throttledMs / 1000]);
    expect(Object.fromEntries(seconds))
      .toEqual({ "log-shipper": expect.closeTo(17.6, 1), "web-1": 0 });
  });
  it("leaves long polls out of a broker's latency, but not out of the API's", () => {
    const summary = new Summary();
    summary.add(connectionEvent());
    summary.add(response({}, { latencyMs: 2 }));
    summary.add(response({}, { apiKey: ApiKey.Fetch, latencyMs: 500 }));
    const { apis, brokers, clients } = summary.read();
    expect([...apis, ...brokers, ...clients].map(({ latencyMs }) => latencyMs?.max))
      .toEqual([500, 2, 2, 2]);
  });
  it("reports that it is incomplete when there are too many brokers", () => {
    const summary = new Summary();
    for (let port = 1; port <= 1_001; port++) {
      summary.add(connectionEvent({ connection: port, server: { address: "10.0.0.2", port } }));
      summary.add(request({}, { connection: port }));
    }
    const { brokers, cut } = summary.read();
    expect([brokers.length, cut]).toEqual([1_000, true]);
  });
});

describe("Summary with a filter", () => {
  const storm = "incidents/rebalance-storm.pcap.gz";
  let unfiltered: ReturnType<typeof summarizeFixture> | undefined;
  const summarizeAll = () => unfiltered ??= summarizeFixture(storm);

  it("counts only the frames that match, and still describes the whole capture", async () => {
    const all = await summarizeAll();
    const filtered = await summarizeFixture(storm, "client==checkout");
    expect(filtered.clients).toEqual(all.clients.filter(({ clientId }) => clientId === "checkout"));
    expect(filtered.topics).toMatchObject([{ produced: { records: 78 }, fetched: { records: 0 } }]);
    expect(filtered.groups).toEqual([]);
    expect(filtered.connections).toEqual(all.connections);
    expect(formatSummary(filtered)).toContain("Counting only what matches client==checkout");
  });
  it("does not call a request unanswered because its response does not match", async () => {
    const { apis, unanswered } = await summarizeFixture(storm, "request");
    expect(apis.every(({ responses }) => responses === 0)).toBe(true);
    expect(unanswered).toEqual((await summarizeAll()).unanswered);
  });
  it("lists the whole history of a group that has a matching frame", async () => {
    const { groups } = await summarizeFixture(storm, "client==billing-3");
    expect(groups).toEqual((await summarizeAll()).groups);
  });
  it("reports that nothing matches", async () => {
    const lines = formatSummary(await summarizeFixture(storm, "client==nobody"));
    expect(lines).toContain("Nothing matches client==nobody");
  });
  it("rejects an invalid filter", () => {
    expect(() => new Summary(undefined, { filter: "versoin>3" })).toThrow(OptionsError);
  });
});
