// Memory that is reused for receiving, so that a frame is the only allocation that its bytes cause.
//
// V8 starts a full garbage collection whenever some 20 MB of buffers have been allocated. With a new
// chunk for each read, a frame is allocated twice. Reusing the memory instead reduces the CPU time of
// consuming 1 kB records on Node 24 to 0.8× in a new process, and to 0.6× in a warm one.

const READ_BUFFER_SIZE = 1 << 20;
const BLOCK_SIZE = 1 << 16;
/** 16 MiB, as for the buffer of the encoders. */
const MAX_SPARE_BLOCKS = 256;

let readBuffer: Uint8Array | undefined;
const spareBlocks: Uint8Array[] = [];

/** Returns the buffer that all sockets read into. Each read must be consumed synchronously. */
export function getReadBuffer(): Uint8Array {
  return readBuffer ??= new Uint8Array(READ_BUFFER_SIZE);
}

/** Returns whether the next read overwrites a chunk, so that only a copy of it may be kept. */
export function isInReadBuffer(chunk: Uint8Array): boolean {
  return readBuffer !== undefined && chunk.buffer === readBuffer.buffer;
}

/** Returns a block for part of an incomplete frame. It may contain the bytes of another frame. */
export function takeBlock(): Uint8Array {
  return spareBlocks.pop() ?? new Uint8Array(BLOCK_SIZE);
}

/** Moves the blocks out of `blocks`, for `takeBlock` to return them again. */
export function releaseBlocks(blocks: Uint8Array[]): void {
  spareBlocks.push(...blocks.splice(0).slice(0, MAX_SPARE_BLOCKS - spareBlocks.length));
}
