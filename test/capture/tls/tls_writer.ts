// Encrypts synthetic traffic with TLS 1.3, for cases that are too long to record.

import { Buffer } from "node:buffer";
import { createCipheriv, createHmac } from "node:crypto";
import { concat } from "../../support/bytes.ts";
import { ascii, counting, pack } from "../../support/capture_writer.ts";
import { toHex } from "../../support/hex.ts";

const MAX_CONTENT_BYTES = 16_384;
const CLIENT_RANDOM = counting(32, 1);
const SECRETS = { client: counting(32, 50), server: counting(32, 100) };

/** It has no handshake secrets, because the writer sends no encrypted handshake messages. */
export const SYNTHETIC_KEY_LOG =
  `CLIENT_TRAFFIC_SECRET_0 ${toHex(CLIENT_RANDOM)} ${toHex(SECRETS.client)}\n` +
  `SERVER_TRAFFIC_SECRET_0 ${toHex(CLIENT_RANDOM)} ${toHex(SECRETS.server)}\n`;

/** Returns what one side sends with TLS_AES_128_GCM_SHA256: its hello, then each message. */
export function encryptMessages(
  sender: "client" | "server",
  messages: readonly Uint8Array[],
): Uint8Array[] {
  const expand = (label: string, length: number) =>
    createHmac("sha256", SECRETS[sender])
      .update(pack([[2, length], [1, label.length], ascii(label), [1, 0], [1, 1]]))
      .digest().subarray(0, length);
  const key = expand("tls13 key", 16);
  const iv = expand("tls13 iv", 12);
  let sequence = 0;
  const encrypt = (content: Uint8Array) => {
    const nonce = Buffer.from(iv);
    nonce.writeInt32BE(nonce.readInt32BE(8) ^ sequence++, 8);
    const header = pack([[1, 23], [2, 0x0303], [2, content.length + 17]]);
    const cipher = createCipheriv("aes-128-gcm", key, nonce).setAAD(header);
    const body = cipher.update(concat(content, [23]));
    return concat(header, body, cipher.final(), cipher.getAuthTag());
  };
  const encrypted = messages.map((message) => {
    const records = [];
    for (let at = 0; at < message.length; at += MAX_CONTENT_BYTES) {
      records.push(encrypt(message.subarray(at, at + MAX_CONTENT_BYTES)));
    }
    return concat(...records);
  });
  return [createHello(sender), ...encrypted];
}

function createHello(sender: "client" | "server"): Uint8Array {
  const rest = sender === "client"
    ? pack([[2, 2], [2, 0x1301], [2, 0x0100], [2, 7], [2, 43], [2, 3], [1, 2], [2, 0x0304]])
    : pack([[2, 0x1301], [1, 0], [2, 6], [2, 43], [2, 2], [2, 0x0304]]);
  const body = pack([[2, 0x0303], CLIENT_RANDOM, [1, 0], rest]);
  const message = pack([[1, sender === "client" ? 1 : 2], [1, 0], [2, body.length], body]);
  return pack([[1, 22], [2, 0x0303], [2, message.length], message]);
}
