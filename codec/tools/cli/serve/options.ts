import { MAX_PORT } from "../../../client/redirect/host.ts";
import type { FakeTopicInit, StartClusterOptions } from "../../../testing/mod.ts";
import type { FakeNodeOptions } from "../../../testing/node_options.ts";
import type { Arguments } from "../arguments.ts";
import { parseHosts } from "../command.ts";
import { parsePods } from "../pods/pod_option.ts";

/** The limit on brokers, whose IDs start at 1. The controller has ID 100. */
const MAX_BROKERS = 99;
const MAX_PARTITIONS = 10_000;

/** Converts the arguments of `kafka-wire serve` to the options of its cluster. */
export function parseClusterOptions(args: Arguments): StartClusterOptions & { host: string } {
  const brokers = parseBrokers(args);
  const [port = 9092] = args.getIntegers("port", 0, MAX_PORT + 1 - brokers.length);
  const [canaryInterval] = args.getIntegers("canary-interval", 0, MAX_PARTITIONS);
  const defaultConfigs = args.getPairs("config", /^([^=]+)=(.*)$/s, "NAME=VALUE");
  const users = args.getPairs("user", /^([^:]+):(.+)$/s, "NAME:PASSWORD");
  return {
    ...parseHosts(args),
    port,
    brokers,
    canaryInterval,
    topics: args.getAll("topic").map((text) => parseTopic(args, text)),
    defaultConfigs,
    ...args.has("user") && { sasl: { users } },
  };
}

function parseBrokers(args: Arguments): FakeNodeOptions[] {
  const [count = 1] = args.getIntegers("brokers", 1, MAX_BROKERS);
  const pods = parsePods(args);
  const unknown = pods.keys().find((id) => id < 1 || id > count);
  if (unknown !== undefined) {
    throw args.invalidValue("pod", `${unknown}`, `broker IDs from 1 to ${count}`);
  }
  return Array.from({ length: count }, (_, i) => pods.has(i + 1) ? { pod: pods.get(i + 1)! } : {});
}

function parseTopic(args: Arguments, text: string): FakeTopicInit {
  const [, name, partitions = "1", replicas] =
    /^([\w.-]{1,249})(?::([1-9]\d*)(?::([1-9]\d?))?)?$/.exec(text) ?? [];
  if (name === undefined) {
    throw args.invalidValue("topic", text, "NAME[:PARTITIONS[:REPLICAS]], such as orders:6");
  }
  if (Number(partitions) > MAX_PARTITIONS) {
    throw args.invalidValue("topic", text, `at most ${MAX_PARTITIONS} partitions`);
  }
  return {
    name,
    partitions: Number(partitions),
    ...replicas && { replicationFactor: Number(replicas) },
  };
}
