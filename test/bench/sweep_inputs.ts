// The inputs of sweep.ts. Each series varies one property of an ordinary input.

import { Buffer } from "node:buffer";
import * as kafka from "kafka-wire";
import { encodePlainBatch, readBatches, readRecords } from "kafka-wire/records";
import type { FieldShape, Shape, StructShape } from "../../codec/protocol/json/shape.ts";
import { BASE_TIMESTAMP, list } from "./data.ts";

/** The same operation on different inputs. Adjacent steps are neighbours. */
export interface Series {
  readonly name: string;
  readonly steps: readonly Step[];
}

export interface Step {
  readonly label: string;
  /** The size of one input on the wire. */
  readonly bytes: number;
  /** The values in one input. For a stream, these are its frames and chunks. */
  readonly fields: number;
  /** Performs the operation on the `i`-th input, starting over after the last. */
  run(i: number): unknown;
}

const ALPHABETS = { "accents": "zürich-", "ASCII": "zurich-", "CJK": "東京都", "emoji": "a🙂" };

const CONTAINERS = {
  "Buffer": (bytes: Uint8Array) => Buffer.from(bytes),
  "Uint8Array": (bytes: Uint8Array) => bytes,
  "view of 1 MB": (bytes: Uint8Array) => copyInto(new ArrayBuffer(1e6), 500_001, bytes),
  "shared buffer": (bytes: Uint8Array) => copyInto(new SharedArrayBuffer(1e6), 0, bytes),
};

/** More strings than the decoder caches. */
const MANY_STRINGS = 12_000;

const DEFAULTS = {
  characters: 20,
  alphabet: "ASCII" as keyof typeof ALPHABETS,
  repeats: true,
  /** A step has as many inputs as it needs to hold this many strings. */
  strings: 1,
  container: "Uint8Array" as keyof typeof CONTAINERS,
  // Messages. An array's depth is 1 if it is a field of the message itself.
  depth1: 3,
  depth2: 3,
  depth3: 3,
  uuid: "x7Fq3mQzT0a2bC9dE1gH4w",
  int64: 5n,
  pod: false,
  tags: 0,
  firstTag: 100,
  tagBytes: 8,
  // Batches.
  records: 50,
  keyBytes: 8 as number | null,
  valueBytes: 100 as number | null,
  headers: 2,
  timestampStep: 0,
};
type Traits = typeof DEFAULTS;

interface Axis {
  readonly name: string;
  readonly steps: readonly { label: string; traits: Traits }[];
}

const STRING_AXES = [
  ...[{ repeats: true }, { repeats: false, strings: MANY_STRINGS }].flatMap((base) => [
    vary("characters", [3, 4, 16, 32, 48, 49, 64, 65, 124, 125, 250], base),
    ...[8, 32, 200].map((characters) =>
      vary("alphabet", ["accents", "ASCII", "CJK", "emoji"], { characters, ...base })
    ),
  ]),
  ...[8, 60].map((characters) =>
    vary("repeats", [true, false], { characters, strings: MANY_STRINGS })
  ),
];
const CONTAINER_AXIS = vary("container", ["Buffer", "Uint8Array", "view of 1 MB", "shared buffer"]);

const MESSAGE_AXES = [
  ...STRING_AXES,
  ...(["depth1", "depth2", "depth3"] as const).map((it) => vary(it, [0, 1, 4, 5, 9, 63, 64])),
  vary("uuid", ["A".repeat(22), DEFAULTS.uuid]),
  vary("int64", [-(2n ** 63n), -1n, 5n, 2n ** 32n, 2n ** 63n - 1n]),
  vary("pod", [false, true], { depth1: 20, depth2: 0 }),
  vary("tags", [0, 1, 2, 8]),
  vary("tags", [0, 1], { pod: true }),
  vary("firstTag", [100, 0], { tags: 1 }),
  vary("tagBytes", [0, 1, 64, 65, 128, 4_096], { tags: 1 }),
  CONTAINER_AXIS,
];

const BATCH_AXES = [
  ...STRING_AXES,
  vary("records", [1, 2, 5, 50, 500]),
  vary("keyBytes", [null, 0, 1, 64, 65, 1_000]),
  vary("valueBytes", [null, 0, 1, 50, 64, 65, 1_000, 8_150, 8_200]),
  vary("headers", [0, 1, 4, 5, 20]),
  vary("timestampStep", [-(2 ** 45), -1_000, 0, 1, 1_000, 2 ** 28, 2 ** 45]),
  CONTAINER_AXIS,
];

