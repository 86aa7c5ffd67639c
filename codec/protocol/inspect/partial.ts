import type { TaggedField } from "../wire/reader.ts";
import type { Span } from "./span.ts";

/** A struct or array under construction. */
type Container = Record<string | number, unknown>;

/** A field whose parts or children may still follow. */
interface OpenField {
  readonly span: Span;
  readonly index: number;
  /** What receives the field's children. */
  readonly container: Container | undefined;
}

/** Rebuilds the decoded part of a message from its spans, since a decoder that throws returns nothing. */
export class PartialMessage {
  readonly #bytes: Uint8Array;
  readonly #openFields: OpenField[] = [];
  /** Shared by all empty bytes fields, as in the decoder, whose budget does not count them. */
  readonly #empty = new Uint8Array(0);
  #count = 0;
  #tag = 0;

  /** @param bytes The input that the spans' offsets refer to. */
  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  /** Adds the next span of one body. */
  add(span: Span): void {
    const index = this.#count++;
    if (span.role === "tag") this.#tag = span.value as number;
    else if (span.role === "data") this.#addData(span);
    if (span.role !== "field") return;
    this.#closeChildren(span.parent);
    let container: object | undefined;
    if (span.type === "struct") container = {};
    else if (span.type.endsWith("array")) container = [];
    // Tagged fields belong to the enclosing struct.
    else if (span.type === "tagged fields") container = this.#openFields.at(-1)!.container;
    this.#openFields.push({ span, index, container: container as Container | undefined });
  }

  /** Returns the message, or `undefined` if there were no spans. */
  finish(): object | undefined {
    this.#closeChildren(0);
    return this.#openFields[0]?.container;
  }

  /** Stores bytes, which are the only values that a field's span does not carry. */
  #addData({ type, path, start, end }: Span): void {
    const isUnknownTag = type === "unknown tagged field";
    if (!isUnknownTag && !type.endsWith("bytes") && !type.endsWith("records")) return;
    const data = start === end ? this.#empty : this.#bytes.subarray(start, end);
    const struct = this.#openFields.at(-2)!.container!;
    if (!isUnknownTag) struct[path.at(-1)!] = data;
    else ((struct["unknownTaggedFields"] ??= []) as TaggedField[]).push({ tag: this.#tag, data });
  }

  /** Stores the open fields inside the span at `index`, whose values are now complete. */
  #closeChildren(index: number): void {
    const fields = this.#openFields;
    while (fields.length > 0 && fields.at(-1)!.index > index) {
      const { span: { type, path, value }, container } = fields.pop()!;
      if (type === "tagged fields" || value === undefined && !container) continue;
      // The copy frees V8's spare capacity, which is most of the memory of a list of replicas.
      const children = Array.isArray(container) ? container.slice() : container;
      fields.at(-1)!.container![path.at(-1)!] = value === undefined ? children : value;
    }
  }
}
