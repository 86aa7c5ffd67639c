// Scenarios for quotas, SCRAM credentials, log directories, and describing transactions and topics.

import { pbkdf2Sync } from "node:crypto";
import { expect } from "vitest";
import { startScram } from "../../../codec/client/sasl/scram.ts";
import { AlterClientQuotas } from "../../../codec/protocol/messages/alter-client-quotas.ts";
import { AlterUserScramCredentials } from "../../../codec/protocol/messages/alter-user-scram-credentials.ts";
import { DescribeClientQuotas } from "../../../codec/protocol/messages/describe-client-quotas.ts";
import { DescribeLogDirs } from "../../../codec/protocol/messages/describe-log-dirs.ts";
import { DescribeProducers } from "../../../codec/protocol/messages/describe-producers.ts";
import {
  DescribeTopicPartitions,
  type DescribeTopicPartitionsRequestInit,
} from "../../../codec/protocol/messages/describe-topic-partitions.ts";
import { DescribeTransactions } from "../../../codec/protocol/messages/describe-transactions.ts";
import { DescribeUserScramCredentials } from "../../../codec/protocol/messages/describe-user-scram-credentials.ts";
import { ListTransactions } from "../../../codec/protocol/messages/list-transactions.ts";
import { SaslAuthenticate } from "../../../codec/protocol/messages/sasl-authenticate.ts";
import { SaslHandshake } from "../../../codec/protocol/messages/sasl-handshake.ts";
import { eventually } from "../eventually.ts";
import { Producer } from "./helpers/producer.ts";
import { createBatch, Topic } from "./helpers/topic.ts";
import { listVersions, type Scenarios, Side } from "./side.ts";

type Entity = Record<string, string | null>;

/** Sets quotas. A `null` value removes one. */
function alterQuotas(
  side: Side,
  entity: Entity,
  values: Record<string, number | null>,
  { version = 1, validateOnly = false } = {},
) {
  const entries = [{
    entity: Object.entries(entity).map(([entityType, entityName]) => ({ entityType, entityName })),
    ops: Object.entries(values).map(([key, value]) => ({
      key,
      value: value ?? 0,
      remove: value === null,
    })),
  }];
  return side.call(AlterClientQuotas, { entries, validateOnly }, version);
}

function waitForQuotas(side: Side, count: number): Promise<void> {
  return eventually(async () => {
    const { entries } = await side.probe(DescribeClientQuotas, { components: [], strict: false });
    expect(entries!.flatMap(({ values }) => values)).toHaveLength(count);
  });
}

function createUpsertion(name: string, password: string, iterations = 5000) {
  const salt = Uint8Array.of(1, 2, 3);
  return {
    name,
    mechanism: 1,
    iterations,
    salt,
    saltedPassword: pbkdf2Sync(password, salt, iterations, 32, "sha256"),
  };
}

/** Returns the response that ends a login with SCRAM-SHA-256. */
async function logIn(side: Side, username: string, password: string) {
  const client = await side.connect(side.target.saslPort);
  const mechanism = "SCRAM-SHA-256";
  const scram = startScram({ mechanism, username, password }, "nonce");
  await side.call(SaslHandshake, { mechanism }, undefined, client);
  const send = async (token: Uint8Array | null) =>
    side.call(
      SaslAuthenticate,
      { authBytes: (await scram.respond(token)).token },
      undefined,
      client,
    );
  const challenge = await send(null);
  return challenge.errorCode ? challenge : send(challenge.authBytes);
}

