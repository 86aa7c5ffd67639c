/** Detaches the buffer of `bytes`, as a transfer to a worker does, and returns `bytes`. */
export function detached(bytes: Uint8Array): Uint8Array {
  const buffer = bytes.buffer as ArrayBuffer;
  structuredClone(buffer, { transfer: [buffer] });
  return bytes;
}
