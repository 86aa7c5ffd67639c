// Finds errors, topics, partitions and groups in a decoded message of any API, by field name.

import type { BatchLocation } from "../capture/defects.ts";
import type {
  CaptureEvent,
  Direction,
  MessageEvent,
  RecordSet,
  UndecodableEvent,
} from "../capture/event.ts";
import { expandConsumerProtocol } from "../capture/kafka/consumer_protocol.ts";
import {
  getTopicId,
  getTopicName,
  isStruct,
  limitName,
  listGroups,
  MAX_DEPTH,
  visitTopics,
} from "../capture/kafka/resources.ts";
import { ApiKey } from "../protocol/catalog/constants.ts";
import type { FetchRequest } from "../protocol/messages/fetch.ts";
import type { CoordinatorRecord } from "../protocol/records/coordinator_record.ts";
import {
  findErrors as findResponseErrors,
  isErrorCodeField,
  type ResponseError,
} from "../protocol/response/find_errors.ts";

/** A request or response, whether or not it could be decoded. */
export type FrameEvent = MessageEvent | UndecodableEvent;

/** A decoded message, or a struct nested in one. */
export type Struct = Readonly<Record<string, unknown>>;

export { isErrorCodeField, isStruct, MAX_DEPTH };

/** The APIs that have a `records` field. */
const RECORD_APIS: Readonly<Record<Direction, readonly number[]>> = {
  request: [ApiKey.Produce],
  response: [ApiKey.Fetch, ApiKey.FetchSnapshot, ApiKey.ShareFetch],
};

/** A broker holds these requests on purpose, until data arrives or the other members join. */
const LONG_POLLS: ReadonlySet<number | undefined> = new Set([
  ApiKey.Fetch,
  ApiKey.ShareFetch,
  ApiKey.JoinGroup,
  ApiKey.SyncGroup,
]);

const PARTITION_LIST_FIELD = /^partition(?:s|Ids|Indexes)$/;

/** Returns the message of a frame. For a malformed frame, this is the part that was decoded. */
export function getFrameBody(event: FrameEvent): Struct | undefined {
  return (event.kind === "message" ? event.message : event.partial) as Struct | undefined;
}

/** Returns whether a frame's fields can be trusted. An inferred or malformed one may hold anything. */
export function isReliable(event: FrameEvent): boolean {
  return event.kind === "message" && event.message !== undefined && !event.masked &&
    !event.flags.includes("inferred") && !event.flags.includes("trailing-bytes");
}

/** Returns whether the latency of a frame mostly measures a wait that the client requested. */
export function isLongPoll({ apiKey }: { readonly apiKey?: number | undefined }): boolean {
  return LONG_POLLS.has(apiKey);
}

/** Returns `false` for Produce with `acks=0`, and for Produce whose body was not decoded. */
export function expectsResponse(request: FrameEvent): boolean {
  return request.apiKey !== ApiKey.Produce || (getFrameBody(request)?.["acks"] ?? 0) !== 0;
}

/** Returns the version of the request. An ApiVersions response can be encoded in another version. */
export function getRequestVersion(frame: FrameEvent): number | undefined {
  return frame.requestedVersion ?? frame.version ?? frame.header.apiVersion;
}

/** Returns whether a Fetch request comes from a broker that replicates, and not from a consumer. */
export function isFollowerFetch(request: object): boolean {
  const { replicaId = -1, replicaState } = request as Partial<FetchRequest>;
  return Math.max(replicaId, replicaState?.replicaId ?? -1) >= 0;
}

/** Returns the message of a frame with its subscriptions and assignments decoded. */
export function getExpandedBody(event: FrameEvent): Struct | undefined {
  const body = getFrameBody(event);
  return body && expandConsumerProtocol(event.apiName, body, event.request?.protocolType);
}

/** Returns a coordinator record with its subscriptions and assignments decoded. */
export function expandCoordinatorRecord(record: CoordinatorRecord): CoordinatorRecord {
  const { name, value } = record;
  const expanded: object | null = value && expandConsumerProtocol(name, value as object as Struct);
  return { ...record, value: expanded } as CoordinatorRecord;
}

/**
 * Returns whether a frame lists finalized features without a valid epoch. Their levels are then
 * meaningless (KIP-584).
 */
export function hasUnknownFeatureLevels(event: FrameEvent): boolean {
  if (event.apiKey !== ApiKey.ApiVersions) return false;
  const { finalizedFeatures: features, finalizedFeaturesEpoch: epoch } = getFrameBody(event) ?? {};
  return Array.isArray(features) && features.length > 0 && Number(epoch) < 0;
}

