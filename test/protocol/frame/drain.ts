import type { FrameReader } from "kafka-wire";

/** Returns all complete frames that a reader has. */
export function drain(reader: FrameReader): Uint8Array[] {
  const frames: Uint8Array[] = [];
  for (let frame; (frame = reader.next()) !== undefined;) frames.push(frame);
  return frames;
}
