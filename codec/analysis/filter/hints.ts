// Recent Produce and Fetch messages identify a topic only by its ID (KIP-516). In a capture that
// starts after the last Metadata response, `topic==orders` cannot match them, and the user could
// conclude that the topic had no traffic.

import type { CaptureEvent } from "../../capture/event.ts";
import { MAX_TOPICS } from "../../capture/kafka/topic_names.ts";
import { formatList } from "../../protocol/format_list.ts";
import { findTopicIds, findTopics } from "../event_fields.ts";
import { tokenize } from "./tokenizer.ts";

/** Collects the topic IDs that a filter had to compare without knowing their names. */
export class UnnamedTopics {
  /** The values that the filter compares `topic` with, except those that have proved to be IDs. */
  readonly #names: Set<string>;
  readonly #expression: string;
  readonly #ids = new Set<string>();

  /** @param expression A valid filter. */
  constructor(expression: string) {
    this.#expression = expression;
    const words = tokenize(expression).map(({ text }) => text);
    const isTopicValue = (i: number) =>
      words[i - 2]?.toLowerCase() === "topic" && ["==", "!=", "~"].includes(words[i - 1]!);
    this.#names = new Set(words.filter((_, i) => isTopicValue(i)));
  }

  /** Notes an event, whether or not it matches the filter. */
  add(event: CaptureEvent): void {
    if (this.#names.size === 0) return;
    const topics = findTopics(event);
    for (const id of findTopicIds(event)) {
      this.#names.delete(id);
      if (topics.has(id) && this.#ids.size < MAX_TOPICS) this.#ids.add(id);
    }
  }

  /** Returns a hint if the filter may have missed events, and otherwise nothing. */
  explain(): string[] {
    return this.#names.size === 0 ? [] : explainUnnamedTopics([...this.#ids], this.#expression);
  }
}

/** Returns a hint about those `ids` that the text of a filter or search does not already have. */
export function explainUnnamedTopics(ids: readonly string[], filter: string): string[] {
  const missed = ids.filter((id) => !filter.includes(id));
  return missed.length === 0 ? [] : [
    `Some topics are known only by ID, so a name does not match them: ${formatList(missed)}.`,
    'Filter by topic==ID to see their messages. "kafka-wire topics -b HOST:PORT ID" prints the name.',
  ];
}
