import { describe, expect, it } from "vitest";
import { createRegistry } from "kafka-wire/messages";
import { leaks } from "../../fuzz/hostile/secrets.ts";
import { hashSeed, Random } from "../../support/random.ts";
import { heartbeatRequest, heartbeatResponse } from "../support/frames.ts";
import {
  canCorruptByte,
  createSecretSamples,
  decodeSample,
  type DirectedFrame,
  findLeaks,
  KEEP_RAW,
  METADATA_EXCHANGE,
  renderMainOutputs,
  replaceLastFrame,
  type Sample,
  selectNewestVersions,
} from "../support/secret_samples.ts";

const samples = await createSecretSamples();

const newest = selectNewestVersions(samples);

const HEARTBEAT_EXCHANGE: readonly DirectedFrame[] = [
  ["request", heartbeatRequest(51)],
  ["response", heartbeatResponse(51)],
];

describe("Redaction of corrupt or unrecognised frames", () => {
  /** Corrupts one byte at a time, and returns the cases that leak. */
  async function findLeaksWhenCorrupted(
    selected: readonly Sample[],
    damages: (frame: Uint8Array, sample: Sample) => Iterable<readonly [at: number, value: number]>,
  ): Promise<{ runs: number; found: string[] }> {
    const result = { runs: 0, found: [] as string[] };
    for (const sample of selected) {
      for (const [at, value] of damages(sample.frames.at(-1)![1], sample)) {
        if (!canCorruptByte(sample, at)) continue;
        const damage = (frame: Uint8Array) => frame.map((byte, i) => i === at ? value : byte);
        const reading = await decodeSample([
          ...replaceLastFrame(sample, damage),
          ...HEARTBEAT_EXCHANGE,
        ], KEEP_RAW);
        if (leaks(renderMainOutputs(reading))) {
          result.found.push(`${sample.name}, byte ${at} is ${value}`);
        }
        result.runs++;
      }
    }
    return result;
  }

  it("hides secrets when any byte is corrupt", async () => {
    const { runs, found } = await findLeaksWhenCorrupted(newest, function* (frame, { name }) {
      const random = new Random(hashSeed(name));
      for (let at = random.below(3); at < frame.length; at += 9) {
        yield [at, random.one([0, 1, 2, 255, random.below(256)])];
      }
    });
    expect(runs).toBeGreaterThan(200);
    expect(found).toEqual([]);
  });

  it("hides secrets that a corrupt length moves into the previous field", async () => {
    const selected = samples.filter(({ name }) =>
      /SaslAuthenticateRe\w+ v[01]|ScramCredentialsRequest .* salt$|\bAlterConfigsRequest v2/.test(
        name,
      )
    );
    const { runs, found } = await findLeaksWhenCorrupted(selected, function* (frame) {
      for (const [at, byte] of frame.entries()) {
        if (byte < 20) yield* [-byte, 15, 17, 18, 19].map((more) => [at, byte + more] as const);
      }
    });
    expect(runs).toBeGreaterThan(200);
    expect(found).toEqual([]);
  });

  it("hides secrets when the API or version is unknown", async () => {
    const codecs = createRegistry([]);
    const read = ({ frames }: Sample) =>
      decodeSample([...frames, ...METADATA_EXCHANGE], { ...KEEP_RAW, codecs });
    expect(await findLeaks(newest, read)).toEqual([]);
    const messages = newest.filter(({ name }) => / v\d/.test(name));
    for (const [at, value] of [[7, 90], [4, 2]] as const) { // A future version, and a future API.
      const changed = (frame: Uint8Array) => frame.map((byte, i) => i === at ? value : byte);
      const later = ({ frames }: Sample) =>
        decodeSample(
          frames.map(([side, frame]) => [side, side === "request" ? changed(frame) : frame]),
          KEEP_RAW,
        );
      expect(await findLeaks(messages, later), `byte ${at}`).toEqual([]);
    }
  });

  it("hides secrets when the client side has to be detected", async () => {
    for (const sides of [[0, 1], [1, 0]] as const) {
      const read = ({ frames }: Sample) =>
        decodeSample([...frames, ...METADATA_EXCHANGE], { ...KEEP_RAW, sides });
      expect(await findLeaks(newest, read, renderMainOutputs)).toEqual([]);
      const alone = ({ frames }: Sample) =>
        decodeSample([frames.at(-1)!, frames.at(-1)!], { ...KEEP_RAW, sides, ports: [40_000] });
      expect(await findLeaks(newest, alone, renderMainOutputs)).toEqual([]);
    }
  });
});

describe("Redaction in every version of every message", () => {
  it("leaves the secret of every sample visible if redact is false", async () => {
    const found = await findLeaks(
      samples,
      ({ frames }) => decodeSample(frames, { ...KEEP_RAW, redact: false }),
    );
    expect(found.length).toBeGreaterThan(90);
    expect(found.length).toBe(samples.length);
  });

  it("hides secrets in valid frames and their raw bytes", async () => {
    const read = ({ frames }: Sample) => decodeSample([...frames, ...METADATA_EXCHANGE], KEEP_RAW);
    expect(await findLeaks(samples, read)).toEqual([]);
  });
});
