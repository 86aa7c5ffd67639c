/** The same bytes after their memory has been transferred, as to a worker: they look like none. */
export function detached(bytes: Uint8Array): Uint8Array {
  const buffer = bytes.buffer as ArrayBuffer;
  structuredClone(buffer, { transfer: [buffer] });
  return bytes;
}
