// Traffic and helpers that several of the capture tests share.

import { type CaptureEvent, decodeStreams, KafkaTracker } from "../../../codec/capture/mod.ts";
import { registry } from "../../../codec/protocol/catalog/mod.ts";
import { encodePlainBatch } from "../../../codec/protocol/records/mod.ts";
import { concat } from "../../support/bytes.ts";
import { ascii, type ConversationOptions, pack } from "../../support/capture_writer.ts";
import { Random } from "../../support/random.ts";
import { createCapture } from "./events.ts";
import {
  apiVersionsRequest,
  apiVersionsResponse,
  createBatch,
  fetchRequest,
  fetchResponse,
  framed,
  handshakeRequest,
  handshakeResponse,
  heartbeatRequest,
  metadataRequest,
  metadataResponse,
  produceRecordsRequest,
  produceRecordsResponse,
  request,
  response,
} from "./frames.ts";

export const TWO_EXCHANGES: ConversationOptions = {
  requests: [metadataRequest(1), metadataRequest(2)],
  responses: [metadataResponse(1), metadataResponse(2)],
};

export const TWO_EXCHANGES_EVENTS = [
  "1 0 open",
  "2 0 > Metadata 12 #1",
  "3 0 < Metadata 12 #1 of 2",
  "4 0 > Metadata 12 #2",
  "5 0 < Metadata 12 #2 of 4",
  "6 0 closed fin by client",
];

export function times<T>(n: number, make: (i: number) => T): T[] {
  return Array.from({ length: n }, (_, i) => make(i));
}

/** A stream that the test feeds by hand. */
export class ManualSource {
  readonly stream: ReadableStream<Uint8Array>;
  controller!: ReadableStreamDefaultController<Uint8Array>;
  isCancelled = false;

  constructor() {
    this.stream = new ReadableStream<Uint8Array>({
      start: (controller) => void (this.controller = controller),
      cancel: () => void (this.isCancelled = true),
    });
  }
}

/** A mix of valid, malformed and unpaired frames. */
export const MIXED_TRAFFIC: ConversationOptions = {
  requests: [
    apiVersionsRequest(1, 4),
    handshakeRequest(2, "PLAIN"),
    framed(ascii("\0user\0word")),
    metadataRequest(3),
    request(3, 8, 4, pack([[4, 5]])),
    produceRecordsRequest(5, 9, createBatch("a")),
    pack([[4, -1], ascii("noise")]),
    metadataRequest(6),
    fetchRequest(7, 12, { topic: "t" }),
    heartbeatRequest(8),
  ],
  responses: [
    apiVersionsResponse(1, 0, 35),
    handshakeResponse(2),
    framed(),
    metadataResponse(3),
    metadataResponse(4, 8),
    produceRecordsResponse(5, 9),
    concat(),
    metadataResponse(6),
    fetchResponse(7, 12, { topic: "t" }, createBatch("b", "c")),
    response(99, pack([[4, 1]])),
  ],
};

/** Removes the fields that depend on how the bytes were delivered. */
export function stripOrigin(events: readonly CaptureEvent[]): unknown[] {
  return events.map((event) => {
    const rest: Record<string, unknown> = { ...event };
    for (const key of ["time", "latencyMs", "transferMs", "packets", "client", "server"]) {
      delete rest[key];
    }
    if (event.kind === "connection" && event.state === "closed") {
      delete rest["detail"], delete rest["closedBy"], delete rest["id"];
    }
    if ("range" in event && event.range) rest["range"] = { ...event.range, file: [] };
    return rest;
  });
}

export type Side = readonly Uint8Array[];

export function pushStreams(
  requests: Side,
  responses: Side,
  names: readonly ["request", "response"] | readonly [0, 1] = ["request", "response"],
): CaptureEvent[] {
  const tracker = new KafkaTracker(registry);
  return [
    ...requests.flatMap((bytes) => tracker.push(0, names[0], undefined, bytes)),
    ...responses.flatMap((bytes) => tracker.push(0, names[1], undefined, bytes)),
    ...tracker.end(),
  ];
}

export const OTHER_PORT = { address: "10.0.0.2", port: 36_333 };

export function createCaptureOnOtherPort(
  options: ConversationOptions,
  handshake = true,
): Uint8Array {
  return createCapture({ server: OTHER_PORT, handshake, ...options });
}

export function countKind(events: readonly CaptureEvent[], kind: CaptureEvent["kind"]): number {
  return events.filter((event) => event.kind === kind).length;
}

const random = new Random(7);

export function createLargeBatch(bytes: number): Uint8Array {
  return encodePlainBatch({ records: [{ timestamp: 1n, value: random.bytes(bytes) }] });
}

export type Message = CaptureEvent & { readonly kind: "message" };

export async function decodeMessages(
  streams: Parameters<typeof decodeStreams>[0],
): Promise<Message[]> {
  const events: Message[] = [];
  for await (const event of decodeStreams(streams, registry)) {
    if (event.kind === "message") events.push(event);
  }
  return events;
}
