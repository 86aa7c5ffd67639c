// Makes typical mistakes in the golden frames, and lets Kafka's classes judge what we say about them.

import { describe, expect, it, onTestFinished } from "vitest";
import { isMalformed } from "../../../codec/capture/defects.ts";
import type { CaptureEvent } from "../../../codec/capture/event.ts";
import { decodeInput } from "../../../codec/capture/identify/decode_input.ts";
import { identifyBytes, type Reading } from "../../../codec/capture/identify/identify_bytes.ts";
import { findRequestBody, findResponseBody } from "../../../codec/capture/kafka/header.ts";
import { registry } from "../../../codec/protocol/catalog/mod.ts";
import {
  chooseRequestHeader,
  chooseResponseHeader,
  findApi,
} from "../../../codec/protocol/frame/headers.ts";
import { createRegistry } from "../../../codec/protocol/registry.ts";
import { DecodeError } from "../../../codec/protocol/wire/mod.ts";
import { concat, utf8 } from "../../support/bytes.ts";
import { goldenBodies, goldenFrames } from "../../support/golden.ts";
import { toHex } from "../../support/hex.ts";
import { allMessageVersions, getMessageVersion, type MessageVersion } from "../../support/plan.ts";
import { Progress } from "../../support/progress.ts";
import { hashSeed, Random } from "../../support/random.ts";
import { getCodec } from "../../support/vectors.ts";
import { Kafka } from "../differential/kafka.ts";
import { int, MISTAKES, type Sample, toFrame } from "../differential/mistakes.ts";

const CLIENT_IDS = [concat(int(2, 4), utf8("shop")), int(2, -1), int(2, 0)];
const CORRELATION_IDS = [0, 1, 7, 300, 123_456];

/** How many of the mistakes get a search of all APIs. With all, the test would take 20 minutes. */
const SEARCH_PERCENT = 10;

const bodies = await goldenBodies("kafka-4.4");
const frames = await goldenFrames("frames-4.4");

describe("identified bytes", () => {
  it("are never valid if Kafka rejects them, and never malformed if Kafka wrote them", async () => {
    const kafka = new Kafka();
    onTestFinished(() => kafka.stop());
    const messages = allMessageVersions().filter(({ codec }) =>
      /^re(quest|sponse)$/.test(codec.type)
    );
    const targets = await kafka.selectSupported(messages);
    const report = new Report();
    const progress = new Progress(`Mistakes in ${targets.length} versions`);
    for (const [done, target] of targets.entries()) {
      const random = new Random(hashSeed(target.name));
      const samples = createSamples(target, random);
      expect(samples.length, target.name).toBeGreaterThan(0);
      for (const frame of samples.map(toFrame)) {
        const found = { target, frame, mistake: "none" };
        report.check(found, "unchanged: Kafka accepts it", await kafka.judge(target, frame) === "");
        await checkUnchanged(found, report);
      }
      for (const [mistake, make] of Object.entries(MISTAKES)) {
        const made = samples.flatMap((sample) => make(sample, random) ?? []);
        // Produce requests can look like responses, and few versions have a place for a later tag.
        const isSearched = random.chance(SEARCH_PERCENT) ||
          target.codec.name === "ProduceRequest" || mistake === "tag of a later version";
        if (made.length === 0 || target.codec.type === "request" && !isSearched) continue;
        const frame = random.one(made);
        await checkMistake({ target, frame, mistake }, kafka, isSearched, report);
      }
      progress.at(done);
    }
    progress.end("done");
    console.log(report.format());
    expect([...report.failures.values()]).toEqual([]);
    // A mistake that Kafka never rejects tests nothing.
    expect(Object.keys(MISTAKES).filter((mistake) => !report.rejected.has(mistake))).toEqual([]);
  });
});

interface Case {
  readonly target: MessageVersion;
  readonly frame: Uint8Array;
  readonly mistake: string;
}

class Report {
  /** The shortest case for each rule and mistake. */
  readonly failures = new Map<string, string>();
  /** The mistakes that Kafka has rejected at least once. */
  readonly rejected = new Set<string>();
  readonly #counts = new Map<string, [hits: number, total: number]>();

  count({ target }: Case, label: string, isHit: boolean): void {
    const key = `${target.codec.type} ${label}`;
    const [hits, total] = this.#counts.get(key) ?? [0, 0];
    this.#counts.set(key, [hits + Number(isHit), total + 1]);
  }

  check(found: Case, rule: string, holds: boolean): void {
    this.count(found, `(must) ${rule}`, holds);
    if (holds) return;
    const key = `${found.target.codec.type} ${rule}, ${found.mistake}`;
    const text = `${key}: ${found.target.name} ${toHex(found.frame)}`;
    if (text.length < (this.failures.get(key)?.length ?? Infinity)) this.failures.set(key, text);
  }

