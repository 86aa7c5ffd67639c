// One properties file can configure every kind of client, but a client rejects the options that it
// does not know. So the options from a file carry a note, under a symbol that a spread copies too.

import type { OptionIssue } from "../../protocol/options/options_error.ts";

/** What a properties file has set. */
export interface FileNote {
  /** The names of the options. A client ignores those that it does not have. */
  readonly names: readonly string[];
  /**
   * The properties that a producer or a consumer cannot apply. One with an `option` concerns only a
   * client that has that option, and only if the application does not set it.
   */
  readonly problems: readonly { readonly option?: string; readonly issue: OptionIssue }[];
}

const DESCRIPTION = "kafka-wire properties file";

/** Returns the options with their note. Each file has its own symbol, so files can be combined. */
export function addFileNote<Options extends object>(
  options: Options,
  problems: FileNote["problems"],
): Options {
  return { ...options, [Symbol(DESCRIPTION)]: { names: Object.keys(options), problems } };
}

/** Returns the notes of all files that these options come from, as one. */
export function getFileNote(options: unknown): FileNote {
  const notes: FileNote[] = [];
  for (let it = Object(options); it; it = Object.getPrototypeOf(it)) {
    for (const symbol of Object.getOwnPropertySymbols(it)) {
      if (symbol.description === DESCRIPTION) notes.push(it[symbol]);
    }
  }
  return {
    names: notes.flatMap(({ names }) => names),
    problems: notes.flatMap(({ problems }) => problems),
  };
}
