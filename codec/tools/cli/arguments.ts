import { parseArgs } from "node:util";
import { formatString } from "../../analysis/text/strings.ts";
import { maskAddress } from "../../client/machine/address.ts";
import { suggestNames } from "../../protocol/options/suggest.ts";
import { Environment } from "./environment.ts";
import { CliError, ExitStatus } from "./errors.ts";

/** A command-line option. The same definition drives parsing and `--help`. */
export interface Option {
  /** The name, without the leading dashes. */
  readonly name: string;
  /** The placeholder for its value in the help text. Absent for a flag. */
  readonly value?: string;
  readonly isRepeatable?: true;
  readonly description: string;
  /** The heading that the help lists it under, after the command's own options. */
  readonly section?: string;
}

export const MAX_INT32 = 2_147_483_647;

/** The option that every command accepts. */
export const HELP_OPTION: Option = { name: "help", description: "Show this help." };

/** The one-letter names, which are those of kcat. They apply wherever the option exists. */
export const SHORT_NAMES: { readonly [name: string]: string } = {
  "bootstrap-server": "b",
  topic: "t",
  help: "h",
};

/** Hides the dash of an operand from `parseArgs`. No argument of a process can contain it. */
const OPERAND_MARK = "\0";

/** The parsed arguments of a command. Its methods throw usage errors for invalid values. */
export class Arguments {
  /** The positional arguments. */
  readonly files: readonly string[];
  readonly environment: Environment;
  readonly #command: string;
  readonly #options: readonly Option[];
  readonly #values = new Map<string, string[]>();

  /**
   * @param context `isOperand` accepts the arguments that are no options despite a leading dash.
   * @throws {CliError} If an option is unknown or repeated, or its value is missing or unexpected.
   */
  constructor(
    command: string,
    options: readonly Option[],
    args: readonly string[],
    context: { environment?: Environment; isOperand?: ((text: string) => boolean) | undefined } =
      {},
  ) {
    this.environment = context.environment ?? new Environment({});
    this.#command = command;
    this.#options = options;
    const config = Object.fromEntries(options.map(({ name, value }) => {
      const type = value === undefined ? "boolean" : "string";
      const short = SHORT_NAMES[name];
      return [name, { type, ...(short && { short }) }] as const;
    }));
    // Strict mode has no suggestions and rejects values that start with a dash, so the tokens are
    // validated here instead.
    const marked = args.map((text) => context.isOperand?.(text) ? OPERAND_MARK + text : text);
    const unmark = (text: string) => text.startsWith(OPERAND_MARK) ? text.slice(1) : text;
    const parsed = parseArgs({ args: marked, options: config, strict: false, tokens: true });
    this.files = parsed.positionals.map(unmark);
    for (const token of parsed.tokens) {
      if (token.kind !== "option") continue;
      const { name, rawName, value } = token;
      const option = options.find((option) => option.name === name);
      if (option === undefined) {
        throw this.usageError(
          describeUnknown("option", rawName, options.map((o) => `--${o.name}`)),
        );
      }
      if (option.value === undefined) {
        if (value !== undefined) throw this.usageError(`--${name} does not take a value.`);
      } else if (value === undefined) {
        throw this.usageError(`--${name} requires a value.`);
      } else if (this.has(name) && !option.isRepeatable) {
        throw this.usageError(`--${name} can be used only once.`);
      }
      this.#values.set(name, [...this.getAll(name), unmark(value ?? "")]);
    }
  }

  /** Returns whether the command has an option. */
  accepts(name: string): boolean {
    return this.#options.some((option) => option.name === name);
  }

  /** Returns whether an option was specified. */
  has(name: string): boolean {
    return this.#values.has(name);
  }

  /** Returns the value of an option, or `undefined` if it was not specified. */
  get(name: string): string | undefined {
    return this.#values.get(name)?.[0];
  }

  /** Returns the values of a repeatable option, in order. */
  getAll(name: string): readonly string[] {
    return this.#values.get(name) ?? [];
  }

  /** Returns the values of an option as integers from `min` to `max`. */
  getIntegers(name: string, min: number, max: number): number[] {
    return this.getAll(name).map((text) => {
      const value = Number(text);
      if (/^\d+$/.test(text) && min <= value && value <= max) return value;
      throw this.invalidValue(name, text, `an integer from ${min} to ${max}`);
    });
  }

  /**
   * Returns the names and values that the two groups of `pattern` find in a repeatable option. A
   * value may be a password, so the error does not repeat it.
   */
  getPairs(name: string, pattern: RegExp, expected: string): Record<string, string> {
    return Object.fromEntries(
      this.getAll(name).map((text) => {
        const match = pattern.exec(text);
        if (!match) throw this.usageError(`Invalid --${name}: expected ${expected}.`);
        return match.slice(1);
      }),
    );
  }

  /** Throws if `name` was specified together with one of `others`. */
  rejectCombination(name: string, ...others: string[]): void {
    const other = others.find((other) => this.has(other));
    if (this.has(name) && other) throw this.usageError(`--${name} cannot be used with --${other}.`);
  }

  /** Throws if `name` was specified without `other`. */
  requireCombination(name: string, other: string): void {
    if (this.has(name) && !this.has(other)) throw this.usageError(`--${name} requires --${other}.`);
  }

  /** Returns the usage error for an option whose value is not what was `expected`. */
  invalidValue(name: string, value: string, expected: string): CliError {
    return this.usageError(
      `Invalid --${name}: expected ${expected}, found ${formatString(maskAddress(value))}.`,
    );
  }

  /** Returns a usage error that refers to this command's help. */
  usageError(problem: string): CliError {
    return usageError(problem, `kafka-wire ${this.#command}`);
  }
}

/** Returns a usage error that refers to the help of `program`. */
export function usageError(problem: string, program = "kafka-wire"): CliError {
  return new CliError(`${problem} Run "${program} --help" for usage.`, ExitStatus.USAGE);
}

/** Returns a sentence about an unknown command or option, with the most similar known name. */
export function describeUnknown(kind: string, name: string, known: readonly string[]): string {
  const [similar] = suggestNames(name, known);
  return `Unknown ${kind} ${formatString(name)}.${similar ? ` Did you mean ${similar}?` : ""}`;
}
