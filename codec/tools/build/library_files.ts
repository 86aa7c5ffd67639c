// Decides which sources of the library share a file in the package.
//
// The time to import the library depends mostly on the number of files, so the sources of a folder
// become one file with the folder's name. A stack trace thus shows `Cluster` in
// `internal/client/cluster.js`.

import { posix, relative } from "node:path";
import type { ChunkingContext } from "rolldown";

/** Sources that keep a file of their own, because some entry points need nothing else nearby. */
const SEPARATE = [
  /^protocol\/(catalog\/.*|records\/prefixed)$/,
  /^client\/.*(assignors?|\/partitioner)$/,
  // The rest of these folders loads all messages, which would slow the start of the CLI.
  /^(analysis\/(json_numbers|text\/strings|text\/table)|capture\/format|proxy\/options)$/,
];

/**
 * Returns a function that names the file of a source, or returns null if the bundler may choose.
 *
 * Files must not import each other, or one would read the other's constants before they exist. If two
 * folders do, the rest of one continues in a second file, such as `errors2.js`.
 */
export function createFileChooser(): (id: string, context: ChunkingContext) => string | null {
  const fileBySource = new Map<string, string>();
  /** The files that each file imports. */
  const imports = new Map<string, Set<string>>();

  function isReachable(target: string, from: readonly string[]): boolean {
    const reached = new Set(from);
    for (const file of reached) imports.get(file)!.forEach((next) => reached.add(next));
    return reached.has(target);
  }

  function place(id: string, context: ChunkingContext): string {
    if (fileBySource.has(id)) return fileBySource.get(id)!;
    const needed = context.getModuleInfo(id)!.importedIds.map((it) => place(it, context));
    const name = getFileName(id) ?? id;
    let file = name;
    for (let n = 2; isReachable(file, needed.filter((it) => it !== file)); n++) file = name + n;
    imports.set(file, new Set([...imports.get(file) ?? [], ...needed]));
    fileBySource.set(id, file);
    return file;
  }

  return (id, context) => getFileName(id) && place(id, context);
}

function getFileName(id: string): string | null {
  const source = relative("codec", id).replaceAll("\\", "/").replace(/\.ts$/, "");
  if (source.startsWith("protocol/messages/")) return `messages/${posix.basename(source)}`;
  if (/^(\.\.|tools)\//.test(source)) return null;
  if (SEPARATE.some((it) => it.test(source))) return `internal/${source}`;
  const depth = /^(client|protocol)\//.test(source) ? 2 : 1;
  return `internal/${posix.dirname(source).split("/", depth).join("/")}`;
}
