// Turns the error codes in a response into exceptions, for callers that prefer them.

import { validateOptions } from "../../protocol/options/validate.ts";
import { findErrors, type ResponseError } from "../../protocol/response/find_errors.ts";
import { quote } from "../../protocol/wire/escape.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import { ClientError } from "./client_error.ts";
import { exponentialBackoff } from "../machine/backoff.ts";
import type { Client } from "../cluster_client/client.ts";
import { aClock, type Clock, sleep, systemClock } from "../driver/clock.ts";
import { NOT_SENT } from "./advice.ts";
import {
  CALL_OPTIONS,
  type CallOptions,
  DEFAULT_API_TIMEOUT_MS,
} from "../cluster_client/options.ts";

const MAX_LISTED_ERRORS = 3;
const MAX_QUOTED_LENGTH = 500;
// The defaults of `retry.backoff.ms` and `retry.backoff.max.ms`.
const RETRY_BACKOFF_MS = 100;
const RETRY_BACKOFF_MAX_MS = 1000;

/**
 * Returns a response of any API if it contains no error code, and throws otherwise.
 *
 * It ignores the `topicConfigErrorCode` of CreateTopics, which means only that the caller may not
 * read the configs of the topic that it has created.
 *
 * @throws {ClientError} With the reason `ERROR_RESPONSE`. `errors` lists every error, and
 *   `errorCode` is the first that is not retriable, or else the first. Other parts of the request
 *   may have succeeded. The message quotes the broker's explanation, which can repeat an invalid
 *   value from the request.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { throwOnError } from "kafka-wire";
 *
 * const response = { topics: [{ name: "orders", errorCode: 36, errorMessage: null }] };
 * assert.throws(() => throwOnError(response), {
 *   message: 'The broker returned TOPIC_ALREADY_EXISTS for topic "orders".',
 *   errorCode: 36,
 * });
 * ```
 */
export function throwOnError<Response extends object>(response: Response): Response {
  const errors = findFailures(response);
  if (errors.length > 0) throw createError("The broker returned", errors);
  return response;
}

/**
 * Sends a request until its response contains no error code, and returns that response. It retries
 * while every error in the response is retriable, such as `NOT_ENOUGH_REPLICAS` or
 * `COORDINATOR_LOAD_IN_PROGRESS`. Each attempt is a call with `idempotent: true`, so a cluster client
 * also retries after a lost connection or a request timeout. A broker client does not.
 *
 * It resends the whole request, so use it only for requests that are safe to repeat. Retries reorder
 * concurrent calls, because later calls overtake the one that is retried. For Produce, await each call
 * for a partition before you make the next one, and give its batches a producer ID and sequence
 * numbers. Otherwise records are reordered, duplicated or rejected as `OUT_OF_ORDER_SEQUENCE_NUMBER`.
 *
 * @param options `timeoutMs` covers all attempts, and extends `requestTimeoutMs` as it does for a
 *   call. Without it, no attempt starts after 60 seconds, and each has the client's default timeout.
 *   Tests can pass the client's virtual `clock`.
 * @throws {ClientError} As {@linkcode throwOnError} does, if an error is not retriable or the time
 *   is up. It also throws everything that `client.call` does.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { callWithRetries, connectCluster } from "kafka-wire";
 * import { DescribeCluster } from "kafka-wire/messages/describe-cluster";
 * import { FakeCluster, memoryDial } from "kafka-wire/testing";
 *
 * const { brokers, bootstrapServers } = new FakeCluster({ brokers: 3 });
 * const client = await connectCluster({ dialer: memoryDial(brokers), bootstrapServers });
 * const request = { includeClusterAuthorizedOperations: false };
 * assert.equal((await callWithRetries(client, DescribeCluster, request)).brokers.length, 3);
 * await client.close();
 * ```
 */
