// Turns the error codes in a response into a `ClientError`.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { formatErrorCode } from "../../protocol/format_error_code.ts";
import { findErrors, type ResponseError } from "../../protocol/response/find_errors.ts";
import { quote } from "../../protocol/wire/escape.ts";
import type { TopicPartition } from "../cluster/partitions.ts";
import type { ClusterView } from "../cluster/view.ts";
import { findErrorAdvice } from "./advice.ts";
import { ClientError, type ErrorDetails } from "./client_error.ts";

const MAX_LISTED_ERRORS = 3;
const MAX_QUOTED_LENGTH = 500;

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
  if (errors.length === 0) return response;
  const sorted = errors.toSorted((a, b) => Number(a.retriable) - Number(b.retriable));
  const listed = sorted.slice(0, MAX_LISTED_ERRORS).map(describeError);
  if (errors.length > listed.length) listed.push(`and ${errors.length - listed.length} more`);
  const details = { reason: "ERROR_RESPONSE", sent: "maybe", errorCode: sorted[0]!.code } as const;
  throw new ClientError(`the broker returned ${listed.join("; ")}`, { ...details, errors });
}

/**
 * Returns the errors in a response, except for the `topicConfigErrorCode` of CreateTopics. That
 * code does not mean that the request has failed, only that the topic's configs could not be
 * returned.
 */
export function findFailures(response: object): ResponseError[] {
  return findErrors(response).filter(({ path }) => path.at(-1) !== "topicConfigErrorCode");
}

/** Returns the error for an error code, with the broker's explanation if there is one. */
export function createResponseError(
  errorCode: number,
  explanation?: string | null,
  sent: "no" | "maybe" = "maybe",
): ClientError {
  const description = formatErrorCode(errorCode) + formatExplanation(explanation);
  return createError(description, { errorCode, sent });
}

/** Returns the error for one partition's entry in a response. */
export function createPartitionError(error: ResponseError): ClientError {
  const { code: errorCode, topic, partition } = error;
  return createError(describeError(error), { errorCode, topic, partition });
}

/**
 * Returns an error that the client has concluded by itself, where Kafka has a code for it. Programs
 * can branch on the code, but the message says what was seen, because no broker has sent that code.
 */
export function createInferredError(errorCode: number, problem: string): ClientError {
  const advice = findErrorAdvice(errorCode);
  return new ClientError(problem, { reason: "ERROR_RESPONSE", sent: "maybe", errorCode, advice });
}

/** Returns why the metadata lacks a topic or one of its partitions. */
export function createNotListedError(view: ClusterView, topic: string): ClientError {
  const errorCode = view.errorCodeOf(topic);
  if (errorCode !== undefined) return createResponseError(errorCode);
  const subject = view.partitionsOf(topic).length > 0 ? "partition" : "topic";
  const problem = `the metadata does not list the ${subject}`;
  return createInferredError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, problem);
}

/**
 * Returns the error for something that a request has named and its response leaves out. Some
 * brokers do that where Kafka returns an error code, so it must never pass for a success. The error
 * is transient.
 */
export function createOmissionError(subject: string, partition?: TopicPartition): ClientError {
  return new ClientError(`the broker's response does not mention ${subject}`, {
    reason: "PROTOCOL_ERROR",
    sent: "maybe",
    topic: partition?.topic,
    partition: partition?.partition,
  });
}

/** Returns an entry of a response, or throws if the broker has left it out. */
export function requireEntry<Entry>(entry: Entry | undefined, subject: string): Entry {
  if (entry === undefined) throw createOmissionError(subject);
  return entry;
}

function createError(description: string, properties: Partial<ErrorDetails>): ClientError {
  const details = { reason: "ERROR_RESPONSE", sent: "maybe", ...properties } as const;
  const advice = findErrorAdvice(details.errorCode);
  return new ClientError(`the broker returned ${description}`, { ...details, advice });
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
function formatExplanation(message: string | null | undefined): string {
  return message ? ` (${quote(message, MAX_QUOTED_LENGTH)})` : "";
}
