// Lets callers name topics although newer versions of some APIs identify them by ID (KIP-516).
//
// In these APIs, each version has either the topic's name or its ID. Kafka's schemas mark both
// fields as ignorable, so the encoder does not complain if a request has the wrong one. Given only
// a name, a version that uses IDs would silently send the zero UUID. These functions make sure that
// a request has the field that its version needs. They run before the encoder, and leave malformed
// messages for it to reject.

import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { DeleteTopicsRequestInit } from "../../protocol/messages/delete-topics.ts";
import type { Path } from "../../protocol/wire/errors.ts";
import { type Api, EncodeError, type TopicList, ZERO_UUID } from "../../protocol/wire/mod.ts";
import type { VersionTable } from "./effects.ts";

type TopicApi = Omit<Api<never, unknown>, "encodeRequest" | "decodeResponse">;
export type Struct = Record<string, unknown>;

/** The last version of DeleteTopics that has `topicNames`. Later ones silently drop that field. */
const LAST_VERSION_WITH_TOPIC_NAMES = 5;

/** One entry of a list of topics. */
interface Topic {
  readonly struct: Struct;
  readonly nameField: string;
  /** The entry's location in the message. */
  readonly path: Path;
  readonly name: string | undefined;
  readonly id: string | undefined;
}

/** The topics of a message. */
interface Topics {
  readonly topics: Topic[];
  /** The first topic that has no ID, and the first that has no name. */
  withoutId: Topic | undefined;
  withoutName: Topic | undefined;
  /** Whether a list of topics is `null`, which requests all topics. */
  selectsAll: boolean;
}

/**
 * Returns the version in which to send a request, which is normally `highest`. But if that version
 * identifies topics by ID, and the request lacks an ID or asks for all topics, it returns the last
 * version that uses names.
 *
 * @throws {EncodeError} If no version from `lowest` to `highest` can identify all of its topics.
 */
export function selectVersion(
  api: TopicApi,
  message: unknown,
  lowest: number,
  highest: number,
): number {
  if (api.key === ApiKey.DeleteTopics && Object(message).topicNames?.length > 0) {
    if (lowest <= LAST_VERSION_WITH_TOPIC_NAMES) {
      return Math.min(highest, LAST_VERSION_WITH_TOPIC_NAMES);
    }
    const problem = `version ${highest} does not have this field. Use topics instead.`;
    throw new EncodeError("DeleteTopicsRequest", ["topicNames"], problem);
  }
  if (!api.topicIds || hasNamesAndIds(message, api.topicIds.request)) return highest;
  const { from, request } = api.topicIds;
  const { withoutId, withoutName, selectsAll } = findTopics(message, request);
  // Use a version with names if the ID of a topic is missing. Do the same if the request asks for
  // all topics, because a response with IDs could list topics whose names the client does not know.
  if ((withoutId || selectsAll) && !withoutName && lowest < from) {
    return Math.min(highest, from - 1);
  }
  const invalid = highest < from ? withoutName : withoutId;
  if (!invalid) return highest;
  const { name, nameField, path } = invalid;
  let problem = `set ${nameField} to the name of the topic`;
  if (highest < from) problem = `version ${highest} identifies topics by name, so ${problem}`;
  else if (name !== undefined) {
    problem = `version ${highest} identifies topics by ID, and the ID of ${JSON.stringify(name)} ` +
      `is unknown. Check that the topic exists, set topicId, or use a version below ${from}.`;
  }
  throw new EncodeError(`${api.name}Request`, path, problem);
}

/**
 * Rewrites a DeleteTopics request for versions up to 5, which have a `topicNames` field instead of
 * `topics`. It returns the message unchanged if a topic is given by ID, or for any other API.
 */
export function moveTopicNames<Req>(api: TopicApi, message: Req, version: number): Req {
  if (api.key !== ApiKey.DeleteTopics || version > LAST_VERSION_WITH_TOPIC_NAMES) return message;
  const { topics } = findTopics(message, [{ path: ["topics"], nameField: "name" }]);
  const { topics: entries, topicNames, ...rest } = (message ?? {}) as DeleteTopicsRequestInit;
  const names = topics.flatMap(({ name, id }) => id === undefined ? name ?? [] : []);
  const isMovable = names.length === entries?.length && !topicNames?.length;
  return isMovable ? { ...rest, topicNames: names } as Req : message;
}

/**
 * Returns whether a request has a topic without an ID, which some versions of its API would need.
 */
export function lacksTopicId(api: TopicApi, message: unknown): boolean {
  if (!api.topicIds || hasNamesAndIds(message, api.topicIds.request)) return false;
  return findTopics(message, api.topicIds.request).withoutId !== undefined;
}

