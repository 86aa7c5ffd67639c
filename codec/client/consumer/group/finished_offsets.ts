// The finished offsets in the metadata of a commit
//
//   kafka-wire/1 GROUP TOPIC_ID PARTITION OFFSET RANGES CHECKSUM
//
// A committed offset is that of the oldest unfinished record. The ranges list the later records that
// are finished, so that the partition's next owner can skip them. Nothing else is ever skipped, so
// metadata that is damaged, cut short or about something else only causes repetitions.
//
// GROUP is the CRC-32C of the group ID, and CHECKSUM that of all text before it. RANGES has three
// numbers for each range: the increase of the leader epoch, the offsets since the previous range, and
// its further offsets. They are Exp-Golomb codes, in which 0 takes one bit, written with six bits to a
// character. So 5,000 consecutive records fit, whichever of them are finished.

import { crc32c } from "../../../protocol/records/crc32.ts";
import type { PartitionOffset } from "../../context/transaction_input.ts";

/** The records from `first` to `last` are finished, if they have this leader epoch. */
export interface FinishedRange {
  readonly first: bigint;
  readonly last: bigint;
  readonly leaderEpoch: number;
}

/** What the metadata is about. */
type Subject = Omit<PartitionOffset, "leaderEpoch" | "topic"> & { readonly groupId: string };

/** The default of the broker's `offset.metadata.max.bytes`. */
export const MAX_METADATA_LENGTH = 4_096;

const FORMAT = "kafka-wire/1";
const DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const DIGIT_BITS = 6;
/** A space and eight hexadecimal digits. */
const CHECKSUM_LENGTH = 9;
/** No offset needs more. After one wider number, each later range would take that much memory. */
const MAX_NUMBER_BITS = 64;

/**
 * Returns the metadata for ascending ranges, or `""` if there is nothing to skip. The metadata ends
 * before the first range that does not fit or has no usable epoch: without that one, a key's older
 * record would be repeated while a later range skips its newer one.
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

/** Returns the ranges in the metadata of a commit, or none unless it was written for this subject. */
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

/** Returns the metadata that an application has committed, which a list of finished offsets is not. */
export function toApplicationMetadata(metadata: string | null): string {
  return metadata === null || metadata.startsWith(`${FORMAT} `) ? "" : metadata;
}

/** Returns the parts of ranges from `start` on, and before `end` if there is one. */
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

/** Returns the binary digits of `value + 1`, after a zero for each but the first. */
function toCode(value: bigint): string {
  const binary = (value + 1n).toString(2);
  return "0".repeat(binary.length - 1) + binary;
}

/** Returns the numbers before the padding, or `undefined` if one is incomplete or too wide. */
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
