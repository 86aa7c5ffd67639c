// Damages, misframes and mispairs traffic that contains a secret.

import { registry } from "../../codec/protocol/catalog/mod.ts";
import { encodeRequestFrame } from "../../mod.ts";
import { apis } from "../../codec/protocol/frame/apis.ts";
import { framed, metadataRequest, metadataResponse } from "../capture/support/frames.ts";
import {
  canCorruptByte,
  type DirectedFrame,
  type Sample,
} from "../capture/support/secret_samples.ts";
import { concat } from "../support/bytes.ts";
import { conversation, pack, pcapFile } from "../support/capture_writer.ts";
import { getMessageVersion } from "../support/plan.ts";
import type { Random } from "../support/random.ts";
import { createMinimalMessage } from "../support/values.ts";
import { getClientApi } from "../support/vectors.ts";

/** Changes the frames of a sample. In the argument, the last frame has the secret. */
type Mutation = (sample: Sample, random: Random) => readonly DirectedFrame[];

/** The correlation ID of the samples' requests. */
const SAMPLE_ID = 1;

/** Returns an empty request of any API and version. */
function createAnyRequest(random: Random, correlationId: number): Uint8Array {
  const { key, name } = random.one(apis);
  const codec = registry.api(key)!.request;
  const version = codec.minVersion + random.below(codec.maxVersion - codec.minVersion + 1);
  const message = createMinimalMessage(getMessageVersion(codec, version).plan) as object;
  return encodeRequestFrame(
    getClientApi(name),
    { correlationId, clientId: "made" },
    message,
    version,
  );
}

function changeLast(
  change: (frame: Uint8Array, random: Random, sample: Sample) => Uint8Array,
): Mutation {
  return (sample, random) => {
    const [direction, frame] = sample.frames.at(-1)!;
    return [...sample.frames.slice(0, -1), [direction, change(frame, random, sample)]];
  };
}

function resize(frame: Uint8Array, extraBytes: number): Uint8Array {
  return concat(pack([[4, frame.length - 4 + extraBytes]]), frame.subarray(4));
}

/** Puts a frame before the secret whose size prefix covers some of it, or all of it. */
function swallow(damage: (frame: Uint8Array, random: Random) => Uint8Array): Mutation {
  return ({ frames }, random) => {
    const [direction, { length }] = frames.at(-1)!;
    const extraBytes = random.chance(60) ? length : 1 + random.below(length);
    const request = direction === "request" ? createAnyRequest(random, 0) : metadataRequest(0);
    const frame = direction === "request" ? request : metadataResponse(0);
    const before: DirectedFrame[] = direction === "request" ? [] : [["request", request]];
    const swallower: DirectedFrame = [direction, resize(damage(frame, random), extraBytes)];
    return [...before, ...frames.slice(0, -1), swallower, frames.at(-1)!];
  };
}

export const MUTATIONS: Readonly<Record<string, Mutation>> = {
  "no damage to the frames": ({ frames }) => frames,
  "a corrupt byte": changeLast((frame, random, sample) => {
    const at = random.below(frame.length);
    const value = random.one([0, 1, 255, frame[at]! + 18, random.below(256)]);
    return frame.map((byte, i) => i === at && canCorruptByte(sample, at) ? value : byte);
  }),
  "a wrong API key": changeLast((frame, random) =>
    frame.map((byte, i) => i === 5 ? random.one(apis).key : byte)
  ),
  "a size prefix that is too small": changeLast((frame, random) =>
    resize(frame, -1 - random.below(frame.length - 4))
  ),
  "a size prefix that swallows the next frame": swallow((frame) => frame),
  "a short frame that swallows the next frame": swallow((frame, random) =>
    frame.subarray(0, frame.length - 1 - random.below(Math.min(20, frame.length - 12)))
  ),
  "trailing bytes": changeLast((frame) => framed(frame.subarray(4), frame)),
  "a repeated correlation ID and a lost response": ({ frames }, random) => [
    ["request", createAnyRequest(random, SAMPLE_ID)],
    ...frames,
  ],
  "a lost request and a lost response": ({ frames }, random) => [
    ["request", createAnyRequest(random, SAMPLE_ID)],
    frames.at(-1)!,
  ],
  "lost earlier frames": ({ frames }) => frames.slice(-1),
  "a frame in the wrong direction": ({ frames }) => {
    const [direction, frame] = frames.at(-1)!;
    return [...frames.slice(0, -1), [direction === "request" ? "response" : "request", frame]];
  },
};

/** Returns a capture of the frames. Some captures also lose a packet, or have a snap length. */
export function captureFrames(
  frames: readonly DirectedFrame[],
  random: Random,
): Uint8Array<ArrayBuffer> {
  const all: DirectedFrame[] = [
    ["request", metadataRequest(40)],
    ["response", metadataResponse(40)],
    ...frames,
    ["request", metadataRequest(50)],
    ["response", metadataResponse(50)],
  ];
  const select = (wanted: string) =>
    all.map(([direction, frame]) => direction === wanted ? frame : undefined) as Uint8Array[];
  const packets = conversation({
    requests: select("request"),
    responses: select("response"),
    segmentBytes: random.one([40, 1_448]),
    handshake: random.chance(80),
  });
  if (random.chance(20)) packets.splice(random.below(packets.length), 1);
  const snapLength = random.chance(15) ? 70 + random.below(100) : Infinity;
  return pcapFile(packets.map((packet) => ({
    ...packet,
    data: packet.data.subarray(0, snapLength),
    origLen: packet.data.length,
  })));
}
