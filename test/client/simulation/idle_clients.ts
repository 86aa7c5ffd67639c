// An idle client sends only its long polls, heartbeats, commits and periodic refreshes, and does not
// keep dialling. That also holds if brokers and partitions that it does not use are down.

import { ConfigResourceType } from "../../../codec/protocol/enums.ts";
import { ApiVersions } from "../../../codec/protocol/messages/api-versions.ts";
import {
  connectAdmin,
  connectConsumer,
  connectProducer,
  connectShareConsumer,
} from "../../../mod.ts";
import { PROTOCOLS, toGroupOptions } from "./workloads.ts";
import { GROUP, Process, type World } from "./world.ts";

const OWN = "own";
/** Somebody else's topic, which has two brokers to itself. */
const THEIRS = "theirs";
const COORDINATOR_ID = 1;
/** By then, a client has noticed what has happened, and its last calls have failed. */
const SETTLING_MS = 60_000;
const HEARTBEAT_INTERVAL_MS = 3_000;
const SHARE_HEARTBEAT_INTERVAL_MS = 5_000;
const COMMIT_INTERVAL_MS = 5_000;

interface Settings {
  readonly metadataMaxAgeMs: number;
  readonly fetchMaxWaitMs: number;
}

interface IdleClient {
  /** The requests that it may repeat besides its refreshes, and the interval of each. */
  readonly intervalsMs: Readonly<Record<string, number>>;
  /** Needs the brokers of `THEIRS` for a while, and then gives up. */
  tryTheirs(): Promise<unknown>;
}

type Start = (world: World, process: Process, settings: Settings) => Promise<IdleClient>;

const IDLE_CLIENTS: Readonly<Record<string, Start>> = {
  async producer(world, process, { metadataMaxAgeMs }) {
    const producer = await process.connect((common) =>
      connectProducer({
        ...common,
        metadataMaxAgeMs,
        enableDynamicConfig: false,
        requestTimeoutMs: 5_000,
        deliveryTimeoutMs: 10_000,
        // For this long, a topic that it has tried is its own. As in Java, an offline partition of
        // such a topic causes refreshes.
        metadataMaxIdleMs: SETTLING_MS / 2,
        enableIdempotence: world.random.chance(70),
      })
    );
    await producer.send({ topic: OWN, value: "" });
    return {
      intervalsMs: {},
      tryTheirs: () => producer.send({ topic: THEIRS, value: "" }).catch(() => {}),
    };
  },

  async admin(world, process, { metadataMaxAgeMs }) {
    const admin = await process.connect(({ enableDynamicConfig: _, ...common }) =>
      connectAdmin({ ...common, metadataMaxAgeMs })
    );
    await admin.listTopics();
    const options = { route: { node: world.cluster.findLeader(THEIRS, 0) }, timeoutMs: 8_000 };
    return {
      intervalsMs: {},
      tryTheirs: () => admin.call(ApiVersions, {}, options).catch(() => {}),
    };
  },

  async consumer(world, process, settings) {
    const protocol = world.choose("group", ["none", ...PROTOCOLS]);
    const topics = [world.choose("topics", ["name", "pattern"]) === "name" ? OWN : /^own$/];
    const consumer = await process.connect((common) =>
      connectConsumer({
        ...common,
        ...settings,
        topics,
        enableDynamicConfig: false,
        requestTimeoutMs: 30_000,
        autoOffsetReset: "earliest",
        ...protocol !== "none" && toGroupOptions(protocol),
      })
    );
    consumer.forEach(() => {}).catch((error) => process.checkError(error));
    const heartbeat = protocol === "consumer" ? "ConsumerGroupHeartbeat" : "Heartbeat";
    return {
      intervalsMs: {
        Fetch: settings.fetchMaxWaitMs,
        ...protocol !== "none" &&
          { [heartbeat]: HEARTBEAT_INTERVAL_MS, OffsetCommit: COMMIT_INTERVAL_MS },
        // A commit asks for the IDs of its topics if no Fetch has confirmed them in the last second.
        ...protocol !== "none" && settings.fetchMaxWaitMs > 1_000 &&
          { Metadata: COMMIT_INTERVAL_MS },
      },
      async tryTheirs() {
        await consumer.subscribe([...topics, THEIRS]);
        await world.sleep(10_000);
        await consumer.subscribe(topics);
      },
    };
  },

  async shareConsumer(world, process, settings) {
    const configs = { "share.heartbeat.interval.ms": `${SHARE_HEARTBEAT_INTERVAL_MS}` };
    world.cluster.configs.set(ConfigResourceType.GROUP, GROUP, configs);
    const consumer = await process.connect(({ enableDynamicConfig: _, ...common }) =>
      connectShareConsumer({
        ...common,
        ...settings,
        groupId: GROUP,
        topics: [OWN],
        requestTimeoutMs: 30_000,
      })
    );
    consumer.forEach(() => {}).catch((error) => process.checkError(error));
    return {
      intervalsMs: {
        ShareFetch: settings.fetchMaxWaitMs,
        ShareGroupHeartbeat: SHARE_HEARTBEAT_INTERVAL_MS,
      },
      async tryTheirs() {
        await consumer.subscribe([OWN, THEIRS]);
        await world.sleep(10_000);
        await consumer.subscribe([OWN]);
      },
    };
  },
};

