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
 * Adds three fields to the index, which rank in this order:
 *
 * - `keywords` has the words of a guide in docs/keywords.json. Without them, the many symbols with
 *   "commit" or "timeout" in their names would come first.
 * - `defines` has the Kafka names that a symbol stands for.
 * - `mentions` has those in a docstring or a page.
 */
export function indexVocabulary(event: IndexEvent): void {
  const keywords = JSON.parse(readFileSync("docs/keywords.json", "utf8"));
  // The index divides by a field's length relative to its average, which is nearly 0 for these.
  Object.assign(event.searchFieldWeights, { keywords: 1_000_000, defines: 20_000, mentions: 5 });
  event.searchResults.forEach((result, index) => {
    const fields = result.isDocument()
      ? { keywords: keywords[findGuideName(result)], mentions: findKafkaNames(result.content) }
      : {
        defines: listDefinedNames(result).join(" "),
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

/** Returns the Kafka property of an option, or the constants of a type such as `FailureReason`. */
function listDefinedNames(symbol: DeclarationReflection): string[] {
  const property = OTHER_PROPERTIES.get(symbol.name);
  if (property) return [property];
  if (CLIENT_OPTIONS.has(symbol.parent!.name)) {
    return [symbol.name.replace(/[A-Z]/g, (letter) => `.${letter.toLowerCase()}`)];
  }
  if (!symbol.kindOf(ReflectionKind.TypeAlias)) return [];
  return listLiterals(symbol.type);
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
