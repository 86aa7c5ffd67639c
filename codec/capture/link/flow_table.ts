// Interns flows, so that addresses are formatted once per flow rather than once per packet.

import { formatEndpoint, formatIPv4, formatIPv6 } from "../format.ts";
import type { Flow, TcpEndpoint } from "../packet.ts";
import { readUint32 } from "./packet_cursor.ts";

const INITIAL_SLOTS = 256;
const MAX_PROBES = 16;
/** Only a cache: `TcpTracker` finds a connection by its key if its flow has been dropped. */
const MAX_FLOWS = 32_768;

/**
 * Looks up flows by their binary addresses and ports.
 *
 * It is an open-addressing hash table that is at most half full. Keys that collide too often, as
 * crafted ones can, go to a map with string keys, which is slower but has no worst case.
 */
export class FlowTable {
  readonly #addressSize: number;
  readonly #maxFlows: number;
  readonly #key: Int32Array; // The key being looked up: both addresses, then both ports.
  #keys: Int32Array;
  #flows: (Flow | undefined)[] = [];
  #mask = 0;
  #count = 0;
  readonly #overflow = new Map<string, Flow>();

  /** `addressSize` is 4 for IPv4 and 16 for IPv6. */
  constructor(addressSize: number, maxFlows: number = MAX_FLOWS) {
    this.#addressSize = addressSize;
    this.#maxFlows = maxFlows;
    this.#key = new Int32Array(addressSize / 2 + 1);
    this.#keys = this.#clear(INITIAL_SLOTS);
  }

  /**
   * Returns the flow for the source and destination addresses at `at`.
   *
   * @param ports An int32 with the source port in its upper half.
   */
  find(bytes: Uint8Array, at: number, ports: number): Flow {
    const key = this.#key;
    const last = key.length - 1;
    for (let i = 0; i < last; i++) key[i] = readUint32(bytes, at + 4 * i);
    key[last] = ports;
    const slot = this.#findSlot(key, 0);
    if (slot < 0) return this.#findInOverflow();
    return this.#flows[slot] ?? this.#add(slot);
  }

  /** Returns the slot of the key at `from`, or a free slot, or -1 after too many probes. */
  #findSlot(keys: Int32Array, from: number): number {
    const size = this.#key.length;
    const mask = this.#mask;
    let slot = hashKey(keys, from, size) & mask;
    for (let step = 1; step <= MAX_PROBES; slot = (slot + step++) & mask) {
      if (this.#flows[slot] === undefined) return slot;
      if (isEqual(this.#keys, slot * size, keys, from, size)) return slot;
    }
    return -1;
  }

  /** Fills a free slot with a new flow, or with one that overflowed before the table grew. */
  #add(slot: number): Flow {
    const created = this.#createFlow();
    const flow = this.#overflow.get(created.key) ?? created;
    if (flow === created && this.#clearIfFull()) return flow;
    this.#overflow.delete(flow.key);
    this.#keys.set(this.#key, slot * this.#key.length);
    this.#flows[slot] = flow;
    if (++this.#count * 2 > this.#flows.length) this.#grow();
    return flow;
  }

  /** Empties the table if it is full, to bound its memory. Returns whether it did. */
  #clearIfFull(): boolean {
    if (this.#count + this.#overflow.size < this.#maxFlows) return false;
    this.#keys = this.#clear(INITIAL_SLOTS);
    this.#overflow.clear();
    return true;
  }

  #findInOverflow(): Flow {
    const flow = this.#createFlow();
    const known = this.#overflow.get(flow.key);
    if (known) return known;
    if (!this.#clearIfFull()) this.#overflow.set(flow.key, flow);
    return flow;
  }

  #grow(): void {
    const [keys, flows] = [this.#keys, this.#flows];
    this.#keys = this.#clear(2 * flows.length);
    flows.forEach((flow, i) => flow && this.#move(flow, keys, i * this.#key.length));
  }

  #move(flow: Flow, keys: Int32Array, from: number): void {
    const size = this.#key.length;
    const slot = this.#findSlot(keys, from);
    if (slot < 0) {
      this.#overflow.set(flow.key, flow);
      return;
    }
    this.#keys.set(keys.subarray(from, from + size), slot * size);
    this.#flows[slot] = flow;
    this.#count++;
  }

  #clear(slots: number): Int32Array {
    this.#flows = new Array<undefined>(slots).fill(undefined);
    this.#mask = slots - 1;
    this.#count = 0;
    return new Int32Array(slots * this.#key.length);
  }

  #createFlow(): Flow {
    const half = this.#addressSize / 4;
    const ports = this.#key[2 * half]!;
    const source = this.#createEndpoint(0, ports >>> 16);
    const destination = this.#createEndpoint(half, ports & 0xffff);
    return {
      source,
      destination,
      key: `${formatEndpoint(source)} > ${formatEndpoint(destination)}`,
    };
  }

  #createEndpoint(from: number, port: number): TcpEndpoint {
    const key = this.#key;
    const address = this.#addressSize === 4
      ? formatIPv4(key[from]!)
      : formatIPv6(key.subarray(from, from + 4));
    return { address, port };
  }
}

/** Hashes the `size` integers at `from`. */
export function hashKey(keys: Int32Array, from: number, size: number): number {
  let hash = 0;
  for (let i = from; i < from + size; i++) {
    hash = Math.imul(hash ^ keys[i]!, 0x9e3779b1);
    hash ^= hash >>> 15;
  }
  return hash;
}

function isEqual(a: Int32Array, i: number, b: Int32Array, k: number, size: number): boolean {
  for (const end = i + size; i < end; i++, k++) if (a[i] !== b[k]) return false;
  return true;
}
