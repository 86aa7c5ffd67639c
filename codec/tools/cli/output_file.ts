import { closeSync, constants, fstatSync, lstatSync, openSync, unlinkSync } from "node:fs";

/**
 * Returns the descriptor of a new file, or of the pipe or terminal that the path leads to.
 *
 * Another user may have prepared the path, as in `/tmp`. So an existing file is replaced instead of
 * overwritten: it could have other names, another owner, or a reader that has opened it already.
 */
export function createOutputFile(path: string, mode?: number): number {
  if (lstatSync(path, { throwIfNoEntry: false })?.isFile()) unlinkSync(path);
  if (!lstatSync(path, { throwIfNoEntry: false })) return openSync(path, "wx", mode);
  const descriptor = openSync(path, constants.O_WRONLY); // This neither creates nor truncates.
  const stats = fstatSync(descriptor);
  if (stats.isFIFO() || stats.isCharacterDevice()) return descriptor;
  closeSync(descriptor);
  throw new Error("it is a symbolic link or a disk. Name the file itself.");
}
