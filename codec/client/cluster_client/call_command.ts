// Checks the arguments of `call` and `send`, and turns them into a command for the machine.

import { ApiKey } from "../../protocol/catalog/constants.ts";
import { aNumber, validateOptions } from "../../protocol/options/validate.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import type { CallCommand } from "../cluster/inputs.ts";
import { anApi } from "../cluster/validate_input.ts";
import { checkRequestFields, hasResponse } from "../connection/calls.ts";
import { MAX_TIMEOUT_MS } from "../machine/machine.ts";
import { CALL_OPTIONS, type CallOptions } from "./options.ts";

/** What the Java consumer adds to the rebalance timeout when it waits for a JoinGroup response. */
const JOIN_GROUP_MARGIN_MS = 5_000;

/**
 * Returns the command for `client.call` or `client.send`.
 *
 * @throws {EncodeError} If `message` has an unknown field.
 * @throws {OptionsError} If an option is unknown or invalid.
 * @throws {TypeError} If `api` is not an API, if `call` is given a request that has no response, or
 *   if `send` is given a request that has one.
 */
export function createCallCommand(
  method: "call" | "send",
  id: number,
  api: Api<unknown, unknown>,
  message: unknown,
  defaultTimeoutMs: number,
  options: CallOptions = {},
): CallCommand {
  validateOptions(options, CALL_OPTIONS);
  checkRequest(api, message, method === "call");
  const { route = "any", version, idempotent, retries } = options;
  const timeoutMs = options.timeoutMs ??
    (api.key === ApiKey.JoinGroup ? getJoinTimeoutMs(message, defaultTimeoutMs) : undefined);
  if (version !== undefined) api = limitToVersion(api, version);
  return { type: "call", id, api, message, route, idempotent, retries, timeoutMs } as CallCommand;
}

/**
 * Checks the names of a request's fields. Also checks that `call` is used for a request that has a
 * response, and `send` for one that has none. If a response were missing or unexpected, the
 * connection would fail, and all its other calls too.
 */
function checkRequest(api: Api<unknown, unknown>, message: unknown, expectResponse: boolean): void {
  if (!anApi.test(api)) {
    throw new TypeError(
      'Cannot call: the first argument must be an API, such as Metadata from "kafka-wire/messages/metadata".',
    );
  }
  checkRequestFields(api, message);
  if (hasResponse(api, message) === expectResponse) return;
  throw new TypeError(
    !expectResponse
      ? `Cannot send ${api.name}: send() is only for Produce with acks=0. Use call() instead.`
      : "Cannot call Produce with acks=0: the broker sends no response. Use send() instead.",
  );
}

/**
 * Returns the timeout of a JoinGroup, whose response the coordinator delays until the rebalance
 * ends.
 */
function getJoinTimeoutMs(message: unknown, defaultMs: number): number {
  const { rebalanceTimeoutMs, sessionTimeoutMs } = Object(message);
  const delayMs = [rebalanceTimeoutMs, sessionTimeoutMs].find(aNumber(0).test) ?? 0;
  return Math.min(Math.max(delayMs + JOIN_GROUP_MARGIN_MS, defaultMs), MAX_TIMEOUT_MS);
}

/**
 * Returns a copy of `api` that supports only `version`. It does not use `...api`, because a custom
 * API can be an instance of a class, whose methods a spread would not copy.
 */
function limitToVersion(api: Api<unknown, unknown>, version: number): Api<unknown, unknown> {
  const { name, key, flexibleFrom, throttlesFrom, topicIds } = api;
  return {
    ...{ name, key, flexibleFrom, throttlesFrom, topicIds } as Api<unknown, unknown>,
    minVersion: version,
    maxVersion: version,
    encodeRequest: (...args) => api.encodeRequest(...args),
    decodeResponse: (...args) => api.decodeResponse(...args),
  };
}

/**
 * How deep `estimateSize` looks. No Kafka message is nested this deeply, but without a limit, an
 * object that contains itself would overflow the stack.
 */
const MAX_DEPTH = 16;

/**
 * Estimates the size of a message in bytes without encoding it. It stops counting at `maxBytes`.
 */
export function estimateSize(value: unknown, maxBytes: number, depth: number = 0): number {
  if (typeof value === "string") return value.length + 2;
  if (typeof value !== "object" || value === null || depth > MAX_DEPTH) return 4;
  if (ArrayBuffer.isView(value)) return value.byteLength + 4;
  let size = 4;
  const members = Array.isArray(value) ? value : Object.values(value);
  for (let i = 0; i < members.length && size < maxBytes; i++) {
    size += estimateSize(members[i], maxBytes - size, depth + 1);
  }
  return size;
}
