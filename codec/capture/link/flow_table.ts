// Interns flows, so that addresses are formatted once per flow rather than once per packet.

import { getUint16 } from "../bytes.ts";
import { formatEndpoint, formatIPv4, formatIPv6 } from "../format.ts";
import type { Flow } from "../packet.ts";
import type { PacketCursor } from "./packet_cursor.ts";

/** The table is only a cache, so it is emptied when it is full. */
const MAX_FLOWS = 32_768;

interface Entry {
  /** Both addresses and then both ports, as 16-bit words. */
  readonly words: readonly number[];
  readonly flow: Flow;
}

/**
 * Looks up flows by a hash of their binary addresses and ports, because building a string key for
 * each packet is several times slower. A flow replaces any other with the same hash, so crafted
 * collisions cost no more than new flows.
 */
export class FlowTable {
  readonly #entries = new Map<number, Entry>();

  /** Returns the flow of the TCP header at the cursor. */
  find(cursor: PacketCursor): Flow {
    const wordCount = cursor.addressSize + 2;
    let hash = 0;
    for (let i = 0; i < wordCount; i++) hash = Math.imul(hash ^ readWord(cursor, i), 0x9e3779b1);
    const key = hash >> 2; // An integer of 30 bits needs no allocation.
    const known = this.#entries.get(key);
    if (known && isSameFlow(known.words, cursor)) return known.flow;
    if (this.#entries.size === MAX_FLOWS) this.#entries.clear();
    const words: number[] = [];
    for (let i = 0; i < wordCount; i++) words.push(readWord(cursor, i));
    const flow = createFlow(cursor);
    this.#entries.set(key, { words, flow });
    return flow;
  }
}

function readWord({ data, at, addressesAt, addressSize }: PacketCursor, i: number): number {
  return getUint16(data, i < addressSize ? addressesAt + 2 * i : at + 2 * (i - addressSize));
}

function isSameFlow(words: readonly number[], cursor: PacketCursor): boolean {
  if (words.length !== cursor.addressSize + 2) return false;
  for (let i = 0; i < words.length; i++) if (words[i] !== readWord(cursor, i)) return false;
  return true;
}

function createFlow({ data, at, addressesAt, addressSize }: PacketCursor): Flow {
  const format = addressSize === 4 ? formatIPv4 : formatIPv6;
  const source = { address: format(data, addressesAt), port: getUint16(data, at) };
  const destination = {
    address: format(data, addressesAt + addressSize),
    port: getUint16(data, at + 2),
  };
  return { source, destination, key: `${formatEndpoint(source)} > ${formatEndpoint(destination)}` };
}
