// Improves the nodes of fields whose meaning does not follow from their own bytes and type.

import {
  type FrameEvent,
  getExpandedBody,
  hasUnknownFeatureLevels,
  isStruct,
  type Struct,
} from "../../../analysis/event_fields.ts";
import { CONSUMER_PROTOCOL_FIELDS } from "../../../capture/kafka/consumer_protocol.ts";
import type { Path } from "../../../protocol/wire/errors.ts";
import { createValueNode } from "./batch_tree.ts";
import { findFieldDoc } from "./format.ts";
import type { NodeSpec } from "./tree.ts";

/** Returns the properties that replace those of the node for a field of the body, if any. */
export type FieldOverrides = (path: Path) => Partial<NodeSpec> | undefined;

/** Opens the subscriptions and assignments of a frame, and marks its unknown feature levels. */
export function createFieldOverrides(event: FrameEvent): FieldOverrides {
  const body = getExpandedBody(event);
  const hasUnknownLevels = hasUnknownFeatureLevels(event);
  return (path) => {
    const name = `${path.at(-1)}`;
    if (hasUnknownLevels && name.endsWith("VersionLevel")) {
      return { value: "unknown, because finalizedFeaturesEpoch is negative" };
    }
    const target = CONSUMER_PROTOCOL_FIELDS.get(name)?.name;
    if (target === undefined) return undefined;
    const parent = path.slice(0, -1).reduce<unknown>(
      (value, step) => (value as Struct | undefined)?.[step],
      body,
    );
    if (!isStruct(parent) || !(target in parent)) return undefined;
    const schemaName = target.replace("consumer", "ConsumerProtocol");
    const { children } = createValueNode(
      parent[target],
      [],
      (path) => findFieldDoc(schemaName, path),
    );
    return { value: schemaName, children: children! };
  };
}
