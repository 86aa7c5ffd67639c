import { ApiKey } from "../../protocol/catalog/constants.ts";
import { checkFieldNames } from "../../protocol/options/field_names.ts";
import type { Path } from "../../protocol/wire/errors.ts";
import {
  type Api,
  DecodeError,
  type DecodeOptions,
  EncodeError,
  isBytes,
} from "../../protocol/wire/mod.ts";
import { FIXED_LIMITS } from "../../protocol/wire/limits.ts";
import type { VersionTable } from "./effects.ts";
import type { SendCommand } from "./inputs.ts";
import { findUnsupportedValue, suggestAlternative } from "./old_brokers.ts";
import { moveTopicNames, selectVersion } from "./topic_ids.ts";

type Range = VersionTable[number];
type VersionedApi = Omit<Api<never, unknown>, "encodeRequest" | "decodeResponse">;

/**
 * Encodes a request as a `send` command, at the highest stable version that both the client and the
 * broker support. It chooses a lower version in two cases:
 *
 * - The request sets a field that later versions have replaced, such as the `groupId` of
 *   OffsetFetch.
 * - Later versions identify topics by ID, and the request names a topic without its ID or asks for
 *   all topics.
 *
 * @param api An API constant, such as `Metadata` from `kafka-wire/messages/metadata`.
 * @param request `id` identifies the request in events, `versions` comes from the `ready` event,
 *   and `timeoutMs` overrides `requestTimeoutMs`.
 * @throws {EncodeError} If no common version can carry the request, or the message is invalid or
 *   has an unknown field.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { createSendCommand } from "kafka-wire/client-parts";
 * import { Metadata } from "kafka-wire/messages/metadata";
 *
 * const versions = { [Metadata.key]: { min: 0, max: 9 } };
 * const command = createSendCommand(Metadata, { id: 1, message: { topics: [] }, versions });
 * assert.equal(command.apiVersion, 9);
 * ```
 */
export function createSendCommand<Req, Res>(api: Api<Req, Res>, request: {
  readonly id: number;
  readonly message: Req;
  readonly versions: VersionTable;
  readonly timeoutMs?: number | undefined;
}): SendCommand {
  checkRequestFields(api, request.message);
  return encodeSendCommand(api, request);
}

/** Throws an `EncodeError` if a request from the application has a field that its API lacks. */
export function checkRequestFields<Req>(api: Api<Req, unknown>, message: Req): void {
  if (api.requestFields) checkFieldNames(`${api.name}Request`, message, api.requestFields);
}

/** Like `createSendCommand`, for a request that the library has created or already checked. */
export function encodeSendCommand<Req>(
  api: Api<Req, unknown>,
  { id, message, versions, timeoutMs }: Parameters<typeof createSendCommand<Req, unknown>>[1],
): SendCommand {
  const range = versions[api.key];
  const highest = findCommonVersion(api, versions);
  if (highest === undefined) {
    const problem = `the broker ${describeUnsupportedApi(api, range)}`;
    throw new EncodeError(`${api.name}Request`, [], problem);
  }
  if (!Number.isInteger(highest)) {
    throw new TypeError(`Cannot call ${api.name}: its versions must be integers.`);
  }
  const { apiVersion, body } = encodeRequest(api, message, range!, highest);
  if (!isBytes(body)) {
    throw new TypeError(`Cannot call ${api.name}: encodeRequest() must return a Uint8Array.`);
  }
  const command: { -readonly [Field in keyof SendCommand]: SendCommand[Field] } = {
    type: "send",
    id,
    apiKey: api.key,
    apiVersion,
    flexible: api.flexibleFrom !== null && apiVersion >= api.flexibleFrom,
    body,
  };
  if (!hasResponse(api, message)) command.expectResponse = false;
  if (timeoutMs !== undefined) command.timeoutMs = timeoutMs;
  return command;
}

/**
 * Encodes a request in the version `highest`, or in a lower version if the message needs that. If
 * the message needs a higher version, it throws an error that says whether the broker is too old or
 * `maxApiVersions` forbids that version.
 */
