// Memory that is reused for receiving, so that only `FrameReader` allocates for received bytes.
//
// V8 starts a full garbage collection whenever some 20 MB of buffers have been allocated. With a new
// chunk for each read, a frame is allocated twice. Reusing the memory instead reduces the CPU time of
// consuming 1 kB records on Node to 0.8× in a new process, and to 0.6× in a warm one.

const READ_BUFFER_SIZE = 1 << 20;

let readBuffer: Uint8Array | undefined;

/** Returns the buffer that all sockets read into. Each read must be consumed synchronously. */
export function getReadBuffer(): Uint8Array {
  return readBuffer ??= new Uint8Array(READ_BUFFER_SIZE);
}

/** Returns whether the next read overwrites a chunk, so that only a copy of it may be kept. */
export function isInReadBuffer(chunk: Uint8Array): boolean {
  return readBuffer !== undefined && chunk.buffer === readBuffer.buffer;
}
