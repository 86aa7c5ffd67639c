// Newer APIs identify a topic only by its ID (KIP-516), and a capture that starts late reveals the
// name later or never. So the index keeps the IDs, and names are looked up when they are shown.

import type { Struct } from "../../../analysis/event_fields.ts";
import type { CaptureSummary } from "../../../analysis/summary/types.ts";
import { formatName } from "../../../analysis/text/strings.ts";
import type { TopicIds } from "../../../analysis/traffic/topic_ids.ts";
import type { MessageEvent, MessageEventBase } from "../../../capture/event.ts";
import { limitName, visitTopics } from "../../../capture/kafka/resources.ts";
import { MAX_TOPICS } from "../../../capture/kafka/topic_names.ts";

/** What can be a topic ID in a text, unless its field is named or its name follows it. */
const BARE_ID = /(?<![\w-]|topicId=)[\w-]{22}(?!\()/g;

/** The topic IDs of a capture, and their names. */
export class Topics {
  /** The IDs that some message has without a name. */
  readonly #ids = new Set<string>();
  /** The names that a message states, by ID. */
  readonly #names = new Map<string, string>();
  readonly #analysed: TopicIds | undefined;

  /** @param analysed Supplies the inferred names. It knows only the IDs of topics with offsets. */
  constructor(analysed?: TopicIds) {
    this.#analysed = analysed;
  }

  /** Stores the IDs and names in a message. */
  add({ message = {}, topicNames, masked }: MessageEventBase): void {
    if (masked) return; // Its names are placeholders.
    visitTopics(message as Struct, (name, id) => {
      if (id) this.#store(id, name);
    });
    for (const id in topicNames) {
      this.#store(id, undefined);
      this.#store(id, topicNames[id]);
    }
  }

  /** Returns the stated names of the IDs that need one. */
  listStatedNames(): [id: string, name: string][] {
    return [...this.#names].filter(([id]) => this.#ids.has(id));
  }

  /** Returns the IDs whose names are neither stated nor inferred. */
  listUnnamed(): string[] {
    return [...this.#ids].filter((id) => this.resolve(id) === id);
  }

  /** Returns the name for an ID, if there is one. It returns anything else as it is. */
  resolve(topic: string): string {
    return this.#names.get(topic) ?? this.#analysed?.resolve(topic) ?? topic;
  }

  /** Returns the name of a topic, or else `ID:` and its ID. No name can contain a colon. */
  getLabel(topic: string): string {
    const name = this.resolve(topic);
    return this.#ids.has(name) ? `ID:${name}` : name;
  }

  /** Returns an ID followed by its name, if there is one, for a field that holds the ID. */
  describeId(id: string): string {
    const name = this.resolve(id);
    if (name === id) return id;
    return `${id} (${formatName(name)}${this.#names.has(id) ? "" : ", inferred"})`;
  }

  /** Replaces the topic IDs in a text with their labels. */
  labelText(text: string): string {
    if (this.#ids.size === 0) return text;
    return text.replace(BARE_ID, (id) => this.#ids.has(id) ? formatName(this.getLabel(id)) : id);
  }

  /** Replaces the topic IDs in a summary with their labels. */
  labelSummary(summary: CaptureSummary): CaptureSummary {
    const label = <Entry extends { readonly topic: string }>(entries: readonly Entry[]) =>
      entries.map((entry) => ({ ...entry, topic: this.getLabel(entry.topic) }));
    const groups = summary.groups.map((group) => ({
      ...group,
      generations: group.generations.map((generation) => ({
        ...generation,
        members: generation.members.map((member) => ({
          ...member,
          ...member.assignment && { assignment: label(member.assignment) },
        })),
      })),
    }));
    return { ...summary, topics: label(summary.topics), lags: label(summary.lags), groups };
  }

  /** Adds the names that were learned after a message to it, so that a filter finds it by them. */
  addNamesTo(event: MessageEvent): MessageEvent {
    const topicNames = { ...event.topicNames };
    visitTopics((event.message ?? {}) as Struct, (_, id) => {
      if (id) topicNames[id] = this.resolve(id);
    });
    const request = event.request && {
      ...event.request,
      topics: event.request.topics.flatMap((topic) => [topic, this.resolve(topic)]),
    };
    return { ...event, topicNames, ...request && { request } };
  }

  #store(id: string, name: string | undefined): void {
    if (name === undefined) {
      if (this.#ids.size < MAX_TOPICS) this.#ids.add(id);
    } else if (this.#names.size < MAX_TOPICS) this.#names.set(id, limitName(name));
  }
}
