import { describe, expect, it } from "vitest";
import { Summary } from "kafka-wire/analysis";
import { type CaptureEvent, decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { leaks } from "../../fuzz/hostile/secrets.ts";
import { framed } from "../support/frames.ts";
import {
  createSecretLogs,
  createSecretSamples,
  decodeSample,
  findLeaks,
  KEEP_RAW,
  METADATA_EXCHANGE,
  type PushOptions,
  renderAllOutputs,
  renderMainOutputs,
  replaceLastFrame,
  type Sample,
  selectNewestVersions,
} from "../support/secret_samples.ts";
import { splitSweep } from "../../support/slow.ts";

const samples = await createSecretSamples();

const newest = selectNewestVersions(samples);

describe("Redaction", () => {
  const options: readonly PushOptions[] = [
    {},
    KEEP_RAW,
    { ...KEEP_RAW, decode: "headers" },
    { ...KEEP_RAW, records: "batches" },
  ];

  it("leaves secrets visible if redact is false", async () => {
    const read = ({ frames }: Sample) => decodeSample(frames, { ...KEEP_RAW, redact: false });
    expect(await findLeaks(newest, read, renderMainOutputs)).toHaveLength(newest.length);
  });

  for (const option of options) {
    it(`hides secrets in valid frames with the options ${JSON.stringify(option)}`, async () => {
      const read = ({ frames }: Sample) => decodeSample([...frames, ...METADATA_EXCHANGE], option);
      expect(await findLeaks(newest, read)).toEqual([]);
    });
  }

  for (const [mark, parts] of splitSweep([0.95, 0.8, 0.6, 0.4, 0.2], 5)) {
    it(`hides secrets in frames that the capture truncated${mark}`, async () => {
      for (const part of parts) {
        const read = ({ frames }: Sample) =>
          decodeSample(frames, {
            ...KEEP_RAW,
            captured: Math.floor(part * frames.at(-1)![1].length),
          });
        expect(await findLeaks(newest, read, renderMainOutputs), `${part}`).toEqual([]);
      }
    });
  }

  it("hides secrets in frames whose body ends early [slow]", async () => {
    for (const part of [0.3, 0.5, 0.7, 0.9]) {
      const cut = (frame: Uint8Array) => framed(frame.subarray(4, Math.floor(part * frame.length)));
      const read = (sample: Sample) => decodeSample(replaceLastFrame(sample, cut), KEEP_RAW);
      expect(await findLeaks(newest, read, renderMainOutputs), `${part}`).toEqual([]);
    }
  });

  it("hides secrets in header tags and in frames that are not requests", async () => {
    const secret = samples[0]!.frames[0]![1].subarray(-17);
    const header = [0, 95, 0, 0, 0, 0, 0, 1, 0, 1, 97]; // The client ID is "a".
    const frames = [
      framed(Uint8Array.of(...header, 1, 0, 17), secret, Uint8Array.of(0)),
      framed(secret),
    ];
    for (const frame of frames) {
      const { frames } = samples[0]!;
      const reading = await decodeSample(
        [...frames, ["request", frame], ...METADATA_EXCHANGE],
        KEEP_RAW,
      );
      expect(leaks(renderAllOutputs(reading))).toBe(false);
    }
  });

  it("hides secrets in responses without a request", async () => {
    const alone = newest.filter(({ frames }) => frames.at(-1)![0] === "response");
    expect(alone.length).toBeGreaterThan(10);
    const read = ({ frames }: Sample) =>
      decodeSample([frames.at(-1)!, ...METADATA_EXCHANGE], KEEP_RAW);
    expect(await findLeaks(alone, read)).toEqual([]);
  });

  it("hides secrets in log segments", async () => {
    for (const redact of [true, false]) {
      const found: string[] = [];
      for (const [name, log] of createSecretLogs()) {
        const events: CaptureEvent[] = [];
        const reading = decodeCapture(log, registry, { redact });
        const summary = new Summary(reading);
        for await (const event of reading) events.push(event);
        if (leaks(renderAllOutputs({ events, summary: summary.read() }))) found.push(name);
      }
      expect(found.length).toBe(redact ? 0 : createSecretLogs().length);
    }
  });
});
