// Reports the error codes that no other rule covers, by what they mean for the client.
//
// A fatal code is an error the first time. A retriable one is part of normal operation, so what
// matters is whether the same client keeps getting it for the same resource, and whether it ever
// succeeds afterwards.

import { formatCount } from "../../../capture/format.ts";
import { ApiKey, ErrorCode } from "../../../protocol/catalog/constants.ts";
import { ConfigResourceType } from "../../../protocol/enums.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import { suggestNames } from "../../../protocol/options/suggest.ts";
import type { ResponseError } from "../../../protocol/response/find_errors.ts";
import { type ErrorFamily, getErrorFamily } from "../../error_impact.ts";
import type { Struct } from "../../event_fields.ts";
import { formatName } from "../../text/strings.ts";
import { Evidence, mergeEvidence, Names, Table } from "../evidence.ts";
import type { Observations, Report, Rule } from "../rule.ts";
import type { Subject } from "../subject.ts";
import type { Connection, Response, Setting, Settings } from "../traffic.ts";
import { formatDuration, formatTimes, joinSentences } from "../wording.ts";
import { AUTHORIZATION_ERRORS } from "./authorization_failure.ts";
import { isSizeError } from "./message_too_large.ts";
import { isFencingError } from "./transactions.ts";

const MIN_REPEATS = 3;
/** A retriable error that stops during the capture is a warning if it lasted this long. */
const MIN_RESOLVED_SECONDS = 10;
/** A retriable error that does not stop is an error if it has lasted this long. */
const MIN_UNRESOLVED_SECONDS = 3;
/** A retriable error that returns this many seconds after a success is a new occurrence. */
const MAX_PAUSE_SECONDS = 2;
/** This many brief occurrences are a warning too, unless they are further apart than below. */
const MIN_OCCURRENCES = 5;
const MAX_RECURRENCE_SECONDS = 120;
const MAX_STREAKS_PER_CLIENT = 100;

/** The APIs of producers and consumers. A tool can try something else after an error; they cannot. */
const CLIENT_API =
  /^(?:Produce|InitProducerId|.*Txn.*|.*Heartbeat|JoinGroup|SyncGroup|OffsetCommit)$/;
const IGNORED_APIS: ReadonlySet<number | undefined> = new Set([
  ApiKey.SaslHandshake,
  ApiKey.SaslAuthenticate,
  ApiKey.GetTelemetrySubscriptions,
  ApiKey.PushTelemetry,
  ApiKey.LeaveGroup,
]);

/** The client's setting that a code objects to. */
const SETTINGS: ReadonlyMap<number, Setting> = new Map([
  [ErrorCode.INVALID_SESSION_TIMEOUT, "session.timeout.ms"],
  [ErrorCode.INCONSISTENT_GROUP_PROTOCOL, "partition.assignment.strategy"],
  [ErrorCode.UNSUPPORTED_ASSIGNOR, "group.remote.assignor"],
  [ErrorCode.FENCED_INSTANCE_ID, "group.instance.id"],
  [ErrorCode.UNRELEASED_INSTANCE_ID, "group.instance.id"],
  [ErrorCode.INVALID_TRANSACTION_TIMEOUT, "transaction.timeout.ms"],
]);
const LEADER_ERRORS = getErrorFamily(ErrorCode.NOT_LEADER_OR_FOLLOWER);
const TOPIC_ID_ERRORS = getErrorFamily(ErrorCode.UNKNOWN_TOPIC_ID);
const REPLICA_ERRORS = getErrorFamily(ErrorCode.NOT_ENOUGH_REPLICAS);
const MEMBER_ERRORS = getErrorFamily(ErrorCode.UNKNOWN_MEMBER_ID);

/** The responses in which one client got one error code for one resource. Names are escaped. */
interface Streak extends Pick<ResponseError, "code" | "name"> {
  readonly family: ErrorFamily;
  readonly client: string;
  readonly settings: Settings;
  readonly api: string;
  readonly topic: string | undefined;
  readonly partition: number | undefined;
  readonly group: string | undefined;
  readonly resource: string | undefined;
  readonly message: string | undefined;
  readonly isFatal: boolean;
  evidence: Evidence;
  occurrences: number;
  /** The ID of the latest response with the error, and whether a later one was without it. */
  lastId: number;
  isResolved: boolean;
}

