// Detects a known secret in text and in everything that is reachable from an error.

/** A string of 17 bytes that appears nowhere else. */
export const SECRET = "k7#QzX!9vLp@2Wm&d";
export const BYTES = new TextEncoder().encode(SECRET);
const WINDOW = 6;

const patterns = createPatterns(BYTES);

/** Patterns that match any six consecutive bytes of the secret. `text` includes base64. */
interface Patterns {
  readonly text: RegExp;
  readonly hex: RegExp;
  readonly decimal: RegExp;
}

function createPatterns(bytes: Uint8Array): Patterns {
  const windows = Array.from(
    { length: bytes.length - WINDOW + 1 },
    (_, i) => [...bytes.subarray(i, i + WINDOW)],
  );
  return {
    text: matchAny(windows.flatMap((w) => [String.fromCharCode(...w), ...toBase64Variants(w)])),
    hex: matchAny(windows.map((w) => w.map((byte) => byte.toString(16).padStart(2, "0")).join(""))),
    decimal: matchAny(windows.map((w) => ` ${w.join(" ")} `)),
  };
}

function matchAny(texts: readonly string[]): RegExp {
  return new RegExp(texts.map((text) => text.replaceAll(/[^\w ]/g, "\\$&")).join("|"));
}

/**
 * Returns the base64 and base64url characters that depend only on these bytes, at each alignment.
 */
function toBase64Variants(bytes: readonly number[]): string[] {
  return [0, 1, 2].flatMap((before) => {
    const text = btoa(String.fromCharCode(...new Array(before).fill(0), ...bytes));
    const first = Math.ceil(before * 8 / 6);
    const last = Math.floor((before + bytes.length) * 8 / 6);
    const core = text.slice(first, last);
    return [core, core.replaceAll("+", "-").replaceAll("/", "_")];
  });
}

/** Returns whether a text contains six consecutive bytes of the secret, in any encoding. */
export function leaks(text: string): boolean {
  const hex = text.toLowerCase().replaceAll(/0x|[^0-9a-z]/g, "");
  const decimal = ` ${text.replaceAll(/[^0-9]+/g, " ")} `;
  return patterns.text.test(text) || patterns.hex.test(hex) || patterns.decimal.test(decimal);
}

/** Returns all text that printing, logging or traversing an error could expose. */
export function collectTexts(error: unknown): string[] {
  const texts = [String(error)];
  walk(error, texts, new Set());
  return texts;
}

function walk(value: unknown, texts: string[], seen: Set<unknown>): void {
  if (typeof value !== "object" && typeof value !== "function" || value === null) {
    texts.push(String(value));
    return;
  }
  if (seen.has(value)) return;
  seen.add(value);
  if (ArrayBuffer.isView(value)) walk(value.buffer, texts, seen);
  if (value instanceof ArrayBuffer) {
    const bytes = new Uint8Array(value);
    texts.push(String.fromCharCode(...bytes.subarray(0, 10_000)), bytes.join(" "));
    return;
  }
  texts.push(tryStringify(value));
  if (value instanceof Map || value instanceof Set) walk([...value], texts, seen);
  for (const key of Reflect.ownKeys(value)) {
    texts.push(String(key));
    walk(Reflect.get(value, key), texts, seen);
  }
}

function tryStringify(value: object): string {
  try {
    return JSON.stringify(value) ?? "";
  } catch {
    return ""; // A BigInt or a cycle. The traversal still visits the contents.
  }
}

/** Returns errors that expose the secret in different ways, to test the detector. */
export function createLeakyErrors(): Error[] {
  const hex = Array.from(BYTES, (byte) => byte.toString(16).padStart(2, "0"));
  const part = BYTES.subarray(5, 12);
  const stack = new Error("harmless");
  stack.stack = `Error: harmless\n    at decode (${SECRET.slice(3, 9)})`;
  const hidden = new Error("harmless");
  Object.defineProperty(hidden, "input", { value: { body: BYTES }, enumerable: false });
  return [
    new Error(`found ${SECRET}`),
    new Error(`found ${SECRET.slice(11)}`),
    new Error(`found ${hex.join("")}`),
    new Error(`found ${hex.join(":").toUpperCase()}`),
    new Error(`found <Buffer ${hex.slice(4, 11).join(" ")}>`),
    new Error(`found ${hex.map((byte) => `0x${byte}`).join(", ")}`),
    new Error(`found ${btoa(SECRET)}`),
    new Error(`found ${btoa(`a${SECRET}`)}`),
    new Error(`found ${btoa(`ab${SECRET}`).replaceAll("=", "")}`),
    new Error(`found [${part.join(",")}]`),
    new Error(`found Uint8Array(7) [ ${part.join(", ")} ]`),
    new Error("harmless", { cause: new Error(SECRET) }),
    new Error("harmless", { cause: { value: { value: BYTES } } }),
    Object.assign(new Error("harmless"), { found: SECRET }),
    Object.assign(new Error("harmless"), { view: BYTES.subarray(0, 1) }),
    Object.assign(new Error("harmless"), { [SECRET]: 1 }),
    Object.assign(new Error("harmless"), { fields: new Map([["a", SECRET]]) }),
    new AggregateError([new Error(SECRET)], "harmless"),
    stack,
    hidden,
  ];
}
