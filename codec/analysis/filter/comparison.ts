import { formatMask } from "../../capture/format.ts";

/** The operator and right-hand side of a comparison such as `version>=12`. */
export interface Comparison {
  readonly operator: string;
  /** The value as it was written, without quotes. */
  readonly text: string;
  readonly isQuoted: boolean;
  /**
   * The value of an unquoted number. Integers are `bigint`, so that int64 fields compare exactly.
   */
  readonly number: number | bigint | undefined;
}

/** Parses a decimal number, or returns `undefined` if `text` is not one. */
export function parseNumber(text: string): number | bigint | undefined {
  if (!/^-?\d+(?:\.\d+)?$/.test(text)) return undefined;
  return text.includes(".") ? Number(text) : BigInt(text);
}

/**
 * Returns a function that tests the values of an operand. It matches if any value does. For `!=`,
 * it matches if there is at least one value and no value is equal.
 */
export function compileComparison(
  { operator, text, isQuoted, number }: Comparison,
  ignoreCase = false,
): (values: readonly unknown[]) => boolean {
  const lowerCase = text.toLowerCase();
  const isEqual = (value: unknown) => {
    // `===` would never match a number with a bigint.
    if (number !== undefined && isNumeric(value)) return value <= number && value >= number;
    if (value === null) return !isQuoted && text === "null";
    return ignoreCase ? toText(value).toLowerCase() === lowerCase : toText(value) === text;
  };
  if (operator === "!=") return (values) => values.length > 0 && !values.some(isEqual);
  const tests: Readonly<Record<string, (value: unknown) => boolean>> = {
    "==": isEqual,
    "~": (value) => toText(value).toLowerCase().includes(lowerCase),
    "<": (value) => isNumeric(value) && value < number!,
    "<=": (value) => isNumeric(value) && value <= number!,
    ">": (value) => isNumeric(value) && value > number!,
    ">=": (value) => isNumeric(value) && value >= number!,
  };
  const test = tests[operator]!;
  return (values) => values.some(test);
}

function isNumeric(value: unknown): value is number | bigint {
  return typeof value === "number" || typeof value === "bigint";
}

/** Bytes compare as their redacted form, so a filter cannot be used to probe their contents. */
function toText(value: unknown): string {
  if (value instanceof Uint8Array) return formatMask(value.length);
  return typeof value === "object" || value === undefined ? "" : String(value);
}
