// Detects the format of a file from its magic number. File extensions are not reliable.

import { DecodeError } from "../../protocol/wire/errors.ts";

/** A capture file format, or an archive or compression format that may contain one. */
type CaptureFormat =
  | "pcap"
  | "modified-pcap"
  | "pcapng"
  | "converted-pcapng"
  | "gzip"
  | "zstd"
  | "lz4"
  | "zip"
  | "tar"
  | "snoop"
  | "netmon";

/** What the magic number reveals about a file. */
export interface DetectedFormat {
  /** `undefined` if the magic number is not recognized. */
  readonly format: CaptureFormat | undefined;
  /** For pcap, whether the headers are big-endian. */
  readonly bigEndian?: true;
  /** For pcap, whether timestamps are in nanoseconds rather than microseconds. */
  readonly nanoseconds?: true;
}

interface Magic extends DetectedFormat {
  readonly bytes: readonly number[];
  readonly offset?: number;
}

const MAGICS: readonly Magic[] = [
  { bytes: [0xd4, 0xc3, 0xb2, 0xa1], format: "pcap" },
  { bytes: [0xa1, 0xb2, 0xc3, 0xd4], format: "pcap", bigEndian: true },
  { bytes: [0x4d, 0x3c, 0xb2, 0xa1], format: "pcap", nanoseconds: true },
  { bytes: [0xa1, 0xb2, 0x3c, 0x4d], format: "pcap", nanoseconds: true, bigEndian: true },
  { bytes: [0x34, 0xcd, 0xb2, 0xa1], format: "modified-pcap" },
  { bytes: [0xa1, 0xb2, 0xcd, 0x34], format: "modified-pcap" },
  { bytes: [0x0a, 0x0d, 0x0d, 0x0a], format: "pcapng" },
  // pcapng's magic is made to show that LF has become CRLF, with or without a CR before it.
  { bytes: [0x0d, 0x0a, 0x0d, 0x0d, 0x0d, 0x0a], format: "converted-pcapng" },
  { bytes: [0x0d, 0x0a, 0x0d, 0x0d, 0x0a], format: "converted-pcapng" },
  { bytes: [0x1f, 0x8b], format: "gzip" },
  { bytes: [0x28, 0xb5, 0x2f, 0xfd], format: "zstd" },
  { bytes: [0x04, 0x22, 0x4d, 0x18], format: "lz4" },
  { bytes: [0x73, 0x6e, 0x6f, 0x6f, 0x70, 0, 0, 0], format: "snoop" },
  { bytes: [0x47, 0x4d, 0x42, 0x55], format: "netmon" },
  { bytes: [0x50, 0x4b, 0x03, 0x04], format: "zip" },
  { bytes: [0x75, 0x73, 0x74, 0x61, 0x72, 0, 0x30, 0x30], offset: 257, format: "tar" },
  { bytes: [0x75, 0x73, 0x74, 0x61, 0x72, 0x20, 0x20, 0], offset: 257, format: "tar" },
];

/** The length of the longest magic number. */
export const MAGIC_BYTES = 8;
/** The end of tar's magic number, which follows the name and attributes of its first file. */
export const TAR_MAGIC_END = 265;

/** Detects the format from the first bytes. {@linkcode MAGIC_BYTES} suffice, except for tar. */
export function detectCaptureFormat(first: Uint8Array): DetectedFormat {
  const magic = MAGICS.find(({ bytes, offset = 0 }) =>
    bytes.every((byte, i) => byte === first[offset + i])
  );
  if (magic === undefined) return { format: undefined };
  const { bytes: _, offset: __, ...found } = magic;
  return found;
}

/** Returns whether a very short file could be a truncated pcap or pcapng file. */
export function mayBeCapture(first: Uint8Array): boolean {
  return first.length > 0 &&
    MAGICS.some(({ bytes, format }) =>
      /pcap/.test(format ?? "") && first.every((byte, i) => byte === bytes[i])
    );
}

const ADVICE: Readonly<Partial<Record<CaptureFormat, string>>> = {
  gzip: "a gzip file. Decompress it with gunzip first.",
  zstd: "a zstd file. Decompress it with unzstd first.",
  lz4: "an LZ4 file. Decompress it with unlz4 first.",
  zip: "a ZIP archive. Unpack it with unzip first.",
  tar: "a tar archive. Unpack it with tar -xf first.",
  "modified-pcap": "a modified pcap file. Convert it with editcap -F pcapng first.",
  snoop: "a snoop file. Convert it with editcap -F pcapng first.",
  netmon: "a NetMon file. Convert it with editcap -F pcapng first.",
};

/** The `found` of an `unknown-format` error when the input has no known magic number. */
export const UNRECOGNIZED = "unrecognized data";

/**
 * Returns the `unknown-format` error for an input that starts with `first`. Its `found` is the name of the format if
 * it is recognized but not supported, and {@linkcode UNRECOGNIZED} otherwise.
 */
export function unknownFormatError(first: Uint8Array, expected = "pcap or pcapng"): DecodeError {
  const { format } = detectCaptureFormat(first);
  const found = format ?? UNRECOGNIZED;
  const description = first.length === 0 ? "an empty input" : (format && ADVICE[format]) ?? found;
  return new DecodeError({
    reason: "unknown-format",
    subject: "capture",
    path: [],
    offset: 0,
    expected,
    found,
    problem: `expected ${expected}, found ${description}`,
  });
}
