// The incidents that can affect the brokers, the network and the client during a simulation run.

import type { ClusterInput } from "../../../../codec/client/cluster/mod.ts";
import type { Fault } from "../../../../codec/testing/mod.ts";
import type { FaultyClock } from "../../../support/network/faulty_clock.ts";
import type { Random } from "../../../support/random.ts";
import { PODS, REDIRECTORS, RELEASES } from "./scenario.ts";
import { NAMES, type World } from "./world.ts";

export type Incident = (
  world: World,
  random: Random,
  client: {
    readonly clock: FaultyClock;
    handle(input: ClusterInput): void;
    idle(ms: number): void;
  },
) => void;

const BROKER_FAULTS: readonly Fault[] = [
  { kind: "silence" },
  { kind: "silence", api: "Metadata" },
  { kind: "slow", delayMs: 100 },
  { kind: "slow", delayMs: 2_000 },
  { kind: "truncate" },
  { kind: "garbage" },
  { kind: "wrongCorrelationId" },
  { kind: "throttle", throttleTimeMs: 300 },
  { kind: "close" },
  { kind: "reset" },
  { kind: "unsupportedVersion" },
  { kind: "unsupportedVersion", times: 2 },
  { kind: "hangUp" },
];

const HOSTS = Object.keys(NAMES).filter((host) => !host.startsWith("tunnel"));

/** The second host is one that is likely to be in use. */
const pickHosts = (random: Random) => [random.one(HOSTS), random.one(HOSTS.slice(0, 4))] as const;

const pickNodeId = ({ kafka }: World, random: Random) =>
  random.one(random.chance(85) ? kafka.brokers : kafka.controllers).node.nodeId;

export const INCIDENTS: { readonly [name: string]: Incident } = {
  stopNode: (world, random) =>
    world.kafka.stop(pickNodeId(world, random), random.one(["close", "reset"] as const)),
  freezeNode: (world, random) => world.kafka.freeze(pickNodeId(world, random)),
  fenceFrozenBrokers({ kafka }) {
    for (const { node } of kafka.brokers) {
      if (!kafka.isUp(node.nodeId)) kafka.controller.fence(node.nodeId);
    }
  },
  startNode({ kafka }, random) {
    const stopped = [...kafka.brokers, ...kafka.controllers].filter(({ node }) =>
      !kafka.isUp(node.nodeId)
    );
    if (stopped.length > 0) kafka.start(random.one(stopped).node.nodeId);
  },
  upgradeBroker({ kafka }, random) {
    const change = {
      versions: random.one(RELEASES),
      pod: random.one(PODS),
      rack: random.one([null, "r1"]),
    };
    kafka.start(random.one(kafka.brokers).node.nodeId, change);
  },
  moveBroker({ kafka }, random) {
    const { nodeId } = random.one(kafka.brokers).node;
    kafka.move(nodeId, {
      host: `${random.one(["broker", "other"])}-${nodeId}`,
      port: random.one([9092, 9092, 9093]),
    });
  },
  advertiseAlias({ kafka }, random) {
    const broker = random.one(kafka.brokers);
    const { nodeId } = broker.node;
    if (!kafka.isUp(nodeId) || broker.host !== `broker-${nodeId}`) return;
    broker.node.host = `${random.one(["broker", "tunnel"])}-${nodeId}`;
    kafka.controller.register(broker);
  },
  addBroker: (world) => world.addBroker(),
  changeLeader({ kafka }, random) {
    const { index, isr } = random.one(kafka.topic("orders")!.partitions);
    if (isr.length > 0) kafka.setLeader("orders", index, random.one(isr));
  },
  changeController({ kafka }, random) {
    if (random.chance(20)) kafka.controllerId = -1;
    else kafka.electController(random.one([...kafka.brokers, ...kafka.controllers]).node.nodeId);
  },
  throttle({ kafka }, random) {
    const throttleTimeMs = random.one([0, 0, 1, 50, 400, 5_000]);
    const brokers = random.chance(50) ? kafka.brokers : [random.one(kafka.brokers)];
    for (const broker of brokers) broker.throttleTimeMs = throttleTimeMs;
  },
  toggleMetadataLag({ kafka, laggingBrokers }, random) {
    const broker = random.one(kafka.brokers);
    const leaders = kafka.topics.flatMap(({ name, partitions }) =>
      partitions.map(({ index, leaderId, leaderEpoch }) =>
        [`${name} ${index}`, { leaderId, leaderEpoch }] as const
      )
    );
    if (!laggingBrokers.delete(broker)) laggingBrokers.set(broker, new Map(leaders));
  },
  requireRebootstrap: (world, random) =>
    world.rebootstrapSenders.add(random.one(world.kafka.brokers)),
  coordinatorError: (world, random) => world.coordinatorErrors.push(random.one([14, 14, 15, 16])),
  brokerFault: (world, random) =>
    world.injectFault(random.one(world.allNodes), random.one(BROKER_FAULTS)),
  partition: ({ network }, random) =>
    network.addCondition({ type: "partition", hosts: pickHosts(random) }),
  blockNewConnections: ({ network }, random) =>
    network.addCondition({ type: "firewall", hosts: pickHosts(random) }),
  delay: ({ network }, random) =>
    network.addCondition({
      type: "delay",
      delayMs: random.one([5, 100, 1_000]),
      hosts: pickHosts(random),
    }),
  healNetwork: ({ network }) => network.heal(),
  breakSockets({ network }, random) {
    const how = random.one(["close", "reset", "resetMidFrame", "halfOpen", "stall"] as const);
    network.breakSockets(how, random.chance(70) ? pickHosts(random) : undefined);
  },
  dropIdleSockets: ({ network }, random) =>
    network.idleTimeoutMs = random.one([Infinity, 100, 2_000, 10_000, 10_000]),
  swapAddresses({ network }, random) {
    const [first, second] = pickHosts(random);
    network.swapAddresses(random.chance(30) ? "foreign-1" : first, second);
  },
  changeDns({ network }, random) {
    const host = random.one(pickHosts(random));
    network.overrideDns(host, random.chance(33) ? null : NAMES[host]!, random.one([0, 200, 3_000]));
  },
  pointDnsAtForeignCluster({ kafka, network }, random) {
    const restores = random.chance(60);
    for (const { host } of kafka.brokers) {
      network.overrideDns(host, NAMES[restores ? host : "foreign-1"]!);
    }
  },
  changeRedirector(_, random, client) {
    client.handle({ type: "setRedirector", redirector: random.one(REDIRECTORS) });
  },
  idle: (_, random, client) => client.idle(random.one([9_000, 11_000, 11_000, 70_000])),
  jumpClock: (_, random, { clock }) =>
    clock.jump(random.one([-60_000, -500, 500, 60_000, 3_600_000])),
};
