// The input and the problem reports that the pcap and pcapng parsers share.

import { ChunkQueue } from "../../protocol/records/chunk_queue.ts";
import { formatByteCount } from "../../protocol/wire/mod.ts";
import type { CaptureNote, CaptureProblem, Packet } from "../packet.ts";

export type PacketItem = Packet | CaptureNote | CaptureProblem;

/** Yields the items of a capture file, and `undefined` whenever it needs more input. */
export type PacketParser<Result = void> = Generator<PacketItem | undefined, Result, void>;

/** The bytes of a file that have arrived, but have not been parsed yet. */
export class FileInput extends ChunkQueue {
  /** Whether the whole file has been pushed. */
  isEnded: boolean = false;

  /** Pauses the parser until `has(n)` is true. Returns `false` if the file ends first. */
  *waitFor(n: number): PacketParser<boolean> {
    while (!this.has(n)) {
      if (this.isEnded) return false;
      yield;
    }
    return true;
  }

  /** Skips the next `n` bytes as they arrive, without buffering them, or the rest of the file. */
  *discard(n: number): PacketParser {
    while (n > 0 && (yield* this.waitFor(1))) n -= this.skip(n);
  }
}

/** Returns a problem that concerns the file rather than one packet. */
export function fileProblem(code: string, text: string, fileOffset: number): CaptureProblem {
  return { kind: "problem", code, text, fileOffset, count: 1 };
}

/** Reports that the file ends after `n` bytes of the structure `what`, which begins at `start`. */
export function truncationProblem(what: string, start: number, n: number): CaptureProblem {
  const text = `The file is truncated ${formatByteCount(n)} into ${what}`;
  return fileProblem("capture-truncated", text, start);
}

/** Reports a corrupt structure after which the parser cannot find the next one. */
export function corruptionProblem(
  what: string,
  start: number,
  problem: string,
): CaptureProblem {
  const text = `The file is damaged. Stopped reading at ${what} at byte ${start}: ${problem}`;
  return fileProblem("capture-corrupt", text, start);
}
