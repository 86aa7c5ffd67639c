import type { TaggedField } from "../wire/reader.ts";
import type { Span } from "./span.ts";

/** A struct or array under construction. */
type Container = Record<string | number, unknown>;

/**
 * Rebuilds the decoded part of a message from its spans, since a decoder that throws returns nothing.
 *
 * @param spans The spans of one body.
 * @param bytes The input that the spans' offsets refer to.
 */
export function buildPartialMessage(spans: readonly Span[], bytes: Uint8Array): object | undefined {
  // For each span, the container that receives its children.
  const containers: (Container | undefined)[] = [];
  spans.forEach((span, i) => {
    const parent = spans[span.parent];
    if (!parent) containers[i] = {};
    else if (span.role === "field") containers[i] = addField(span, containers[span.parent]!);
    else if (span.role === "data") {
      // Bytes are the only values that a field's span does not carry.
      const data = bytes.subarray(span.start, span.end);
      const struct = containers[parent.parent]!;
      if (parent.type === "unknown tagged field") {
        const tag = spans[span.parent + 1]!.value as number;
        ((struct["unknownTaggedFields"] ??= []) as TaggedField[]).push({ tag, data });
      } else if (parent.type.endsWith("bytes") || parent.type.endsWith("records")) {
        struct[parent.path.at(-1)!] = data;
      }
    }
  });
  return containers[0];
}

/** Stores a field in its container, and returns the container for the field's children. */
function addField({ type, path, value }: Span, container: Container): Container | undefined {
  if (type === "tagged fields") return container; // Tagged fields belong to the enclosing struct.
  if (value !== undefined) {
    container[path.at(-1)!] = value;
    return undefined;
  }
  if (type !== "struct" && !type.endsWith("array")) return undefined;
  const created = (type === "struct" ? {} : []) as Container;
  container[path.at(-1)!] = created;
  return created;
}
