// Runs at build time. Extracts the field documentation that the status bar shows from the schemas.

import { parseMessages } from "../../../schemas/generate/generate.ts";
import { fieldName } from "../../../schemas/generate/names.ts";
import type { FieldSpec, MessageSpec, StructSpec } from "../../../schemas/generate/spec.ts";
import { structName } from "../../../schemas/generate/types.ts";
import { formatVersions, isSame } from "../../../schemas/generate/versions.ts";

/**
 * Returns the documentation of every field, with keys such as `MetadataResponse.brokers.port`.
 *
 * @param sources The text of each schema file, by its path from the repository root.
 */
export function buildFieldDocs(sources: ReadonlyMap<string, string>): Record<string, string> {
  const docs: Record<string, string> = {};
  const addFields = (message: MessageSpec, struct: StructSpec, prefix: string) => {
    for (const field of struct.fields) {
      const key = `${prefix}.${fieldName(field.name)}`;
      docs[key] = formatFieldDoc(field);
      const nested = message.structs.get(structName(field.type) ?? "");
      if (nested) addFields(message, nested, key);
    }
  };
  for (const message of parseMessages(sources)) addFields(message, message, message.name);
  return docs;
}

/** Returns text such as `versions 0+ · tag 2 · The pod of the broker.` */
function formatFieldDoc({ versions, taggedVersions, tag, about }: FieldSpec): string {
  const noun = versions.lowest === versions.highest ? "version" : "versions";
  const tagScope = isSame(versions, taggedVersions) ? "" : ` in ${formatVersions(taggedVersions)}`;
  return [`${noun} ${formatVersions(versions)}`, tag !== null && `tag ${tag}${tagScope}`, about]
    .filter(Boolean).join(" · ");
}
