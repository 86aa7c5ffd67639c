// The golden vectors as bodies with the place that each has in the model, and as frames with their decoder.

import {
  decodeRequestFrame,
  decodeResponseFrame,
  splitRequestFrame,
  splitResponseFrame,
} from "../../codec/protocol/frame/mod.ts";
import { findMessage } from "../../codec/protocol/catalog/registry.ts";
import type { Api, MessageCodec, ServerApi } from "../../codec/protocol/wire/mod.ts";
import {
  type BodyLine,
  type FrameLine,
  goldenBodies,
  goldenFrames,
  goldenRecords,
} from "./golden.ts";
import { getMessageVersion, type MessageVersion } from "./plan.ts";

/** A body that Kafka wrote. */
export interface Vector {
  readonly place: MessageVersion;
  readonly body: Uint8Array;
}

/** The vectors of a file of bodies. */
export async function bodyVectors(name: string): Promise<Vector[]> {
  return (await goldenBodies(name)).map(vectorOf);
}

/** The headers and bodies in a file of frames. */
export async function frameVectors(name: string): Promise<Vector[]> {
  return (await goldenFrames(name)).flatMap(splitFrameLine).map(vectorOf);
}

function vectorOf({ message, version, body }: BodyLine): Vector {
  return { place: getMessageVersion(getCodec(message), version), body };
}

/** Header and body of a frame, each as a line of its own. */
export function splitFrameLine(line: FrameLine): [header: BodyLine, body: BodyLine] {
  const { api, apiKey, version, headerVersion, direction, frame } = line;
  const [kind, { body }] = direction === "request"
    ? ["Request", splitRequestFrame(frame)]
    : ["Response", splitResponseFrame(frame, apiKey, version)];
  const header = frame.subarray(4, frame.length - body.length);
  return [
    { message: `${kind}Header`, version: headerVersion, body: header, json: line.header },
    { message: `${api}${kind}`, version, body, json: line.body },
  ];
}

/** The bodies in a file of metadata log values: what follows frame version, api key and version. */
export async function recordVectors(name: string): Promise<Vector[]> {
  return (await goldenRecords(name)).map(({ record, version, value }) => ({
    place: getMessageVersion(getCodec(record), version),
    body: value.subarray(3), // three varints of one byte: no key and no version is above 127
  }));
}

/** What decodes this frame as a whole. */
export function createFrameDecoder(line: FrameLine): (frame: Uint8Array) => unknown {
  const { api, direction, version } = line;
  if (direction === "request") return (frame) => decodeRequestFrame(getServerApi(api), frame);
  return (frame) => decodeResponseFrame(getClientApi(api), frame, version);
}

/** The broker's half of an API, out of its codecs. */
export function getServerApi(api: string): ServerApi<object, object> {
  const request = getCodec(`${api}Request`);
  const response = getCodec(`${api}Response`);
  return {
    ...numbersOf(api, request),
    decodeRequest: request.decode,
    encodeResponse: response.encode,
  };
}

/** The client's half. */
export function getClientApi(api: string): Api<object, object> {
  const request = getCodec(`${api}Request`);
  const response = getCodec(`${api}Response`);
  return {
    ...numbersOf(api, request),
    encodeRequest: request.encode,
    decodeResponse: response.decode,
  };
}

function numbersOf(name: string, codec: MessageCodec) {
  const { apiKey, minVersion, maxVersion, flexibleFrom } = codec;
  return { name, key: apiKey!, minVersion, maxVersion, flexibleFrom };
}

/** The codec of that name. */
export function getCodec(name: string): MessageCodec {
  const codec = findMessage(name);
  if (!codec) throw new Error(`Cannot find the codec of ${name}`);
  return codec;
}
