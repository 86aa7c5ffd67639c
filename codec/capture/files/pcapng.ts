// The block structure of pcapng files: https://datatracker.ietf.org/doc/draft-ietf-opsawg-pcapng/

import { toDataView } from "../../protocol/wire/bytes.ts";
import type { DecoderLimits } from "../options.ts";
import type { CaptureProblem } from "../packet.ts";
import {
  corruptionProblem,
  type FileInput,
  type PacketParser,
  truncationProblem,
} from "./packet_parser.ts";
import {
  blockFault,
  isPacketBlock,
  isRelevantBlock,
  PcapngSection,
  TRAILER,
} from "./pcapng_section.ts";
import { type Fault, ProblemLimiter } from "./problem_limiter.ts";

// The section header's block type is the same in both byte orders.
const SECTION_HEADER = 0x0a0d0d0a;
const BYTE_ORDER_MAGIC = 0x1a2b3c4d;
const MAJOR_VERSION = 1;
const MIN_SECTION_HEADER_SIZE = 28;
const BLOCK_OVERHEAD = 12; // The type, the length, and the repeated length.
// The space allowed for block options, in addition to the largest packet.
const MAX_OPTION_BYTES = 1_048_576;

const TOO_SHORT = blockFault("the section header is too short");
const TOO_LARGE = blockFault("it is too large for a packet and its options");
const UNSUPPORTED_VERSION = blockFault(`the section's major version is not ${MAJOR_VERSION}`);

/** Parses pcapng files. A fault in one block does not affect the others. */
export function* parsePcapng(input: FileInput, limits: DecoderLimits): PacketParser {
  const faults = new ProblemLimiter(limits.eventsPerError);
  const problem = yield* parseBlocks(input, limits.packetBytes, faults);
  if (problem) yield problem;
  yield* faults.end();
}

/**
 * Splits a file into blocks, and skips those that are irrelevant or too large. Returns the problem
 * that ends the file early, if there is one.
 */
function* parseBlocks(
  input: FileInput,
  maxPacket: number,
  faults: ProblemLimiter,
): PacketParser<CaptureProblem | undefined> {
  let littleEndian = true;
  let section: PcapngSection | undefined; // `undefined` in a section that cannot be read.
  let packets = 0;
  const readUint32 = (offset: number) => input.view.getUint32(input.at + offset, littleEndian);
  const describeTruncation = (start: number) =>
    truncationProblem("a block", start, input.offset + input.length - start);
  function* report(fault: Fault, start: number): PacketParser {
    const problem = faults.add(fault, `the block at byte ${start}`, start);
    if (problem) yield problem;
  }

  // Most blocks have already arrived, and `has` spares them the generator that `waitFor` creates.
  while (input.has(BLOCK_OVERHEAD) || (yield* input.waitFor(BLOCK_OVERHEAD))) {
    const start = input.offset;
    const type = readUint32(0);
    if (type === SECTION_HEADER) {
      section = undefined;
      littleEndian = input.view.getUint32(input.at + 8, true) === BYTE_ORDER_MAGIC;
      if (readUint32(8) !== BYTE_ORDER_MAGIC) {
        return corruptionProblem("the section", start, "invalid byte-order magic");
      }
    }
    const length = readUint32(4);
    if (length < BLOCK_OVERHEAD || length % 4 !== 0) {
      const problem = `its length is below ${BLOCK_OVERHEAD} or not a multiple of 4`;
      return corruptionProblem("the block", start, problem);
    }
    if (section && isPacketBlock(type)) packets++;

    const isWanted = type === SECTION_HEADER || section !== undefined && isRelevantBlock(type);
    const isTooLarge = length - BLOCK_OVERHEAD > maxPacket + MAX_OPTION_BYTES;
    if (isWanted && isTooLarge) {
      section?.skip(type);
      yield* report(TOO_LARGE, start);
    }
    const isSkipped = !isWanted || isTooLarge;
    const kept = isSkipped ? TRAILER : length;
    if (isSkipped) yield* input.discard(length - TRAILER);
    if (!input.has(kept) && !(yield* input.waitFor(kept))) return describeTruncation(start);
    if (readUint32(kept - TRAILER) !== length) {
      return corruptionProblem("the block", start, "its two length fields differ");
    }
    const block = toDataView(input.take(kept));
    if (isSkipped) continue;

    const item = type === SECTION_HEADER
      ? checkSectionHeader(block, littleEndian)
      : section!.read(type, block, start, packets);
    if (item && "noun" in item) yield* report(item, start);
    else if (item) yield item;
    else if (type === SECTION_HEADER) section = new PcapngSection(littleEndian, maxPacket);
  }
  return input.length > 0 ? describeTruncation(input.offset) : undefined;
}

function checkSectionHeader(block: DataView, littleEndian: boolean): Fault | undefined {
  if (block.byteLength < MIN_SECTION_HEADER_SIZE) return TOO_SHORT;
  return block.getUint16(12, littleEndian) === MAJOR_VERSION ? undefined : UNSUPPORTED_VERSION;
}