export class ErrorResponses implements Rule {
  readonly #observations: Observations;
  /** By API and client, and then by code and resource. */
  readonly #streaks: Table<string, Table<string, Streak>>;

  constructor(observations: Observations) {
    this.#observations = observations;
    this.#streaks = new Table(observations.budget);
  }

  onResponse(connection: Connection, response: Response): void {
    const { id, body, errors, event: { apiKey, apiName } } = response;
    if (body === undefined || IGNORED_APIS.has(apiKey)) return;
    if (errors.length === 0 && this.#streaks.size === 0) return;
    const key = `${apiName} ${connection.client}`;
    for (const error of errors) {
      const { code } = error;
      if (getErrorFamily(code).impact === "routine" || AUTHORIZATION_ERRORS.has(code)) continue;
      // This is how versions are negotiated (KIP-511).
      if (apiKey === ApiKey.ApiVersions && code === ErrorCode.UNSUPPORTED_VERSION) continue;
      // This is how a client finds out that the broker has no dynamic configs for clients.
      if (apiKey === ApiKey.ListConfigResources && code === ErrorCode.UNSUPPORTED_VERSION) continue;
      // This is how a tool finds out that there is no authorizer.
      if (apiKey === ApiKey.DescribeAcls && code === ErrorCode.SECURITY_DISABLED) continue;
      if (isSizeError(apiKey, code) || isFencingError(response, code)) continue;
      const create = () =>
        new Table<string, Streak>(this.#observations.budget, MAX_STREAKS_PER_CLIENT);
      addError(this.#streaks.getOrAdd(key, create), connection, response, error);
    }
    for (const streak of this.#streaks.get(key)?.values() ?? []) {
      streak.isResolved ||= streak.lastId !== id && hasSucceeded(streak, response);
    }
  }

  read(now: number): Report[] {
    const assessed = [...this.#streaks.values()].flatMap((streaks) => [...streaks.values()])
      .flatMap((streak) => {
        const severity = this.#assess(streak, now);
        return severity ? { ...streak, severity } : [];
      });
    return [...groupBy(assessed, ({ family }) => family).values()].map((all) => {
      const severity = (["error", "warning", "info"] as const)
        .find((severity) => all.some((streak) => streak.severity === severity))!;
      const streaks = all.filter((streak) => streak.severity !== "info" || severity === "info");
      return this.#describe(streaks, severity);
    });
  }

  #assess(streak: Streak, now: number): Report["severity"] | undefined {
    const { code, family, api, topic, isFatal, isResolved, occurrences } = streak;
    const { count, duration, start } = streak.evidence;
    // Another rule reports it if the consumer jumps. Otherwise it has fetched from a follower too early.
    if (code === ErrorCode.OFFSET_OUT_OF_RANGE && isResolved) return isFatal ? "info" : undefined;
    if (isFatal) return isResolved && !CLIENT_API.test(api) ? "warning" : "error";
    const isRepeated = count >= MIN_REPEATS;
    const isMissing = api === "Metadata" && code === ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    if (isResolved || isMissing && this.#observations.cluster.getPartitions(topic!)) {
      const isLong = isRepeated && duration >= MIN_RESOLVED_SECONDS;
      return isLong || occurrences >= MIN_OCCURRENCES ? "warning" : undefined;
    }
    if (isRepeated && duration >= MIN_UNRESOLVED_SECONDS) return "error";
    // Clients also give up. After a leader error, they may have gone to a broker that is not captured.
    if (now - start < MIN_UNRESOLVED_SECONDS && !isRepeated) return undefined;
    if (api === "Produce" ? family !== LEADER_ERRORS : code === ErrorCode.REQUEST_TIMED_OUT) {
      return "error";
    }
    return !isMissing
      ? undefined
      : count > 1 && now - start >= MIN_UNRESOLVED_SECONDS
      ? "error"
      : "info";
  }

  #describe(streaks: readonly Streak[], severity: Report["severity"]): Report {
    const list = (read: (streak: Streak) => string | undefined) =>
      new Names(streaks.flatMap((streak) => read(streak) ?? []));
    const { family, isFatal } = streaks[0]!;
    const evidence = mergeEvidence(streaks);
    const clients = list(({ client }) => client);
    const resources = list(describeResource);
    const { message } = streaks.find(({ message }) => message) ?? {};
    const subjects = (type: "topic" | "log" | "group" | "stall", field: "topic" | "group") =>
      streaks.flatMap((streak): Subject[] => streak[field] ? [`${type} ${streak[field]}`] : []);
    const isOutOfRange = streaks[0]!.code === ErrorCode.OFFSET_OUT_OF_RANGE;
    return {
      kind: "error-responses",
      severity,
      title: joinSentences(
        `${clients.after("client")} received ${list(({ name }) => name)} ` +
          `${formatTimes(evidence.count)}${resources.isEmpty ? "" : ` for ${resources}`}`,
      ),
      detail: joinSentences(
        `The error was in responses to ${list(({ api }) => api)}` +
          (evidence.duration > 0 ? `, over ${formatDuration(evidence.duration)}.` : "."),
        message && `The broker's message was ${message}.`,
        !isFatal &&
          (streaks.every(({ isResolved }) => isResolved)
            ? "Later requests succeeded."
            : "No later request succeeded."),
        this.#describePartition(streaks[0]!),
        this.#describeSetting(streaks[0]!),
        this.#describeCluster(streaks[0]!),
      ),
      advice: family.advice,
      ...evidence.read(),
      explains: severity === "info" || family === MEMBER_ERRORS ? [] : [
        ...clients.toSubjects("client"),
        ...subjects("group", "group"),
      ],
      symptomOf: isOutOfRange ? subjects("log", "topic") : isFatal ? [] : [
        "brokers",
        ...subjects("topic", "topic"),
        ...family === TOPIC_ID_ERRORS ? ["deletion" as const] : [],
        ...family === MEMBER_ERRORS
          ? [...subjects("group", "group"), ...subjects("stall", "group")]
          : [],
      ],
    };
  }

  #describePartition({ family, topic, partition: index, isFatal }: Streak): string | undefined {
    const { cluster } = this.#observations;
    const partitions = topic === undefined || isFatal ? undefined : cluster.getPartitions(topic);
    if (partitions === undefined || index === undefined || family === MEMBER_ERRORS) {
      return undefined;
    }
    const partition = partitions.get(index);
    if (partition === undefined) return `The topic has no partition ${index}.`;
    return joinSentences(
      cluster.describePartition(partition),
      family === REPLICA_ERRORS && partition.isr.length === partition.replicas.length &&
        "Unless that has changed, min.insync.replicas exceeds the replication factor.",
    );
  }

  #describeCluster({ code, topic }: Streak): string | false {
    const { cluster } = this.#observations;
    const brokers = cluster.listOnline().length;
    if (code === ErrorCode.COORDINATOR_NOT_AVAILABLE) {
      return brokers > 0 && `The cluster has ${formatCount(brokers, "broker")} online.`;
    }
    if (code !== ErrorCode.UNKNOWN_TOPIC_OR_PARTITION || topic === undefined) return false;
    const known = new Set(cluster.listPartitions().map(({ topic }) => topic));
    const [similar] = known.has(topic) ? [] : suggestNames(topic, known);
    return similar !== undefined && `A topic with a similar name exists: ${similar}.`;
  }

