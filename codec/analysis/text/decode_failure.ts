import { describeFailure } from "../../capture/defects.ts";
import type { DecodeFailure, UndecodableEvent } from "../../capture/event.ts";
import { formatCount, formatEndpoint, formatNumber } from "../../capture/format.ts";
import type { KnownConnection } from "../connection_table.ts";
import { type FrameEvent, isStruct, type Struct } from "../event_fields.ts";
import { dumpAroundOffset } from "./bytes.ts";
import { buildFieldTree } from "./field_tree.ts";
import { DETAIL_INDENT, fitOnLine, layOutFields } from "./layout.ts";

/** How many array elements are shown before the one that failed. */
const PRECEDING_ELEMENTS = 2;

/**
 * Returns the report for a malformed frame: the fields that were decoded, the field that failed,
 * its offset and sender, and a hex dump if the event has the frame's bytes.
 */
export function formatDecodeFailure(
  event: UndecodableEvent,
  failure: DecodeFailure,
  connection: KnownConnection,
  width: number,
): string[] {
  return [
    ...formatPathToFailure(toStruct(event.partial), failure, width),
    ...formatPosition(event, failure.offset, connection),
  ];
}

/** Returns the lines that locate an offset of the body, with a hex dump unless it is all masked. */
export function formatPosition(
  event: FrameEvent,
  offset: number,
  connection: KnownConnection,
): string[] {
  const { bodyStart, rawBytes, range, direction } = event;
  const frameOffset = bodyStart + offset;
  const role = direction === "request" ? "client" : "server";
  const endpoint = connection[role];
  const location = [
    `at body offset ${formatNumber(offset)} (frame offset ${formatNumber(frameOffset)})`,
    range.missing > 0 && `${formatCount(range.missing, "byte")} not captured`,
    !event.reading && `sent by the ${role}${endpoint ? ` ${formatEndpoint(endpoint)}` : ""}`,
  ].filter(Boolean).join(", ");
  const dump = rawBytes && event.masked !== "body" ? dumpAroundOffset(rawBytes, frameOffset) : [];
  return [location, ...dump].map((line) => DETAIL_INDENT + line);
}

/** Descends along the path of the failed field, printing what was decoded at each level. */
function formatPathToFailure(message: Struct, failure: DecodeFailure, width: number): string[] {
  const lines: string[] = [];
  const remaining = [...failure.path];
  let struct = message;
  let indent = DETAIL_INDENT;
  for (;; indent += "  ") {
    const name = `${remaining.shift()}`;
    const { [name]: value, ...decoded } = struct;
    lines.push(...layOutFields(buildFieldTree(decoded, {}), indent, width));
    const index = typeof remaining[0] === "number" ? remaining.shift() as number : undefined;
    if (remaining.length === 0) break;
    if (index === undefined) {
      lines.push(indent + name);
      struct = toStruct(value);
      continue;
    }
    const elements: unknown[] = Array.isArray(value) ? value : [];
    const first = Math.max(0, index - PRECEDING_ELEMENTS);
    if (first > 0) lines.push(`${indent}${name} … ${formatCount(first, "earlier item")}`);
    for (const [i, element] of elements.slice(first, index).entries()) {
      const fields = buildFieldTree(toStruct(element), {});
      lines.push(fitOnLine(`${indent}${name}[${first + i}]  `, fields, width));
    }
    lines.push(`${indent}${name}[${index}]`);
    struct = toStruct(elements[index]);
  }
  return [...lines, `${indent}✗ ${describeFailure(failure)}`];
}

function toStruct(value: unknown): Struct {
  return isStruct(value) ? value : {};
}