export async function callWithRetries<Req, Res extends object>(
  client: Pick<Client, "call">,
  api: Api<Req, Res>,
  request: Req,
  options: Omit<CallOptions, "idempotent" | "retries"> & { readonly clock?: Clock } = {},
): Promise<Res> {
  const { idempotent: _, retries: __, ...checks } = CALL_OPTIONS;
  validateOptions(options, { ...checks, clock: aClock });
  const { clock = systemClock, timeoutMs = DEFAULT_API_TIMEOUT_MS, ...callOptions } = options;
  const deadlineMs = clock.nowMs() + timeoutMs;
  let errors: ResponseError[] = [];
  for (let attempts = 0, remainingMs = timeoutMs;; attempts++) {
    // `timeoutMs` also extends the request timeout, and so delays the detection of a frozen broker.
    // It is therefore passed on only if the caller set it.
    const limit = options.timeoutMs !== undefined && { timeoutMs: remainingMs };
    const response = await client.call(api, request, {
      ...callOptions,
      ...limit,
      idempotent: true,
    }).catch((error) => {
      if (!(error instanceof ClientError) || errors.length === 0) throw error;
      // An earlier attempt has reached the broker, and may have been applied despite its errors.
      const { message, errorCode } = createError("An earlier attempt failed with", errors);
      const details = { errorCode, ...error, cause: error.cause, sent: "maybe" } as const;
      throw new ClientError(`${error.message.replace(` ${NOT_SENT}`, "")} ${message}`, details);
    });
    errors = findFailures(response);
    if (errors.length === 0) return response;
    if (errors.some(({ retriable }) => !retriable)) {
      throw createError(`${api.name} failed with`, errors);
    }
    const random = { draw: Math.random };
    const delayMs = exponentialBackoff(attempts, RETRY_BACKOFF_MS, RETRY_BACKOFF_MAX_MS, random);
    // If too little time is left for another attempt, report these errors rather than a timeout.
    const hasTime = clock.nowMs() + delayMs + RETRY_BACKOFF_MS <= deadlineMs;
    if (hasTime) await sleep(clock, delayMs, options.signal); // The next call reports an abort.
    remainingMs = Math.round(deadlineMs - clock.nowMs()); // A pause can make the sleep last longer.
    if (!hasTime || remainingMs < 1) {
      throw createError(
        `${api.name} did not succeed within ${timeoutMs} ms. It failed with`,
        errors,
      );
    }
  }
}

/** Returns the errors of a response that mean that a part of the request failed. */
export function findFailures(response: object): ResponseError[] {
  return findErrors(response).filter(({ path }) => path.at(-1) !== "topicConfigErrorCode");
}

function createError(prefix: string, errors: readonly ResponseError[]): ClientError {
  const sorted = [...errors].sort((a, b) => Number(a.retriable) - Number(b.retriable));
  const listed = sorted.slice(0, MAX_LISTED_ERRORS).map(describeError);
  if (errors.length > listed.length) listed.push(`and ${errors.length - listed.length} more`);
  return new ClientError(`${prefix} ${listed.join("; ")}.`, {
    reason: "ERROR_RESPONSE",
    sent: "maybe",
    errorCode: sorted[0]!.code,
    errors,
  });
}

function describeError(error: ResponseError): string {
  const { name, message, group, topic = error.topicId, partition, resource } = error;
  const subject = [
    resource !== undefined && quote(resource, MAX_QUOTED_LENGTH),
    group !== undefined && `group ${quote(group, MAX_QUOTED_LENGTH)}`,
    topic !== undefined && `topic ${quote(topic, MAX_QUOTED_LENGTH)}`,
    partition !== undefined && `partition ${partition}`,
  ].filter(Boolean).join(", ");
  return name + (subject && ` for ${subject}`) + formatExplanation(message);
}

/** Returns a broker's error message in parentheses, to follow the name of the error. */
export function formatExplanation(message: string | null | undefined): string {
  return message ? ` (${quote(message, MAX_QUOTED_LENGTH)})` : "";
}
