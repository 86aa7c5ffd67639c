import { ErrorCode } from "kafka-wire";
import { CreateTopicsServer } from "kafka-wire/messages/create-topics";
import { DescribeConfigsServer } from "kafka-wire/messages/describe-configs";
import { HeartbeatServer } from "kafka-wire/messages/heartbeat";
import { MetadataServer } from "kafka-wire/messages/metadata";
import { ProduceServer } from "kafka-wire/messages/produce";
import type { ServerApi } from "kafka-wire/runtime";
import {
  type FakeBroker,
  FakeCluster,
  FakeController,
  type Fault,
  type RequestContext,
} from "kafka-wire/testing";
import { Network } from "../../../support/network.ts";
import { provesNoEffect, readResult, readToken } from "./messages.ts";
import { CREDENTIALS, type Scenario } from "./scenario.ts";

const MAX_BROKERS = 12;
const FOREIGN_TOPIC_IDS = ["Zm9yZWlnbi10b3BpYy0wMQ", "Zm9yZWlnbi10b3BpYy0wMg"];

/** The client's Kafka cluster, a foreign one with the same node IDs, and the network. */
export class World {
  readonly kafka: FakeCluster;
  readonly network: Network;
  /** Brokers that report outdated leaders, by "topic partition". */
  readonly laggingBrokers: Map<FakeBroker, Map<string, { leaderId: number; leaderEpoch: number }>> =
    new Map();
  /** Brokers whose next Metadata response is REBOOTSTRAP_REQUIRED. */
  readonly rebootstrapSenders: Set<FakeBroker> = new Set();
  /** The error codes of the next Heartbeat responses. */
  readonly coordinatorErrors: number[] = [];
  readonly #foreign: FakeCluster;
  readonly #usesControllers: boolean;
  readonly #faultRemovers: (() => void)[] = [];
  readonly #receipts = new Map<number, boolean[]>();

