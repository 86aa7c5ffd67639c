import { versionsIn } from "../generate/model.ts";
import type { FieldSpec, Versions } from "../generate/spec.ts";
import { hasVersion, intersect, isEmpty } from "../generate/versions.ts";

type Field = Pick<FieldSpec, "name" | "type" | "versions" | "taggedVersions" | "tag">;

/**
 * Maps each field of a struct to the field that it was before. A field keeps its name, or else it
 * was renamed and keeps its tag or position in one of the `shared` versions.
 */
export function matchFields<F extends Field>(
  before: readonly F[],
  after: readonly F[],
  shared: Versions,
): ReadonlyMap<F, F> {
  const matches = new Map<F, F>();
  const unmatched = new Set(before);
  const match = (isSameField: (old: F, field: F) => boolean): void => {
    for (const field of after.filter((field) => !matches.has(field))) {
      const old = [...unmatched].find((old) => isSameField(old, field));
      if (old === undefined) continue;
      matches.set(field, old);
      unmatched.delete(old);
    }
  };
  // Kafka may pass a name on to a field of a new version, as it did with AcceptableRecoveryLag.
  match((old, field) =>
    old.name === field.name && (overlaps(field.versions, shared) || !overlaps(old.versions, shared))
  );
  match((old, field) =>
    old.type.kind === field.type.kind && versionsIn(shared).some((version) => {
      const position = findPosition(before, old, version);
      return position !== null && position === findPosition(after, field, version);
    })
  );
  return matches;
}

/** Describes where a field is among its siblings on the wire, or returns `null` if it is absent. */
export function findPosition(
  siblings: readonly Field[],
  field: Field,
  version: number,
): string | null {
  if (!hasVersion(field.versions, version)) return null;
  if (hasVersion(field.taggedVersions, version)) return `tag ${field.tag}`;
  const untagged = siblings.filter(({ versions, taggedVersions }) =>
    hasVersion(versions, version) && !hasVersion(taggedVersions, version)
  );
  return `field ${untagged.indexOf(field) + 1}`;
}

/** Returns whether two ranges have a version in common. */
export function overlaps(a: Versions, b: Versions): boolean {
  return !isEmpty(intersect(a, b));
}
