// Adds Kafka's vocabulary to the site's search. TypeDoc indexes only the names of the symbols and
// the text of the pages.

import { readFileSync } from "node:fs";
import {
  type CommentDisplayPart,
  type DeclarationReflection,
  type DocumentReflection,
  type IndexEvent,
  ReflectionKind,
  type SomeType,
} from "typedoc";

/** The types whose members are Kafka's properties in camel case. */
const CLIENT_OPTIONS = new Set([
  "ProducerOptions",
  "ConsumerOptions",
  "ShareConsumerOptions",
  "AdminOptions",
  "ClusterClientOptions",
]);
/** The properties that do not follow from the name of a member of those types. */
const OTHER_PROPERTIES = new Map([
  ["redirector", "broker.redirector"],
  ["bootstrapControllers", "bootstrap.controllers"],
]);
/** Names such as `linger.ms`, `QUEUE_FULL`, `KIP-848` and `from-beginning`. */
const KAFKA_NAME = /(?<=`)(?:[a-z]+(?:\.[a-z]+)+|[A-Z][A-Z\d_]+)(?=[`=])|\w+(?:-\w+)+/g;
/**
 * Few entries have these fields, and the index penalizes a field that is longer than its average.
 *
 * A query also matches parts of words. With a much higher weight for `property`, options such as
 * `connections.max.idle.ms` would push `Connection` out of the ten results, despite the
 * `searchGroupBoosts` in docs/typedoc.json.
 */
const WEIGHTS = { keywords: 1_000_000, constants: 3_000, property: 300, mentions: 0.05 };

/**
 * Adds four fields to the index, which rank in this order:
 *
 * - `keywords` has the words of a guide in docs/keywords.json. Without them, the many symbols with
 *   "commit" or "timeout" in their names would come first.
 * - `constants` has the strings of a type such as `FailureReason`.
 * - `property` has the Kafka property of an option.
 * - `mentions` has the Kafka names in a docstring or a page.
 */
export function indexVocabulary(event: IndexEvent): void {
  const keywords = JSON.parse(readFileSync("docs/keywords.json", "utf8"));
  Object.assign(event.searchFieldWeights, WEIGHTS);
  event.searchResults.forEach((result, index) => {
    const fields = result.isDocument()
      ? { keywords: keywords[findGuideName(result)], mentions: findKafkaNames(result.content) }
      : {
        constants: result.kindOf(ReflectionKind.TypeAlias)
          ? listLiterals(result.type).join(" ")
          : "",
        property: findProperty(result),
        mentions: findKafkaNames(readDocstring(result)),
      };
    for (const [field, text = ""] of Object.entries(fields)) {
      // Lunr would split a name at its hyphens. docs/site.js changes the query in the same way.
      event.searchFields[index]![field] = text.replaceAll("-", "_");
    }
  });
}

function findGuideName(page: DocumentReflection): string {
  const path = page.project.files.getReflectionPath(page);
  return path?.match(/\/docs\/guide\/(.+)\.md$/)?.[1] ?? "";
}

function findProperty({ name, parent }: DeclarationReflection): string {
  const property = OTHER_PROPERTIES.get(name);
  if (property) return property;
  if (!CLIENT_OPTIONS.has(parent!.name)) return "";
  return name.replace(/[A-Z]/g, (letter) => `.${letter.toLowerCase()}`);
}

function listLiterals(type: SomeType | undefined): string[] {
  if (type?.type === "union") return type.types.flatMap(listLiterals);
  return type?.type === "literal" && typeof type.value === "string" ? [type.value] : [];
}

function readDocstring(symbol: DeclarationReflection): CommentDisplayPart[] {
  return [symbol, ...symbol.getAllSignatures()].flatMap(({ comment }) =>
    comment ? [...comment.summary, ...comment.blockTags.flatMap((tag) => tag.content)] : []
  );
}

function findKafkaNames(parts: readonly CommentDisplayPart[]): string {
  return [...new Set(parts.flatMap(({ text }) => text.match(KAFKA_NAME) ?? []))].join(" ");
}
