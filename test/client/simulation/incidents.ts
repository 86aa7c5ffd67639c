// What goes wrong during a run. Each incident ends by itself, and resolves when it has.

import { ErrorCode } from "../../../codec/protocol/catalog/constants.ts";
import { errorCodes } from "../../../codec/protocol/catalog/error_codes.ts";
import { ConfigResourceType } from "../../../codec/protocol/enums.ts";
import type { Fault } from "../../../codec/testing/mod.ts";
import type { Socket } from "../../support/network.ts";
import { formatPlace } from "../history/history.ts";
import { GROUP, INPUT, OTHER, type Process, toJson, type World } from "./world.ts";

export const RETRIABLE_CODES: readonly number[] = errorCodes.filter(({ retriable }) => retriable)
  .map(({ code }) => code);

const COORDINATOR_ERRORS = [
  ErrorCode.NOT_COORDINATOR,
  ErrorCode.COORDINATOR_NOT_AVAILABLE,
  ErrorCode.UNKNOWN_SERVER_ERROR,
];

/** The APIs, each with the errors that Kafka can return although the request takes effect. */
const LATE_ERRORS: Readonly<Record<string, readonly number[]>> = {
  Produce: [
    ErrorCode.NOT_LEADER_OR_FOLLOWER, // Twice, because it looks most like a rejection.
    ErrorCode.NOT_LEADER_OR_FOLLOWER,
    ErrorCode.REQUEST_TIMED_OUT,
    ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
    ErrorCode.KAFKA_STORAGE_ERROR,
    ErrorCode.UNKNOWN_SERVER_ERROR,
  ],
  InitProducerId: COORDINATOR_ERRORS,
  AddPartitionsToTxn: COORDINATOR_ERRORS,
  AddOffsetsToTxn: COORDINATOR_ERRORS,
  TxnOffsetCommit: COORDINATOR_ERRORS,
  EndTxn: COORDINATOR_ERRORS,
  OffsetCommit: COORDINATOR_ERRORS,
  SyncGroup: COORDINATOR_ERRORS,
  ConsumerGroupHeartbeat: COORDINATOR_ERRORS,
  JoinGroup: [],
  Heartbeat: [],
  LeaveGroup: [],
  OffsetFetch: [],
  FindCoordinator: [],
  Fetch: [],
  ListOffsets: [],
  OffsetForLeaderEpoch: [],
};

const SESSION_APIS = ["ShareFetch", "ShareAcknowledge"];
const SHARE_APIS = [...SESSION_APIS, ...SESSION_APIS, "ShareGroupHeartbeat"];

function pickApi({ random, cluster, transactionalIds, reader }: World): string {
  if (reader === "share" && random.chance(70)) return random.one(SHARE_APIS);
  // An API that has just been used is likely to be used again.
  const recent = random.one(random.one(cluster.brokers).requests.slice(-30))?.apiName ?? "";
  if (random.chance(30)) return "Produce";
  if (transactionalIds.length > 0 && random.chance(25)) return "EndTxn";
  return recent in LATE_ERRORS && random.chance(70) ? recent : random.one(Object.keys(LATE_ERRORS));
}

function pickDurationMs({ random }: World): number {
  return random.one([100, 1_000, 3_000, 8_000, 15_000, 15_000, 50_000]);
}

async function inject(world: World, fault: Fault, durationMs = 15_000): Promise<void> {
  world.trace(() => toJson(fault));
  const remove = world.cluster.injectFault({ times: world.random.one([1, 1, 2, 6]), ...fault });
  await world.sleep(durationMs);
  remove();
}

/** Makes an incident happen to a random process, if one is running. */
function inProcess(incident: (process: Process, world: World) => unknown) {
  return async (world: World) => {
    const process = world.random.one([...world.processes]);
    if (!process || process.state === "crashed") return;
    world.trace(() => `in ${process.name}`);
    await incident(process, world);
  };
}

function onSockets(incident: (socket: Socket, world: World) => void) {
  return inProcess(({ network }, world) => {
    for (const socket of network.listOpenSockets()) {
      if (world.random.chance(60)) incident(socket, world);
    }
  });
}

async function takeDown(world: World, how: "stop" | "freeze"): Promise<void> {
  const { cluster, random } = world;
  const { nodeId } = random.one(cluster.brokers).node;
  if (!cluster.isUp(nodeId)) return;
  world.trace(() => `${how} ${nodeId}`);
  cluster[how](nodeId);
  // Another replica takes over, unless this was the last one in sync.
  const isLast = cluster.topic(INPUT)?.partitions.some(({ leaderId }) => leaderId < 0);
  const end = world.allowDelay(isLast ? 20_000 : 2_000);
  if (how === "freeze") {
    await world.sleep(random.one([1_000, 9_000]));
    cluster.controller.fence(nodeId);
  }
  await world.sleep(random.one([100, 3_000, 15_000]));
  world.trace(() => `start ${nodeId}`);
  cluster.start(nodeId);
  end();
}

