// Removes each API in turn from the fake cluster, under each client, over real sockets. A client's
// work must then fail with an error that names the API, or succeed if it can do without. Vitest
// fails the file for an uncaught exception.

import { describe, expect, it } from "vitest";
import {
  connectAdmin,
  connectCluster,
  connectConsumer,
  connectProducer,
  connectShareConsumer,
} from "kafka-wire";
import { OffsetFetch } from "kafka-wire/messages";
import { type FakeClusterOptions, startCluster } from "kafka-wire/testing";
import { ConfigResourceType } from "../../codec/protocol/enums.ts";

type Options = { bootstrapServers: string; onEvent: () => void };
type Work = (options: Options) => Promise<void>;
type ClusterOptions = Pick<FakeClusterOptions, "versions" | "sasl">;

const ORDERS = { topic: "orders", partition: 0 };
const RECORD = { topic: "orders", value: "a" };
const IN_GROUP = { groupId: "g", topics: ["orders"] };
const LOGIN = { mechanism: "SCRAM-SHA-256", username: "alice", password: "secret" } as const;

/** The APIs that a client tries, and can do without. */
const OPTIONAL_APIS = [
  "ConsumerGroupDescribe",
  "DescribeShareGroupOffsets",
  "LeaveGroup",
  "ListConfigResources",
  "SaslAuthenticate",
  "ShareGroupDescribe",
];

/** Runs `work` and closes the client. The first of the two to fail decides the error. */
async function use<Client extends { close(): Promise<void> }>(
  connecting: Promise<Client>,
  work: (client: Client) => Promise<unknown>,
) {
  const client = await connecting;
  await work(client).catch(async (error) => {
    await client.close().catch(() => {});
    throw error;
  });
  await client.close();
}

/** Ends a consumer's loop. `use` receives the result of closing. */
function stop(consumer: { close(): Promise<void> }): void {
  consumer.close().catch(() => {});
}

const produce = (settings: object) => (options: Options) =>
  use(connectProducer({ ...options, ...settings }), (producer) => producer.send(RECORD));

const consume = (settings: object) => (options: Options) =>
  use(
    connectConsumer({ ...options, ...settings, fetchMaxWaitMs: 50 }),
    (consumer) => consumer.forEach(() => stop(consumer)),
  );

const copy = (options: Options) =>
  use(connectProducer({ ...options, transactionalId: "x" }), (producer) =>
    use(
      connectConsumer({ ...options, ...IN_GROUP, enableAutoCommit: false, fetchMaxWaitMs: 50 }),
      (consumer) =>
        consumer.forEachBatch(async (input) => {
          await producer.transaction((it) => it.send({ ...RECORD, topic: "copies" }), { input });
          stop(consumer);
        }),
    ));

const CLIENTS: Record<string, [Work, ClusterOptions?]> = {
  "a plain producer": [produce({ enableIdempotence: false })],
  "an idempotent producer": [produce({})],
  "a transactional producer": [copy],
  "a transactional producer before KIP-890": [copy, { versions: { EndTxn: { max: 4 } } }],
  "a member of a classic group": [consume({ ...IN_GROUP, groupProtocol: "classic" })],
  "a member of a consumer group": [consume({ ...IN_GROUP, groupProtocol: "consumer" })],
  "a consumer with chosen partitions": [consume({ groupId: "g", partitions: [ORDERS] })],
  "a share consumer": [(options) =>
    use(
      connectShareConsumer({ ...options, ...IN_GROUP, fetchMaxWaitMs: 50 }),
      (consumer) => consumer.forEach(() => stop(consumer)),
    )],
  "an admin client": [(options) =>
    use(connectAdmin(options), async (admin) => {
      await admin.createTopics([{ name: "refunds" }]);
      await admin.createPartitions([{ name: "refunds", partitions: 2 }]);
      await admin.alterConfigs({ topic: "refunds" }, { "retention.ms": "1000" });
      await admin.deleteTopics(["refunds"]);
      await admin.describeCluster();
      await admin.resetOffsets("g", { topic: "orders", to: "end" });
      await admin.listGroups();
      await admin.describeGroup("g");
      await admin.deleteGroups(["g"]);
    })],
  "a client that logs in": [
    (options) => use(connectCluster({ ...options, sasl: LOGIN, tls: false }), async () => {}),
    { sasl: { users: { alice: "secret" } } },
  ],
  "a cluster client": [(options) =>
    use(connectCluster(options), async (client) => {
      const route = { coordinator: "group", key: "g" } as const;
      await Promise.all([
        client.ready(route),
        client.call(OffsetFetch, { groupId: "g" }, { route }),
      ]);
    })],
};

/** Returns "done" or the error of the work, and the APIs that it has used. */
async function run(work: Work, clusterOptions: ClusterOptions) {
  const cluster = await startCluster({
    brokers: 1,
    topics: [{ name: "orders" }, { name: "copies" }],
    ...clusterOptions,
  });
  try {
    cluster.appendRecords("orders", ["a"]);
    cluster.configs.set(ConfigResourceType.BROKER, "", {
      "group.share.heartbeat.interval.ms": "50",
    });
    cluster.configs.set(ConfigResourceType.GROUP, "g", { "share.auto.offset.reset": "earliest" });
    const options = { bootstrapServers: cluster.bootstrapServers, onEvent() {} };
    const result = await work(options).then(() => "done", String);
    return {
      result,
      used: [...new Set(cluster.brokers[0]!.requests.map(({ apiName }) => apiName))],
    };
  } finally {
    await cluster.close();
  }
}

function getExpected(api: string): RegExp {
  if (OPTIONAL_APIS.includes(api)) return /^done$/;
  return new RegExp(`^(Client|Encode)Error: .*\\b${api}(Request)?\\b`);
}

describe("on a broker that lacks an API", () => {
  for (const [name, [work, options = {}]] of Object.entries(CLIENTS)) {
    it(`${name} fails with its name, or works without it`, async () => {
      const { result, used } = await run(work, options);
      expect(result).toBe("done");
      await Promise.all(used.map(async (api) => {
        const versions = { ...options.versions, [api]: null };
        const { result } = await run(work, { ...options, versions });
        expect(result, api).toMatch(getExpected(api));
      }));
    }, 30_000);
  }
});
