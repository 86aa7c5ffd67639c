// Canonical Huffman codes for DEFLATE (RFC 1951, section 3.2.2).

const TABLE_BITS = 10; // Longer codes are rare and are decoded bit by bit.
const MAX_BITS = 15;

/** A canonical Huffman code. */
export interface HuffmanCode {
  /**
   * Maps the next input bits to `symbol << 4` plus the code length, or to 0 if no short code
   * matches.
   */
  readonly table: Uint16Array;
  /** Selects the bits that index `table`. */
  readonly mask: number;
  /** The number of codes of each length. */
  readonly counts: readonly number[];
  /** The symbols, sorted by code. */
  readonly symbols: readonly number[];
}

/**
 * Builds a code from the code length of each symbol. Returns `undefined` if the lengths are
 * over-subscribed, or if they are incomplete and one exceeds `maxIncompleteLength`.
 */
export function buildCode(
  lengths: Uint8Array,
  maxIncompleteLength: number,
): HuffmanCode | undefined {
  // Plain arrays are faster to allocate than typed arrays, which shows in small batches.
  const counts = new Array<number>(MAX_BITS + 1).fill(0);
  for (let i = 0; i < lengths.length; i++) counts[lengths[i]!]!++;
  counts[0] = 0;
  let unused = 1;
  let longest = 0;
  for (let n = 1; n <= MAX_BITS; n++) {
    unused = 2 * unused - counts[n]!;
    if (unused < 0) return undefined;
    if (counts[n]! > 0) longest = n;
  }
  if (unused > 0 && longest > maxIncompleteLength) return undefined;
  const symbols = sortSymbols(lengths, counts);
  const table = buildTable(counts, symbols, Math.min(longest, TABLE_BITS));
  return { table, mask: table.length - 1, counts, symbols };
}

function sortSymbols(lengths: Uint8Array, counts: readonly number[]): number[] {
  const next = new Array<number>(MAX_BITS + 1).fill(0);
  for (let n = 1; n < MAX_BITS; n++) next[n + 1] = next[n]! + counts[n]!;
  const symbols = new Array<number>(lengths.length);
  for (let i = 0; i < lengths.length; i++) {
    const n = lengths[i]!;
    if (n > 0) symbols[next[n]!++] = i;
  }
  return symbols;
}

function buildTable(
  counts: readonly number[],
  symbols: readonly number[],
  bits: number,
): Uint16Array {
  const table = new Uint16Array(1 << bits);
  let code = 0;
  let index = 0;
  for (let n = 1; n <= bits; n++, code <<= 1) {
    for (const end = code + counts[n]!; code < end; code++) {
      const entry = symbols[index++]! << 4 | n;
      for (let i = reverseBits(code, n); i < table.length; i += 1 << n) table[i] = entry;
    }
  }
  return table;
}

/** Huffman codes are stored most significant bit first, unlike all other fields. */
function reverseBits(code: number, n: number): number {
  let r = 0;
  for (; n > 0; n--, code >>= 1) r = r << 1 | code & 1;
  return r;
}

/** Decodes one symbol bit by bit. Returns an entry as in `table`, or 0 for an invalid code. */
export function decodeLongCode({ counts, symbols }: HuffmanCode, bitBuffer: number): number {
  let code = 0;
  let first = 0;
  let index = 0;
  for (let n = 1; n <= MAX_BITS; n++, bitBuffer >>>= 1) {
    code = code << 1 | bitBuffer & 1;
    const count = counts[n]!;
    if (code - first < count) return symbols[index + code - first]! << 4 | n;
    index += count;
    first = first + count << 1;
  }
  return 0;
}

let fixed: readonly [literals: HuffmanCode, distances: HuffmanCode] | undefined;

/** Returns the predefined codes of RFC 1951, section 3.2.6. */
export function getFixedCodes(): readonly [literals: HuffmanCode, distances: HuffmanCode] {
  if (fixed) return fixed;
  const literals = new Uint8Array(288).fill(8).fill(9, 144, 256).fill(7, 256, 280);
  return fixed = [buildCode(literals, 0)!, buildCode(new Uint8Array(32).fill(5), 0)!];
}