/**
 * Cuts a partition of the input topic back, and returns whether it has. Kafka's transactions do not
 * survive an unclean election, so runs that have them are spared. So are those with seeks, a deleted
 * input or a share group, in which the checker could not tell what an offset means.
 */
export function truncate(world: World, partition: number, wantedOffset: number): boolean {
  const { cluster } = world;
  if (world.hasSought || world.hasDeleted(INPUT) || world.reader === "share") return false;
  const { log, leaderId } = cluster.topic(INPUT)!.partitions[partition]!;
  if (world.transactionalIds.length > 0 || leaderId < 0) return false;
  const { records } = world.readLog({ topic: INPUT, partition });
  const endOffset = Number(log.endOffset);
  const offset = Number(cluster.truncate(INPUT, partition, BigInt(wantedOffset)));
  const removed = records.filter((record) => record.offset >= offset);
  world.hasReplacedRecords = true;
  world.record({ type: "truncated", topic: INPUT, partition, offset, endOffset, removed });
  return true;
}

export const INCIDENTS: Readonly<Record<string, (world: World) => unknown>> = {
  /** There are so many codes that one at a time would leave some out of the slow suite. */
  error(world) {
    const injectOne = () => {
      const [api, errorCode] = [pickApi(world), world.random.one(RETRIABLE_CODES)];
      // For a reader, this one means that the log is damaged.
      const isRead = ["Fetch", "ListOffsets", "OffsetForLeaderEpoch"].includes(api);
      if (isRead && errorCode === ErrorCode.CORRUPT_MESSAGE) return;
      return inject(world, { kind: "error", api, errorCode });
    };
    return Promise.all([injectOne(), injectOne(), injectOne()]);
  },
  appliedError(world) {
    const api = pickApi(world);
    const errorCode = world.random.one(LATE_ERRORS[api] ?? COORDINATOR_ERRORS);
    return errorCode && inject(world, { kind: "error", api, errorCode, applied: true });
  },
  /** Writes take effect but fail, for longer than some delivery timeouts. */
  uncertainWrites(world) {
    const errorCode = world.random.one(LATE_ERRORS["Produce"]!);
    const fault = { api: "Produce", errorCode, applied: true, times: Infinity };
    return inject(world, { kind: "error", ...fault }, world.random.one([1_500, 5_000]));
  },
  /** Transactions stay open with their offsets, for longer than some producers wait. */
  stalledCommits(world) {
    const fault = { api: "EndTxn", errorCode: ErrorCode.COORDINATOR_LOAD_IN_PROGRESS };
    return inject(world, { kind: "error", ...fault, times: Infinity }, 7_000);
  },
  /** A commit takes effect but fails. Its retries meet a busy coordinator, and then a refusal. */
  interruptedCommit(world) {
    const { REQUEST_TIMED_OUT, CONCURRENT_TRANSACTIONS, INVALID_TXN_STATE } = ErrorCode;
    const fault = { kind: "error", api: "EndTxn", times: 1 } as const;
    return Promise.all([
      inject(world, { ...fault, errorCode: REQUEST_TIMED_OUT, applied: true }),
      inject(world, { ...fault, errorCode: CONCURRENT_TRANSACTIONS }),
      inject(world, { ...fault, errorCode: INVALID_TXN_STATE }),
    ]);
  },
  lostResponse(world) {
    const kind = world.random.one(["silence", "reset", "close", "truncate"] as const);
    return inject(world, { kind, api: pickApi(world) });
  },
  lateResponse: (world) =>
    inject(world, { kind: "slow", api: pickApi(world), delayMs: pickDurationMs(world) }),
  /** The client may give up and resend long before the broker reads the original. */
  lateRequest: onSockets((socket, world) => {
    const delayMs = world.random.one([1_000, 3_000, 7_000, 20_000]);
    world.lateUntilMs = Math.max(world.lateUntilMs, world.clock.nowMs() + delayMs + 1_000);
    socket.delay(delayMs);
  }),
  cutConnections: onSockets((socket) => socket.cut("ECONNRESET")),
  droppedConnections: onSockets((socket) => socket.drop()),
  badNetwork: inProcess(async ({ network }, world) => {
    network.faults = { cut: 10, cutMidFrame: 10, refused: 10, splitChunk: 20, joinChunks: 20 };
    await world.sleep(8_000);
    network.faults = {};
  }),
  networkPartition: inProcess(async ({ network }, world) => {
    const durationMs = pickDurationMs(world);
    world.lateUntilMs = Math.max(world.lateUntilMs, world.clock.nowMs() + durationMs + 1_000);
    for (const listener of network.listeners.values()) {
      listener.isPartitioned ||= world.random.chance(70);
    }
    await world.sleep(durationMs);
    network.heal();
  }),
  pausedClient: inProcess(({ network }, world) => {
    const durationMs = pickDurationMs(world);
    network.pause(durationMs);
    return world.sleep(durationMs);
  }),
  /** The next application to start some work is paused for longer than its session. */
  pausedHandler(world) {
    world.nextPauseMs = world.random.one([20_000, 55_000]);
  },
  crashedClient: inProcess((process) => process.crash()),
  closedClient: inProcess((process, { random }) => process.close(random.one([0, 500, 10_000]))),
  /** A member gets a backlog, and another one may be restarted while it is busy with that. */
  async busyGroup(world) {
    const { random, cluster } = world;
    const members = world.listMembers();
    if (members.length === 0) return;
    for (const { index, leaderId } of cluster.topic(INPUT)?.partitions ?? []) {
      if (leaderId >= 0) world.append(index, random.one([0, 8, 25]));
    }
    await world.sleep(random.below(300));
    if (random.chance(world.isUndisturbed ? 35 : 10)) await random.one(members).close(60_000);
  },
  stoppedBroker: (world) => takeDown(world, "stop"),
  frozenBroker: (world) => takeDown(world, "freeze"),
  leaderMove(world) {
    const { cluster, random, partitions } = world;
    world.allowDelay(1_000)();
    const moved = random.one(partitions.filter(({ topic }) => topic !== OTHER));
    if (!moved) return;
    const { topic, partition } = moved;
    const { isr } = cluster.topic(topic)!.partitions[partition]!;
    const nodeId = random.one(isr.filter((nodeId) => cluster.isUp(nodeId)));
    if (nodeId !== undefined) cluster.setLeader(topic, partition, nodeId);
  },
  coordinatorMove({ cluster, random, transactionalIds }) {
    const key = random.one([GROUP, GROUP, ...transactionalIds]);
    cluster.setCoordinator(key, random.one(cluster.brokers).node.nodeId);
  },
  truncatedLog(world) {
    const { cluster, random } = world;
    const { index, log } = random.one(cluster.topic(INPUT)?.partitions ?? []) ?? {};
    if (log) truncate(world, index!, Math.max(Number(log.endOffset) - 1 - random.below(8), 0));
  },
  /** A broker forgets only producers that have been idle for longer than any retry. */
  async expiredProducers(world) {
    const { cluster, clock } = world;
    if (world.isQuiet) return;
    world.isQuiet = true;
    await world.sleep(3_000);
    const eventCount = world.events.length;
    const isIdle = () => world.unsettledCount === 0 && clock.nowMs() > world.lateUntilMs;
    if (isIdle()) await world.sleep(11_000);
    if (isIdle() && !world.events.slice(eventCount).some(({ type }) => type === "send")) {
      world.note("producersForgotten");
      for (const { topic, partition } of world.partitions) {
        cluster.expireProducers(topic, partition);
      }
    }
    world.isQuiet = false;
  },
};

