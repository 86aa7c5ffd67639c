// The list of finished offsets in the metadata of a commit
//
// Records can finish out of order, but the committed offset cannot pass the oldest unfinished
// record. So a commit's metadata lists the later records that are finished, and the partition's
// next owner skips them. Metadata that is damaged, cut short or was written for another commit is
// ignored, and the only harm is that those records are repeated. The format is:
//
//   kafka-wire/1 GROUP TOPIC_ID PARTITION OFFSET RANGES CHECKSUM
//
// GROUP is the CRC-32C of the group ID in UTF-8, and CHECKSUM that of all text before the last space.
// Each has eight lowercase hex digits. TOPIC_ID has 22 characters of base64url, and PARTITION and
// OFFSET are decimal. RANGES has three numbers for each ascending range of finished offsets:
//
// 1. Its leader epoch, minus the previous range's (or 0).
// 2. The number of offsets between the previous range (or OFFSET) and this range.
// 3. Its length minus one.
//
// A number n is an Exp-Golomb code: n + 1 in binary, preceded by a zero for each digit after the
// first. So small numbers are short, and 0 takes one bit. The codes are joined, padded with zeros,
// and written six bits to a character of base64url. That is compact enough for 5,000 consecutive
// records to fit, whichever of them are finished.

import { crc32c } from "../../../protocol/records/crc32.ts";
import type { PartitionOffset } from "../../context/transaction_input.ts";

/** The records from `first` to `last` are finished, if they have this leader epoch. */
export interface FinishedRange {
  readonly first: bigint;
  readonly last: bigint;
  readonly leaderEpoch: number;
}

/** The commit that a list belongs to. A list that was copied to another commit is ignored. */
type Subject = Omit<PartitionOffset, "leaderEpoch" | "topic"> & { readonly groupId: string };

/** The default of the broker's `offset.metadata.max.bytes`. */
export const MAX_METADATA_LENGTH = 4_096;

const FORMAT = "kafka-wire/1";
const DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const DIGIT_BITS = 6;
/** The length of the checksum at the end of the metadata: a space and eight hexadecimal digits. */
const CHECKSUM_LENGTH = 9;
/**
 * The widest number that is accepted, which is enough for any offset. Ranges are relative to each
 * other, so one huge number in forged metadata would make every later range a huge bigint too.
 */
const MAX_NUMBER_BITS = 64;

/**
 * Encodes ascending ranges of finished offsets as the metadata of a commit. Returns `""` if there
 * is nothing for the partition's next owner to skip.
 *
 * The list ends at the first range that does not fit or has no usable leader epoch, even if later
 * ranges could be written. If a range in the middle were missing, the next owner would process its
 * records again but skip the later ones. A key's older record could then overwrite the result of
 * its newer record.
 */
export function encodeFinishedOffsets(
  subject: Subject,
  ranges: readonly FinishedRange[],
  maxLength: number,
): string {
  if (ranges.length === 0 || subject.topicId === undefined) return "";
  const header = formatHeader(subject);
  const maxBits = (maxLength - header.length - CHECKSUM_LENGTH) * DIGIT_BITS;
  let bits = "";
  let next = subject.offset;
  let epoch = 0;
  for (const { first, last, leaderEpoch } of ranges) {
    if (leaderEpoch < epoch || first < next) break;
    const code = [BigInt(leaderEpoch - epoch), first - next, last - first].map(toCode).join("");
    if (bits.length + code.length > maxBits) break;
    bits += code;
    next = last + 1n;
    epoch = leaderEpoch;
  }
  if (bits === "") return "";
  let text = header;
  for (let i = 0; i < bits.length; i += DIGIT_BITS) {
    text += DIGITS[parseInt(bits.slice(i, i + DIGIT_BITS).padEnd(DIGIT_BITS, "0"), 2)];
  }
  return `${text} ${hash(text)}`;
}

/**
 * Returns the ranges in the metadata of a commit. It returns none if the metadata is invalid, or
 * was written for another group, topic, partition or offset.
 */
export function decodeFinishedOffsets(subject: Subject, metadata: string | null): FinishedRange[] {
  if (!metadata || metadata.length > MAX_METADATA_LENGTH || subject.topicId === undefined) {
    return [];
  }
  const header = formatHeader(subject);
  const text = metadata.slice(0, -CHECKSUM_LENGTH);
  if (!text.startsWith(header) || metadata !== `${text} ${hash(text)}`) return [];
  const digits = Array.from(text.slice(header.length), (it) => DIGITS.indexOf(it));
  if (digits.includes(-1)) return [];
  const numbers = readCodes(digits.map((it) => it.toString(2).padStart(DIGIT_BITS, "0")).join(""));
  if (!numbers || numbers.length % 3 !== 0) return [];
  const ranges: FinishedRange[] = [];
  let next = subject.offset;
  let leaderEpoch = 0;
  for (let i = 0; i < numbers.length; i += 3) {
    leaderEpoch += Number(numbers[i]);
    const first = next + numbers[i + 1]!;
    const last = first + numbers[i + 2]!;
    ranges.push({ first, last, leaderEpoch });
    next = last + 1n;
  }
  return ranges;
}

/** Returns the metadata to show to the application. A list of finished offsets becomes `""`. */
export function toApplicationMetadata(metadata: string | null): string {
  return metadata === null || metadata.startsWith(`${FORMAT} `) ? "" : metadata;
}

/** Cuts the ranges down to the offsets from `start` on, and before `end` if that is given. */
export function clipRanges(
  ranges: readonly FinishedRange[],
  start: bigint,
  end?: bigint,
): FinishedRange[] {
  return ranges.map(({ first, last, leaderEpoch }) => ({
    first: first < start ? start : first,
    last: end !== undefined && last >= end ? end - 1n : last,
    leaderEpoch,
  })).filter(({ first, last }) => first <= last);
}

export function countOffsets(ranges: readonly FinishedRange[]): bigint {
  return ranges.reduce((sum, { first, last }) => sum + last - first + 1n, 0n);
}

function formatHeader({ groupId, topicId, partition, offset }: Subject): string {
  return `${FORMAT} ${hash(groupId)} ${topicId} ${partition} ${offset} `;
}

function hash(text: string): string {
  return (crc32c(new TextEncoder().encode(text)) >>> 0).toString(16).padStart(8, "0");
}

/**
 * Returns the Exp-Golomb code of a value: `value + 1` in binary, preceded by one zero for each
 * digit after the first. So 0 is `1`, 1 is `010`, and 3 is `00100`.
 */
function toCode(value: bigint): string {
  const binary = (value + 1n).toString(2);
  return "0".repeat(binary.length - 1) + binary;
}

/**
 * Decodes a string of Exp-Golomb codes, and ignores the zeros that pad its end. Returns `undefined`
 * if a code is incomplete or too wide.
 */
function readCodes(bits: string): bigint[] | undefined {
  const numbers: bigint[] = [];
  for (let start = 0, one; (one = bits.indexOf("1", start)) >= 0;) {
    const end = one + (one - start) + 1;
    if (end > bits.length || end - one > MAX_NUMBER_BITS) return undefined;
    numbers.push(BigInt(`0b${bits.slice(one, end)}`) - 1n);
    start = end;
  }
  return numbers;
}
