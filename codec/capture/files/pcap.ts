// The pcap file format: https://datatracker.ietf.org/doc/draft-ietf-opsawg-pcap/

import type { DecoderLimits } from "../options.ts";
import type { DetectedFormat } from "./capture_format.ts";
import {
  corruptionProblem,
  type FileInput,
  fileProblem,
  type PacketParser,
  truncationProblem,
} from "./packet_parser.ts";

const FILE_HEADER_SIZE = 24;
const PACKET_HEADER_SIZE = 16;
const MAJOR_VERSION = 2;
/** That of tcpdump. Some tools declare a smaller snap length than they use. */
const DEFAULT_SNAP_LENGTH = 262_144;

/** Parses pcap files, including the nanosecond variant. */
export function* parsePcap(
  input: FileInput,
  { bigEndian, nanoseconds }: DetectedFormat,
  { packetBytes }: DecoderLimits,
): PacketParser {
  const readUint32 = (offset: number) => input.view.getUint32(input.at + offset, !bigEndian);

  // The header's time zone and accuracy are not needed.
  if (!(yield* input.waitFor(FILE_HEADER_SIZE))) {
    return yield truncationProblem("its header", 0, input.length);
  }
  const major = input.view.getUint16(input.at + 4, !bigEndian);
  const maxLikelyBytes = Math.max(readUint32(16), DEFAULT_SNAP_LENGTH);
  const linkType = readUint32(20) & 0xffff; // The upper bits describe the frame check sequence.
  input.at += FILE_HEADER_SIZE;
  if (major !== MAJOR_VERSION) {
    const text = `Unknown pcap version; reading the file as version ${MAJOR_VERSION}`;
    yield fileProblem("capture-version", text, 0);
  }

  // Most packets have already arrived, and `has` spares them the generator that `waitFor` creates.
  for (let number = 1;; number++) {
    if (!input.has(PACKET_HEADER_SIZE) && !(yield* input.waitFor(PACKET_HEADER_SIZE))) break;
    const captured = readUint32(8);
    if (captured > packetBytes) {
      const problem = `it is larger than ${packetBytes} bytes`;
      return yield corruptionProblem("the packet", input.offset, problem);
    }
    const size = PACKET_HEADER_SIZE + captured;
    if (!input.has(size) && !(yield* input.waitFor(size))) {
      if (captured <= maxLikelyBytes) break;
      const problem = "it is larger than the snap length and the rest of the file";
      return yield corruptionProblem("the packet", input.offset, problem);
    }
    // Some tools write a fraction of more than a second.
    const fraction = readUint32(4) * (nanoseconds ? 1 : 1_000);
    const t = { seconds: readUint32(0) + Math.floor(fraction / 1e9), nanoseconds: fraction % 1e9 };
    const origLen = Math.max(readUint32(12), captured);
    input.at += PACKET_HEADER_SIZE;
    const fileOffset = input.offset;
    yield { kind: "packet", number, t, linkType, data: input.take(captured), origLen, fileOffset };
  }
  if (input.length > 0) yield truncationProblem("a packet", input.offset, input.length);
}
