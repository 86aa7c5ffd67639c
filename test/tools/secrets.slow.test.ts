// Plants a secret in damaged traffic, and searches for it in every output of the CLI and the
// inspector. The secret fields are listed in secret_samples.ts, independently of the library.

import { describe, expect, it } from "vitest";
import { FeatureLevelRecordCodec } from "kafka-wire/messages/feature-level-record";
import { encodeMetadataRecord, encodePlainBatch } from "kafka-wire/records";
import type { FieldNode, ReadOptions } from "../../codec/tools/inspector/protocol.ts";
import { Session } from "../../codec/tools/inspector/worker/session.ts";
import {
  createSecretLogs,
  createSecretSamples,
  type Sample,
} from "../capture/support/secret_samples.ts";
import { BYTES, leaks } from "../fuzz/hostile/secrets.ts";
import { concat } from "../support/bytes.ts";
import { conversation, pcapFile } from "../support/capture_writer.ts";
import { toHex } from "../support/hex.ts";
import { hashSeed, Random } from "../support/random.ts";
import { runCli } from "./cli/run_cli.ts";
import { captureFrames, MUTATIONS } from "./damaged_traffic.ts";

type Input = Uint8Array<ArrayBuffer>;

const CASES_PER_MUTATION = 16;
const CLI_FORMATS = [
  ["--details", "none"],
  ["--details", "errors"],
  ["--details", "all"],
  ["--details", "all", "--headers"],
  ["--ndjson"],
  ["--request-log"],
  ["--summary"],
  ["--summary", "--ndjson"],
];

// The build defines this constant. Its texts come from the schemas, not from the input.
Object.assign(globalThis, { FIELD_DOCS: {} });

const METADATA_LOG_START = encodePlainBatch({
  records: [{
    timestamp: 1n,
    value: encodeMetadataRecord(FeatureLevelRecordCodec, {
      name: "metadata.version",
      featureLevel: 20,
    }, 0),
  }],
});

const samples = await createSecretSamples();

/** Each eight bytes of the secret as an int64, which is how a misaligned decoder would print them. */
const NUMBERS = Array.from(
  { length: BYTES.length - 7 },
  (_, i) => `${new DataView(BYTES.buffer).getBigInt64(i)}`,
);

function hasSecret(text: string): boolean {
  return leaks(text) || NUMBERS.some((number) => text.includes(number));
}

/** Returns whether the secret of a sample is application data rather than a credential. */
function isRecordSample({ name }: Sample): boolean {
  return /records$|^Produce/i.test(name);
}

async function readWithCli(input: Input, flags: readonly string[]): Promise<Map<string, string>> {
  const outputs = new Map<string, string>();
  for (const format of CLI_FORMATS) {
    const { out, err } = await runCli(["decode", ...format, ...flags, "input"], { input });
    expect(err).not.toMatch(/\n\s+at /); // A stack trace.
    outputs.set(format.join(" "), out + err);
  }
  return outputs;
}

/** Returns everything that the page can get from the worker, by the place where it appears. */
async function readWithInspector(
  input: Input | string,
  options: Partial<ReadOptions>,
): Promise<Map<string, string>> {
  const outputs = new Map<string, string>();
  const add = (place: string, value: unknown) => {
    const text = value instanceof Uint8Array
      ? toHex(value)
      : typeof value === "string"
      ? value
      : JSON.stringify(value, (_, item) => typeof item === "bigint" ? `${item}` : item);
    outputs.set(place, `${outputs.get(place) ?? ""}\n${text}`);
  };
  const session = new Session({ ...INSPECTOR_DEFAULTS, ...options }, (p) => add("progress", p));
  await session.read(typeof input === "string" ? input : new Blob([input]));
  const addNodes = (nodes: readonly FieldNode[]) => {
    add("tree", nodes);
    for (const { id, hasChildren } of nodes) if (hasChildren) addNodes(session.getChildren(id));
  };
  const rows = session.getRows(0, 1_000);
  add("rows", rows);
  add("summary", [
    session.getSummary(),
    session.getFindings(),
    await session.getPods().catch(String),
  ]);
  add("timeline", (["client", "topic"] as const).map((by) => session.getTimeline(null, by)));
  let lastFrame: number | undefined;
  for (const { id } of rows) {
    const details = await session.selectEvent(id);
    if (
      /^(?:40|50)$/.test(details.properties["correlation ID"] ?? "") && details.notices.length === 0
    ) continue;
    add("details", [details, session.suggestFilters(id)]);
    addNodes(details.roots);
    for (let i = 0; i < details.recordCount; i++) {
      for (const { label, data } of session.getRecord(i).parts) {
        add("tree", label);
        add("tree", data);
      }
    }
    add("hex", Uint8Array.from(session.getBytes(0, details.byteLength), ({ value }) => value));
    if (!details.isFrame) continue;
    lastFrame = id;
    for (const format of ["hex", "c", "typescript"] as const) {
      // A damaged frame gets an error instead of a file.
      add("export", await session.exportEvent(id, format).then(({ data }) => data, String));
    }
  }
  if (lastFrame === undefined) return outputs;
  // A connection that is not whole gets an error instead of a file.
  add("pcapng", await session.exportEvent(lastFrame, "pcapng").then(({ data }) => data, String));
  return outputs;
}