/** A number of records. */
export interface RecordCount {
  readonly records: number;
  /** Set if there may be more records, which could not be counted. */
  readonly isLowerBound?: true;
}

/**
 * Counts the records in the whole batches of some `records` fields. The header of a compressed
 * legacy message has no count, so its records are known only if it was opened.
 */
export function countRecords(sets: readonly RecordSet[]): RecordCount {
  let records = 0;
  let isLowerBound = false;
  for (const { batches, unreadBytes } of sets) {
    isLowerBound ||= unreadBytes !== undefined;
    for (const batch of batches) {
      const count = batch.count ?? batch.records?.length;
      if (count === undefined) isLowerBound = true;
      else records += count;
    }
  }
  return isLowerBound ? { records, isLowerBound } : { records };
}

/** Counts the records in a frame, including control records. */
export function countFrameRecords(event: FrameEvent): RecordCount {
  const count = countRecords(event.kind === "message" ? event.records ?? [] : []);
  return hasUnreadRecordFields(event) ? { ...count, isLowerBound: true } : count;
}

/** Returns whether a frame may have `records` fields that its event does not list. */
export function hasUnreadRecordFields(event: FrameEvent): boolean {
  if (event.kind === "message" && event.message) return false;
  const { apiKey, direction } = event;
  return apiKey === undefined || RECORD_APIS[direction].includes(apiKey);
}

/** Returns the client software that an ApiVersions request reports (KIP-511), if any. */
export function getClientSoftware(
  event: FrameEvent,
): { name: string; version: string } | undefined {
  if (event.apiKey !== ApiKey.ApiVersions || event.masked) return undefined;
  const { clientSoftwareName: name, clientSoftwareVersion: version } = getFrameBody(event) ?? {};
  const isPresent = typeof name === "string" && typeof version === "string" && name !== "";
  return isPresent ? { name, version } : undefined;
}

/**
 * Returns the decoded contents of a frame or record. A coordinator record has a key and a value.
 */
export function getBodies(event: CaptureEvent): readonly object[] {
  if (event.kind === "message" || event.kind === "undecodable") {
    const body = getExpandedBody(event);
    return body ? [body] : [];
  }
  if (event.kind !== "record") return [];
  const { metadata, control, coordinator } = event;
  if (metadata && "data" in metadata) return [metadata.data];
  if (control) return [control.data];
  if (!coordinator) return [];
  const { key, value } = expandCoordinatorRecord(coordinator);
  return value ? [key, value] : [key];
}

/** Returns the contents of an event, unless all their strings are masked. */
function getReadableBodies(event: CaptureEvent): readonly object[] {
  return "masked" in event ? [] : getBodies(event);
}

/** Returns the coordinator records in a Produce or Fetch message, as events of their own. */
export function listRecordEvents(event: CaptureEvent): CaptureEvent[] {
  if (event.kind !== "message") return [];
  return (event.records ?? []).flatMap(({ batches }) => batches)
    .flatMap(({ records = [] }) => records.filter(({ coordinator }) => coordinator))
    .map((record) => ({ ...record, kind: "record", id: event.id, batch: event.id }));
}

/** Returns the values of the error code fields in any event, including 0. */
export function findErrorCodes(event: CaptureEvent): Set<number> {
  const codes = new Set<number>();
  visitFields(event, (name, value) => {
    if (typeof value === "number" && isErrorCodeField(name)) codes.add(value);
  });
  return codes;
}

/**
 * Returns each non-zero error code in a frame, with its message and what it applies to. Unlike the
 * `findErrors` for a response, it uses the rest of the capture: `topic` is the topic's name if any
 * message revealed it and otherwise its ID, and `group` and `resource` may come from the request.
 */
export function findErrors(event: CaptureEvent): ResponseError[] {
  if (event.kind !== "message" && event.kind !== "undecodable") return [];
  const errors = findResponseErrors(getFrameBody(event) ?? {});
  if (errors.length === 0) return errors;
  const groups = new Set(event.request?.groups);
  const topics = new Set(event.request?.topics);
  const [onlyGroup] = groups.size === 1 ? groups : [];
  return errors.map((error) => {
    const { topic: ownTopic, group: ownGroup, resource: ownResource, ...rest } = error;
    let topic: string | undefined = ownTopic ?? resolveTopicId(event, error.topicId);
    let group: string | undefined = ownGroup ?? onlyGroup;
    let resource = ownResource;
    // Only the request shows whether a coordinator key or a config resource is a group or a topic.
    if (groups.has(resource!)) [group, resource] = [resource, undefined];
    else if (topics.has(resource!)) [topic, group, resource] = [resource, ownGroup, undefined];
    else resource ??= event.request?.transactionalId;
    return {
      ...rest,
      ...topic !== undefined && { topic: limitName(topic) },
      ...group !== undefined && { group: limitName(group) },
      ...resource !== undefined && { resource: limitName(resource) },
    };
  });
}

