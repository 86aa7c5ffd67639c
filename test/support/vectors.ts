// Pairs the golden vectors with their codecs and test models.

import { findMessage } from "../../codec/protocol/catalog/mod.ts";
import type { Api, MessageCodec, ServerApi } from "../../codec/protocol/wire/mod.ts";
import { decodeRequestFrame, decodeResponseFrame } from "../../mod.ts";
import { splitRequestFrame } from "../../codec/protocol/frame/frames.ts";
import { decodeResponseHeader, encodeResponseHeader } from "kafka-wire/messages/response-header";
import {
  type BodyLine,
  type FrameLine,
  goldenBodies,
  goldenFrames,
  type GoldenKind,
  goldenRecords,
  listGoldenFiles,
} from "./golden.ts";
import { getMessageVersion, type MessageVersion } from "./plan.ts";

/** A body written by Kafka, with its message version. */
export interface Vector {
  readonly place: MessageVersion;
  readonly body: Uint8Array;
}

/** Loads every file of one kind. */
export async function allVectors(kind: GoldenKind): Promise<Vector[]> {
  const load =
    { "kafka": bodyVectors, "frames": frameVectors, "metadata-frames": recordVectors }[kind];
  return (await Promise.all(listGoldenFiles(kind).map(load))).flat();
}

/** Loads a file of bodies. */
export async function bodyVectors(name: string): Promise<Vector[]> {
  return (await goldenBodies(name)).map(toVector);
}

/** Loads a file of frames as separate headers and bodies. */
async function frameVectors(name: string): Promise<Vector[]> {
  return (await goldenFrames(name)).flatMap(splitFrameLine).map(toVector);
}

function toVector({ message, version, body }: BodyLine): Vector {
  return { place: getMessageVersion(getCodec(message), version), body };
}

/** Splits a frame into its header and body. */
export function splitFrameLine(line: FrameLine): [header: BodyLine, body: BodyLine] {
  const { api, version, headerVersion, direction, frame } = line;
  const [kind, body] = direction === "request"
    ? ["Request", splitRequestFrame(frame).body]
    : ["Response", skipResponseHeader(frame.subarray(4), headerVersion)];
  const header = frame.subarray(4, frame.length - body.length);
  return [
    { message: `${kind}Header`, version: headerVersion, body: header, json: line.header },
    { message: `${api}${kind}`, version, body, json: line.body },
  ];
}

function skipResponseHeader(payload: Uint8Array, version: number): Uint8Array {
  const header = decodeResponseHeader(payload, version, { allowTrailingBytes: true });
  return payload.subarray(encodeResponseHeader(header, version).length);
}

/** Loads a file of metadata log values, without their type and version prefix. */
export async function recordVectors(name: string): Promise<Vector[]> {
  return (await goldenRecords(name)).map(({ record, version, value }) => ({
    place: getMessageVersion(getCodec(record), version),
    body: value.subarray(3), // Each of the three varints takes one byte in these files.
  }));
}

/** Returns a function that decodes frames of the same API, direction and version as `line`. */
export function createFrameDecoder(line: FrameLine): (frame: Uint8Array) => unknown {
  const { api, direction, version } = line;
  if (direction === "request") {
    return (frame) => decodeRequestFrame(getServerApi(api), frame, { allowTrailingBytes: false });
  }
  return (frame) => decodeResponseFrame(getClientApi(api), frame, version);
}

/** Returns the server side of an API by name. */
export function getServerApi(api: string): ServerApi<object, object> {
  const request = getCodec(`${api}Request`);
  const response = getCodec(`${api}Response`);
  return {
    ...describeApi(api, request),
    decodeRequest: request.decode,
    encodeResponse: response.encode,
  };
}

/** Returns the client side of an API by name. */
export function getClientApi(api: string): Api<object, object> {
  const request = getCodec(`${api}Request`);
  const response = getCodec(`${api}Response`);
  return {
    ...describeApi(api, request),
    encodeRequest: request.encode,
    decodeResponse: response.decode,
  };
}

function describeApi(name: string, codec: MessageCodec) {
  const { apiKey, minVersion, maxVersion, flexibleFrom } = codec;
  return { name, key: apiKey!, minVersion, maxVersion, flexibleFrom };
}

/** Returns the codec of a message by name, or throws. */
export function getCodec(name: string): MessageCodec {
  const codec = findMessage(name);
  if (!codec) throw new Error(`Cannot find the codec of ${name}`);
  return codec;
}
