/** Control and format characters (such as bidi overrides), lone surrogates and line separators. */
const UNSAFE_CHARACTER = /[\p{Cc}\p{Cf}\p{Cs}\u2028\u2029]/gu;

/**
 * Replaces characters that could move the cursor or hide text with `\uXXXX` escapes. Applied to
 * JSON, it does not change the parsed value.
 */
export function escapeControls(text: string): string {
  const escapeUnit = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return text.replace(
    UNSAFE_CHARACTER,
    (character) => character.split("").map(escapeUnit).join(""),
  );
}

/** Quotes untrusted text for a message, so that it cannot forge or flood a log. */
export function quote(text: string, maxLength = 100): string {
  const shown = text.length > maxLength ? `${text.slice(0, maxLength)}…` : text;
  return escapeControls(JSON.stringify(shown));
}