  /** Names the client's setting, and the members whose setting conflicts with it. */
  #describeSetting({ code, client, settings, group }: Streak): string | undefined {
    const name = SETTINGS.get(code);
    const value = name && settings[name];
    if (!name || !value) return undefined;
    const members = this.#observations.groups.activities
      .filter((member) => member.group === group && member.settings[name]);
    if (name === "group.instance.id") {
      const users = members.filter((member) => member.settings[name] === value);
      return `${new Names(users.map((member) => member.client)).after("client")} on ` +
        `${new Names(users.map(({ host }) => host))} joined with the same ${name}, ${value}.`;
    }
    const other = members.find((member) => member.settings[name] !== value);
    return `Client ${client} has ${name}=${value}` +
      (other ? `, and ${other.client} has ${other.settings[name]}.` : ".");
  }
}

function addError(
  streaks: Table<string, Streak>,
  { client, settings, isFollower }: Connection,
  response: Response,
  error: ResponseError,
): void {
  const { code, name, partition } = error;
  const [topic, group, resource] = [error.topic, error.group, error.resource]
    .map((text) => text === undefined ? undefined : formatName(text));
  const family = getErrorFamily(code);
  const streak = streaks.getOrAdd(`${code} ${topic} ${group} ${resource}`, () => {
    const message = findMessage(response, error);
    return {
      code,
      name,
      family,
      client,
      settings,
      topic,
      partition,
      group,
      resource,
      api: response.event.apiName ?? "unknown",
      message: message === null ? undefined : formatName(message),
      // A follower repairs its own log, for example after OFFSET_OUT_OF_RANGE.
      isFatal: family.impact === "fatal" && !isFollower,
      evidence: new Evidence(),
      occurrences: 1,
      lastId: 0,
      isResolved: false,
    };
  });
  if (streak.lastId === response.id) return;
  const { isResolved, isFatal, evidence: { end, duration, count } } = streak;
  const pause = response.time - end;
  // A client that is sent to another leader may succeed there, on a broker that is not captured.
  const hasEnded = isResolved
    ? pause > MAX_PAUSE_SECONDS
    : family === LEADER_ERRORS && pause > MIN_RESOLVED_SECONDS;
  if (
    hasEnded && !isFatal && count > 0 && streak.occurrences < MIN_OCCURRENCES &&
    duration < MIN_RESOLVED_SECONDS
  ) {
    streak.occurrences = pause > MAX_RECURRENCE_SECONDS ? 1 : streak.occurrences + 1;
    if (streak.occurrences < MIN_OCCURRENCES) streak.evidence = new Evidence();
  }
  streak.evidence.add(response);
  streak.lastId = response.id;
  streak.isResolved = false;
}

