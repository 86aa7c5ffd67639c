import type { MessageCodec } from "../wire/api.ts";
import { checkBytes } from "../wire/writer.ts";
import { type Trace, type TraceOptions, Tracer, tryDecode } from "./tracer.ts";

/**
 * Decodes a message and records which bytes became which field.
 *
 * Invalid input does not throw. The result then has the error, the spans up to it, and the fields
 * decoded so far. The innermost spans cover each decoded byte exactly once.
 *
 * @param body The message without size prefix or header. Spans are relative to it.
 * @throws {TypeError} If `body` is not a `Uint8Array`.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { traceMessage } from "kafka-wire/inspect";
 * import { MetadataRequestCodec } from "kafka-wire/messages/metadata";
 *
 * // The second topic name declares 9 bytes but has only one.
 * const body = Uint8Array.of(0, 0, 0, 2, 0, 1, 97, 0, 9, 98);
 * const { partial, error } = traceMessage(MetadataRequestCodec, body, 1);
 * assert.deepEqual(error?.path, ["topics", 1, "name"]);
 * assert.deepEqual(partial, { topics: [{ name: "a" }, {}] });
 * ```
 *
 * @experimental
 */
export function traceMessage<T extends object>(
  codec: Pick<MessageCodec<T>, "name" | "decode">,
  body: Uint8Array,
  version: number,
  options: TraceOptions = {},
): Trace<T> & { readonly version: number } {
  checkBytes("trace message", body);
  const tracer = new Tracer("body", codec.name, body, options);
  const result = tryDecode(() => codec.decode(body, version, tracer.decodeOptions));
  return { version, ...tracer.finish(result) };
}