const APIS = [
  [kafka.BrokerRegistration, kafka.BrokerRegistrationServer],
  [kafka.Metadata, kafka.MetadataServer],
  [kafka.DescribeCluster, kafka.DescribeClusterServer],
  [kafka.DescribeConfigs, kafka.DescribeConfigsServer],
] as unknown as [kafka.Api<object, object>, kafka.ServerApi<object, object>][];

interface Format {
  readonly name: string;
  encode(value: object): Uint8Array;
  decode(bytes: Uint8Array): unknown;
}

/** Creates the series one at a time, because together they would not fit in memory. */
export function* createSeries(isSelected: (name: string) => boolean): Generator<Series> {
  for (const { shape, formats } of listMessages()) {
    const create = (values: Values) => values.createStruct(shape, shape.maxVersion, 0);
    yield* sweep(formats, MESSAGE_AXES, create, isSelected);
  }
  const batch: Format = {
    name: "batch",
    encode: encodePlainBatch,
    decode: (bytes) => Array.from(readBatches(bytes), (it) => readRecords(it)),
  };
  yield* sweep([batch], BATCH_AXES, (values) => values.createBatch(), isSelected);
  for (const frameBytes of [20, 200, 20_000]) {
    const name = `FrameReader, ${frameBytes} B frames: chunkBytes`;
    if (!isSelected(name)) continue;
    yield { name, steps: [1, 3, 16, 64, 65, 1_460, 65_536].map((n) => readStream(frameBytes, n)) };
  }
}

function* listMessages(): Generator<{ shape: Shape; formats: Format[] }> {
  const header = { correlationId: 7, clientId: "billing-1" };
  for (const [client, server] of APIS) {
    const version = client.maxVersion;
    yield describeMessage(`${client.name}Request`, {
      encode: (message) => kafka.encodeRequestFrame(client, header, message, version),
      decode: (frame) => kafka.decodeRequestFrame(server, frame),
    });
    yield describeMessage(`${client.name}Response`, {
      encode: (message) => kafka.encodeResponseFrame(server, header, message, version),
      decode: (frame) => kafka.decodeResponseFrame(client, frame, version),
    });
  }
  yield describeMessage("RegisterBrokerRecord");
}

function describeMessage(name: string, frame?: Omit<Format, "name">) {
  const { encode, decode, maxVersion } = Reflect.get(kafka, `${name}Codec`) as kafka.MessageCodec;
  const shape: Shape = Reflect.get(kafka, `${name[0]!.toLowerCase()}${name.slice(1)}Shape`);
  const formats: Format[] = [{
    name: `${name} body`,
    encode: (message) => encode(message, maxVersion),
    decode: (body) => decode(body, maxVersion),
  }];
  if (frame) formats.push({ ...frame, name: `${name} frame` });
  return { shape, formats };
}

function* sweep(
  formats: readonly Format[],
  axes: readonly Axis[],
  create: (values: Values) => object,
  isSelected: (name: string) => boolean,
): Generator<Series> {
  for (const axis of axes) {
    const getName = (verb: string, format: Format) => `${verb} ${format.name}: ${axis.name}`;
    const selected = formats.filter((format) =>
      isSelected(getName("encode", format)) || isSelected(getName("decode", format))
    );
    if (selected.length === 0) continue;
    const steps = axis.steps.map((it) => ({ ...it, inputs: createInputs(it.traits, create) }));
    for (const format of selected) {
      const encoded = steps.map(({ label, traits, inputs }) => {
        const outputs = inputs.map((it) => CONTAINERS[traits.container](format.encode(it)));
        const size = { label, bytes: outputs[0]!.length, fields: countFields(inputs[0]) };
        return { size, inputs, outputs };
      });
      // An axis has no effect on a message that lacks its type of field.
      // With repeated strings, only the later outputs of two steps differ.
      const variants = new Set(
        encoded.map(({ outputs }) => `${outputs.length} ${outputs[0]} ${outputs.at(-1)}`),
      );
      if (variants.size === 1 && axis !== CONTAINER_AXIS) continue;
      yield* [{
        name: getName("encode", format),
        steps: encoded.map(({ size, inputs }) => (
          { ...size, run: (i: number) => format.encode(inputs[i % inputs.length]!) }
        )),
      }, {
        name: getName("decode", format),
        steps: encoded.map(({ size, outputs }) => (
          { ...size, run: (i: number) => format.decode(outputs[i % outputs.length]!) }
        )),
      }].filter(({ name }) => isSelected(name));
    }
  }
}

