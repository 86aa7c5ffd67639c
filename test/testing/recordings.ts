// Reads the recorded traffic between clients and a Kafka 4.4.0 cluster.

import { type CaptureEvent, decodeCapture, type MessageEventBase } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import type { FakeTopicInit } from "kafka-wire/testing";
import { readRepoFile } from "../support/read_file.ts";

/** A recorded request and its response. */
export interface Exchange {
  /** Identifies the TCP connection. */
  readonly connection: number;
  /** The broker's port. */
  readonly port: number;
  readonly apiName: string;
  readonly apiVersion: number;
  readonly frame: Uint8Array;
  /** The decoded request, if its version is known. */
  readonly request: object | undefined;
  readonly response: object | undefined;
  /** The response frame, or undefined if there was no response. */
  readonly responseFrame: Uint8Array | undefined;
}

/** A message, or a frame that could not be decoded. */
type Frame = Omit<MessageEventBase, "kind" | "apiName"> & { readonly apiName?: string };

/** Returns the exchanges of a recording in request order. */
export async function readExchanges(name: string): Promise<Exchange[]> {
  const bytes = new Blob([await readRepoFile(`test/fixtures/captures/broker-4.4/${name}`)]);
  const ports = new Map<number, number>();
  const responses = new Map<number | undefined, Frame>();
  const requests: Frame[] = [];
  const options = { redact: false, keepRaw: "always" } as const;
  for await (const event of decodeCapture(bytes, registry, options)) {
    if (event.kind === "connection" && event.server) ports.set(event.connection, event.server.port);
    if (!isFrame(event)) continue;
    if (event.direction === "request") requests.push(event);
    else responses.set(event.pairedWith, event);
  }
  return requests.map((event) => ({
    connection: event.connection,
    port: ports.get(event.connection) ?? 0,
    apiName: event.apiName ?? `${event.apiKey}`,
    apiVersion: event.version,
    frame: event.rawBytes!,
    request: event.message,
    response: responses.get(event.id)?.message,
    responseFrame: responses.get(event.id)?.rawBytes,
  }));
}

/** Also accepts frames that could not be decoded, such as requests of unknown versions. */
function isFrame(event: CaptureEvent): event is CaptureEvent & Frame {
  const isOuter = (event.kind === "message" || event.kind === "undecodable") && !event.enclosedBy;
  return isOuter && event.rawBytes !== undefined;
}

interface MetadataTopic {
  readonly errorCode: number;
  readonly name: string;
  readonly topicId: string;
  readonly isInternal: boolean;
  readonly partitions: readonly { readonly replicaNodes: readonly number[] }[];
}

const NO_ID = "AAAAAAAAAAAAAAAAAAAAAA";

/** Returns each topic as the first Metadata response described it. */
export function findTopics(exchanges: readonly Exchange[]): Map<string, FakeTopicInit> {
  const topics = new Map<string, FakeTopicInit>();
  const described = exchanges.filter(({ apiName }) => apiName === "Metadata")
    .flatMap(({ response }) =>
      (response as { topics?: MetadataTopic[] } | undefined)?.topics ?? []
    );
  for (const { errorCode, name, topicId, isInternal, partitions } of described) {
    if (errorCode !== 0 || topics.has(name)) continue;
    const assignments = partitions.map(({ replicaNodes }) => replicaNodes);
    topics.set(name, { name, isInternal, assignments, ...topicId !== NO_ID && { topicId } });
  }
  return topics;
}

/** Returns whether the fakes advertise one of Kafka's features. */
export function isAdvertised({ name }: { name: string }): boolean {
  return name !== "streams.version";
}
