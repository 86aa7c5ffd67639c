// Removes credentials and application data from events. All redaction happens in this file.

import { recordFields } from "../../protocol/catalog/field_locations.ts";
import { type SecretField, secrets } from "../../protocol/catalog/secrets.ts";
import { findFieldSpans, traceMessage } from "../../protocol/inspect/mod.ts";
import type { LogRecord } from "../../protocol/records/mod.ts";
import type { DecodedContent } from "../../protocol/records/record_content.ts";
import type { MessageCodec, Registry } from "../../protocol/wire/mod.ts";
import type { LogRecordEvent, MessageEvent, UndecodableEvent } from "../event.ts";
import type { Draft } from "./event_queue.ts";
import { groupByMessage, type Struct } from "./fields.ts";
import { classifyRequest, findRequestBody, RESPONSE_HEADER_END, SIZE_BYTES } from "./header.ts";

/** The fields to redact, by message name. `records` fields count as secrets. */
const SECRET_FIELDS = /* @__PURE__ */ groupByMessage<SecretField>([
  ...secrets,
  ...recordFields.map((field) => ({ ...field, when: null })),
]);

/** The byte that replaces each byte of a secret. */
export const ASTERISK = 0x2a;

/** Returns the placeholder for a secret of `length` bytes. */
export function formatMask(length: number): string {
  return `«${length} bytes»`;
}

function mask(secret: string | Uint8Array): string {
  return formatMask(
    (typeof secret === "string" ? new TextEncoder().encode(secret) : secret).length,
  );
}

/**
 * Returns a message with its secrets replaced by placeholders. The argument is not modified.
 *
 * @param isAligned Whether every field is known to have been read from the right offset. If not, a
 * corrupt length may have moved a secret into any field, so all strings and bytes are masked.
 */
export function redactMessage(name: string, message: object, isAligned: boolean): object {
  const fields = SECRET_FIELDS.get(name);
  if (fields === undefined) return message;
  if (!isAligned) return maskEverything(message) as object;
  return fields.reduce(
    (struct, { path, when }) => maskField(struct, path, when),
    message as Struct,
  );
}

function maskEverything(value: unknown): unknown {
  if (typeof value === "string" || value instanceof Uint8Array) return mask(value);
  if (Array.isArray(value)) return value.map(maskEverything);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, v]) => [key, maskEverything(v)]));
}

/** Masks the field at `path`, unless the flag at `when` (such as `isSensitive`) is false. */
function maskField(struct: Struct, path: readonly string[], when: SecretField["when"]): Struct {
  const [name, ...rest] = path as [string, ...string[]];
  const value = struct[name];
  if (value === null || value === undefined) return struct;
  if (when?.length === 1 && struct[when[0]!] === false) return struct;
  const innerWhen = when && when.length > 1 ? when.slice(1) : null;
  const redact = (item: unknown) =>
    rest.length === 0
      ? mask(item as string | Uint8Array)
      : maskField(item as Struct, rest, innerWhen);
  return { ...struct, [name]: Array.isArray(value) ? value.map(redact) : redact(value) };
}

/** Masks a client ID with control characters, whose corrupt length may cover part of the body. */
export function redactClientId(header: { clientId?: string | null }): void {
  const { clientId } = header;
  if (clientId && /\p{Cc}/u.test(clientId)) header.clientId = mask(clientId);
}

/**
 * Returns a frame with its secrets overwritten by `*`. If the secrets cannot be located, because
 * the API is unknown or the body did not decode exactly, the whole body is overwritten.
 */
export function redactFrame(
  frame: Uint8Array,
  event: Draft<MessageEvent | UndecodableEvent>,
  codec: MessageCodec | undefined,
): Uint8Array {
  const fields = codec && SECRET_FIELDS.get(codec.name);
  if (codec && !fields) return frame;
  const { direction, header, bodyStart, flags } = event;

  // The header's tagged fields are not safe to show: a corrupt count makes them cover the body.
  let safeEnd = SIZE_BYTES;
  if (direction === "response") safeEnd = Math.min(RESPONSE_HEADER_END, bodyStart);
  else if (classifyRequest(frame, Infinity) !== "invalid") {
    safeEnd = findRequestBody(frame, header.headerVersion === 0 ? 0 : 1) ?? SIZE_BYTES;
  }

  const copy = new Uint8Array(frame);
  if (!codec || !fields || event.kind === "undecodable" || flags.includes("trailing-bytes")) {
    return copy.fill(ASTERISK, safeEnd);
  }
  // A single byte is the count of an empty set of tagged fields.
  if (bodyStart - safeEnd > 1) copy.fill(ASTERISK, safeEnd, bodyStart);
  const body = frame.subarray(bodyStart);
  const trace = traceMessage(codec, body, event.version, { allowTrailingBytes: true });
  if (trace.error || trace.omitted > 0) return copy.fill(ASTERISK, bodyStart);
  for (const { path } of fields) {
    for (const { start, end } of findFieldSpans(trace.spans, path)) {
      copy.fill(ASTERISK, bodyStart + start, bodyStart + end);
    }
  }
  return copy;
}

/** Masks a record's key, value and header values. Applications often put tokens in headers. */
export function redactRecordData(
  { key, value, headers }: Pick<LogRecord, "key" | "value" | "headers">,
): Pick<LogRecordEvent, "key" | "value" | "headers"> {
  return {
    key: key && mask(key),
    value: value && mask(value),
    headers: headers.map((header) => ({ ...header, value: header.value && mask(header.value) })),
  };
}

/** Redacts the decoded content of one of Kafka's own records, such as a ConfigRecord. */
export function redactRecordContent(
  { metadata, control, coordinator }: DecodedContent,
  registry: Registry,
): DecodedContent {
  const others = { ...(control && { control }), ...(coordinator && { coordinator }) };
  if (metadata === undefined) return others;
  if ("data" in metadata) {
    const data = redactMessage(metadata.name, metadata.data, true);
    return { ...others, metadata: { ...metadata, data } };
  }
  const name = registry.record(metadata.type)?.name;
  if (name === undefined || !SECRET_FIELDS.has(name)) return { ...others, metadata };
  const body = new Uint8Array(metadata.body.length).fill(ASTERISK);
  return { ...others, metadata: { ...metadata, body } };
}
