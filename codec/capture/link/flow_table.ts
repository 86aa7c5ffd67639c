// Interns flows, so that addresses are formatted once per flow rather than once per packet.

import { formatEndpoint, formatIPv4, formatIPv6 } from "../format.ts";
import type { Flow } from "../packet.ts";
import { type PacketCursor, readUint16 } from "./packet_cursor.ts";

/** The table is only a cache, so it is emptied when it is full. */
const MAX_FLOWS = 32_768;

/** Looks up flows by their binary addresses and ports. */
export class FlowTable {
  readonly #flows = new Map<string, Flow>();

  /** Returns the flow of the TCP header at the cursor. */
  find(cursor: PacketCursor): Flow {
    const { data, at, addressesAt, addressSize } = cursor;
    let key = String.fromCharCode(readUint16(data, at), readUint16(data, at + 2));
    for (let i = 0; i < addressSize; i++) {
      key += String.fromCharCode(readUint16(data, addressesAt + 2 * i));
    }
    let flow = this.#flows.get(key);
    if (flow) return flow;
    if (this.#flows.size === MAX_FLOWS) this.#flows.clear();
    flow = createFlow(cursor);
    this.#flows.set(key, flow);
    return flow;
  }
}

function createFlow({ data, at, addressesAt, addressSize }: PacketCursor): Flow {
  const format = addressSize === 4 ? formatIPv4 : formatIPv6;
  const source = { address: format(data, addressesAt), port: readUint16(data, at) };
  const destination = {
    address: format(data, addressesAt + addressSize),
    port: readUint16(data, at + 2),
  };
  return { source, destination, key: `${formatEndpoint(source)} > ${formatEndpoint(destination)}` };
}
