// Finds the topics and groups that a message of any API refers to, by field name.

import { AclResourceType, ConfigResourceType, CoordinatorType } from "../../protocol/enums.ts";
import { ZERO_UUID } from "../../protocol/wire/mod.ts";
import type { Struct } from "./fields.ts";

/** Bounds recursion. Kafka's messages nest at most five structs deep. */
export const MAX_DEPTH = 16;

/** More than the longest topic name that Kafka allows. */
export const MAX_NAME_LENGTH = 255;

const TOPIC_LIST_FIELD = /(?:^t|T)opic(?:Names|s)$/;
const GROUP_LIST_FIELDS = ["groups", "groupIds", "groupsNames"];

/** Returns whether a value is an object other than an array or bytes. */
export function isStruct(value: unknown): value is Struct {
  return typeof value === "object" && value !== null && !Array.isArray(value) &&
    !ArrayBuffer.isView(value);
}

/** Returns a value if it is a non-empty string. A field that a version lacks is empty or null. */
export function toName(value: unknown): string | undefined {
  return typeof value === "string" && value !== "" ? value : undefined;
}

/**
 * Truncates a very long name. A message has a name once, but output repeats it for each partition,
 * error or generation, so a small message could otherwise produce gigabytes.
 */
export function limitName(name: string): string {
  return name.length > MAX_NAME_LENGTH ? `${name.slice(0, MAX_NAME_LENGTH)}…` : name;
}

/**
 * Returns the name of the topic that a struct describes, if it has one.
 *
 * @param parent The name of the field that holds the struct.
 */
export function getTopicName(struct: Struct, parent: string): string | undefined {
  const name = toName(struct["name"]);
  if (name === undefined) {
    // Topics have the same resource type in the config APIs and the ACL APIs.
    if (struct["resourceType"] === ConfigResourceType.TOPIC) return toName(struct["resourceName"]);
    return toName(struct["topic"] ?? struct["topicName"] ?? struct["sinkTopic"]);
  }
  // Many structs have a `name`. The surrounding fields show whether it is a topic name.
  const isTopic = "topicId" in struct || "partitions" in struct ||
    /topic(?!Configs)/i.test(parent) ||
    (parent === "results" && "errorMessage" in struct); // CreatePartitions
  return isTopic ? name : toName(struct["sinkTopic"]);
}

/** Returns the ID of the topic that a struct describes, if it has one. */
export function getTopicId({ topicId }: Struct): string | undefined {
  return topicId === ZERO_UUID ? undefined : toName(topicId);
}

/** Returns the ID of the group that a struct describes, if it has one. */
function getGroup(struct: Struct): string | undefined {
  const { resourceType } = struct;
  if (resourceType === AclResourceType.GROUP || resourceType === ConfigResourceType.GROUP) {
    return toName(struct["resourceName"]);
  }
  if (struct["keyType"] === CoordinatorType.GROUP) return toName(struct["key"]);
  return toName(struct["groupId"] ?? struct["group"]);
}

/** Calls `visit` for each mention of a topic, with its name, its ID or both. */
export function visitTopics(
  struct: Struct,
  visit: (name: string | undefined, id: string | undefined) => void,
  parent = "",
  depth = 0,
): void {
  const name = getTopicName(struct, parent);
  const id = getTopicId(struct);
  if (name !== undefined || id !== undefined) return visit(name, id);
  if (depth === MAX_DEPTH) return;
  for (const field in struct) {
    const value = struct[field];
    if (typeof value !== "object") continue;
    if (isStruct(value)) visitTopics(value, visit, field, depth + 1);
    if (!Array.isArray(value) || typeof value[0] === "number") continue;
    for (const element of value) {
      if (isStruct(element)) visitTopics(element, visit, field, depth + 1);
      else if (typeof element === "string" && TOPIC_LIST_FIELD.test(field)) {
        visit(element, undefined);
      }
    }
  }
}

/** Returns the group IDs in a message. No message has them below its top-level arrays. */
export function listGroups(message: Struct): string[] {
  const ownGroup = getGroup(message);
  const groups = ownGroup === undefined ? [] : [ownGroup];
  for (const field in message) {
    const value = message[field];
    if (!Array.isArray(value) || value.length === 0) continue;
    const isGroupList = GROUP_LIST_FIELDS.includes(field) ||
      (field === "coordinatorKeys" && message["keyType"] === CoordinatorType.GROUP);
    for (const element of value) {
      const group = isStruct(element) ? getGroup(element) : isGroupList && toName(element);
      if (group) groups.push(group);
    }
  }
  return groups;
}