export const adminScenarios: Scenarios = {
  async "alters and describes client quotas in every version"(side) {
    const user = side.name("user");
    for (const version of listVersions(AlterClientQuotas)) {
      const quotas: [Entity, Record<string, number>][] = [
        [{ user }, { producer_byte_rate: 1e9, consumer_byte_rate: 1e9, request_percentage: 99.5 }],
        [{ user: `${user}-2`, "client-id": null }, {
          request_percentage: 99,
          controller_mutation_rate: 1e6,
        }],
        [{ ip: "10.0.0.1" }, { connection_creation_rate: 1000 }],
      ];
      await alterQuotas(side, { user: "other" }, { producer_byte_rate: 1 }, {
        version,
        validateOnly: true,
      });
      for (const [entity, values] of quotas) await alterQuotas(side, entity, values, { version });
      await waitForQuotas(side, 6);
      for (
        const [entityType, matchType, match, strict] of [
          ["user", 0, user, false],
          ["user", 0, "other", false],
          ["user", 1, null, false],
          ["user", 2, null, true],
          ["client-id", 1, null, false],
          ["client-id", 2, null, false],
          ["client-id", 2, null, true],
          ["ip", 2, null, true],
        ] as const
      ) {
        await side.call(DescribeClientQuotas, {
          components: [{ entityType, matchType, match }],
          strict,
        }, version);
      }
      for (const [entity, values] of quotas) {
        for (const key of Object.keys(values)) {
          await alterQuotas(side, entity, { [key]: null }, { version });
        }
      }
      await waitForQuotas(side, 0);
      await side.call(DescribeClientQuotas, { components: [], strict: false }, version);
    }
  },

  async "rejects invalid client quotas and filters"(side) {
    const user = { user: side.name("user") };
    const invalid: [Entity, Record<string, number>][] = [
      [{}, {}],
      [{ group: "a" }, {}],
      [{ user: "" }, {}],
      [{ ...user, ip: "10.0.0.1" }, {}],
      [{ ip: "not valid" }, {}],
      [user, { unknown: 1 }],
      [user, { connection_creation_rate: 1 }],
      [{ ip: "::1" }, { producer_byte_rate: 1 }],
      [{ ip: null }, { connection_creation_rate: 2 ** 31 }],
      ...[0, 1.5, NaN, 1e30].map((
        rate,
      ): [Entity, Record<string, number>] => [user, { producer_byte_rate: rate }]),
    ];
    for (const [entity, values] of invalid) {
      await side.fails("INVALID_REQUEST", alterQuotas(side, entity, values));
    }
    const op = { key: "producer_byte_rate", value: 1, remove: false };
    const entry = { entity: [{ entityType: "user", entityName: user.user }], ops: [op] };
    for (const entries of [[entry, entry], [{ ...entry, ops: [op, op] }]]) {
      await side.fails(
        "INVALID_REQUEST",
        side.call(AlterClientQuotas, { entries, validateOnly: true }),
      );
    }
    const any = { entityType: "user", matchType: 2, match: null };
    const describe = (...changes: object[]) =>
      side.call(DescribeClientQuotas, {
        components: changes.map((it) => ({ ...any, ...it })),
        strict: false,
      });
    for (const change of [{ entityType: "" }, { matchType: 0 }, { matchType: 3 }, { match: "a" }]) {
      await side.fails("INVALID_REQUEST", describe(change));
    }
    await side.fails("INVALID_REQUEST", describe({}, {}));
    await side.fails("INVALID_REQUEST", describe({}, { entityType: "ip" }));
    await side.fails("UNSUPPORTED_VERSION", describe({ entityType: "group" }));
  },

  async "stores SCRAM credentials and uses them for logins"(side) {
    const admin = side.user("admin");
    const name = side.name("user");
    const users = [{ name }];
    const waitFor = (iterations: number | undefined) =>
      eventually(async () => {
        const { results } = await admin.probe(DescribeUserScramCredentials, { users });
        expect(results[0]!.credentialInfos[0]?.iterations).toBe(iterations);
      });
    for (const [password, iterations] of [["old", 5000], ["new", 6000]] as const) {
      await admin.call(AlterUserScramCredentials, {
        deletions: [],
        upsertions: [createUpsertion(name, password, iterations)],
      });
      await waitFor(iterations);
    }
    await admin.call(DescribeUserScramCredentials, { users: [{ name }, { name: "alice" }] });
    // The broker updates the credentials for logins after those that it describes.
    await eventually(async () =>
      expect((await logIn(new Side(side.target, ""), name, "new")).errorCode).toBe(0)
    );
    await logIn(side, name, "new");
    await side.fails("SASL_AUTHENTICATION_FAILED", logIn(side, name, "old"));

    const deletion = { deletions: [{ name, mechanism: 1 }], upsertions: [] };
    await side.fails(
      "DUPLICATE_RESOURCE",
      admin.call(AlterUserScramCredentials, {
        ...deletion,
        upsertions: [createUpsertion(name, "a")],
      }),
    );
    await admin.call(AlterUserScramCredentials, deletion);
    await waitFor(undefined);
    await side.fails("RESOURCE_NOT_FOUND", admin.call(AlterUserScramCredentials, deletion));
    await side.fails("RESOURCE_NOT_FOUND", admin.call(DescribeUserScramCredentials, { users }));
    await side.fails(
      "DUPLICATE_RESOURCE",
      admin.call(DescribeUserScramCredentials, { users: [...users, ...users] }),
    );
    const upsertions = [
      createUpsertion("", "a"),
      createUpsertion("few", "a", 4095),
      createUpsertion("many", "a", 16_385),
      { ...createUpsertion(name, "a"), mechanism: 3 },
    ];
    await side.fails(
      ["UNACCEPTABLE_CREDENTIAL", "UNSUPPORTED_SASL_MECHANISM"],
      admin.call(AlterUserScramCredentials, { deletions: [], upsertions }),
    );
  },

  async "describes log directories in every version"(side) {
    const topic = await Topic.create(side, 2);
    await topic.produce(createBatch(3));
    const topics = [{ topic: topic.name, partitions: [0, 1, 2] }, {
      topic: "unknown",
      partitions: [0],
    }];
    for (const version of listVersions(DescribeLogDirs)) {
      await side.call(DescribeLogDirs, { topics }, version);
    }
  },

  async "lists and describes transactions and producers in every version"(side) {
    const topic = await Topic.create(side, 2);
    const producer = await Producer.start(side, topic, 2);
    const idle = await Producer.start(side, topic, 2, "idle");
    const transactionalIds = [producer.transactionalId, idle.transactionalId];
    const list = (filters: object, version?: number) =>
      side.call(ListTransactions, { stateFilters: [], producerIdFilters: [], ...filters }, version);
    const describeProducers = (name: string, partitionIndexes: number[]) =>
      side.call(DescribeProducers, { topics: [{ name, partitionIndexes }] });
    async function describe() {
      await side.call(DescribeTransactions, { transactionalIds });
      await describeProducers(topic.name, [0, 1]);
      for (const version of listVersions(ListTransactions)) await list({}, version);
    }
    await describe();
    await producer.send(0);
    await producer.send(1);
    await describe();
    await list({ stateFilters: ["Ongoing", "ongoing"] });
    await list({ producerIdFilters: [idle.id.producerId] });
    await list({ durationFilter: 600_000n });
    await list({ transactionalIdPattern: ".*id.e" });
    await list({ transactionalIdPattern: "idle" });
    await side.fails("INVALID_REGULAR_EXPRESSION", list({ transactionalIdPattern: "(" }));
    await producer.end("commit");
    await describe();
    await producer.init();
    await describe();
    await side.fails(
      ["INVALID_REQUEST", "TRANSACTIONAL_ID_NOT_FOUND"],
      side.call(DescribeTransactions, { transactionalIds: ["", side.name("unknown")] }),
    );
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", describeProducers(topic.name, [2]));
    await side.fails("UNKNOWN_TOPIC_OR_PARTITION", describeProducers("unknown", [0]));
    await side.fails("INVALID_TOPIC_EXCEPTION", describeProducers("not valid", [0]));
  },

  async "describes the partitions of topics a page at a time"(side) {
    const [a, b] = [await Topic.create(side, 3, "a"), await Topic.create(side, 2, "b")];
    const topics = [{ name: b.name }, { name: a.name }];
    for (const responsePartitionLimit of [0, 2, 3, 5]) {
      let cursor = null;
      do {
        const request: DescribeTopicPartitionsRequestInit = {
          topics,
          responsePartitionLimit,
          cursor,
        };
        cursor = (await side.call(DescribeTopicPartitions, request)).nextCursor;
      } while (cursor);
    }
    await side.fails(
      ["INVALID_TOPIC_EXCEPTION", "UNKNOWN_TOPIC_OR_PARTITION"],
      side.call(DescribeTopicPartitions, { topics: [{ name: "unknown" }, { name: "not valid" }] }),
    );
    for (
      const cursor of [{ topicName: "other", partitionIndex: 0 }, {
        topicName: a.name,
        partitionIndex: -1,
      }]
    ) {
      await side.fails("INVALID_REQUEST", side.call(DescribeTopicPartitions, { topics, cursor }));
    }
  },
};
