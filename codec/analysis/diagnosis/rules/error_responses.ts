// Reports the error codes that no other rule covers. Many codes are a normal part of the protocol,
// so what matters is whether the same client keeps getting the same one for the same resource.

import { ApiKey, ErrorCode } from "../../../protocol/catalog/constants.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import type { ResponseError } from "../../../protocol/response/find_errors.ts";
import { Evidence, Names, Table } from "../evidence.ts";
import type { Observations, Rule } from "../rule.ts";
import { type Connection, HANDSHAKE_APIS, type Response } from "../traffic.ts";
import type { Finding } from "../types.ts";
import { formatDuration, formatTimes, joinSentences, quote } from "../wording.ts";
import { AUTHORIZATION_ERRORS } from "./authorization_failure.ts";
import { isSizeError } from "./message_too_large.ts";

const MIN_REPEATS = 3;
/** A transient error that stops during the capture is reported if it lasted this long. */
const MIN_RESOLVED_SECONDS = 10;
/** A transient error that does not stop is reported if it has lasted this long. */
const MIN_UNRESOLVED_SECONDS = 3;
/** A transient error that returns this many seconds after a success is a new occurrence. */
const MAX_PAUSE_SECONDS = 2;

/** Codes that are steps of a protocol, or that report that there was nothing to do. */
const ROUTINE_ERRORS: ReadonlySet<number> = new Set([
  ErrorCode.MEMBER_ID_REQUIRED,
  ErrorCode.REBALANCE_IN_PROGRESS,
  ErrorCode.CONCURRENT_TRANSACTIONS,
  ErrorCode.OPERATION_NOT_ATTEMPTED,
  ErrorCode.TOPIC_ALREADY_EXISTS,
  ErrorCode.ELECTION_NOT_NEEDED,
  ErrorCode.NO_REASSIGNMENT_IN_PROGRESS,
  ErrorCode.DUPLICATE_SEQUENCE_NUMBER,
  ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE,
  ErrorCode.THROTTLING_QUOTA_EXCEEDED,
  ErrorCode.NEW_LEADER_ELECTED,
  ErrorCode.GROUP_ID_NOT_FOUND,
  ErrorCode.REPLICA_NOT_AVAILABLE,
]);

const LEADER_ADVICE = "Check with kafka-topics.sh --describe that the partition has a leader, " +
  "and that each broker's advertised address leads to that broker and not to another one.";
const TOPIC_ADVICE = "Check the topic's name, and create the topic if it does not exist.";
const COORDINATOR_ADVICE = "Check that every partition of __consumer_offsets and " +
  "__transaction_state has a leader, and that there are enough brokers for their replication factor.";
const MEMBER_ADVICE =
  "Check whether the consumer exceeds max.poll.interval.ms or session.timeout.ms.";
const REPLICA_ADVICE = "Bring the missing replicas back in sync, or lower min.insync.replicas.";
const FENCING_ADVICE = "Check whether two producers share a transactional.id, or a transaction " +
  "exceeds transaction.timeout.ms.";
const INSTANCE_ADVICE = "Give each consumer its own group.instance.id.";
const DEFAULT_ADVICE = "Look in the broker's log for the cause.";

/** Codes that occur briefly when topics are created, leaders move or groups rebalance. */
const TRANSIENT_ERRORS: ReadonlyMap<number, string> = new Map([
  [ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, TOPIC_ADVICE],
  [ErrorCode.UNKNOWN_TOPIC_ID, TOPIC_ADVICE],
  [ErrorCode.INCONSISTENT_TOPIC_ID, TOPIC_ADVICE],
  [ErrorCode.LEADER_NOT_AVAILABLE, LEADER_ADVICE],
  [ErrorCode.NOT_LEADER_OR_FOLLOWER, LEADER_ADVICE],
  [ErrorCode.FENCED_LEADER_EPOCH, LEADER_ADVICE],
  [ErrorCode.UNKNOWN_LEADER_EPOCH, LEADER_ADVICE],
  [ErrorCode.OFFSET_NOT_AVAILABLE, LEADER_ADVICE],
  [ErrorCode.COORDINATOR_NOT_AVAILABLE, COORDINATOR_ADVICE],
  [ErrorCode.COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_ADVICE],
  [ErrorCode.NOT_COORDINATOR, COORDINATOR_ADVICE],
  [ErrorCode.UNKNOWN_MEMBER_ID, MEMBER_ADVICE],
  [ErrorCode.ILLEGAL_GENERATION, MEMBER_ADVICE],
  [ErrorCode.FENCED_MEMBER_EPOCH, MEMBER_ADVICE],
  [ErrorCode.STALE_MEMBER_EPOCH, MEMBER_ADVICE],
  [ErrorCode.OFFSET_OUT_OF_RANGE, "Check the topic's retention and auto.offset.reset."],
  [ErrorCode.UNSTABLE_OFFSET_COMMIT, "Look for a hanging transaction with kafka-transactions.sh."],
  [ErrorCode.NOT_CONTROLLER, "Check the controller quorum with kafka-metadata-quorum.sh."],
  [ErrorCode.FETCH_SESSION_ID_NOT_FOUND, "Raise max.incremental.fetch.session.cache.slots."],
  [ErrorCode.UNRELEASED_INSTANCE_ID, INSTANCE_ADVICE],
  [ErrorCode.DUPLICATE_BROKER_REGISTRATION, "Check whether two brokers have the same node.id."],
  [ErrorCode.INELIGIBLE_REPLICA, DEFAULT_ADVICE],
  [ErrorCode.INVALID_UPDATE_VERSION, DEFAULT_ADVICE],
  [ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE, LEADER_ADVICE],
  [ErrorCode.INVALID_FETCH_SESSION_EPOCH, DEFAULT_ADVICE],
  [ErrorCode.SHARE_SESSION_NOT_FOUND, DEFAULT_ADVICE],
  [ErrorCode.INVALID_SHARE_SESSION_EPOCH, DEFAULT_ADVICE],
  // Producers retry their whole window of requests after one of them has failed.
  [ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, "Look for the error that failed an earlier batch."],
]);

