// Explains what a filter could not compare in the messages that were decoded.
//
// Recent Produce and Fetch messages identify a topic only by its ID (KIP-516). In a capture that
// starts after the last Metadata response, `topic==orders` cannot match them, and the user could
// conclude that the topic had no traffic.

import type { CaptureEvent } from "../../capture/event.ts";
import { MAX_TOPICS } from "../../capture/kafka/topic_names.ts";
import { shapes } from "../../protocol/catalog/shapes.ts";
import { formatList } from "../../protocol/format_list.ts";
import { findTopicIds, findTopics } from "../event_fields.ts";
import { REDACTION_PLACEHOLDER } from "../text/strings.ts";
import { type FieldPath, parsePath, readPath } from "./paths.ts";
import { tokenize } from "./tokenizer.ts";

/** Collects the topic IDs that a filter had to compare without their names, and masked fields. */
export class FilterHints {
  /** The values that the filter compares `topic` with, except those that have proved to be IDs. */
  readonly #names: Set<string>;
  readonly #expression: string;
  readonly #ids = new Set<string>();
  /** The paths that the filter compares with some text, each with its spelling. */
  readonly #paths: (readonly [string, FieldPath])[];
  readonly #masked = new Set<string>();

  /** @param expression A valid filter. */
  constructor(expression: string) {
    this.#expression = expression;
    const tokens = tokenize(expression);
    const words = tokens.map(({ text }) => text);
    const isValue = (i: number) => ["==", "!=", "~"].includes(words[i - 1]!);
    const isTopicValue = (i: number) => words[i - 2]?.toLowerCase() === "topic" && isValue(i);
    this.#paths = tokens.flatMap((token, i) => {
      const path = isValue(i + 2) && words[i + 2] !== "null" && parsePath(token, shapes);
      return path ? [[token.text, path] as const] : [];
    });
    this.#names = new Set(words.filter((_, i) => isTopicValue(i)));
  }

  /** Notes an event, whether or not it matches the filter. */
  add(event: CaptureEvent): void {
    for (const [text, path] of this.#paths) {
      if (readPath(event, path).some(isMasked)) this.#masked.add(text);
    }
    if (this.#names.size === 0) return;
    const topics = findTopics(event);
    for (const id of findTopicIds(event)) {
      this.#names.delete(id);
      if (topics.has(id) && this.#ids.size < MAX_TOPICS) this.#ids.add(id);
    }
  }

  /** Returns a hint if the filter may have missed events, and otherwise nothing. */
  explain(): string[] {
    return [
      ...this.#names.size === 0 ? [] : explainUnnamedTopics([...this.#ids], this.#expression),
      ...[...this.#masked].map((path) =>
        `The filter cannot compare ${path} where it is masked or has bytes.`
      ),
    ];
  }
}

/** A comparison sees bytes as masked too. */
function isMasked(value: unknown): boolean {
  return value instanceof Uint8Array ||
    typeof value === "string" && REDACTION_PLACEHOLDER.test(value);
}

/** Returns a hint about those `ids` that the text of a filter or search does not already have. */
export function explainUnnamedTopics(ids: readonly string[], filter: string): string[] {
  const missed = ids.filter((id) => !filter.includes(id));
  return missed.length === 0 ? [] : [
    `Some topics are known only by ID, so a name does not match them: ${formatList(missed)}.`,
    'Filter by topic==ID to see their messages. "kafka-wire topics -b HOST:PORT ID" prints the name.',
  ];
}
