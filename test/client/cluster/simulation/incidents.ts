// The incidents that can affect the brokers, the network and the client during a simulation run.

import type { ClusterInput } from "kafka-wire/client-parts";
import type { Fault } from "kafka-wire/testing";

import { FAILURE_MODES, type Socket } from "../../../support/network.ts";
import type { Random } from "../../../support/random.ts";
import { PODS, REDIRECTORS, RELEASES } from "./scenario.ts";
import type { World } from "./world.ts";

export type Incident = (
  world: World,
  random: Random,
  client: {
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

const pickHost = ({ allNodes }: World, random: Random) => random.one(allNodes).host;

function pickListener({ network, allNodes }: World, random: Random) {
  const { host, port } = random.one(random.chance(70) ? allNodes.slice(0, 3) : allNodes);
  return network.listener(`${host}:${port}`);
}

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
  partition: (world, random) => pickListener(world, random).isPartitioned = true,
  blockNewConnections: (world, random) =>
    pickListener(world, random).mode = random.one(FAILURE_MODES),
  delay: (world, random) => pickListener(world, random).latencyMs += random.one([5, 100, 1_000]),
  healNetwork: ({ network }) => network.heal(),
  breakSockets(world, random) {
    const listener = random.chance(70) ? pickListener(world, random) : undefined;
    world.network.listOpenSockets(listener).filter(({ hasOpened }) => hasOpened).forEach(
      random.one<(socket: Socket) => void>([
        (socket) => socket.close(),
        (socket) => socket.cut("ECONNRESET"),
        (socket) => socket.drop(),
        (socket) => socket.delay(random.one([50, 500, 5_000, 120_000])),
      ]),
    );
  },
  dropIdleSockets: ({ network }, random) =>
    network.idleTimeoutMs = random.one([Infinity, 100, 2_000, 10_000, 10_000]),
  swapAddresses(world, random) {
    const [first, second] = [pickHost(world, random), pickHost(world, random)];
    world.network.dns.set(first, [second]).set(second, [first]);
  },
  removeDnsName: (world, random) => world.network.dns.set(pickHost(world, random), null),
  resetDns: (world) => world.resetDns(),
  pointDnsAtForeignCluster({ kafka, network }) {
    for (const { host } of kafka.brokers) network.dns.set(host, ["foreign-1"]);
  },
  changeRedirector(_, random, client) {
    client.handle({ type: "setRedirector", redirector: random.one(REDIRECTORS) });
  },
  idle: (_, random, client) => client.idle(random.one([9_000, 11_000, 11_000, 70_000])),
  pause: ({ network }, random) => network.pause(random.one([3, 200, 1_500, 11_000, 3_600_000])),
};
