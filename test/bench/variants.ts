// Variants of a message that may make V8 deoptimize an encoder.

/** Returns an equal message whose integers are stored as doubles and whose strings are ropes. */
export function withDoublesAndRopes<T extends object>(message: T): T {
  return convertValue(message) as T;
}

function convertValue(value: unknown): unknown {
  if (typeof value === "string") return toRope(value);
  if (Array.isArray(value)) return asDoubles(value.map(convertValue));
  if (typeof value !== "object" || value === null) return value;
  const copy: Record<string, unknown> = { ...value };
  for (const [key, field] of Object.entries(copy)) copy[key] = convertValue(field);
  return asDoubles(copy);
}

/**
 * Adds and subtracts a fraction from each number. V8 then stores that property as a double in every
 * object of the same shape.
 */
function asDoubles<T extends object>(container: T): T {
  const slots = container as Record<string, unknown>;
  const numbers = Object.keys(container).filter((key) => typeof slots[key] === "number");
  for (const key of numbers) slots[key] = (slots[key] as number) + 0.5;
  for (const key of numbers) slots[key] = (slots[key] as number) - 0.5;
  return container;
}

/** Returns the same text as a rope, which is how V8 stores the result of a concatenation. */
function toRope(text: string): string {
  const half = text.length >> 1;
  return text.slice(0, half) + text.slice(half);
}

/** Yields copies with one invalid value each, in a field or in the first element of an array. */
export function* generateInvalidMessages(message: object): Generator<object> {
  for (const [key, field] of Object.entries(message)) {
    for (const invalid of invalidValues(field)) yield { ...message, [key]: invalid };
  }
}

/** Returns values that are invalid for a field whose current value is `field`. */
function invalidValues(field: unknown): Iterable<unknown> {
  if (Array.isArray(field)) return invalidArrays(field);
  if (typeof field === "number") return [NaN, 0.5, 2 ** 40, -(2 ** 60), "7", null, 7n];
  if (typeof field === "string") return ["\ud800", "long".repeat(10_000), 7, true];
  if (typeof field === "boolean") return ["true", 1, null];
  return [7, {}];
}

function* invalidArrays(list: readonly unknown[]): Generator<unknown> {
  yield* [7, {}];
  if (list.length === 0) return;
  const [first, ...rest] = list;
  const invalid = typeof first === "object" && first !== null
    ? generateInvalidMessages(first)
    : invalidValues(first);
  for (const one of invalid) yield [one, ...rest];
}
