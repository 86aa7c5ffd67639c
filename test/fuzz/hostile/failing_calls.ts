// Generates codec calls that are likely to throw while a secret is in every field that can hold one.

import { findShape } from "../../../codec/protocol/catalog/shapes.ts";
import {
  decodeRequestFrame,
  decodeResponseFrame,
  encodeRequestFrame,
  encodeResponseFrame,
} from "../../../codec/protocol/frame/mod.ts";
import { formatJson, parseJson } from "../../../codec/protocol/json/mod.ts";
import {
  getMessageVersion,
  type MessageVersion,
  type Plan,
  type PlannedField,
} from "../../support/plan.ts";
import { hashSeed, Random } from "../../support/random.ts";
import type { Message } from "../../support/same.ts";
import { createFullMessage } from "../../support/values.ts";
import { getClientApi, getCodec, getServerApi } from "../../support/vectors.ts";
import { BYTES, collectTexts, leaks, SECRET } from "./secrets.ts";

/** Makes the calls, and returns the first ten errors in which `render` exposes the secret. */
export function findLeaks(calls: readonly FailingCall[], render = collectTexts): string[] {
  const found: string[] = [];
  for (const [name, run] of calls) {
    try {
      run();
    } catch (error) {
      const text = render(error).join("\n");
      if (leaks(text)) found.push(`${name}: ${text}`);
    }
  }
  return found.slice(0, 10);
}

/** Returns a full message with the secret in every string, bytes and unknown tagged field. */
function createSecretMessage(plan: Plan): Message {
  const message: Record<string, unknown> = { ...createFullMessage(plan) };
  for (const f of plan.fields) {
    if (!f.present || !canHoldSecret(f)) continue;
    message[f.name] = f.list ? [createSecretValue(f)] : createSecretValue(f);
  }
  if (plan.flexible) message["unknownTaggedFields"] = [{ tag: 99, data: BYTES }];
  return message;
}

function canHoldSecret(f: PlannedField): boolean {
  return ["string", "bytes", "records", "struct"].includes(f.type);
}

function createSecretValue(f: PlannedField): unknown {
  if (f.type === "struct") return createSecretMessage(f.struct!);
  return f.type === "string" ? SECRET : BYTES;
}

/** A named call that is likely to throw. */
export type FailingCall = readonly [name: string, run: () => unknown];

/** Yields decodes of truncated, corrupt and overlong bodies, and with wrong arguments. */
export function* failingDecodes(
  { name, codec, version, plan }: MessageVersion,
): Iterable<FailingCall> {
  const body = codec.encode(createSecretMessage(plan), version);
  const random = new Random(hashSeed(name));
  const decode = (bytes: Uint8Array) => codec.decode(bytes, version);
  for (let length = random.below(3); length < body.length; length += 3) {
    yield [`${name} truncated to ${length}`, () => decode(body.slice(0, length))];
  }
  for (let i = 0; i < 40; i++) {
    const bytes = body.slice();
    const [at, byte] = [random.below(body.length), random.below(256)];
    bytes[at] = byte;
    yield [`${name} byte ${at} is ${byte}`, () => decode(bytes)];
  }
  yield [`${name} with trailing bytes`, () => decode(Uint8Array.from([...body, ...BYTES]))];
  for (let other = codec.minVersion - 1; other <= codec.maxVersion + 1; other++) {
    yield [`${name} as v${other}`, () => codec.decode(body, other)];
  }
  yield [
    `${name} with a budget of 0`,
    () => codec.decode(body, version, { limits: { budget: 0 } }),
  ];
  yield [`${name} from a string`, () => codec.decode(SECRET as never, version)];
  yield [`${name} from an array`, () => codec.decode([...body] as never, version)];
}

/** Yields encodes of invalid values that expose the secret however they are stringified. */
export function* failingEncodes(target: MessageVersion): Iterable<FailingCall> {
  const { name, codec, version, plan } = target;
  const valid = createSecretMessage(plan);
  const random = new Random(hashSeed(name));
  for (const [path, invalid] of invalidMessages(plan, valid)) {
    if (random.chance(SKIPPED_PERCENT)) continue;
    yield [`${name} ${path}`, () => codec.encode(invalid, version)];
  }
  for (let other = codec.minVersion - 1; other <= codec.maxVersion + 1; other++) {
    yield [`${name} as v${other}`, () => codec.encode(valid, other)];
  }
  for (const value of INVALID_VALUES) {
    yield [`${name} as a non-struct`, () => codec.encode(value as never, version)];
  }
}

const SKIPPED_PERCENT = 70; // Leaves about 11,000 encodes for all messages.

