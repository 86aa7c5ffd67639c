/** Passes an input as a driver with one read buffer does: received bytes are then overwritten. */
export function withReusedBuffer<Input extends { readonly type: string }, Result>(
  input: Input,
  handle: (input: Input) => Result,
): Result {
  if (!("bytes" in input && input.bytes instanceof Uint8Array)) return handle(input);
  const bytes = new Uint8Array(input.bytes);
  const result = handle({ ...input, bytes });
  bytes.fill(0xee);
  return result;
}
