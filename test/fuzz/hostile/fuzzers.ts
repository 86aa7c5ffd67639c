// The fuzzers for message bodies. The quick, slow and deep suites run them with different sample
// sizes. All seeds are fixed, so every failure can be reproduced.

import { DecodeError } from "../../../codec/protocol/wire/mod.ts";
import { toHex } from "../../support/hex.ts";
import type { MessageVersion } from "../../support/plan.ts";
import type { Progress } from "../../support/progress.ts";
import { hashSeed, Random } from "../../support/random.ts";
import { difference, type Message } from "../../support/same.ts";
import { createRandomMessage } from "../../support/values.ts";
import type { Vector } from "../../support/vectors.ts";
import { createMutant, generateBoundaryBodies } from "./mutations.ts";
import { checkBody, type CheckResult, withoutStacks } from "./oracle.ts";

const MAX_FAILURES = 10;
const MAX_CHECK_MS = 1000;

/** The `DecodeError` reasons that truncated input may cause. */
export const TRUNCATION_REASONS: readonly string[] = ["truncated", "length-out-of-range"];

/** Counts the inputs of a run and keeps its first failures. */
export class Report {
  inputs = 0;
  accepted = 0;
  readonly failures: string[] = [];

  /** Runs {@linkcode checkBody} and records the result. */
  check(target: MessageVersion, bytes: Uint8Array): CheckResult {
    const result = checkBody(target, bytes);
    this.inputs++;
    if (result.reason === "") this.accepted++;
    if (result.problem !== "") this.#add(result.problem);
    return result;
  }

  /** Like `check`, but also records a failure if the input takes more than a second. */
  checkTimed(target: MessageVersion, bytes: Uint8Array): CheckResult {
    const start = Date.now();
    const result = this.check(target, bytes);
    const ms = Date.now() - start;
    if (ms > MAX_CHECK_MS) this.fail(target, bytes, `took ${ms} ms`);
    return result;
  }

  /** Records a failure together with its input. */
  fail(target: MessageVersion, bytes: Uint8Array, problem: string): void {
    this.#add(`${target.name} ${toHex(bytes)}: ${problem}`);
  }

  #add(failure: string): void {
    if (this.failures.length < MAX_FAILURES) this.failures.push(failure);
  }
}

/** Derives inputs from a message version or a golden vector, and checks them. */
export type Fuzzer<T> = (item: T, report: Report) => void;

/** Runs a fuzzer on each item. Prints nothing unless `progress` is passed. */
export function fuzz<T>(items: readonly T[], fuzzer: Fuzzer<T>, progress?: Progress): Report {
  const report = new Report();
  for (const item of items) {
    withoutStacks(() => fuzzer(item, report));
    progress?.at(report.inputs);
  }
  progress?.end(`${report.inputs} inputs, ${report.accepted} accepted`);
  return report;
}

/** Checks that `count` random messages have a canonical encoding and decode to the same value. */
export function roundTrips(count: number): Fuzzer<MessageVersion> {
  return (target, report) => {
    const { codec, version, plan } = target;
    for (let index = 0; index < count; index++) {
      const message = createRandomMessage(target, index);
      const bytes = codec.encode(message, version);
      const { reason, forms } = report.check(target, bytes);
      if (forms.length > 0) report.fail(target, bytes, `not canonical: ${forms}`);
      if (reason !== "") {
        report.fail(target, bytes, `message ${index} was rejected: ${reason}`);
        continue;
      }
      const path = difference(plan, message, codec.decode(bytes, version) as Message);
      if (path !== "") report.fail(target, bytes, `message ${index} differs at ${path}`);
    }
  };
}

/** Checks `count` randomly mutated bodies. */
export function mutants(count: number): Fuzzer<MessageVersion> {
  return (target, report) => {
    for (let i = 0; i < count; i++) report.checkTimed(target, createMutant(target, i));
  };
}

/** Flips each bit of a vector in turn. */
export function bitFlips({ place, body }: Vector, report: Report): void {
  for (let bit = 0; bit < 8 * body.length; bit++) {
    const bytes = body.slice();
    bytes[bit >> 3]! ^= 128 >> (bit & 7);
    report.check(place, bytes);
  }
}

/** Checks that every proper prefix of a vector is rejected as truncated. */
export function truncations({ place, body }: Vector, report: Report): void {
  for (let length = 0; length < body.length; length++) {
    const prefix = body.subarray(0, length);
    const { reason } = report.check(place, prefix);
    if (!TRUNCATION_REASONS.includes(reason)) report.fail(place, prefix, reason || "decoded");
  }
}

/** Checks all inputs of zero or one byte, and one in `step` (a power of two) of two bytes. */
export function shortInputs(step: number): Fuzzer<MessageVersion> {
  return (target, report) => {
    checkSmallInput(target, new Uint8Array(0), report);
    for (let byte = 0; byte < 256; byte++) checkSmallInput(target, Uint8Array.of(byte), report);
    const bytes = new Uint8Array(2);
    for (let n = hashSeed(target.name) & (step - 1); n < 65_536; n += step) {
      bytes[0] = n >> 8;
      bytes[1] = n;
      // Nearly all of these are rejected. To save time, only the others get the full check.
      try {
        target.codec.decode(bytes, target.version);
      } catch (error) {
        report.inputs++;
        if (!(error instanceof DecodeError)) report.fail(target, bytes, String(error));
        continue;
      }
      checkSmallInput(target, bytes, report);
    }
  };
}

/** Checks `percent` of the bodies that have a boundary value as a length, count, tag or size. */
export function boundaryValues(percent: number): Fuzzer<MessageVersion> {
  return (target, report) => {
    const random = new Random(hashSeed(target.name));
    for (const bytes of generateBoundaryBodies(target)) {
      if (percent < 100 && !random.chance(percent)) continue;
      checkSmallInput(target, bytes, report);
      if (bytes.at(-1) !== 0x01) continue; // One of the three paddings is enough for the budget.
      try {
        target.codec.decode(bytes, target.version, { limits: { budget: 65_536 } });
      } catch (error) {
        const { reason } = error as DecodeError;
        if (reason === "limit-memory") report.fail(target, bytes, "needs more than 64 KiB");
      }
    }
  };
}

/** Checks an input that is too small to reach any default limit. */
function checkSmallInput(target: MessageVersion, bytes: Uint8Array, report: Report): void {
  const { reason } = report.checkTimed(target, bytes);
  if (reason.startsWith("limit")) report.fail(target, bytes, reason);
}
