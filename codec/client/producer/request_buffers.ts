import type { Produce, ProduceRequestInit } from "../../protocol/messages/produce.ts";
import { BufferPool } from "../../protocol/records/buffer_pool.ts";
import { type Bytes, runEncode } from "../../protocol/wire/mod.ts";

/** A smaller request is copied into one buffer with its header anyway. */
const MIN_SIZE = 65_536;

/**
 * Reuses the memory of large Produce requests. New memory for each makes V8 run frequent full
 * garbage collections.
 *
 * Only a response proves that the socket has finished with the bytes, because some runtimes report a
 * write as done while it is still queued. The application's dialer may keep them even longer, so this
 * is only for the default dialer.
 */
export class RequestBuffers {
  readonly #pool = new BufferPool();

  /**
   * Returns the API with which to send one request, and what to call when it has its response.
   *
   * @param size Roughly the size of the request.
   */
  lend(api: typeof Produce, size: number): { api: typeof Produce; release(): void } | undefined {
    if (size < MIN_SIZE) return undefined;
    let buffer: Uint8Array | undefined;
    const allocate = (length: number) => {
      buffer = this.#pool.take(length, 0);
      return buffer.subarray(0, length) as Bytes;
    };
    const [, min, max, write] = api.requestWriter!;
    const encodeRequest = (message: ProduceRequestInit, version: number) =>
      runEncode("ProduceRequest", min, max, write, message as never, version, allocate);
    return { api: { ...api, encodeRequest }, release: () => buffer && this.#pool.release(buffer) };
  }
}
