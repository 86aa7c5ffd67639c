// Stages Kafka traffic as timed TCP packets, so that the tests cover the whole path from a file.

import { Diagnosis, type Finding } from "../../../codec/analysis/mod.ts";
import { type CaptureOptions, decodeCapture } from "../../../codec/capture/mod.ts";
import { ApiKey, registry } from "../../../codec/protocol/catalog/mod.ts";
import { encodePlainBatch } from "../../../codec/protocol/records/mod.ts";
import type { Api, ServerApi } from "../../../codec/protocol/wire/mod.ts";
import { encodeRequestFrame, encodeResponseFrame } from "../../../mod.ts";
import { findApi } from "../../../codec/protocol/frame/headers.ts";
import { ethernet, FLAG, ip, pack, pcapFile, tcp, timeAt } from "../../support/capture_writer.ts";

type Side = "client" | "server";
type ApiName = keyof typeof ApiKey;

/** How a segment differs from one that follows all earlier ones, and acknowledges them. */
interface Deviation {
  /** The number of bytes by which it starts before the sender's next byte. */
  readonly back?: number;
  /** The number of bytes from the other side that it does not acknowledge. */
  readonly lacks?: number;
  readonly window?: number;
}

interface Segment extends Deviation {
  readonly time: number;
  readonly link: Link;
  readonly from: Side;
  readonly flags: number;
  readonly payload: Uint8Array;
  readonly isLost?: boolean;
  readonly isRepeated?: boolean;
}

/** The seconds that a healthy broker takes to respond. */
const LATENCY = 0.002;
const NO_BYTES = new Uint8Array();
const COMMON_APIS = [ApiKey.Produce, ApiKey.Fetch, ApiKey.Metadata, ApiKey.SaslHandshake];

export const BROKER = "10.0.0.1:9092";
export const SECOND_BROKER = "10.0.0.2:9092";
export const ONE: ClusterState = { brokers: { 1: BROKER } };
export const TWO: ClusterState = { brokers: { 1: BROKER, 2: SECOND_BROKER } };

/** A TLS 1.2 ClientHello with one cipher suite and no extensions. */
export const CLIENT_HELLO = pack([
  Uint8Array.of(22, 3, 1, 0, 45, 1, 0, 0, 41, 3, 3),
  new Uint8Array(32),
  Uint8Array.of(0, 0, 2, 0xc0, 0x2f, 1, 0),
]);

/** Returns the diagnosis of a capture file, or of several. */
export async function diagnose(
  file: Uint8Array | Uint8Array[],
  options?: CaptureOptions,
): Promise<Diagnosis> {
  const events = decodeCapture(file, registry, { records: "batches", ...options });
  const diagnosis = new Diagnosis(events);
  for await (const _event of events);
  return diagnosis;
}

/** Returns the warnings and errors of a diagnosis. */
export function listProblems(diagnosis: Diagnosis): Finding[] {
  return diagnosis.read().filter(({ severity }) => severity !== "info");
}

/** Returns `count` times that start at `first`. */
export function every(interval: number, count: number, first = 0): number[] {
  return Array.from({ length: count }, (_, i) => first + i * interval);
}

/** A capture under construction. Times are in seconds, and may be added in any order. */
export class Scenario {
  readonly #segments: Segment[] = [];
  /** The end offset of each partition of `orders`. */
  readonly logEnds: number[] = [];
  /** The sequence number of each client's SYN. */
  firstSequence = 1_000;
  #nextPort = 40_000;

  /** Opens a connection, and exchanges ApiVersions unless `handshake` is false. */
  connect(
    time: number,
    server: string,
    { client = "app", host = "", software = "librdkafka", handshake = true } = {},
  ): Link {
    const link = this.#dial(time, server, client, host);
    link.addSegment(time, "server", FLAG.syn | FLAG.ack);
    link.addSegment(time, "client", FLAG.ack);
    if (!handshake) return link;
    const apiKeys = COMMON_APIS.map((apiKey) => ({ apiKey, minVersion: 0, maxVersion: 13 }));
    const request = { clientSoftwareName: software, clientSoftwareVersion: "1" };
    return link.call(time, "ApiVersions", 3, request, { errorCode: 0, apiKeys });
  }

  /** Connects to the first broker at the start of the capture, and requests metadata. */
  bootstrap(state: ClusterState = ONE, client = "app"): Link {
    return this.connect(0, BROKER, { client }).metadata(0.01, state);
  }

  /** Opens a connection of which the capture lacks the start. */
  resume(server: string = BROKER, client = "app"): Link {
    const link = this.#dial(0, server, client, "");
    this.#segments.pop();
    return link;
  }