const INVALID_VALUES: readonly unknown[] = [
  SECRET,
  `${SECRET}\ud800`,
  SECRET.repeat(2000),
  BYTES,
  BYTES.buffer,
  [SECRET],
  [BYTES],
  { [SECRET]: SECRET },
  { toString: () => SECRET, valueOf: () => SECRET, toJSON: () => SECRET },
  Symbol(SECRET),
  Object.defineProperty(() => SECRET, "name", { value: SECRET }),
  Object.assign(new Error(SECRET), { cause: SECRET }),
  new Map([[SECRET, SECRET]]),
];

/** Yields a copy of the message for each combination of field and invalid value. */
function* invalidMessages(plan: Plan, valid: Message): Iterable<[path: string, message: Message]> {
  for (const f of plan.fields) {
    if (!f.present) continue;
    for (const value of INVALID_VALUES) {
      yield [f.name, { ...valid, [f.name]: value }];
      if (f.list) yield [f.name, { ...valid, [f.name]: [value] }];
    }
    if (f.struct) yield* invalidStructs(f, valid);
  }
  const invalidTags = [
    SECRET,
    [SECRET],
    [{ tag: SECRET, data: BYTES }],
    [{
      tag: 1e9,
      data: SECRET,
    }],
  ];
  const duplicateTags = [{ tag: 1e9, data: BYTES }, { tag: 1e9, data: BYTES }];
  for (const unknownTaggedFields of [...invalidTags, duplicateTags]) {
    yield ["unknownTaggedFields", { ...valid, unknownTaggedFields }];
  }
}

function* invalidStructs(f: PlannedField, valid: Message): Iterable<[string, Message]> {
  const inner = createSecretMessage(f.struct!);
  for (const [path, struct] of invalidMessages(f.struct!, inner)) {
    yield [`${f.name}.${path}`, { ...valid, [f.name]: f.list ? [struct] : struct }];
  }
}

interface SecretFrame {
  readonly name: string;
  readonly frame: Uint8Array;
  readonly decode: (frame: Uint8Array) => unknown;
}

/** Returns a request and a response of an API, with the secret in every field. */
export function createSecretFrames(name: string): SecretFrame[] {
  const server = getServerApi(name);
  const client = getClientApi(name);
  const version = client.maxVersion;
  const [request, response] = [getCodec(`${name}Request`), getCodec(`${name}Response`)]
    .map((codec) => createSecretMessage(getMessageVersion(codec, version).plan));
  const header = { correlationId: 7, clientId: SECRET };
  return [
    {
      name: `${name} request`,
      frame: encodeRequestFrame(client, header, request!, version),
      decode: (frame) => decodeRequestFrame(server, frame, { allowTrailingBytes: false }),
    },
    {
      name: `${name} response`,
      frame: encodeResponseFrame(server, header, response!, version),
      decode: (frame) => decodeResponseFrame(client, frame, version),
    },
  ];
}

/** Returns decodes of each truncation, with either size prefix, and of each inverted byte. */
export function failingFrames({ name, frame, decode }: SecretFrame): FailingCall[] {
  return Array.from(frame, (byte, i) => {
    const truncated = frame.slice(0, Math.max(i, 4));
    new DataView(truncated.buffer).setInt32(0, truncated.length - 4);
    const changed = frame.slice();
    changed[i] = byte ^ 255;
    return [
      [`${name} truncated to ${i}`, () => decode(frame.slice(0, i))],
      [`${name} ending at ${i}`, () => decode(truncated)],
      [`${name} byte ${i}`, () => decode(changed)],
    ] as const;
  }).flat();
}

/** Yields `formatJson` calls with one invalid field. */
export function* failingFormats(
  { name, codec, version, plan }: MessageVersion,
): Iterable<FailingCall> {
  const shape = findShape(codec.name)!;
  const valid = createSecretMessage(plan);
  for (const f of plan.fields) {
    for (const value of [`${SECRET}\ud800`, { [SECRET]: SECRET }, Symbol(SECRET)]) {
      const message = { ...valid, [f.name]: value };
      yield [`${name} ${f.name}`, () => formatJson(shape, message, version)];
    }
  }
}

/** Yields `parseJson` calls with truncated or corrupt JSON. */
export function* failingParses(
  { name, codec, version, plan }: MessageVersion,
): Iterable<FailingCall> {
  const shape = findShape(codec.name)!;
  const json = formatJson(shape, createSecretMessage(plan), version);
  for (let i = 0; i < json.length; i += 9) {
    const head = json.slice(0, i);
    for (const text of [head, `${head}\u0001${json.slice(i)}`, `${head}"${json.slice(i)}`]) {
      yield [`${name} character ${i}`, () => parseJson(shape, text, version)];
    }
  }
}
