// Exports frames and connections as files. They are redacted if the reader redacts.

import { exportFrame } from "../../../analysis/export/frame.ts";
import {
  type ConnectionChunk,
  exportConnection,
  type ExportConnectionOptions,
} from "../../../analysis/export/pcapng.ts";
import type { ExportedFile } from "../protocol.ts";
import type { EventIndex } from "./event_index.ts";
import type { EventReader } from "./event_reader.ts";
import { formatFrameTitle } from "./rows.ts";

const FILE_EXTENSIONS = { hex: "hex.txt", c: "c", typescript: "ts" } as const;
/** The limit on an exported connection, because the pcapng file is built in memory. */
const MAX_CONNECTION_MIB = 64;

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

/** Exports the connection of a row as pcapng. */
export async function exportConnectionFile(
  index: EventIndex,
  reader: EventReader,
  selectedRow: number,
): Promise<ExportedFile> {
  const connection = index.columns.connection.get(selectedRow);
  const chunks: ConnectionChunk[] = [];
  let endpoints: ExportConnectionOptions = {};
  let totalBytes = 0;
  for (let row = 0; row < index.length; row++) {
    if (index.columns.connection.get(row) !== connection || index.isNested(row)) continue;
    if (index.readings.has(row) && row !== selectedRow) continue; // They repeat the same bytes.
    const event = index.storedEvents.get(row);
    if (event?.kind === "connection" && event.client && event.server) {
      endpoints = { client: event.client, server: event.server };
    }
    if (event?.kind === "connection" || event?.kind === "warning") continue;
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
    const direction = index.columns.direction.get(row)!;
    chunks.push({ direction, bytes, missing, ...time && { time } });
  }
  return {
    name: `connection-${connection}.pcapng`,
    mediaType: "application/octet-stream",
    data: exportConnection(chunks, endpoints),
  };
}