export async function runIdleClient(world: World): Promise<void> {
  const { random, cluster } = world;
  cluster.createTopic({ name: OWN, partitions: random.one([1, 3]) });
  cluster.setCoordinator(GROUP, COORDINATOR_ID);
  const theirBrokers = [cluster.addBroker(), cluster.addBroker()];
  cluster.createTopic({ name: THEIRS, assignments: theirBrokers.map(({ node }) => [node.nodeId]) });
  // Only the long runs reach `connectionsMaxIdleMs`. Most runs have few long polls, to be cheap.
  const [idleMs, metadataMaxAgeMs] = random.chance(25) ? [600_000, 300_000] : [60_000, 30_000];
  const fetchMaxWaitMs = idleMs === 60_000 && random.chance(25) ? 500 : 5_000;
  const settings = { metadataMaxAgeMs, fetchMaxWaitMs };
  const process = new Process(world, "consumer", random.one([1, 10, 50]));
  const kind = world.choose("idleClient", [...Object.keys(IDLE_CLIENTS), "consumer", "consumer"]);
  const client = await IDLE_CLIENTS[kind]!(world, process, settings);
  await world.sleep(10_000);
  cluster.appendRecords(OWN, [{ value: "", timestamp: world.clock.nowMs() }]);

  const trouble = world.choose("theirBrokers", ["up", "stopped", "stopped", "down", "blackHole"]);
  for (const { node, host, port } of theirBrokers) {
    // The metadata omits a stopped broker, and shows its partitions as offline.
    if (trouble === "stopped") cluster.stop(node.nodeId);
    if (trouble !== "down" && trouble !== "blackHole") continue;
    const listener = process.network.listener(`${host}:${port}`);
    listener.mode = trouble;
    for (const socket of process.network.listOpenSockets(listener)) socket.cut("ECONNRESET");
  }
  if (world.choose("triesTheirs", ["yes", "yes", "no"]) === "yes") await client.tryTheirs();
  await world.sleep(SETTLING_MS);
  const counts = await countTraffic(world, process, idleMs);
  const refreshCount = idleMs / metadataMaxAgeMs + 1;
  // A refresh may try a broker that is down first, and probes a connection that has been idle.
  const limits: Record<string, number> = {
    Metadata: refreshCount,
    refreshes: refreshCount,
    dials: 2 * refreshCount,
    ApiVersions: 2 * refreshCount,
  };
  for (const [api, ms] of Object.entries(client.intervalsMs)) {
    limits[api] = (limits[api] ?? 0) + idleMs / ms + 1;
  }
  for (const [what, count] of counts) {
    const limit = limits[what.split(" ")[0]!] ?? 0;
    if (count <= limit) continue;
    world.reportProblem(
      `An idle ${kind} makes ${count} ${what} in ${idleMs / 1_000} s, and the limit is ${limit}`,
    );
  }
  await process.exit();
  // The history has no `send` for these records.
  cluster.deleteTopic(OWN);
  cluster.deleteTopic(THEIRS);
}

/**
 * Waits, and returns the numbers of dials and of each API's requests in that time. It reads the
 * brokers' logs, because the network does not report a request that has waited behind a long poll.
 */
async function countTraffic(world: World, { network }: Process, ms: number) {
  const { brokers } = world.cluster;
  const counts = new Map<string, number>();
  const count = (what: string) => counts.set(what, (counts.get(what) ?? 0) + 1);
  const earlierDialCount = network.dials.length;
  const earlier = new Set(brokers.flatMap((it) => it.requests));
  await world.sleep(ms);
  for (const { node: { nodeId }, requests } of brokers) {
    for (const request of requests.filter((it) => !earlier.has(it))) {
      const { apiName } = request;
      world.trace(() => `The idle client has sent ${apiName} to broker ${nodeId}`);
      // Each broker has its own long poll.
      count(`${apiName} requests${apiName.endsWith("Fetch") ? ` to broker ${nodeId}` : ""}`);
      if (request.apiName !== "Metadata") continue;
      // Only a request to the coordinator for the client's own topic can belong to a commit.
      const names = request.body.topics?.map(({ name }) => name).join();
      if (nodeId !== COORDINATOR_ID || names !== OWN) count("refreshes of the metadata");
    }
  }
  for (const { host } of network.dials.slice(earlierDialCount)) {
    world.trace(() => `The idle client has dialled ${host}`);
  }
  return counts.set("dials", network.dials.length - earlierDialCount);
}
