// Tests whether a response that may be paired with the wrong request could hold a secret.
// A response can decode exactly as the wrong API: a SyncGroup v4 response is also a SaslAuthenticate
// v0 response.

import {
  DecodeError,
  type DecodeLimits,
  type MessageCodec,
  Reader,
  type Registry,
} from "../../protocol/wire/mod.ts";
import { getMaxElements } from "../../protocol/wire/limits.ts";
import { visitFieldsAt } from "./fields.ts";
import { readResponseHeader } from "./header.ts";
import { findSecrets } from "./redaction.ts";

/**
 * Returns whether a frame is valid as a response with a secret, of an API other than `apiKey`, or
 * whether the limits prevent ruling that out.
 */
export function mayBeSecretResponse(
  frame: Uint8Array,
  apiKey: number,
  registry: Registry,
  limits?: DecodeLimits,
): boolean {
  for (const codec of registry.codecs) {
    if (codec.type !== "response" || codec.apiKey === apiKey || !findSecrets(codec)) continue;
    for (let version = codec.minVersion; version <= codec.maxVersion; version++) {
      const { bodyStart } = readResponseHeader(frame, codec.apiKey!, version, registry);
      const message = probe(codec, frame.subarray(bodyStart), version, limits);
      if (message === OVER_LIMIT || message && hasSecret(codec, message)) return true;
    }
  }
  return false;
}

function hasSecret(codec: MessageCodec, message: object): boolean {
  return findSecrets(codec)!.fields.some(({ path }) =>
    visitFieldsAt(message, path, (value) => Boolean((value as string | null)?.length))
  );
}

const MISMATCH = /* @__PURE__ */ Symbol("mismatch");
const OVER_LIMIT = /* @__PURE__ */ Symbol("over limit");

/**
 * The most elements that a probe decodes. A response that fits another API this far is masked. With
 * more, the probes would take as much memory as the message, and dozens of times its time. With far
 * fewer, a list of similar elements could fit by chance.
 */
const MAX_ELEMENTS = 100_000;

/**
 * How many values a probe reads after exceeding a limit. An array is charged when its count is read,
 * and a misread count is often huge. Stopping there would mask large responses that have no secret,
 * although the mismatch shows a few fields later. These values are outside the budget.
 */
const EXTRA_VALUES = 10_000;

/**
 * A reader that fails without creating an error, which would be most of the cost of a failed decode.
 * Nearly all probes fail, and a capture of one direction needs them for every response.
 */
class ProbingReader extends Reader {
  override elements: number = Math.min(getMaxElements(this.limits), MAX_ELEMENTS);
  #extraValues = 0;

  override error(): never {
    throw MISMATCH;
  }

  override charge(cost: number, n: number): void {
    this.budget -= cost;
    this.elements -= n;
  }

  override take(n: number, kind: string): number {
    const isOverLimit = this.budget < 0 || this.elements < 0;
    if (isOverLimit && ++this.#extraValues > EXTRA_VALUES) throw OVER_LIMIT;
    return super.take(n, kind);
  }
}

/** Returns the decoded message, or `undefined` if the bytes are not exactly one. */
function probe(
  codec: MessageCodec,
  body: Uint8Array,
  version: number,
  limits: DecodeLimits | undefined,
): object | typeof OVER_LIMIT | undefined {
  try {
    // With a name, the reader reports truncated numbers through `error` too.
    return codec.decode(body, version, {
      limits,
      reader: (bytes, options) => new ProbingReader(bytes, options, codec.name),
    });
  } catch (error) {
    if (error === OVER_LIMIT) return OVER_LIMIT;
    if (error === MISMATCH || error instanceof DecodeError) return undefined;
    throw error;
  }
}