  /** Adds a connection attempt that is rejected with an RST. */
  addRefusedAttempt(time: number, server: string, host = ""): void {
    this.#dial(time, server, "", host).addSegment(time, "server", FLAG.rst | FLAG.ack);
  }

  /** Adds a connection attempt that gets no response. Its SYN is repeated after the `delays`. */
  addUnansweredAttempt(time: number, server: string, delays: readonly number[] = [1]): void {
    const link = this.#dial(time, server, "", "");
    for (const delay of delays) link.addSegment(time + delay, "client", FLAG.syn);
  }

  /** Adds a request whose middle was not captured. */
  addLoss(time: number): this {
    const link = this.connect(time, BROKER, { client: "other" });
    link.produce(time + 0.01, { partition: 9, recordBytes: 200 });
    const [request] = this.#segments.splice(-2, 1);
    const { payload } = request!;
    this.#segments.push(
      { ...request!, payload: payload.subarray(0, 100) },
      { ...request!, payload: payload.subarray(100, 150), isLost: true },
      { ...request!, payload: payload.subarray(150) },
    );
    return this;
  }

  /** Makes the capture last until `time`, with a connection that is not Kafka's. */
  lastUntil(time: number): this {
    this.connect(time, "10.9.9.9:80", { handshake: false });
    return this;
  }

  /** Returns a pcap file. `keep` selects the packets that are captured. */
  toFile(keep: (segment: Segment) => boolean = () => true): Uint8Array {
    const next = new Map<Link, Record<Side, number>>();
    const packets = [...this.#segments].sort((a, b) => a.time - b.time).flatMap((segment) => {
      const { time, link, from, flags, payload } = segment;
      const to = from === "client" ? "server" : "client";
      const positions = next.get(link) ?? { client: this.firstSequence, server: 5_000 };
      next.set(link, positions);
      if (flags === FLAG.syn) positions.client = this.firstSequence;
      if (segment.isRepeated) positions[from] -= payload.length;
      const { back = 0, lacks = 0, window = 65_535 } = segment;
      const ack = flags & FLAG.ack ? (positions[to] - lacks) >>> 0 : 0;
      const header = { seq: (positions[from] - back) >>> 0, ack, flags, window };
      if (back === 0) positions[from] += payload.length + (flags & (FLAG.syn | FLAG.fin) ? 1 : 0);
      const [source, target] = [link.ends[from], link.ends[to]];
      const bytes = tcp(source.port, target.port, { ...header, payload });
      const data = ethernet(ip(source.address, target.address, bytes));
      return keep(segment) && !segment.isLost ? { t: timeAt(Math.round(time * 1e6)), data } : [];
    });
    return pcapFile(packets);
  }

  /** Returns a pcap file for each host that has captured some of the connections. */
  toFiles(): Uint8Array[] {
    const files = new Set(this.#segments.map(({ link }) => link.file));
    return [...files].map((file) => this.toFile(({ link }) => link.file === file));
  }

  /** Returns the warnings and errors in the capture. */
  async findProblems(keep?: (segment: Segment) => boolean): Promise<Finding[]> {
    return listProblems(await diagnose(this.toFile(keep)));
  }

  #dial(time: number, server: string, clientId: string, host: string): Link {
    const [, address = "", port] = /^\[?(.*?)\]?:(\d+)$/.exec(server)!;
    const isLocal = address === "::1" || address.startsWith("127.");
    const source = host || (isLocal ? address : address.includes(":") ? "fd00::99" : "10.0.0.99");
    const link = new Link(this.#segments, this.logEnds, clientId, {
      client: { address: source, port: this.#nextPort++ },
      server: { address, port: Number(port) },
    });
    link.addSegment(time, "client", FLAG.syn);
    return link;
  }
}

/** The topic `orders` has one partition for each entry of `leaders`. */
export interface ClusterState {
  /** Advertised addresses by node ID. */
  readonly brokers: Readonly<Record<number, string>>;
  readonly leaders?: readonly number[];
  readonly replicas?: readonly number[];
  /** The in-sync replicas. The default is all of them. */
  readonly isr?: readonly number[];
  readonly offlineReplicas?: readonly number[];
  readonly leaderEpoch?: number;
  readonly topicId?: string;
  readonly clusterId?: string;
  readonly errorCode?: number;
  /** False for a tool that only lists metadata. */
  readonly isProducer?: boolean;
}

export interface ProduceOptions {
  readonly partition?: number;
  readonly records?: number;
  readonly recordBytes?: number;
  readonly errorCode?: number;
  readonly throttleTimeMs?: number;
  readonly acks?: number;
  readonly timestampMs?: number;
  /** The time with which the broker replaces the timestamps. */
  readonly logAppendTimeMs?: number;
  /** Where the records are appended. The default is the end of the previous ones. */
  readonly offset?: number;
  /** Makes the producer idempotent. */
  readonly sequence?: number;
  readonly producerEpoch?: number;
  readonly transactionalId?: string;
  /** The seconds until the response. `Infinity` means that there is none. */
  readonly latency?: number;
}