const OTHER_ADVICE: ReadonlyMap<number, string> = new Map([
  [ErrorCode.NOT_ENOUGH_REPLICAS, REPLICA_ADVICE],
  [ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND, REPLICA_ADVICE],
  [ErrorCode.PRODUCER_FENCED, FENCING_ADVICE],
  [ErrorCode.INVALID_PRODUCER_EPOCH, FENCING_ADVICE],
  [ErrorCode.FENCED_INSTANCE_ID, INSTANCE_ADVICE],
  [ErrorCode.KAFKA_STORAGE_ERROR, "Check the broker's disks for an offline log directory."],
]);

/** The responses in which one client got one error code for one resource. */
interface Streak {
  readonly error: Pick<ResponseError, "code" | "name">;
  readonly client: string;
  readonly api: string;
  readonly resource: string | undefined;
  readonly message: string | undefined;
  evidence: Evidence;
  /** The ID of the latest response with the error. */
  lastId: number;
}

export class ErrorResponses implements Rule {
  readonly #streaks: Table<string, Streak>;
  /** For each client and API that had an error, the ID of the latest response without any. */
  readonly #successes: Table<string, { id: number }>;

  constructor({ budget }: Observations) {
    this.#streaks = new Table(budget, 10_000);
    this.#successes = new Table(budget, 10_000);
  }

  onResponse({ client }: Connection, response: Response): void {
    const { id, time, body, errors, event: { apiKey, apiName: api = "unknown" } } = response;
    if (body === undefined || HANDSHAKE_APIS.has(apiKey)) return;
    if (errors.length === 0) {
      const success = this.#successes.size > 0 && this.#successes.get(`${api} ${client}`);
      // Metadata without topics shows nothing about the topic that failed.
      const isEmpty = apiKey === ApiKey.Metadata && (body["topics"] as unknown[]).length === 0;
      if (success && !isEmpty) success.id = id;
    }
    for (const error of errors) {
      const { code, name, message } = error;
      if (ROUTINE_ERRORS.has(code) || AUTHORIZATION_ERRORS.has(code)) continue;
      if (isSizeError(apiKey, code)) continue;
      this.#successes.getOrAdd(`${api} ${client}`, () => ({ id: 0 }));
      const resource = describeResource(error);
      const streak = this.#streaks.getOrAdd(`${code} ${api} ${client} ${resource}`, () => ({
        error: { code, name },
        client,
        api,
        resource,
        message: message === null ? undefined : quote(message),
        evidence: new Evidence(),
        lastId: 0,
      }));
      if (streak.lastId === id) continue;
      const isNew = TRANSIENT_ERRORS.has(code) && this.#isResolved(streak) &&
        time - streak.evidence.end > MAX_PAUSE_SECONDS;
      if (isNew && !this.#isPersistent(streak)) streak.evidence = new Evidence();
      streak.evidence.add(response);
      streak.lastId = id;
    }
  }

  read(): Finding[] {
    const reported = [...this.#streaks.values()]
      .filter((streak) => this.#isPersistent(streak) || !TRANSIENT_ERRORS.has(streak.error.code));
    return [...groupBy(reported, ({ error }) => error.code).values()].map((streaks) => {
      const { code, name } = streaks[0]!.error;
      const list = (field: "client" | "api" | "resource") =>
        new Names(streaks.flatMap((streak) => streak[field] ?? []));
      const evidence = streaks.reduce((all, streak) => all.merge(streak.evidence), new Evidence());
      const { message } = streaks.find(({ message }) => message) ?? {};
      const isPersistent = streaks.some((streak) => this.#isPersistent(streak));
      const resources = list("resource");
      return {
        kind: "error-responses",
        severity: isPersistent ? "warning" : "info",
        title: joinSentences(
          `${list("client").after("client")} received ${name} ${formatTimes(evidence.count)}`,
        ),
        detail: joinSentences(
          `The error was in responses to ${list("api")}` +
            (resources.isEmpty ? "" : ` for ${resources}`) +
            (evidence.duration > 0 ? `, over ${formatDuration(evidence.duration)}.` : "."),
          message && `The broker's message was ${message}.`,
          isPersistent && streaks.every((streak) => this.#isResolved(streak)) &&
            "Later requests succeeded.",
        ),
        advice: TRANSIENT_ERRORS.get(code) ?? OTHER_ADVICE.get(code) ?? DEFAULT_ADVICE,
        ...evidence.read(),
      };
    });
  }

  #isResolved({ api, client, lastId }: Streak): boolean {
    return (this.#successes.get(`${api} ${client}`)?.id ?? 0) > lastId;
  }

  #isPersistent(streak: Streak): boolean {
    const { count, duration } = streak.evidence;
    if (count < MIN_REPEATS) return false;
    return !TRANSIENT_ERRORS.has(streak.error.code) ||
      duration >= (this.#isResolved(streak) ? MIN_RESOLVED_SECONDS : MIN_UNRESOLVED_SECONDS);
  }
}

function describeResource({ topic, group, resource }: ResponseError): string | undefined {
  if (topic !== undefined) return `topic ${quote(topic)}`;
  if (group !== undefined) return `group ${quote(group)}`;
  return resource === undefined ? undefined : quote(resource);
}