function encodeRequest<Req>(
  api: Api<Req, unknown>,
  message: Req,
  range: Range,
  highest: number,
): { apiVersion: number; body: Uint8Array } {
  const lowest = Math.max(api.minVersion, range.min);
  const apiVersion = selectVersion(api, message, lowest, highest);
  const explainVersion = (path: Path, minVersion: number) => {
    const { min, max, uncappedMax = max } = range;
    if (max >= minVersion && minVersion >= (api.unstableFrom ?? Infinity)) {
      return "Kafka marks that version as unstable, so the call has to ask for it";
    }
    if (max >= minVersion) return `the request uses version ${apiVersion}`;
    if (uncappedMax >= minVersion) return `the client caps ${api.name} at ${max}`;
    return `the broker is too old and supports only versions ${min} to ${uncappedMax}.` +
      suggestAlternative(api.name, path.at(-1));
  };
  const needsVersion = (path: Path, minVersion: number) =>
    new EncodeError(
      `${api.name}Request`,
      path,
      `this value needs version ${minVersion} or later, but ` +
        explainVersion(path, minVersion),
    );
  const unsupported = findUnsupportedValue(api.key, message, apiVersion);
  if (unsupported) throw needsVersion(unsupported.path, unsupported.minVersion);
  try {
    const body = api.encodeRequest(moveTopicNames(api, message, apiVersion), apiVersion);
    return { apiVersion, body };
  } catch (error) {
    if (!(error instanceof EncodeError) || error.fieldVersions === undefined) throw error;
    const field = parseVersions(error.fieldVersions);
    if (field.min > Math.min(range.max, getMaxVersion(api))) {
      throw needsVersion(error.path, field.min);
    }
    if (field.max >= apiVersion || field.max < lowest) throw error;
    // The message sets a field that only earlier versions have, so use the last of those versions.
    return encodeRequest(api, message, range, field.max);
  }
}

/** Parses a range in the notation of Kafka's schemas: "3", "0-4" or "5+". */
function parseVersions(versions: string): { min: number; max: number } {
  const [first, last = first] = versions.split("-");
  return { min: parseInt(first!), max: versions.endsWith("+") ? Infinity : Number(last) };
}

/**
 * Explains why the client and the broker have no version of an API in common. The text continues a
 * sentence that starts with the broker's name, as in "does not support Fetch".
 */
export function describeUnsupportedApi(api: VersionedApi, range: Range | undefined): string {
  const { name, minVersion } = api;
  const maxVersion = getMaxVersion(api);
  if (!range) {
    return `does not support ${name}. It is too old, or does not offer this API on this listener.` +
      suggestAlternative(name);
  }
  // A caller can narrow an API's versions, so they need not be all that the client supports.
  const wanted = minVersion === maxVersion
    ? `the request needs version ${minVersion}`
    : `the request needs one of ${minVersion} to ${maxVersion}`;
  const { min, max, uncappedMax = max } = range;
  const isCapped = Math.min(maxVersion, uncappedMax) >= Math.max(minVersion, min);
  const obstacle = isCapped ? `the client caps it at ${max}` : wanted;
  return `supports ${name} versions ${min} to ${uncappedMax}, but ${obstacle}`;
}

/**
 * The options for decoding responses. They tolerate the same flaws as the Java client does, because
 * not every broker is Apache Kafka.
 */
export const LENIENT_DECODING: DecodeOptions = {
  allowTrailingBytes: true,
  replaceInvalidUtf8: true,
  limits: FIXED_LIMITS,
};

/**
 * Returns whether a broker responds to a request, which it does unless it is Produce with acks=0.
 */
export function hasResponse(api: { readonly key: number }, message: unknown): boolean {
  return api.key !== ApiKey.Produce || Object(message).acks !== 0;
}

/** Returns the highest version that the client chooses by itself, which is stable if possible. */
function getMaxVersion({ minVersion, maxVersion, unstableFrom = Infinity }: VersionedApi): number {
  return Math.min(maxVersion, Math.max(unstableFrom - 1, minVersion));
}

/** Returns the highest version of `api` that the broker also supports, if there is one. */
export function findCommonVersion(api: VersionedApi, versions: VersionTable): number | undefined {
  const range = versions[api.key];
  if (!range) return undefined;
  const version = Math.min(getMaxVersion(api), range.max);
  return version >= Math.max(api.minVersion, range.min) ? version : undefined;
}

/**
 * Decodes the body of a `response` event, using the version of its request. Like the Java client,
 * it ignores trailing bytes and replaces invalid UTF-8.
 *
 * It also accepts the `callCompleted` event of a `Cluster`. That response is decoded already, so it
 * is returned as it is, with the type of `api`.
 *
 * @throws {DecodeError} If the body is malformed, or the event belongs to another API.
 */
export function readResponse<Req, Res>(
  api: Api<Req, Res>,
  event:
    | { readonly apiKey: number; readonly apiVersion: number; readonly body: Uint8Array }
    | { readonly apiKey: number; readonly response: unknown },
): Res {
  if (event.apiKey === api.key) {
    if (!("body" in event)) return event.response as Res;
    return api.decodeResponse(event.body, event.apiVersion, LENIENT_DECODING);
  }
  throw new DecodeError({
    reason: "unsupported-version",
    subject: `${api.name}Response`,
    path: [],
    offset: 0,
    expected: `a response with API key ${api.key}`,
    found: `API key ${event.apiKey}`,
  });
}