/** One connection of a scenario. */
export class Link {
  /** The client ID of the next request. */
  clientId: string;
  /** Longer writes are cut into segments of this size. An IPv4 packet cannot hold more. */
  segmentBytes = 65_495;
  /** The file that has its packets, if several hosts have captured. */
  file = 0;
  readonly ends: Record<Side, { address: string; port: number }>;
  readonly #segments: Segment[];
  readonly #logEnds: number[];
  #correlationId = 0;

  constructor(segments: Segment[], logEnds: number[], clientId: string, ends: Link["ends"]) {
    this.#logEnds = logEnds;
    this.#segments = segments;
    this.clientId = clientId;
    this.ends = ends;
  }

  inFile(file: number): this {
    this.file = file;
    return this;
  }

  addSegment(time: number, from: Side, flags: number, payload: Uint8Array = NO_BYTES): this {
    this.#segments.push({ time, link: this, from, flags, payload });
    return this;
  }

  write(time: number, from: Side, payload: Uint8Array): this {
    for (; payload.length > this.segmentBytes; payload = payload.subarray(this.segmentBytes)) {
      this.addSegment(time, from, FLAG.ack, payload.subarray(0, this.segmentBytes));
    }
    return this.addSegment(time, from, FLAG.ack | FLAG.psh, payload);
  }

  /** Adds a segment with a chosen sequence number, acknowledgment or window. */
  send(time: number, from: Side, deviation: Deviation = {}, payload: Uint8Array = NO_BYTES): this {
    this.#segments.push({ time, link: this, from, flags: FLAG.ack, payload, ...deviation });
    return this;
  }

  /** Removes the latest segment, and returns its payload. */
  takeBack(): Uint8Array {
    return this.#segments.pop()!.payload;
  }

  /** Sends the client's latest segment again. */
  retransmit(time: number): this {
    const latest = this.#segments.filter(({ link, from }) => link === this && from === "client");
    this.#segments.push({ ...latest.at(-1)!, time, isRepeated: true });
    return this;
  }

  /** Leaves the latest `count` segments out of the capture. */
  lose(count: number): this {
    const lost = this.#segments.splice(-count).map((segment) => ({ ...segment, isLost: true }));
    this.#segments.push(...lost);
    return this;
  }

  /** Leaves the latest segment from the client out of the capture. */
  loseRequest(): this {
    const index = this.#segments.map(({ from }) => from).lastIndexOf("client");
    this.#segments[index] = { ...this.#segments[index]!, isLost: true };
    return this;
  }

  /** Adds an exchange that was not captured, closely between two that were. */
  addLoss(time: number): this {
    return this.ping(time - 0.01).ping(time).lose(2).ping(time + 0.01);
  }

  /** Divides the latest segment into `count` packets. */
  split(count: number): this {
    const segment = this.#segments.pop()!;
    for (let i = 0; i < count; i++) {
      const payload = segment.payload.subarray(i, i === count - 1 ? undefined : i + 1);
      this.#segments.push({ ...segment, payload });
    }
    return this;
  }

  /** Appends a byte to the latest frame of one side, so that its fields cannot be trusted. */
  pad(side: Side): this {
    const index = this.#segments.map(({ from }) => from).lastIndexOf(side);
    const { payload, ...segment } = this.#segments[index]!;
    const padded = pack([[4, payload.length - 3], payload.subarray(4), [1, 0]]);
    this.#segments[index] = { ...segment, payload: padded };
    return this;
  }

  close(time: number, by: Side): this {
    return this.addSegment(time, by, FLAG.fin | FLAG.ack)
      .addSegment(time, by === "client" ? "server" : "client", FLAG.fin | FLAG.ack);
  }

