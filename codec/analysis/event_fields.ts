// Finds error codes, topics and partitions in a decoded message of any API, by field name.

import type { CaptureEvent, MessageEvent, UndecodableEvent } from "../capture/event.ts";
import { ApiKey } from "../protocol/catalog/constants.ts";

/** A request or response, whether or not it could be decoded. */
export type FrameEvent = MessageEvent | UndecodableEvent;

/** A decoded message, or a struct nested in one. */
export type Struct = Readonly<Record<string, unknown>>;

/** Bounds recursion. Kafka's messages nest at most five structs deep. */
export const MAX_DEPTH = 16;

const TOPIC_FIELD = /(?:^t|T)opic(?:Names?|s)?$/;
const PARTITION_FIELD = /^partition(?:Index|Id)?$/;
const PARTITION_LIST_FIELD = /^partition(?:s|Ids|Indexes)$/;

/** Returns whether a value is an object other than an array or bytes. */
export function isStruct(value: unknown): value is Struct {
  return typeof value === "object" && value !== null && !Array.isArray(value) &&
    !ArrayBuffer.isView(value);
}

/** Returns whether a field with this name holds a Kafka error code. */
export function isErrorCodeField(name: string): boolean {
  return name === "errorCode" || name.endsWith("ErrorCode");
}

/** Returns the message of a frame. For a malformed frame, this is the part that was decoded. */
export function getFrameBody(event: FrameEvent): Struct | undefined {
  return (event.kind === "message" ? event.message : event.partial) as Struct | undefined;
}

/** Returns the client software that an ApiVersions request reports (KIP-511), if any. */
export function getClientSoftware(
  event: FrameEvent,
): { name: string; version: string } | undefined {
  if (event.apiKey !== ApiKey.ApiVersions) return undefined;
  const { clientSoftwareName: name, clientSoftwareVersion: version } = getFrameBody(event) ?? {};
  const isPresent = typeof name === "string" && typeof version === "string" && name !== "";
  return isPresent ? { name, version } : undefined;
}

/**
 * Returns the decoded contents of a frame or record. A coordinator record has a key and a value.
 */
export function getBodies(event: CaptureEvent): readonly object[] {
  if (event.kind === "message" || event.kind === "undecodable") {
    const body = getFrameBody(event);
    return body ? [body] : [];
  }
  if (event.kind !== "record") return [];
  const { metadata, control, coordinator } = event;
  if (metadata && "data" in metadata) return [metadata.data];
  if (control) return [control.data];
  if (!coordinator) return [];
  return coordinator.value ? [coordinator.key, coordinator.value] : [coordinator.key];
}

/**
 * Returns how often each non-zero error code occurs in an event, or `undefined` if the event has no
 * error code field at all.
 */
export function countErrorCodes(event: CaptureEvent): Map<number, number> | undefined {
  let counts: Map<number, number> | undefined;
  visitFields(event, (name, value) => {
    if (typeof value !== "number" || !isErrorCodeField(name)) return;
    counts ??= new Map();
    if (value !== 0) counts.set(value, (counts.get(value) ?? 0) + 1);
  });
  return counts;
}

/** Returns the topic names and topic IDs in an event. */
export function findTopics(event: CaptureEvent): Set<string> {
  const topics = new Set<string>();
  visitFields(event, (name, value, struct, parent) => {
    if (typeof value === "string") {
      if (isTopicField(name, struct, parent)) topics.add(value);
    } else if (Array.isArray(value) && TOPIC_FIELD.test(name)) {
      for (const topic of value) if (typeof topic === "string") topics.add(topic);
    }
  });
  if (event.kind !== "message") return topics;
  for (const topic of Object.values(event.topicNames ?? {})) topics.add(topic);
  for (const { topic } of event.records ?? []) if (topic !== undefined) topics.add(topic);
  return topics;
}

function isTopicField(name: string, struct: Struct, parent: string): boolean {
  if (name === "topicId" || TOPIC_FIELD.test(name)) return true;
  if (name !== "name") return false;
  // Many structs have a `name`. The surrounding fields show whether it is a topic name.
  if (/topic/i.test(parent) || "topicId" in struct) return true;
  const siblings = Object.keys(struct).filter((key) => key !== "unknownTaggedFields");
  const isCreatePartitionsResult = siblings.join() === "name,errorCode,errorMessage";
  return isCreatePartitionsResult || siblings.some((key) => key.startsWith("partition"));
}

/** Returns the partition indexes in an event. */
export function findPartitions(event: CaptureEvent): Set<number> {
  const partitions = new Set<number>();
  visitFields(event, (name, value, _struct, parent) => {
    if (typeof value === "number") {
      const isProduceIndex = name === "index" && parent.startsWith("partition");
      if (isProduceIndex || PARTITION_FIELD.test(name)) partitions.add(value);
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
