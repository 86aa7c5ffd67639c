// Byte-rate quotas. Ten seconds of the quota hold one batch, but not two.

import { AcknowledgeType } from "../../../codec/protocol/enums.ts";
import { Fetch } from "../../../codec/protocol/messages/fetch.ts";
import { Produce } from "../../../codec/protocol/messages/produce.ts";
import { createBatch, FIRST_TIMESTAMP, Topic } from "./helpers/topic.ts";
import { ShareGroup } from "./helpers/share_group.ts";
import type { Scenarios } from "./side.ts";

const { ACCEPT, RELEASE } = AcknowledgeType;
const BYTES_PER_SECOND = 1_000;
const BATCH = createBatch(0, {
  records: Array(6).fill({ timestamp: FIRST_TIMESTAMP, value: new Uint8Array(950) }),
});

export const quotaScenarios: Scenarios = {
  async "writes a batch that exceeds a quota, and empties a fetch that does"(side) {
    const { name, topicId } = await Topic.create(side);
    const client = await side.connect();
    client.clientId = side.name("client");
    await side.target.setQuota(client.clientId, BYTES_PER_SECOND);
    const topicData = [{ name, topicId, partitionData: [{ index: 0, records: BATCH }] }];
    for (let i = 0; i < 2; i++) {
      await side.call(Produce, { acks: -1, timeoutMs: 30_000, topicData }, undefined, client);
    }
    // The last fetch is at the end of the log. It would be throttled if the second had counted.
    for (const fetchOffset of [0n, 6n, 12n]) {
      const partitions = [{ partition: 0, fetchOffset, partitionMaxBytes: 1 }];
      const topics = [{ topicId, partitions }];
      await side.call(Fetch, { maxWaitMs: 0, minBytes: 1, topics }, undefined, client);
    }
  },

  async "locks and acknowledges the records of a share fetch that a quota empties"(side) {
    const topic = await Topic.create(side);
    for (let i = 0; i < 2; i++) await topic.produce(BATCH);
    const group = await ShareGroup.create(side, topic);
    const [a, b] = [await group.connect(side, "a"), await group.connect(side, "b")];
    a.client.clientId = side.name("client");
    await side.target.setQuota(a.client.clientId, BYTES_PER_SECOND);
    const one = { maxRecords: 1, shareAcquireMode: 1, maxBytes: 1 };
    await a.fetch(one);
    await a.fetch(one, [0, 0, ACCEPT]);
    await a.fetch(one);
    await a.acknowledge([1, 2, RELEASE]);
    // This response ends with the start of the second batch.
    await b.fetch({ maxBytes: BATCH.length + 100 });
  },
};
