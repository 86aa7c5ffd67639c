// Exports frames and connections as files or links. They are redacted if the reader redacts.

import { exportFrame } from "../../../analysis/export/frame.ts";
import {
  type ConnectionChunk,
  exportConnection,
  type ExportConnectionOptions,
} from "../../../analysis/export/pcapng.ts";
import type { Direction } from "../../../capture/event.ts";
import { formatCount } from "../../../capture/format.ts";
import { formatLinkFragment } from "../link.ts";
import type { ExportedFile } from "../protocol.ts";
import { ABSENT } from "./columns.ts";
import type { EventIndex } from "./event_index.ts";
import type { EventReader } from "./event_reader.ts";
import { formatFrameTitle } from "./rows.ts";

const FILE_EXTENSIONS = { hex: "hex.txt", c: "c", typescript: "ts" } as const;
/** The pcapng file is built in memory. */
const MAX_CONNECTION_MIB = 64;
/** Browsers and mail clients may reject longer links. */
const MAX_LINK_BYTES = 12_000;

/** Exports the frame of a row as text. */
export async function exportFrameFile(
  index: EventIndex,
  reader: EventReader,
  row: number,
  format: keyof typeof FILE_EXTENSIONS,
): Promise<ExportedFile> {
  const frame = await reader.readFrame(row);
  if (!frame) throw new Error("Cannot export this event: its bytes are not available.");
  const baseName = `${formatFrameTitle(index, row)}-${index.columns.id.get(row)}`;
  return {
    name: `${baseName.replace(/[^\w.-]+/g, "-")}.${FILE_EXTENSIONS[format]}`,
    mediaType: "text/plain",
    data: exportFrame(frame.bytes, format),
  };
}

/** Exports a connection as pcapng. */
export async function exportConnectionFile(
  index: EventIndex,
  reader: EventReader,
  connection: number,
  endpoints: ExportConnectionOptions,
): Promise<ExportedFile> {
  const chunks: ConnectionChunk[] = [];
  let totalBytes = 0;
  for (let row = 0; row < index.length; row++) {
    if (index.columns.connection.get(row) !== connection || index.isNested(row)) continue;
    const kind = index.getKind(row);
    if (kind === "connection" || kind === "warning") continue;
    const size = index.columns.size.get(row);
    totalBytes += size;
    if (totalBytes > MAX_CONNECTION_MIB * 1024 * 1024) {
      throw new Error(
        `Cannot export a connection larger than ${MAX_CONNECTION_MIB} MiB. Use tshark instead.`,
      );
    }
    // Gaps and SASL tokens cannot be redacted field by field, so they are exported as missing.
    let bytes: Uint8Array = new Uint8Array(0);
    if (index.isFrame(row)) bytes = (await reader.readFrame(row))?.bytes ?? bytes;
    else if (!reader.redact) bytes = await reader.readRawBytes(row);
    const time = index.getTime(row);
    const missing = Math.max(0, size - bytes.length);
    chunks.push({ direction: index.getDirection(row)!, bytes, missing, ...time && { time } });
  }
  return {
    name: `connection-${connection}.pcapng`,
    mediaType: "application/octet-stream",
    data: exportConnection(chunks, endpoints),
  };
}

/** Returns the URL fragment for the frame of a row and its matching request or response. */
export async function exportLink(
  index: EventIndex,
  reader: EventReader,
  row: number,
): Promise<string> {
  const frames = new Map<Direction, Uint8Array>();
  let totalBytes = 0;
  for (const frameRow of [row, index.columns.pairedRow.get(row)]) {
    const frame = frameRow === ABSENT ? undefined : await reader.readFrame(frameRow);
    if (!frame) continue;
    frames.set(frame.event.direction, frame.bytes);
    totalBytes += frame.bytes.length;
  }
  if (frames.size === 0) throw new Error("Cannot link to this event: its bytes are not available.");
  if (totalBytes > MAX_LINK_BYTES) {
    const limit = formatCount(MAX_LINK_BYTES, "byte");
    throw new Error(`Cannot put more than ${limit} in a link. Export the frames instead.`);
  }
  return formatLinkFragment(frames);
}
