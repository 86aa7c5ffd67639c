// What goes wrong with fetch sessions (KIP-227) and followers (KIP-392). Each of these incidents states
// for how long it may delay a record.

import { ErrorCode } from "../../../codec/protocol/catalog/constants.ts";
import type { Fault } from "../../../codec/testing/mod.ts";
import { INPUT, toJson, type World } from "./world.ts";

export const SESSION_ERRORS = [
  ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
  ErrorCode.INVALID_FETCH_SESSION_EPOCH,
  ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR,
];

/** A consumer asks the leader for the end every 5 s, and gives a follower 3 s to get there. */
const MAX_LAG_DELAY_MS = 10_000;
/** It gives a follower about 4 s to respond. An earlier request can have taken almost as long. */
const MAX_SILENCE_DELAY_MS = 7_500;

async function inject(world: World, fault: Fault, delayMs: number): Promise<void> {
  const times = world.random.one([1, 1, 3]);
  world.trace(() => toJson({ ...fault, times }));
  const remove = world.cluster.injectFault({ ...fault, times });
  const end = world.allowDelay(times * delayMs);
  await world.sleep(world.reader === "tail" ? 1_000 : 8_000);
  remove();
  end();
}

/** Returns a broker that consumers with a rack are likely to read from. */
function pickFollower({ random, cluster }: World): number {
  return (random.chance(80) ? cluster.brokers.at(-1)! : random.one(cluster.brokers)).node.nodeId;
}

export const FETCH_INCIDENTS: Readonly<Record<string, (world: World) => unknown>> = {
  evictedSessions({ cluster, random }) {
    for (const broker of cluster.brokers) if (random.chance(70)) broker.evictFetchSessions();
  },
  sessionError(world) {
    const errorCode = world.choose("sessionError", SESSION_ERRORS);
    return inject(world, { kind: "error", api: "Fetch", errorCode }, 300);
  },
  throttledFetch(world) {
    const throttleTimeMs = world.random.one([20, 500, 4_000]);
    return inject(world, { kind: "throttle", api: "Fetch", throttleTimeMs }, throttleTimeMs + 400);
  },
  /** The session has advanced, and the broker takes the client to know what it has sent. */
  lostFetch(world) {
    const kind = world.random.one(["silence", "reset", "close", "truncate"] as const);
    if (kind !== "silence") return inject(world, { kind, api: "Fetch" }, 1_000);
    // After a Fetch has timed out, the next ones get up to four times as long, because the cause
    // may be a batch that is too large for the link.
    const delayMs = world.seen.has("fetch:silent") ? 41_000 : 11_000;
    world.note("fetch:silent");
    return inject(world, { kind, api: "Fetch" }, delayMs);
  },
  async laggingFollower(world) {
    const { cluster, random } = world;
    const nodeId = pickFollower(world);
    const inSync = world.choose("lag", ["inSync", "inSync", "outOfSync"]) === "inSync";
    const catchUps = (cluster.topic(INPUT)?.partitions ?? [])
      .filter(({ leaderId, isr }) => leaderId >= 0 && leaderId !== nodeId && isr.includes(nodeId))
      .filter(() => random.chance(70))
      .map(({ index }) => cluster.holdFollower(INPUT, index, nodeId, { inSync }));
    const end = world.allowDelay(MAX_LAG_DELAY_MS, "lag");
    await world.sleep(random.one([300, 2_000, 15_000, 25_000]));
    for (const catchUp of catchUps) catchUp();
    end();
  },
  /** A follower lacks offsets that its leader has, as it does while it truncates its log. */
  async emptyFollower(world) {
    const nodeId = pickFollower(world);
    world.emptyFollowerIds.add(nodeId);
    const end = world.allowDelay(500);
    await world.sleep(world.random.one([500, 6_000]));
    world.emptyFollowerIds.delete(nodeId);
    end();
  },
  /** Only the other brokers can reach a follower, so it stays in sync. */
  async unreachableFollower(world) {
    const { cluster, random, clock } = world;
    const { node: { nodeId }, host, port } = cluster.brokers.at(-1)!;
    const allowOutage = () => world.allowDelay(30_000, "outage")();
    const listLed = () =>
      (cluster.topic(INPUT)?.partitions ?? []).filter(({ leaderId }) => leaderId === nodeId);
    // Another incident may keep a consumer from finding the new leaders in time.
    if (listLed().length > 0 && world.getAllowedDelayMs(clock.nowMs()) > 0) allowOutage();
    for (const { index, isr } of listLed()) {
      const leaderId = isr.find((id) => id !== nodeId && cluster.isUp(id));
      if (leaderId !== undefined) cluster.setLeader(INPUT, index, leaderId);
    }
    const end = world.allowDelay(MAX_SILENCE_DELAY_MS, "silence");
    await world.sleep(1_000); // The consumers find the new leaders.
    const mode = world.choose("unreachable", ["down", "blackHole", "silent"]);
    const networks = [...world.processes].filter(({ role }) => role !== "producer")
      .map(({ network }) => network);
    for (const network of networks) {
      const listener = Object.assign(network.listener(`${host}:${port}`), { mode });
      for (const socket of network.listOpenSockets(listener)) {
        if (mode === "down") socket.cut("ECONNRESET");
        else socket.drop();
      }
    }
    const endMs = clock.nowMs() + random.one([2_000, 15_000, 15_000]);
    for (; clock.nowMs() < endMs; await world.sleep(250)) {
      // Nothing can take the place of a leader, and the Metadata request that another incident
      // causes can go to this broker.
      const isAlone = world.getAllowedDelayMs(clock.nowMs()) === MAX_SILENCE_DELAY_MS;
      if (listLed().length > 0 || !isAlone) allowOutage();
    }
    for (const network of networks) {
      const listener = Object.assign(network.listener(`${host}:${port}`), { mode: "normal" });
      for (const socket of network.listOpenSockets(listener)) socket.cut("ECONNRESET");
    }
    end();
  },
};
