/**
 * The exit statuses of the CLI. Undecodable traffic in a readable file is still a success.
 * `ERROR_RESPONSE` means that `call` received a response with error codes. `UNDECIDED` means
 * that no finding is as severe as `--fail-on`, but such a problem may have been overlooked.
 */
export const ExitStatus = {
  SUCCESS: 0,
  FAILURE: 1,
  USAGE: 2,
  ERROR_RESPONSE: 3,
  UNDECIDED: 4,
  INTERRUPTED: 130,
} as const;

/** An expected failure. The CLI prints its message and exits with `status`. */
export class CliError extends Error {
  override readonly name = "CliError";
  readonly status: number;

  constructor(message: string, status: number = ExitStatus.FAILURE) {
    super(message);
    this.status = status;
  }
}

/**
 * The reader of standard output has closed the pipe, as with `| head`. The CLI stops without an
 * error.
 */
export class BrokenPipeError extends Error {
  override readonly name = "BrokenPipeError";
}

/** Returns the line to print for an error that the CLI does not expect. */
export function describeBug(error: unknown): string {
  const message = error instanceof Error ? error.message : error;
  return `Internal error (this is a bug in kafka-wire): ${message}`;
}

/**
 * Returns what to tell the user if an error means that a package is not installed. That can only
 * happen in a clone, because the published CLI bundles its packages.
 */
export function describeMissingPackage(error: unknown): string | undefined {
  const { code, message } = Object(error);
  if (code !== "ERR_MODULE_NOT_FOUND" && code !== "MODULE_NOT_FOUND") return undefined;
  // The first text in quotes is what was imported. A path or a URL would be one of our own files.
  const name = /^[^"']*["']((?:@[\w-]+\/)?\w[\w.-]*)["'/]/.exec(message)?.[1];
  if (name === undefined) return undefined;
  return `the development package ${name} is not installed. ` +
    "Run `deno task setup` or `npm ci` in your clone of kafka-wire";
}
