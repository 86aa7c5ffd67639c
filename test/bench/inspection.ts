// Converts messages to and from JSON, and traces them. No peer does this, so each function is
// compared with the nearest one that does less.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { traceMessage } from "kafka-wire/inspect";
import { formatJson, parseJson } from "kafka-wire/json";
import { MetadataResponseCodec, metadataResponseShape } from "kafka-wire/messages/metadata";
import { type ClusterSize, type CodecCase, createMetadata } from "./data.ts";

const VERSION = 12;

export const INSPECTION_CASES: CodecCase[] = [parse, format, trace].flatMap((createCase) =>
  (["small", "large"] as const).map(createCase)
);

function parse(size: ClusterSize): CodecCase {
  const setups = {
    "kafka-wire": verify(size, "message", ({ text }) => {
      return parseJson(metadataResponseShape, text, VERSION);
    }),
    "JSON.parse": verify(size, "plain", ({ text }) => JSON.parse(text)),
  };
  return { name: `parseJson, Metadata v${VERSION}, ${size}`, setups };
}

function format(size: ClusterSize): CodecCase {
  const setups = {
    "kafka-wire": verify(size, "text", ({ message }) => {
      return flatten(formatJson(metadataResponseShape, message, VERSION));
    }),
    "JSON.stringify": verify(size, "text", ({ plain }) => flatten(JSON.stringify(plain))),
  };
  return { name: `formatJson, Metadata v${VERSION}, ${size}`, setups };
}

function trace(size: ClusterSize): CodecCase {
  const setups = {
    "kafka-wire": verify(size, "message", ({ body }) => {
      return traceMessage(MetadataResponseCodec, body, VERSION).message;
    }),
    "decoding alone": verify(size, "message", ({ body }) => {
      return MetadataResponseCodec.decode(body, VERSION);
    }),
  };
  return { name: `traceMessage, Metadata v${VERSION}, ${size}`, setups };
}

/** One message in each of its forms. */
interface Forms {
  readonly body: Uint8Array;
  readonly message: object;
  readonly text: string;
  /** The result of `JSON.parse`, which has only the fields of this version. */
  readonly plain: object;
}

/** Returns a setup that verifies that `convert` returns the `expected` form. */
function verify(size: ClusterSize, expected: keyof Forms, convert: (forms: Forms) => unknown) {
  return (): Promise<() => unknown> => {
    const body = MetadataResponseCodec.encode(createMetadata(size), VERSION);
    const message = MetadataResponseCodec.decode(body, VERSION);
    // The text is decoded from bytes, as that of a file would be.
    const text = Buffer.from(formatJson(metadataResponseShape, message, VERSION)).toString();
    const forms = { body, message, text, plain: JSON.parse(text) };
    assert.deepEqual(convert(forms), forms[expected]);
    return Promise.resolve(() => convert(forms));
  };
}

/** V8 joins concatenated strings when they are first read. This includes that work in the time. */
function flatten(text: string): string {
  assert(text.charCodeAt(text.length >> 1) > 0);
  return text;
}
