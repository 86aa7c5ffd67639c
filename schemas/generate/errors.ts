/** A line in a schema file. */
export interface Location {
  readonly file: string;
  readonly line: number;
}

/** Thrown for an invalid schema. The message starts with the file and line. */
export class SchemaError extends Error {
  override readonly name: string = "SchemaError";
  readonly file: string;
  readonly line: number;

  /** Creates an error. `subject` is what is invalid, such as `field "Host"`. */
  constructor({ file, line }: Location, subject: string, problem: string) {
    super(`${file}:${line}: Invalid ${subject}: ${problem}`);
    this.file = file;
    this.line = line;
  }
}

/** Creates an error about a message as a whole. */
export function createMessageError(
  message: Location & { readonly name: string },
  problem: string,
): SchemaError {
  return new SchemaError(message, message.name, problem);
}
