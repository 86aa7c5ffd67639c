/**
 * Returns a deep copy of a decoded message that shares no memory with the input.
 *
 * Decoded `Uint8Array` fields are views, and a single view keeps the whole input buffer alive.
 * Detach a message before you store it for long or reuse the buffer.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { detach } from "kafka-wire/messages";
 *
 * const input = new Uint8Array(1024);
 * const copy = detach({ data: input.subarray(0, 4) });
 * assert.equal(copy.data.buffer.byteLength, 4);
 * ```
 */
export function detach<T>(message: T): T {
  if (message instanceof Uint8Array) return Uint8Array.from(message) as T;
  if (Array.isArray(message)) return message.map(detach) as T;
  if (typeof message !== "object" || message === null) return message;
  const fields = Object.entries(message).map(([key, value]) => [key, detach(value)]);
  return Object.fromEntries(fields) as T;
}
