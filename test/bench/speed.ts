// Measures decoding and encoding times.

import { encodeInto } from "../../mod.ts";
import type { DescribeConfigsResponse } from "../../codec/protocol/messages/describe-configs.ts";
import type { MetadataResponse } from "../../codec/protocol/messages/metadata.ts";
import { EncodeError } from "../../codec/protocol/wire/mod.ts";
import { assertSameBytes, readBody } from "./bodies.ts";
import { type Case, findCase } from "./data.ts";
import { generateInvalidMessages, withDoublesAndRopes } from "./variants.ts";
import { measure, type Timing } from "./measure.ts";
import { encodeDescribeConfigsNaively, encodeMetadataNaively } from "./naive.ts";
import { catchError } from "./hostile.ts";
import { decodeBaseline } from "./baseline.ts";

/** Times decoding a case with the library ("wire") or with the baseline. */
export async function decode(subject: string, name: string, effort: string): Promise<Timing> {
  const benchCase = findCase(name);
  const { codec: { decode, encode }, version } = benchCase;
  const body = await readBody(benchCase);
  const operation = subject === "wire" ? () => decode(body, version) : () => decodeBaseline(body);
  const timing = measure(operation, JSON.parse(effort));
  assertSameBytes(encode(operation(), version), body);
  return timing;
}

/**
 * Times encoding a case with the library or the naive encoder. `kind` is "plain" for the decoded
 * message, "dirty" for doubles and ropes, or "refused" to encode invalid messages first.
 */
export async function encode(
  subject: string,
  kind: string,
  name: string,
  effort: string,
): Promise<Timing> {
  const benchCase = findCase(name);
  const body = await readBody(benchCase);
  const clean = benchCase.codec.decode(body, benchCase.version);
  const message = kind === "dirty" ? withDoublesAndRopes(clean) : clean;
  const operation = subject === "naive"
    ? createNaiveEncoder(message)
    : createEncoder(benchCase, message);
  if (kind === "refused") encodeInvalidDuringWarmUp(benchCase, message, operation);
  const timing = measure(operation, JSON.parse(effort));
  assertSameBytes(operation(), body);
  return timing;
}

function createNaiveEncoder(message: object): () => Uint8Array {
  return "topics" in message
    ? () => encodeMetadataNaively(message as MetadataResponse)
    : () => encodeDescribeConfigsNaively(message as DescribeConfigsResponse);
}

function createEncoder({ codec, version, length }: Case, message: object): () => Uint8Array {
  const target = new Uint8Array(length);
  return () => {
    encodeInto(codec, message, version, target);
    return target;
  };
}

/** Encodes invalid messages while the encoder is cold, and again while V8 is optimizing it. */
function encodeInvalidDuringWarmUp(
  benchCase: Case,
  message: object,
  operation: () => unknown,
): void {
  encodeInvalid(benchCase, message);
  measure(operation, { warm: 100, batches: 1 });
  encodeInvalid(benchCase, message);
}

function encodeInvalid({ codec, version }: Case, message: object): void {
  const errors = Array.from(
    generateInvalidMessages(message),
    (invalid) => catchError(() => codec.encode(invalid, version)),
  );
  const rejected = errors.filter((error) => error instanceof EncodeError).length;
  if (rejected < 60) {
    throw new Error(`Only ${rejected} of ${errors.length} invalid messages were rejected`);
  }
}
