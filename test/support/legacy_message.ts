import { crc32 } from "../../codec/protocol/records/crc32.ts";

/** Returns an uncompressed message of magic 0 or 1, which the library reads but does not write. */
export function encodeLegacyMessage(
  magic: 0 | 1,
  value: Uint8Array,
  { key, offset = 0n }: { key?: Uint8Array; offset?: bigint } = {},
): Uint8Array {
  const keyAt = magic === 0 ? 22 : 30;
  const valueAt = keyAt + (key?.length ?? 0) + 4;
  const message = new Uint8Array(valueAt + value.length);
  const view = new DataView(message.buffer);
  view.setBigInt64(0, offset);
  view.setInt32(8, message.length - 12);
  view.setInt8(16, magic);
  view.setInt32(keyAt - 4, key?.length ?? -1);
  message.set(key ?? [], keyAt);
  view.setInt32(valueAt - 4, value.length);
  message.set(value, valueAt);
  view.setUint32(12, crc32(message, 16));
  return message;
}
