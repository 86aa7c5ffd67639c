// Describes the records that `produce`, `consume`, `proxy` and `decode` of a log are timed with.

import type { Topics } from "./kafka.ts";
import type { Runtime } from "./measure.ts";

/** Has a line with a key and a value for each record. It is in the application's folder. */
export const LINES_FILE = "lines.txt";
export const KEY_SEPARATOR = "\t";
export const VALUE_BYTES = 100;

export interface Dataset {
  /** The number of records in the file of lines, in `text` and in `binary`. */
  readonly count: number;
  readonly servers: string;
  /** The broker's `log.dirs`. */
  readonly logDir: string;
  /** The name and version of kcat. */
  readonly kcat: string;
  /** Runs the clients that are not measured. */
  readonly clientRuntime: Runtime;
  /** Receives the lines from every producer. */
  readonly target: Topics;
  /** Has the same records as the file of lines. */
  readonly text: Topics;
  /** Has values that are not UTF-8. */
  readonly binary: Topics;
}