function createInputs(traits: Traits, create: (values: Values) => object): object[] {
  const values = new Values(traits);
  const inputs = [create(values)];
  while (values.stringCount > 0 && values.stringCount < traits.strings) {
    inputs.push(create(values));
  }
  return inputs;
}

/** Creates messages and batches that have the given traits. */
class Values {
  readonly #traits: Traits;
  #stringCount = 0;

  constructor(traits: Traits) {
    this.#traits = traits;
  }

  get stringCount(): number {
    return this.#stringCount;
  }

  createStruct({ fields }: StructShape, version: number, depth: number): object {
    const { pod, tags, firstTag, tagBytes } = this.#traits;
    const entries: [string, unknown][] = fields
      .filter(({ name, versions: [first, last] }) =>
        version >= first && version <= last && (pod || name !== "pod")
      )
      .map((field) => [field.name, this.#createField(field, version, depth + 1)]);
    // Only a pod may share its tag with an unknown field.
    const hasOtherTags = fields.some(({ name, tagged }) => tagged && name !== "pod");
    const tag = hasOtherTags ? DEFAULTS.firstTag : firstTag;
    const unknown = list(tags, (i) => ({ tag: tag + i, data: this.#createBytes(tagBytes) }));
    if (tags > 0) entries.push(["unknownTaggedFields", unknown]);
    return Object.fromEntries(entries);
  }

  createBatch(): object {
    const { records, keyBytes, valueBytes, headers, timestampStep } = this.#traits;
    return {
      records: list(records, (i) => ({
        timestamp: BigInt(BASE_TIMESTAMP + i * timestampStep),
        key: this.#createBytes(keyBytes),
        value: this.#createBytes(valueBytes),
        headers: list(headers, () => ({ key: this.#createString(), value: this.#createBytes(8) })),
      })),
    };
  }

  #createField(field: FieldShape, version: number, depth: number): unknown {
    const { depth1, depth2, depth3, uuid, int64 } = this.#traits;
    const create = () => {
      if (field.struct) return this.createStruct(field.struct, version, depth);
      if (field.type === "string") return this.#createString();
      return { uuid, int64, bool: true }[field.type as string] ?? 1;
    };
    return field.array ? list([depth1, depth2, depth3][depth - 1]!, create) : create();
  }

  #createString(): string {
    const { characters, alphabet, repeats } = this.#traits;
    const id = (this.#stringCount++ % (repeats ? 100 : Infinity)).toString(36).padStart(3, "0");
    const text = id.padEnd(characters, ALPHABETS[alphabet]);
    // The conversion flattens the string, and replaces half of an emoji at its end.
    return Buffer.from(text).toString().replace("\ufffd", "a");
  }

  #createBytes(length: number | null): Uint8Array | null {
    if (length === null) return null;
    return CONTAINERS[this.#traits.container](new Uint8Array(length).fill(1));
  }
}

function readStream(frameBytes: number, chunkBytes: number): Step {
  const frames = Math.ceil(20_000 / frameBytes);
  const stream = Buffer.alloc(frames * frameBytes);
  for (let i = 0; i < frames; i++) stream.writeInt32BE(frameBytes - 4, i * frameBytes);
  const chunks = list(
    Math.ceil(stream.length / chunkBytes),
    (i) => stream.subarray(i * chunkBytes, (i + 1) * chunkBytes),
  );
  const reader = new kafka.FrameReader();
  const run = () => {
    for (const chunk of chunks) {
      reader.push(chunk);
      while (reader.next());
    }
  };
  return { label: `${chunkBytes}`, bytes: stream.length, fields: frames + chunks.length, run };
}

function vary<K extends keyof Traits>(key: K, values: Traits[K][], base?: Partial<Traits>): Axis {
  const conditions = Object.entries(base ?? {}).map(([name, value]) => `${name}=${value}`);
  return {
    name: conditions.length > 0 ? `${key} (${conditions.join(", ")})` : key,
    steps: values.map((it) => ({ label: `${it}`, traits: { ...DEFAULTS, ...base, [key]: it } })),
  };
}

function countFields(value: unknown): number {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return 1;
  return Object.values(value).reduce((sum: number, child) => sum + countFields(child), 1);
}

function copyInto(buffer: ArrayBufferLike, offset: number, bytes: Uint8Array): Uint8Array {
  const view = new Uint8Array(buffer, offset, bytes.length);
  view.set(bytes);
  return view;
}
