// Parses Wireshark's exported PDUs, which consist of tags followed by an application payload.

import { concatBytes } from "../../protocol/records/concat_bytes.ts";
import type { Fault } from "../files/problem_limiter.ts";
import type { Flow, Packet, Pdu } from "../packet.ts";
import type { FlowTable } from "./flow_table.ts";
import { packetFault, readUint16, readUint32 } from "./packet_cursor.ts";

/** LINKTYPE_WIRESHARK_UPPER_PDU. */
export const EXPORTED_PDU = 252;

const END = 0;
const IPV4_SOURCE = 20;
const IPV4_DESTINATION = 21;
const IPV6_SOURCE = 22;
const IPV6_DESTINATION = 23;
const SOURCE_PORT = 25;
const DESTINATION_PORT = 26;

const TRUNCATED = packetFault("the tags of the exported PDU are truncated");

/** The tags that are used here. */
interface Tags {
  source?: Uint8Array;
  destination?: Uint8Array;
  sourcePort?: number;
  destinationPort?: number;
}

/** Reads an exported PDU. Its flow is looked up in the table for IPv4 or IPv6. */
export function readExportedPdu(packet: Packet, flows: FlowTable, flows6: FlowTable): Pdu | Fault {
  const { data } = packet;
  const tags: Tags = {};
  for (let at = 0; data.length - at >= 4;) {
    const type = readUint16(data, at);
    const end = at + 4 + readUint16(data, at + 2);
    if (end > data.length) break;
    if (type === END) {
      const flow = findFlow(tags, flows, flows6);
      return { ...toPdu(packet, end), ...(flow && { flow }) };
    }
    readTag(tags, type, data.subarray(at + 4, end));
    at = end;
  }
  return TRUNCATED;
}

function readTag(tags: Tags, type: number, value: Uint8Array): void {
  switch (type) {
    case IPV4_SOURCE:
    case IPV6_SOURCE:
      tags.source = value;
      break;
    case IPV4_DESTINATION:
    case IPV6_DESTINATION:
      tags.destination = value;
      break;
    case SOURCE_PORT:
      if (value.length === 4) tags.sourcePort = readUint32(value, 0);
      break;
    case DESTINATION_PORT:
      if (value.length === 4) tags.destinationPort = readUint32(value, 0);
      break;
  }
}

/** Returns the packet's data from `at` on as a PDU. */
export function toPdu({ data, origLen, t, number, fileOffset }: Packet, at = 0): Pdu {
  return {
    kind: "pdu",
    payload: data.subarray(at),
    hole: origLen - data.length,
    ...(t && { t }),
    packet: number,
    fileOffset: fileOffset + at,
  };
}

/** Returns the flow, or `undefined` if an address or port is missing or invalid. */
function findFlow(
  { source, destination, sourcePort, destinationPort }: Tags,
  flows: FlowTable,
  flows6: FlowTable,
): Flow | undefined {
  if (!source || !destination || source.length !== destination.length) return undefined;
  if (source.length !== 4 && source.length !== 16) return undefined;
  if (!isPort(sourcePort) || !isPort(destinationPort)) return undefined;
  const table = source.length === 4 ? flows : flows6;
  return table.find(concatBytes([source, destination]), 0, sourcePort << 16 | destinationPort);
}

function isPort(port: number | undefined): port is number {
  return port !== undefined && port <= 0xffff;
}
