// Tests whether a response that may be paired with the wrong request could hold a secret.
// A response can decode exactly as the wrong API: a SyncGroup v4 response is also a SaslAuthenticate
// v0 response.

import { DecodeError, type MessageCodec, Reader, type Registry } from "../../protocol/wire/mod.ts";
import { visitFieldsAt } from "./fields.ts";
import { readResponseHeader } from "./header.ts";
import { findSecrets } from "./redaction.ts";

/** Returns whether a frame is valid as a response with a secret, of an API other than `apiKey`. */
export function mayBeSecretResponse(
  frame: Uint8Array,
  apiKey: number,
  registry: Registry,
): boolean {
  for (const codec of registry.codecs) {
    if (codec.type !== "response" || codec.apiKey === apiKey || !findSecrets(codec)) continue;
    for (let version = codec.minVersion; version <= codec.maxVersion; version++) {
      const { bodyStart } = readResponseHeader(frame, codec.apiKey!, version, registry);
      const message = probe(codec, frame.subarray(bodyStart), version);
      if (message && hasSecret(codec, message)) return true;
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

/**
 * A reader that fails without creating an error, which would be most of the cost of a failed decode.
 * Nearly all probes fail, and a capture of one direction needs them for every response.
 */
class ProbingReader extends Reader {
  override error(): never {
    throw MISMATCH;
  }
}

/** Returns the decoded message, or `undefined` if the bytes are not exactly one. */
function probe(codec: MessageCodec, body: Uint8Array, version: number): object | undefined {
  try {
    // With a name, the reader reports truncated numbers through `error` too.
    return codec.decode(body, version, {
      reader: (bytes, options) => new ProbingReader(bytes, options, codec.name),
    });
  } catch (error) {
    if (error === MISMATCH || error instanceof DecodeError) return undefined;
    throw error;
  }
}