const INSPECTOR_DEFAULTS: ReadOptions = {
  redact: true,
  showRecords: false,
  ports: [],
  decode: "all",
};

function listLeaks(outputs: ReadonlyMap<string, string>): string[] {
  return [...outputs].filter(([, text]) => hasSecret(text)).map(([place]) => place);
}

async function findLeaks(input: Input, showRecords: boolean): Promise<string[]> {
  return [
    ...listLeaks(await readWithCli(input, showRecords ? ["--show-records"] : [])),
    ...listLeaks(await readWithInspector(input, { showRecords })),
  ];
}

describe("Secrets in the CLI and the inspector", () => {
  for (const [name, mutate] of Object.entries(MUTATIONS)) {
    it(`are masked in traffic with ${name}`, async () => {
      const random = new Random(hashSeed(name));
      const found: string[] = [];
      for (let i = 0; i < CASES_PER_MUTATION; i++) {
        const sample = random.one(samples);
        const capture = captureFrames(mutate(sample, random), random);
        const places = await findLeaks(capture, !isRecordSample(sample) && random.chance(50));
        if (places.length > 0) found.push(`case ${i}, ${sample.name}: ${places.join(", ")}`);
      }
      expect(found).toEqual([]);
    });
  }

  it("are masked in pasted requests, and always in links", async () => {
    const random = new Random(1);
    const found: string[] = [];
    for (const [name, mutate] of Object.entries(MUTATIONS)) {
      for (let i = 0; i < 5; i++) {
        const frames = mutate(random.one(samples), random);
        const requests = frames.filter(([side]) => side === "request").map(([, frame]) => frame);
        const pasted = await readWithInspector(toHex(concat(...requests)), {});
        const unmasked = await readWithInspector(captureFrames(frames, random), { redact: false });
        found.push(...listLeaks(pasted).map((place) => `${name}: ${place}`));
        if (hasSecret(unmasked.get("link") ?? "")) found.push(`${name}: link`);
      }
    }
    expect(found).toEqual([]);
  });

  it("are masked in valid and corrupt log segments", async () => {
    const random = new Random(2);
    const found: string[] = [];
    for (const [name, log] of createSecretLogs()) {
      const at = random.below(log.length);
      const corrupt = log.map((byte, i) => i === at ? random.below(256) : byte);
      const isMetadataLog = /record/i.test(name);
      const start = isMetadataLog ? METADATA_LOG_START : concat();
      for (const input of [concat(start, log), concat(start, corrupt, log)]) {
        const places = await findLeaks(input, isMetadataLog);
        found.push(...places.map((place) => `${name}: ${place}`));
      }
    }
    expect(found).toEqual([]);
  });

  it("are found by this test if redaction is off", async () => {
    const { frames } = samples.find(({ name }) => name.startsWith("SaslAuthenticateRequest v2"))!;
    const capture = concat(...frames.map(([, frame]) => frame));
    expect(listLeaks(await readWithCli(capture, ["--no-redact"]))).toEqual(
      expect.arrayContaining(["--ndjson", "--request-log"]),
    );
    // Only packets can be exported as a connection.
    const packets = pcapFile(conversation({ requests: [capture] }));
    expect(listLeaks(await readWithInspector(packets.slice(), { redact: false })).sort())
      .toEqual(["export", "hex", "pcapng", "tree"]);
  });

  it("include record contents, unless those are shown", async () => {
    const { frames } = samples.find(({ name }) => name === "Produce, gzip")!;
    const stream = concat(...frames.map(([, frame]) => frame));
    expect(await findLeaks(stream, false)).toEqual([]);
    expect(await findLeaks(stream, true))
      .toEqual(expect.arrayContaining(["--details all", "--ndjson", "tree"]));
    expect(listLeaks(await readWithInspector(toHex(stream), { showRecords: true }))).toEqual([
      "tree",
    ]);
  });
});