/** What can only happen to a share group. */
export const SHARE_INCIDENTS: Readonly<Record<string, (world: World) => unknown>> = {
  shareSessionError(world) {
    const errorCode = world.random.one([
      ErrorCode.SHARE_SESSION_NOT_FOUND,
      ErrorCode.INVALID_SHARE_SESSION_EPOCH,
      ErrorCode.SHARE_SESSION_LIMIT_REACHED,
    ]);
    return inject(world, { kind: "error", api: world.random.one(SESSION_APIS), errorCode });
  },
  sharePartitionError(world) {
    const { random } = world;
    const errorCode = random.one([
      ErrorCode.NOT_LEADER_OR_FOLLOWER,
      ErrorCode.FENCED_STATE_EPOCH,
      ...COORDINATOR_ERRORS,
    ]);
    const times = random.one([1, 3, Infinity]);
    const fault = { api: random.one(SESSION_APIS), topic: INPUT, partition: 0, errorCode, times };
    return inject(world, { kind: "error", ...fault }, 5_000);
  },
  fencedMember(world) {
    const errorCode = world.random.one([
      ErrorCode.FENCED_MEMBER_EPOCH,
      ErrorCode.UNKNOWN_MEMBER_ID,
    ]);
    return inject(world, { kind: "error", api: "ShareGroupHeartbeat", errorCode, times: 1 });
  },
  compactedLog(world) {
    const { cluster, isCompacted } = world;
    if (!cluster.topic(INPUT)) return;
    const list = () =>
      world.inputPartitions.flatMap((it) =>
        world.readLog(it).records.map(({ id, offset }) => ({
          id,
          offset,
          place: formatPlace(it, offset),
        }))
      );
    const before = list();
    const setPolicy = (policy: string) =>
      cluster.configs.set(ConfigResourceType.TOPIC, INPUT, { "cleanup.policy": policy });
    world.measureLargestBatch();
    setPolicy("compact");
    cluster.compact(INPUT, Number.MAX_SAFE_INTEGER);
    if (!isCompacted) setPolicy("delete");
    const kept = new Set(list().map(({ place }) => place));
    world.record({ type: "compacted", removed: before.filter(({ place }) => !kept.has(place)) });
  },
};