/**
 * Returns the names of the topics whose IDs must be looked up before a request can be sent. There
 * are none if the request can be sent in a version that uses names.
 */
export function listRequiredLookups(
  api: TopicApi,
  message: unknown,
  versions: VersionTable,
): string[] {
  const range = versions[api.key];
  if (!api.topicIds || !range) return [];
  const { from, request } = api.topicIds;
  if (Math.min(api.maxVersion, range.max) < from) return [];
  const { topics, withoutName } = findTopics(message, request);
  if (Math.max(api.minVersion, range.min) < from && !withoutName) return [];
  return [...new Set(topics.flatMap(({ name, id }) => id === undefined ? name ?? [] : []))];
}

/**
 * Fills in the missing topic IDs of a request, as far as `findId` knows them. It returns a copy, or
 * the request itself if there is nothing to add.
 */
export function addTopicIds(
  api: TopicApi,
  message: unknown,
  findId: (name: string) => string | undefined,
): unknown {
  if (!api.topicIds) return message;
  // The message belongs to the caller, so copy each object and array on the path to a topic before
  // changing it. `copy` returns the same copy each time, and does not copy a copy.
  const copies = new Map<unknown, Struct>();
  const copy = (value: Struct): Struct => {
    if (!copies.has(value)) {
      const created = (Array.isArray(value) ? [...value] : { ...value }) as Struct;
      copies.set(value, created).set(created, created);
    }
    return copies.get(value)!;
  };
  for (const { name, id, path } of findTopics(message, api.topicIds.request).topics) {
    const topicId = id === undefined && name !== undefined ? findId(name) : undefined;
    if (topicId === undefined || topicId === ZERO_UUID) continue;
    let parent = copy(message as Struct);
    for (const key of path) parent = parent[key] = copy(parent[key] as Struct);
    parent["topicId"] = topicId;
  }
  return copies.get(message) ?? message;
}

/**
 * Fills in the topic names of a decoded response that has only IDs. It takes each name from the
 * request if that has it, and otherwise from `findName`.
 */
export function addTopicNames(
  api: TopicApi,
  request: unknown,
  response: unknown,
  findName: (id: string) => string | undefined,
): void {
  if (!api.topicIds) return;
  const names = new Map<unknown, unknown>();
  for (const { path, nameField } of api.topicIds.request) {
    visitStructs(request, path, (topic) => names.set(topic["topicId"], topic[nameField]));
  }
  for (const { path, nameField } of api.topicIds.response) {
    visitStructs(response, path, (topic) => {
      const id = findTopicId(topic);
      if (id !== undefined) topic[nameField] ||= names.get(id) || findName(id) || "";
    });
  }
}

/**
 * Returns whether every topic has both a name and an ID, as in the producer's requests. This is a
 * shortcut that allocates far less than `findTopics`. It does not look into nested lists.
 */
function hasNamesAndIds(message: unknown, lists: readonly TopicList[]): boolean {
  return lists.every(({ path, nameField }) => {
    const topics = path.length === 1 && Object(message)[path[0]!];
    return Array.isArray(topics) && topics.every((it) => it?.[nameField] && findTopicId(it));
  });
}

function findTopicId({ topicId }: Struct): string | undefined {
  return topicId === ZERO_UUID ? undefined : topicId as string | undefined;
}

function findTopics(message: unknown, lists: readonly TopicList[]): Topics {
  const found: Topics = {
    topics: [],
    withoutId: undefined,
    withoutName: undefined,
    selectsAll: false,
  };
  for (const { path: keys, nameField } of lists) {
    const hasNull = visitStructs(message, keys, (struct, path) => {
      const name = struct[nameField] as string || undefined;
      const id = findTopicId(struct);
      const topic = { struct, nameField, path, name, id };
      found.topics.push(topic);
      if (id === undefined) found.withoutId ??= topic;
      if (name === undefined) found.withoutName ??= topic;
    });
    found.selectsAll ||= hasNull;
  }
  return found;
}

/**
 * Calls `visit` for each struct in a message's nested lists. For example, the keys `["topics",
 * "partitions"]` visit every partition of every topic. Returns whether one of the lists is `null`.
 */
export function visitStructs(
  value: unknown,
  keys: readonly string[],
  visit: (struct: Struct, path: Path) => void,
  path: Path = [],
): boolean {
  if (typeof value !== "object" || value === null) return false;
  // A path such as ["topics", 0, "partitions", 3] has two entries for each level of nesting.
  const key = keys[path.length / 2];
  if (key === undefined) visit(value as Struct, path);
  const list = key && (value as Struct)[key];
  let hasNull = list === null;
  for (let i = 0; Array.isArray(list) && i < list.length; i++) {
    if (visitStructs(list[i], keys, visit, [...path, key!, i])) hasNull = true;
  }
  return hasNull;
}
