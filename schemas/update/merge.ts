// The rules under "How releases are merged" in schemas/README.md.

import type { RawField, RawMessage, RawStruct } from "../generate/raw.ts";
import type { Versions } from "../generate/spec.ts";
import { structName } from "../generate/types.ts";
import {
  contains,
  intersect,
  isEmpty,
  isSame,
  NONE,
  OPEN,
  versions,
} from "../generate/versions.ts";
import { matchFields, overlaps } from "./match.ts";

/**
 * Returns the release's definition of a message, extended by the retired versions and the
 * descriptions of the `current` one. The caller must check that no version's bytes have changed.
 */
export function mergeMessage(current: RawMessage | undefined, release: RawMessage): RawMessage {
  if (current === undefined || isEmpty(current.validVersions)) {
    return {
      ...release,
      about: "",
      fields: release.fields.map(importField),
      commonStructs: release.commonStructs.map(importStruct),
    };
  }
  return isEmpty(release.validVersions) ? current : new Merger(current, release).merge();
}

/** Drops Kafka's descriptions, which this project does not copy. */
function importField(field: RawField): RawField {
  return { ...field, fields: field.fields && field.fields.map(importField), about: "" };
}

function importStruct(struct: RawStruct): RawStruct {
  return { ...struct, fields: struct.fields.map(importField) };
}

class Merger {
  readonly #current: RawMessage;
  readonly #release: RawMessage;
  /** The versions that only the current definition has. */
  readonly #retired: Versions;
  /** The versions that both definitions have. */
  readonly #shared: Versions;
  /** The common structs of the result, by name. */
  readonly #common: Map<string, RawStruct>;

  constructor(current: RawMessage, release: RawMessage) {
    this.#current = current;
    this.#release = release;
    this.#retired = versions(current.validVersions.lowest, release.validVersions.lowest - 1);
    this.#shared = intersect(current.validVersions, release.validVersions);
    this.#common = new Map(release.commonStructs.map((s) => [s.name, importStruct(s)]));
  }

  merge(): RawMessage {
    const [current, release] = [this.#current, this.#release];
    const fields = this.#mergeFields(current.fields, release.fields);
    return {
      ...release,
      validVersions: this.#mergeRange(current.validVersions, release.validVersions),
      flexibleVersions: this.#mergeRange(current.flexibleVersions, release.flexibleVersions),
      listeners: [...new Set([...release.listeners, ...current.listeners])],
      about: current.about,
      fields,
      commonStructs: [...this.#common.values()],
    };
  }

  #mergeFields(current: readonly RawField[], release: readonly RawField[]): RawField[] {
    const matches = matchFields(current, release, this.#shared);
    const merged = release.map((field) => this.#mergeField(matches.get(field), field));
    const successors = new Map(release.map((field, i) => [matches.get(field), merged[i]!]));
    let next = 0; // A retired field stays behind the field that precedes it now.
    for (const field of current) {
      const successor = successors.get(field);
      if (successor) next = merged.indexOf(successor) + 1;
      else if (overlaps(field.versions, this.#retired) && !overlaps(field.versions, this.#shared)) {
        this.#keepCommonStructs(field);
        merged.splice(next++, 0, { ...field, versions: this.#mergeRange(field.versions, NONE) });
      }
    }
    return merged;
  }

  #mergeField(current: RawField | undefined, release: RawField): RawField {
    const field = importField(release);
    if (current === undefined) {
      // A tagged field may be added to any version.
      if (field.tag !== null) return field;
      return { ...field, versions: this.#mergeRange(NONE, field.versions) };
    }
    // If a field is in all of the release's versions, `ignorable` matters only for retired ones.
    const keepsIgnorable = contains(field.versions, this.#release.validVersions) &&
      !contains(current.versions, this.#retired);
    return {
      ...field,
      versions: this.#mergeRange(current.versions, field.versions),
      nullableVersions: this.#mergeRange(current.nullableVersions, field.nullableVersions),
      taggedVersions: this.#mergeRange(current.taggedVersions, field.taggedVersions),
      ignorable: field.ignorable || (current.ignorable && keepsIgnorable),
      fields: this.#mergeStruct(current, release),
      about: current.about,
    };
  }

  /** Merges the struct that a field holds, if any. Returns its fields if it is defined inline. */
  #mergeStruct(current: RawField, release: RawField): RawField[] | null {
    const old = findCommonStruct(this.#current, current) ?? current;
    const common = findCommonStruct(this.#release, release);
    if (common === undefined) {
      return release.fields && this.#mergeFields(old.fields ?? [], release.fields);
    }
    this.#common.set(common.name, {
      ...common,
      versions: overlaps(old.versions, this.#retired)
        ? this.#mergeRange(old.versions, common.versions)
        : common.versions,
      fields: this.#mergeFields(old.fields ?? [], common.fields),
    });
    return null;
  }

  #keepCommonStructs(field: RawField): void {
    const struct = findCommonStruct(this.#current, field);
    if (struct && !this.#common.has(struct.name)) this.#common.set(struct.name, struct);
    for (const inner of (struct ?? field).fields ?? []) this.#keepCommonStructs(inner);
  }

  /**
   * Returns a range that is like `current` in the retired versions and like `release` in later
   * ones. If there is no such range, it returns `release`.
   */
  #mergeRange(current: Versions, release: Versions): Versions {
    const early = intersect(current, this.#retired);
    if (isSame(early, intersect(release, this.#retired))) return release;
    const late = intersect(release, versions(this.#retired.highest + 1, OPEN));
    if (isEmpty(early)) return late;
    if (isEmpty(late)) return early;
    return early.highest + 1 === late.lowest ? versions(current.lowest, late.highest) : release;
  }
}

function findCommonStruct(message: RawMessage, field: RawField): RawStruct | undefined {
  return message.commonStructs.find(({ name }) => name === structName(field.type));
}