  /** Sends a request. It gets a response if there is one and `latency` is finite. */
  call(
    time: number,
    name: ApiName,
    version: number,
    request: object,
    response?: object,
    latency: number = LATENCY,
  ): this {
    const api = getApi(name);
    const header = { correlationId: ++this.#correlationId, clientId: this.clientId };
    this.write(time, "client", encodeRequestFrame(api, header, request, version));
    if (response === undefined || latency === Infinity) return this;
    return this.write(
      time + latency,
      "server",
      encodeResponseFrame(api, header, response, version),
    );
  }

  /** Sends a request in an Envelope, as a broker does to the controller (KIP-590). */
  forward(time: number, name: ApiName, version: number, request: object, response: object): this {
    const [api, header] = [getApi(name), { correlationId: 1, clientId: "tool" }];
    const requestData = encodeRequestFrame(api, header, request, version).subarray(4);
    const responseData = encodeResponseFrame(api, header, response, version).subarray(4);
    const envelope = { requestData, requestPrincipal: null, clientHostAddress: new Uint8Array(4) };
    return this.call(time, "Envelope", 0, envelope, { responseData, errorCode: 0 });
  }

  metadata(time: number, state: ClusterState): this {
    const { leaders = [1], replicas, errorCode = 0, isProducer = true, clusterId = null } = state;
    const { isr, offlineReplicas = [], leaderEpoch = -1, topicId = ORDERS_ID } = state;
    const brokers = Object.entries(state.brokers).map(([nodeId, address]) => {
      const [, host, port] = /^(.*):(\d+)$/s.exec(address)!;
      return { nodeId: Number(nodeId), host, port: Number(port) };
    });
    const partitions = errorCode !== 0 ? [] : leaders.map((leaderId, partitionIndex) => {
      const replicaNodes = replicas ?? [leaderId];
      const nodes = { replicaNodes, isrNodes: isr ?? replicaNodes, offlineReplicas };
      return { errorCode: 0, partitionIndex, leaderId, leaderEpoch, ...nodes };
    });
    const request = { topics: [{ name: "orders" }], allowAutoTopicCreation: isProducer };
    const topics = [{ errorCode, name: "orders", topicId, partitions }];
    return this.call(time, "Metadata", 12, request, { brokers, topics, clusterId });
  }

  /** Produces to `orders` by its topic ID, by default with `acks=all`. */
  produce(time: number, options: ProduceOptions = {}): this {
    const { partition: index = 0, errorCode = 0, throttleTimeMs = 0, latency } = options;
    const timestamp = BigInt(options.timestampMs ?? 0);
    const record = { timestamp, value: new Uint8Array(options.recordBytes ?? 10) };
    const { acks = -1, sequence, producerEpoch = 0, transactionalId = null } = options;
    const records = encodePlainBatch({
      records: Array(options.records ?? 1).fill(record),
      ...sequence !== undefined && { producerId: 7n, producerEpoch, baseSequence: sequence },
    });
    const topicData = [{ topicId: ORDERS_ID, partitionData: [{ index, records }] }];
    const baseOffset = options.offset ?? this.#logEnds[index] ?? 0;
    if (errorCode === 0) this.#logEnds[index] = baseOffset + (options.records ?? 1);
    const logAppendTimeMs = BigInt(options.logAppendTimeMs ?? -1);
    const partitionResponses = [{
      index,
      errorCode,
      baseOffset: BigInt(baseOffset),
      logAppendTimeMs,
    }];
    const response = { responses: [{ topicId: ORDERS_ID, partitionResponses }], throttleTimeMs };
    const request = { acks, transactionalId, timeoutMs: 30_000, topicData };
    return this.call(time, "Produce", 13, request, response, acks === 0 ? Infinity : latency);
  }

  /** Starts a producer, or with `producerId` bumps the epoch of a running one. */
  initProducer(time: number, transactionalId: string | null, request = {}, errorCode = 0): this {
    const fields = { transactionalId, transactionTimeoutMs: 60_000, ...request };
    const response = { throttleTimeMs: 0, errorCode, producerId: 7n, producerEpoch: 0 };
    return this.call(time, "InitProducerId", 4, fields, response);
  }

  endTransaction(time: number, transactionalId: string, errorCode = 0, committed = true): this {
    const request = { transactionalId, producerId: 7n, producerEpoch: 0, committed };
    return this.call(time, "EndTxn", 3, request, { throttleTimeMs: 0, errorCode });
  }

  /** Sends a request that a healthy broker responds to at once. */
  ping(time: number, latency: number = LATENCY, throttleTimeMs = 0): this {
    const response = { throttleTimeMs, brokers: [], topics: [] };
    return this.call(time, "Metadata", 4, { topics: [] }, response, latency);
  }

  fetch(time: number, maxWaitMs: number, latency: number = maxWaitMs / 1_000): this {
    const request = { maxWaitMs, minBytes: 1, topics: [] };
    return this.call(time, "Fetch", 11, request, { responses: [] }, latency);
  }
}

function getApi(name: ApiName) {
  const codecs = registry.api(ApiKey[name])!;
  return {
    ...findApi(ApiKey[name]),
    encodeRequest: codecs.request.encode,
    encodeResponse: codecs.response.encode,
  } as unknown as Api<object, unknown> & ServerApi<unknown, object>;
}

const ORDERS_ID = "AAECAwQFBgcICQoLDA0ODw";