  format(): string {
    return [...this.#counts].sort()
      .map(([key, [hits, total]]) => `${`${hits} of ${total}`.padStart(16)}  ${key}`).join("\n");
  }
}

/** Returns the golden frames of a version, and its golden bodies with each kind of client ID. */
function createSamples(target: MessageVersion, random: Random): Sample[] {
  const { codec, version } = target;
  const isRequest = codec.type === "request";
  const api = findApi(codec.apiKey!)!;
  const headerVersion = (isRequest ? chooseRequestHeader : chooseResponseHeader)(api, version);
  const hasHeaderTags = headerVersion === (isRequest ? 2 : 1);
  const start = isRequest ? [...int(2, api.key), ...int(2, version)] : [];
  const built = bodies.filter((line) => line.message === codec.name && line.version === version)
    .flatMap(({ body }) =>
      (isRequest ? CLIENT_IDS : [[]]).map((clientId) => {
        const correlationId = int(4, random.one(CORRELATION_IDS));
        return { header: concat(start, correlationId, clientId, hasHeaderTags ? [0] : []), body };
      })
    );
  const golden = frames
    .filter((f) => f.apiKey === api.key && f.version === version && f.direction === codec.type)
    .map(({ frame }) => {
      const bodyStart = (isRequest ? findRequestBody : findResponseBody)(frame, headerVersion);
      return { header: frame.subarray(4, bodyStart), body: frame.subarray(bodyStart) };
    });
  return [...built, ...golden].map((parts) => ({ target, hasHeaderTags, ...parts }));
}

async function checkUnchanged(found: Case, report: Report): Promise<void> {
  const readings = await identifyBytes(found.frame, registry);
  const isRight = (reading: Reading) => isNamed(reading, found) && isValid(reading);
  // Golden values are random, so another API that reads them as plausible ones can take their place.
  report.count(found, "unchanged: has a valid reading of its message", readings.some(isRight));
  report.check(found, "unchanged: first reading has no problem", !readings[0]?.problems.length);
  report.check(found, "unchanged: valid with as", isValid(await identifyAs(found)));
  report.count(found, "unchanged: API is named first", isNamed(readings[0], found));
}

async function checkMistake(found: Case, kafka: Kafka, isSearched: boolean, report: Report) {
  const isAccepted = async (target: MessageVersion) =>
    await kafka.judge(target, found.frame) === "";
  const isRejected = !await isAccepted(found.target);
  report.count(found, "with a mistake: Kafka rejects it", isRejected);
  const isRequest = found.target.codec.type === "request";
  const first = isRequest ? undefined : await identifyAs(found);
  const readings = isRequest || isRejected && isSearched
    ? await identifyBytes(found.frame, registry)
    : [];
  if (!isRejected) {
    return report.count(found, "accepted: we see a problem", !isValid(first ?? readings[0]));
  }
  report.rejected.add(found.mistake);
  if (isSearched) {
    report.count(found, "rejected: has a reading", readings.length > 0);
    report.count(found, "rejected: API is named", readings.some((one) => isNamed(one, found)));
    report.count(found, "rejected: API is named first", isNamed(readings[0], found));
  }
  if (!isRequest) return report.check(found, "rejected: has a problem with as", !isValid(first));

  // A broken Produce request without a client ID can be a valid response, byte for byte.
  const [best] = readings;
  const isResponse = found.target.codec.name === "ProduceRequest" && isValid(best) &&
    best!.event?.direction === "response" &&
    await isAccepted(getMessageVersion(getCodec(best!.name), best!.versions.at(-1)!));
  report.count(found, "rejected: Kafka accepts it as the response that we guess", isResponse);
  if (isResponse) return;

  const isAnyValid = readings.some((one, i) => (i === 0 || !one.isGuess) && isValid(one));
  report.check(found, "rejected: not valid in identifyBytes", !isAnyValid);
  // Text and raw bytes take different paths to the stream decoder.
  const input = found.frame.length % 2 === 0 ? found.frame : toHex(found.frame);
  report.check(found, "rejected: not valid in decodeInput", !await isShownAsValid(input));
}

/** The first reading does not depend on other APIs, and without them the search is much faster. */
async function identifyAs({ target: { codec, version }, frame }: Case): Promise<Reading> {
  const own = createRegistry(registry.codecs.filter(({ apiKey }) => apiKey === codec.apiKey));
  return (await identifyBytes(frame, own, { as: `${codec.name}:${version}` }))[0]!;
}

/** Returns whether `decode` shows a valid message, other than as a guess after the first reading. */
async function isShownAsValid(input: Uint8Array | string): Promise<boolean> {
  let isFirst = true;
  try {
    for await (const event of decodeInput(input, registry, {})) {
      if (event.kind !== "message" && event.kind !== "undecodable") continue;
      const isOk = event.kind === "message" && !isMalformed(event) && !event.trailingBytes;
      if (isOk && !isRemoved(event) && (isFirst || !event.flags.includes("inferred"))) return true;
      isFirst = false;
    }
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
  }
  return false;
}

function isValid(reading: Reading | undefined): boolean {
  return reading?.problems.length === 0 && !(reading.event && isRemoved(reading.event));
}

/** Kafka 4 rejects the versions that it has removed. We say so with a flag instead of a problem. */
function isRemoved(event: CaptureEvent): boolean {
  return event.kind === "message" && event.flags.includes("deprecated-version");
}

function isNamed(reading: Reading | undefined, { target }: Case): boolean {
  return reading?.name === target.codec.name;
}