/** Returns the broker's message, or why it rejected one record of a batch (KIP-467). */
function findMessage({ body, event }: Response, { path, message }: ResponseError): string | null {
  const result = path.slice(0, -1).reduce((value, key) => value[key] as Struct, body!);
  // The message may repeat the rejected value, and a broker's settings include passwords.
  const isSetting = /AlterConfigs$/.test(event.apiName ?? "");
  if (isSetting && result["resourceType"] !== ConfigResourceType.TOPIC) return null;
  const [first] = (result["recordErrors"] ?? []) as { batchIndexErrorMessage: string | null }[];
  return first?.batchIndexErrorMessage ?? message;
}

/** Returns whether a response covers the resource of a streak, and has no error for it. */
function hasSucceeded({ topic, partition }: Streak, response: Response): boolean {
  const { event, body, errors, request } = response;
  const isFailed = errors.some((error) =>
    topic === undefined || error.topic === undefined || formatName(error.topic) === topic
  );
  if (isFailed || topic === undefined) return !isFailed;
  if (event.apiKey === ApiKey.Produce && request) {
    return request.batches.some((batch) => batch.topic === topic && batch.partition === partition);
  }
  if (event.apiKey !== ApiKey.Metadata) return true;
  return (body!["topics"] as Struct[]).some(({ name }) => formatName(`${name}`) === topic);
}

function describeResource({ topic, group, resource, family }: Streak): string | undefined {
  if (group !== undefined && (topic === undefined || family === MEMBER_ERRORS)) {
    return `group ${group}`;
  }
  return topic === undefined ? resource : `topic ${topic}`;
}
