// Finds the topics whose name a later version replaces with an ID (KIP-516), so that clients can
// convert between the two.

import { createMessageError } from "./errors.ts";
import type { Lines } from "./lines.ts";
import { findFieldStruct } from "./model.ts";
import { fieldName } from "./names.ts";
import type { MessageSpec, StructSpec } from "./spec.ts";

interface TopicList {
  /** The property names of the nested arrays that lead to the topics. */
  readonly path: readonly string[];
  readonly nameField: string;
  /** The first version that has the ID instead of the name. */
  readonly from: number;
}

/** Emits the `topicIds` property of an API constant, if the API needs one. */
export function emitTopicIds(out: Lines, request: MessageSpec, response: MessageSpec): void {
  const lists = {
    request: findTopicLists(request, request, []),
    response: findTopicLists(response, response, []),
  };
  const from = lists.request[0]?.from;
  if (from === undefined) return;
  if ([...lists.request, ...lists.response].some((list) => list.from !== from)) {
    throw createMessageError(request, "its topic names must all change to IDs in the same version");
  }
  out.block("topicIds: {", "},", () => {
    out.add(`from: ${from},`);
    for (const [side, found] of Object.entries(lists)) {
      const entries = found.map(({ path, nameField }) =>
        `{ path: [${path.map((key) => `"${key}"`).join(", ")}], nameField: "${nameField}" },`
      );
      out.block(`${side}: [`, "],", () => out.add(...entries));
    }
  });
}

function findTopicLists(message: MessageSpec, struct: StructSpec, path: string[]): TopicList[] {
  const from = struct.fields.find(({ name }) => name === "TopicId")?.versions.lowest;
  const name = struct.fields.find(({ entityType, versions }) =>
    entityType === "topicName" && versions.highest + 1 === from
  );
  if (name) return [{ path, nameField: fieldName(name.name), from: from! }];
  return struct.fields.flatMap((field) => {
    const element = field.type.kind === "array" && findFieldStruct(message, field);
    return element ? findTopicLists(message, element, [...path, fieldName(field.name)]) : [];
  });
}
