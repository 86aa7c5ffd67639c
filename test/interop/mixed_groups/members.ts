// The consumers of four clients behind one interface, and a record of what they do in a group.

import { setImmediate, setTimeout } from "node:timers/promises";
import { Kafka, logLevel } from "kafkajs";
import { connectConsumer, type ConsumerOptions } from "../../../mod.ts";
import { Program } from "../../support/program.ts";
import type { JavaClients } from "./java_clients.ts";

/** Makes clients notice a rebalance, and commit, sooner than their defaults do. */
const INTERVAL_MS = 200;

type Change = "assigned" | "revoked" | "lost";

export interface Member {
  /** The client ID, which is also how its member ID starts. */
  readonly name: string;
  /** Joins the group, and returns a function that leaves it. */
  join(group: Group): Promise<() => Promise<unknown>>;
}

/** What the members of a group have reported. The group reads the topic of the same name. */
export class Group {
  readonly id: string;
  readonly bootstrapServers: string;
  /** The consumed records, as `PARTITION/OFFSET`. */
  readonly consumed: string[] = [];
  /** The partitions that each member has released. */
  readonly revoked: { readonly name: string; readonly partition: number }[] = [];
  readonly violations: string[] = [];
  readonly #owners = new Map<number, string>();

  constructor(id: string, bootstrapServers: string) {
    this.id = id;
    this.bootstrapServers = bootstrapServers;
  }

  listOwned(name: string): number[] {
    return [...this.#owners.keys()].filter((it) => this.#owners.get(it) === name).sort();
  }

  addChange(name: string, change: Change, partitions: readonly number[]): void {
    for (const partition of partitions) {
      const owner = this.#owners.get(partition);
      if (change === "lost" || owner !== (change === "assigned" ? undefined : name)) {
        this.violations.push(`${name}: ${change} ${partition}, whose owner is ${owner}`);
      }
      if (change === "assigned") this.#owners.set(partition, name);
      else {
        this.#owners.delete(partition);
        this.revoked.push({ name, partition });
      }
    }
  }

  addRecord(name: string, partition: number, offset: bigint | string): void {
    const owner = this.#owners.get(partition);
    if (owner !== name) this.violations.push(`${name}: read ${partition}, whose owner is ${owner}`);
    this.consumed.push(`${partition}/${offset}`);
  }
}

/** The library's consumer. It commits only when it releases partitions. */
export function kafkaWire(options: Partial<ConsumerOptions>): Member {
  const name = "kafka-wire";
  return {
    name,
    async join(group) {
      const report = (change: Change) => async (partitions: readonly { partition: number }[]) => {
        // A slow release exposes a next owner that does not wait for it.
        if (change === "revoked") await setTimeout(3 * INTERVAL_MS);
        await setImmediate(); // Reads what the previous owner's process has printed.
        group.addChange(name, change, partitions.map(({ partition }) => partition));
      };
      const consumer = await connectConsumer({
        bootstrapServers: group.bootstrapServers,
        clientId: name,
        groupId: group.id,
        topics: [group.id],
        autoCommitIntervalMs: 3_600_000,
        ...options.groupProtocol !== "consumer" && { heartbeatIntervalMs: INTERVAL_MS },
        onPartitionsAssigned: report("assigned"),
        onPartitionsRevoked: report("revoked"),
        onPartitionsLost: report("lost"),
        ...options,
      });
      consumer.forEach(({ partition, offset }) => group.addRecord(name, partition, offset))
        .catch((error) => group.violations.push(`${name}: ${error}`));
      return () => consumer.close({ timeoutMs: 60_000 });
    },
  };
}

/** @param assignor The name of a class, or `undefined` for the protocol of KIP-848. */
export function java(clients: JavaClients, assignor?: string): Member {
  const name = "java";
  const protocol = assignor === undefined ? ["group.protocol=consumer"] : [
    `partition.assignment.strategy=org.apache.kafka.clients.consumer.${assignor}`,
    `heartbeat.interval.ms=${INTERVAL_MS}`,
  ];
  const properties = [`client.id=${name}`, `auto.commit.interval.ms=${INTERVAL_MS}`, ...protocol];
  return {
    name,
    join(group) {
      const closed = clients.run(
        ["join", group.id, `group.id=${group.id}`, ...properties],
        (line) => {
          const [type, partition, offset] = line.split(" ");
          if (type === "record") group.addRecord(name, Number(partition), offset!);
          else group.addChange(name, type as Change, [Number(partition)]);
        },
      ).catch((error) => group.violations.push(`${error}`));
      return Promise.resolve(() => clients.run(["leave", group.id]).then(() => closed));
    },
  };
}

/** It commits every 5 seconds, because kcat takes `auto.commit.interval.ms` for a topic property. */
export function librdkafka(strategy: string): Member {
  const name = "librdkafka";
  const properties = [
    `client.id=${name}`,
    `partition.assignment.strategy=${strategy}`,
    "auto.offset.reset=earliest",
    `heartbeat.interval.ms=${INTERVAL_MS}`,
  ].flatMap((property) => ["-X", property]);
  return {
    name,
    join(group) {
      // kcat reports rebalances on standard error. One pipe keeps them in order with the records.
      const program = new Program("bash", [
        ...["-c", 'exec kcat "$@" 2>&1', "kcat", "-b", group.bootstrapServers, ...properties],
        ...["-u", "-f", "record %p %o\n", "-G", group.id, group.id],
      ]);
      program.onLine = (line) => {
        const [type, partition, offset] = line.split(" ");
        if (type === "record") group.addRecord(name, Number(partition), offset!);
        if (!line.startsWith(`% Group ${group.id} rebalanced`)) return;
        const partitions = [...line.matchAll(/\[(\d+)\]/g)].map(([, index]) => Number(index));
        group.addChange(name, line.includes("revoke") ? "revoked" : "assigned", partitions);
      };
      return Promise.resolve(() => program.interrupt());
    },
  };
}

export function kafkajs(): Member {
  const name = "kafkajs";
  return {
    name,
    async join(group) {
      const brokers = [group.bootstrapServers];
      const consumer = new Kafka({ brokers, clientId: name, logLevel: logLevel.NOTHING }).consumer({
        groupId: group.id,
        heartbeatInterval: INTERVAL_MS,
        maxWaitTimeInMs: INTERVAL_MS,
      });
      const revokeAll = () => group.addChange(name, "revoked", group.listOwned(name));
      consumer.on(consumer.events.REBALANCING, revokeAll);
      consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
        group.addChange(name, "assigned", payload.memberAssignment[group.id] ?? []);
      });
      consumer.on(consumer.events.CRASH, ({ payload }) => {
        group.violations.push(`${name}: ${payload.error}`);
      });
      await consumer.connect();
      await consumer.subscribe({ topic: group.id, fromBeginning: true });
      await consumer.run({
        eachMessage: ({ partition, message }) =>
          Promise.resolve(group.addRecord(name, partition, message.offset)),
      });
      return () => {
        revokeAll();
        return consumer.disconnect();
      };
    },
  };
}
