import { closeSync, existsSync, mkdirSync, openSync, readFileSync, writeSync } from "node:fs";
import { LARGE_CAPTURE_FOLDER } from "./build_page.ts";
import { CAPTURES, type InspectorPage, openInspector } from "./inspector_page.ts";

const FILE_HEADER_BYTES = 24;
const PACKET_HEADER_BYTES = 16;
/** The position of the IPv4 source address in an Ethernet frame. The destination follows it. */
const ADDRESS_OFFSET = 14 + 12;

/** Returns the path of the capture, and generates it on first use. The global teardown deletes it. */
export function getLargeCapture(size: number): string {
  const path = `${LARGE_CAPTURE_FOLDER}/${size}.pcap`;
  if (existsSync(path)) return path;
  mkdirSync(LARGE_CAPTURE_FOLDER, { recursive: true });
  writeLargeCapture(path, `${CAPTURES}/tools.pcap`, size);
  return path;
}

/** Opens a page whose waits are long enough to read the capture on a busy machine. */
export async function openPatientInspector(): Promise<InspectorPage> {
  const inspector = await openInspector();
  inspector.page.setDefaultTimeout(240_000);
  return inspector;
}

/**
 * Writes a pcap file of at least `size` bytes by repeating the packets of a small one. Each
 * repetition has later timestamps and its own IP address, so it consists of new connections.
 *
 * @param templatePath A little-endian pcap file with Ethernet and IPv4 packets.
 */
function writeLargeCapture(path: string, templatePath: string, size: number): void {
  const template = readFileSync(templatePath);
  const packets = template.subarray(FILE_HEADER_BYTES);
  const starts: number[] = [];
  for (let at = 0; at < packets.length; at += PACKET_HEADER_BYTES + packets.readUInt32LE(at + 8)) {
    starts.push(at);
  }
  const durationSeconds = packets.readUInt32LE(starts.at(-1)!) - packets.readUInt32LE(0) + 1;

  const file = openSync(path, "w");
  let written = writeSync(file, template.subarray(0, FILE_HEADER_BYTES));
  for (let repetition = 1; written < size; repetition++) {
    written += writeSync(file, packets);
    const address = [10, repetition >> 8, repetition & 255, 1];
    for (const start of starts) {
      packets.writeUInt32LE(packets.readUInt32LE(start) + durationSeconds, start);
      packets.set([...address, ...address], start + PACKET_HEADER_BYTES + ADDRESS_OFFSET);
    }
  }
  closeSync(file);
}