/** Returns the topic that a struct describes: its name if that is known, and otherwise its ID. */
export function getTopic(event: CaptureEvent, struct: Struct, parent: string): string | undefined {
  return getTopicName(struct, parent) ?? resolveTopicId(event, getTopicId(struct));
}

/** Returns the name of a record set's topic if that is known, and otherwise its ID. */
export function getTopicNameOrId(
  set: Pick<BatchLocation, "topic" | "topicId">,
): string | undefined {
  return set.topic ?? set.topicId;
}

function resolveTopicId(event: CaptureEvent, id: string | undefined): string | undefined {
  return id !== undefined && event.kind === "message" ? event.topicNames?.[id] ?? id : id;
}

/** Returns the index of the partition that a struct describes. `parent` is the struct's field. */
export function getPartition(struct: Struct, parent: string): number | undefined {
  const index = struct["partitionIndex"] ?? struct["partition"] ?? struct["partitionId"] ??
    (parent.startsWith("partition") ? struct["index"] : undefined);
  return typeof index === "number" ? index : undefined;
}

/** Returns for how many milliseconds a quota throttled the client (KIP-219), or 0. */
export function getThrottleTimeMs(event: CaptureEvent): number {
  if (event.kind !== "message" && event.kind !== "undecodable") return 0;
  const throttleTimeMs = getFrameBody(event)?.["throttleTimeMs"];
  return typeof throttleTimeMs === "number" && throttleTimeMs > 0 ? throttleTimeMs : 0;
}

/** Returns the group IDs in an event. A response that names none has those of its request. */
export function findGroups(event: CaptureEvent): Set<string> {
  const groups = new Set(getReadableBodies(event).flatMap((body) => listGroups(body as Struct)));
  return groups.size === 0 && "request" in event ? new Set(event.request?.groups) : groups;
}

/**
 * Returns the topics in an event, each by its name if the capture revealed it, and otherwise by its
 * ID. A response that names none has those of its request.
 */
export function findTopics(event: CaptureEvent): Set<string> {
  const topics = new Set<string>();
  for (const body of getReadableBodies(event)) {
    visitTopics(body as Struct, (name, id) => topics.add(name ?? resolveTopicId(event, id)!));
  }
  return topics.size === 0 && "request" in event ? new Set(event.request?.topics) : topics;
}

/** Returns the topic IDs in an event. */
export function findTopicIds(event: CaptureEvent): Set<string> {
  const ids = new Set<string>();
  for (const body of getBodies(event)) {
    visitTopics(body as Struct, (_, id) => {
      if (id) ids.add(id);
    });
  }
  return ids;
}

/** Returns the partition indexes in an event. */
export function findPartitions(event: CaptureEvent): Set<number> {
  const partitions = new Set<number>();
  visitFields(event, (name, value, struct, parent) => {
    if (typeof value === "number") {
      if (value === getPartition(struct, parent)) partitions.add(value);
    } else if (Array.isArray(value) && PARTITION_LIST_FIELD.test(name)) {
      for (const partition of value) if (typeof partition === "number") partitions.add(partition);
    }
  });
  if (event.kind !== "message") return partitions;
  for (const { partition } of event.records ?? []) {
    if (partition !== undefined) partitions.add(partition);
  }
  return partitions;
}

/**
 * Receives a field, the struct that contains it, and the name of the field that holds the struct.
 */
type FieldVisitor = (name: string, value: unknown, struct: Struct, parent: string) => void;

function visitFields(event: CaptureEvent, visit: FieldVisitor): void {
  for (const body of getBodies(event)) visitStruct(body, "", visit, 0);
}

function visitStruct(struct: unknown, parent: string, visit: FieldVisitor, depth: number): void {
  if (!isStruct(struct) || depth > MAX_DEPTH) return;
  for (const name of Object.keys(struct)) {
    const value = struct[name];
    visit(name, value, struct, parent);
    if (!Array.isArray(value)) visitStruct(value, name, visit, depth + 1);
    else for (const element of value) visitStruct(element, name, visit, depth + 1);
  }
}
