import { formatVersions } from "../generate/versions.ts";

/** The sections that prevent an update, with their headings. */
const CONFLICTS = {
  byteChanges: "Changes to the bytes of supported versions (to accept one, edit the schema first)",
  overlayConflicts:
    "Conflicts with overlays (delete a proposal that the release includes, or else edit the overlay)",
  conflicts: "Other conflicts",
};

const HEADINGS = {
  newMessages: "New messages",
  newVersions: "New versions",
  newFields: "New fields",
  changes: "Other changes",
  secrets: "New fields that look like secrets but are not in schemas/overlays/secrets.json",
  untested: "Versions without golden vectors",
  kept: "Not in the release, and kept as they are",
  ...CONFLICTS,
  manualSteps: "Remaining manual steps",
};

/** The findings of an update, by section. */
export class Report {
  readonly #sections = new Map<string, string[]>();

  add(section: keyof typeof HEADINGS, line: string): void {
    this.#sections.set(section, [...this.get(section), line]);
  }

  get(section: keyof typeof HEADINGS): readonly string[] {
    return this.#sections.get(section) ?? [];
  }

  hasConflicts(): boolean {
    return Object.keys(CONFLICTS).some((section) => this.#sections.has(section));
  }

  /** Formats the sections that are not empty. Each ends with a blank line. */
  format(): string {
    return Object.entries(HEADINGS).map(([section, heading]) => {
      const lines = this.#sections.get(section);
      return lines ? `${heading}:\n${lines.map((line) => `  ${line}\n`).join("")}\n` : "";
    }).join("");
  }
}

/** Formats ascending versions as ranges, such as `v0-2, v5`. */
export function formatVersionList(list: readonly number[]): string {
  const ends = list.filter((version) => !list.includes(version + 1));
  return list.filter((version) => !list.includes(version - 1))
    .map((lowest, i) => `v${formatVersions({ lowest, highest: ends[i]! })}`).join(", ");
}