  constructor({ seed, brokers, usesControllers, networkFaults, options, isHealthy }: Scenario) {
    const users = { [CREDENTIALS.username]: CREDENTIALS.password };
    const sasl = options.sasl &&
      { sasl: { users }, defaultConfigs: { "connections.max.reauth.ms": "2000" } };
    const topics = [{ name: "orders", partitions: 4 }, { name: "trades", partitions: 1 }];
    this.#usesControllers = usesControllers;
    this.kafka = new FakeCluster({
      brokers,
      controllers: usesControllers ? 3 : 1,
      topics,
      ...sasl,
    });
    this.#foreign = new FakeCluster({
      brokers: [1, 2].map((n) => ({ host: `foreign-${n}` })),
      clusterId: "Zm9yZWlnbi1jbHVzdGVyMQ",
      topics: topics.map((topic, i) => ({ ...topic, topicId: FOREIGN_TOPIC_IDS[i]! })),
      ...sasl,
    });
    for (const node of this.allNodes) this.#addHandlers(node);
    this.network = new Network(
      (host, port) => this.allNodes.find((node) => node.host === host && node.port === port),
      { seed: seed ^ 0x1b873593 },
    );
    this.network.faults = networkFaults;
    this.network.jittersMs = isHealthy ? [0, 0, 1, 1, 2, 5, 20] : [0, 0, 0, 1, 1, 2, 5, 20, 80];
    this.resetDns();
  }

  get allNodes(): readonly FakeBroker[] {
    return [...this.kafka.brokers, ...this.kafka.controllers, ...this.#foreign.brokers];
  }

  /** Returns, for each time a broker received a call, whether it may have had an effect. */
  listReceipts(token: number): readonly boolean[] {
    return this.#receipts.get(token) ?? [];
  }

  /** `tunnel-n` is an alias of `broker-n`. `other-n` is where it can move, with one dead address. */
  resetDns(): void {
    const { dns } = this.network;
    dns.clear();
    for (let n = 1; n <= MAX_BROKERS; n++) {
      dns.set(`tunnel-${n}`, [`broker-${n}`]).set(`other-${n}`, [`other-${n}`, "nowhere"]);
    }
  }

  addBroker(): void {
    if (this.kafka.brokers.length < MAX_BROKERS) this.#addHandlers(this.kafka.addBroker());
  }

  injectFault(broker: FakeBroker, fault: Fault): void {
    this.#faultRemovers.push(broker.injectFault(fault));
  }

  /** Ends all faults, and restarts every broker at its original address. */
  repair(): void {
    const { kafka, network } = this;
    network.faults = {};
    network.idleTimeoutMs = Infinity;
    network.heal();
    this.resetDns();
    // Open sockets may still lead to another broker.
    for (const socket of network.listOpenSockets()) socket.cut("ECONNRESET");
    this.laggingBrokers.clear();
    this.rebootstrapSenders.clear();
    this.coordinatorErrors.length = 0;
    for (const remove of this.#faultRemovers.splice(0)) remove();
    for (const broker of [...kafka.controllers, ...kafka.brokers]) {
      broker.throttleTimeMs = 0;
      if (!kafka.isUp(broker.node.nodeId)) kafka.start(broker.node.nodeId);
    }
    for (const broker of kafka.brokers) {
      const address = { host: `broker-${broker.node.nodeId}`, port: 9092 };
      Object.assign(broker, address);
      Object.assign(broker.node, address);
      kafka.controller.register(broker);
    }
    kafka.electController(kafka.brokers[0]!.node.nodeId);
  }

  #addHandlers(broker: FakeBroker): void {
    const isController = broker instanceof FakeController;
    this.#record(broker, DescribeConfigsServer, ({ resources }, { apiVersion }) => ({
      throttleTimeMs: 0,
      // Repeat the token as bytes too. Unlike a string, decoded bytes are a view of the frame, so
      // they reveal a frame that was left in the driver's read buffer. Tags need version 4.
      ...(apiVersion >= 4 && {
        unknownTaggedFields: [{
          tag: 0,
          data: new TextEncoder().encode(resources[0]!.resourceName),
        }],
      }),
      results: resources.map(({ resourceType, resourceName }) => (
        { errorCode: 0, errorMessage: null, resourceType, resourceName, configs: [] }
      )),
    }));
    this.#record(broker, CreateTopicsServer, ({ topics }, { cluster, node }) => {
      const isActive = isController ? broker.isActive : cluster.controllerId === node.nodeId;
      const errorCode = isActive ? 0 : ErrorCode.NOT_CONTROLLER;
      return { topics: topics.map(({ name }) => ({ name, errorCode })) };
    });
    if (isController) return;
    this.#record(broker, HeartbeatServer, ({ groupId }, { cluster, node }) => {
      const isCoordinator = cluster.findCoordinator(groupId)?.nodeId === node.nodeId;
      return {
        errorCode: isCoordinator ? this.coordinatorErrors.shift() ?? 0 : ErrorCode.NOT_COORDINATOR,
      };
    });
    this.#record(broker, ProduceServer, (request, context) => context.next(request)!);
    broker.on(MetadataServer, (request, context) => {
      // Version 13 added the top-level error code.
      if (context.apiVersion >= 13 && this.rebootstrapSenders.delete(broker)) {
        return { errorCode: ErrorCode.REBOOTSTRAP_REQUIRED, brokers: [], topics: [] };
      }
      const response = context.next(request)!;
      const oldLeaders = this.laggingBrokers.get(broker);
      const topics = response.topics.map((topic) => ({
        ...topic,
        partitions: topic.partitions.map((partition) => ({
          ...partition,
          ...oldLeaders?.get(`${topic.name} ${partition.partitionIndex}`),
        })),
      }));
      return { ...response, topics };
    });
  }

  #record<Request, Response>(
    broker: FakeBroker,
    api: ServerApi<Request, Response>,
    handle: (request: Request, context: RequestContext<Request, Response>) => Response,
  ): void {
    broker.on(api, (request, context) => {
      const response = handle(request, context);
      const token = readToken(api.key, request);
      const hadNoEffect = provesNoEffect(
        api.key,
        readResult(api.key, response).errorCode,
        this.#usesControllers,
      );
      this.#receipts.set(token, [...this.listReceipts(token), !hadNoEffect]);
      return response;
    });
  }
}
