// Reads a pcap or pcapng file.

import { captureLimits, type DecoderLimits, type LimitOverrides } from "../options.ts";
import {
  detectCaptureFormat,
  MAGIC_BYTES,
  mayBeCapture,
  TAR_MAGIC_END,
  unknownFormatError,
} from "./capture_format.ts";
import {
  corruptionProblem,
  FileInput,
  type PacketItem,
  type PacketParser,
  truncationProblem,
} from "./packet_parser.ts";
import { parsePcap } from "./pcap.ts";
import { parsePcapng } from "./pcapng.ts";

/**
 * A push parser for capture files. After `push` or `end`, call `next` until it returns nothing.
 *
 * Packet data is a view of the pushed chunk unless it spans chunks, so a chunk must not be modified
 * or detached while its packets are in use. Memory use depends on the bytes received, never on a
 * length field. Corrupt data is reported as a problem and does not affect earlier packets.
 */
export class PacketReader {
  readonly #input = new FileInput();
  readonly #parser: PacketParser;

  /** Uses the limits `packetBytes` and `eventsPerError`. */
  constructor(options: { readonly limits?: LimitOverrides | undefined } = {}) {
    this.#parser = parseFile(this.#input, captureLimits(options.limits));
  }

  /**
   * Appends a chunk of the file.
   *
   * @throws {TypeError} If `chunk` is not a `Uint8Array`, or `end` has been called.
   */
  push(chunk: Uint8Array): void {
    if (this.#input.isEnded) throw new TypeError("Cannot push a chunk after end()");
    this.#input.push(chunk);
  }

  /** Signals that the whole file has been pushed. */
  end(): void {
    this.#input.isEnded = true;
  }

  /**
   * Returns the next item, or `undefined` if more input is needed or the file is finished.
   *
   * @throws {DecodeError} `unknown-format` if the file is not in a supported format.
   */
  next(): PacketItem | undefined {
    const { done, value } = this.#parser.next();
    if (!done) return value;
    this.#input.skip(this.#input.length); // The parser stops early if the file is corrupt.
    return undefined;
  }
}

function* parseFile(input: FileInput, limits: DecoderLimits): PacketParser {
  // A shorter file can still have a magic number, so make the bytes that it has contiguous.
  if (!(yield* input.waitFor(MAGIC_BYTES))) input.has(input.length);
  const first = input.bytes.subarray(input.at, input.at + MAGIC_BYTES);
  const found = detectCaptureFormat(first);
  if (found.format === "pcap") yield* parsePcap(input, found, limits);
  else if (found.format === "pcapng") yield* parsePcapng(input, limits);
  else if (found.format === "converted-pcapng") {
    yield corruptionProblem("the header", 0, "its line endings have been converted");
  } else if (mayBeCapture(first)) yield truncationProblem("its header", 0, first.length);
  else {
    if (!(yield* input.waitFor(TAR_MAGIC_END))) input.has(input.length);
    throw unknownFormatError(input.bytes.subarray(input.at, input.at + TAR_MAGIC_END));
  }
}
