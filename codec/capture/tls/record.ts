// The format of TLS records and alerts (RFC 8446, sections 5.1 and 6).

import type { TlsAlert } from "../event.ts";

export const ContentType = {
  CHANGE_CIPHER_SPEC: 20,
  ALERT: 21,
  HANDSHAKE: 22,
  APPLICATION_DATA: 23,
} as const;

export const TLS_1_2 = 0x0303;
export const TLS_1_3 = 0x0304;

/** The content type, the version and the length. */
export const RECORD_HEADER_BYTES = 5;
/** TLS 1.2 lets encryption add 2,048 bytes to the largest plaintext. */
const MAX_BODY_BYTES = 16_384 + 2_048;
const ALERT_BYTES = 2;
const FATAL = 2;

const ALERT_NAMES: Readonly<Record<number, string>> = {
  0: "close_notify",
  10: "unexpected_message",
  20: "bad_record_mac",
  22: "record_overflow",
  40: "handshake_failure",
  41: "no_certificate",
  42: "bad_certificate",
  43: "unsupported_certificate",
  44: "certificate_revoked",
  45: "certificate_expired",
  46: "certificate_unknown",
  47: "illegal_parameter",
  48: "unknown_ca",
  49: "access_denied",
  50: "decode_error",
  51: "decrypt_error",
  70: "protocol_version",
  71: "insufficient_security",
  80: "internal_error",
  86: "inappropriate_fallback",
  90: "user_canceled",
  100: "no_renegotiation",
  109: "missing_extension",
  110: "unsupported_extension",
  112: "unrecognized_name",
  113: "bad_certificate_status_response",
  115: "unknown_psk_identity",
  116: "certificate_required",
  120: "no_application_protocol",
};

/** The type and content of a record, after any decryption. */
export interface RecordContent {
  readonly type: number;
  readonly bytes: Uint8Array;
}

/**
 * Returns the length of the record at `at`, including its header, or `undefined` if there is no
 * valid header. Plaintext Kafka is not mistaken for one, because read as a size prefix, a valid
 * header would declare a frame of more than 320 MB.
 */
export function readRecordLength(bytes: Uint8Array, at = 0): number | undefined {
  if (at + RECORD_HEADER_BYTES > bytes.length) return undefined;
  const type = bytes[at]!;
  if (type < ContentType.CHANGE_CIPHER_SPEC || type > ContentType.APPLICATION_DATA) {
    return undefined;
  }
  const length = bytes[at + 3]! << 8 | bytes[at + 4]!;
  const isValid = bytes[at + 1] === 3 && bytes[at + 2]! <= 4 && length <= MAX_BODY_BYTES;
  return isValid ? RECORD_HEADER_BYTES + length : undefined;
}

/** Reads the content of an alert record. Returns `undefined` if it is invalid or still encrypted. */
export function readAlert(content: Uint8Array, sender: TlsAlert["sender"]): TlsAlert | undefined {
  if (content.length !== ALERT_BYTES) return undefined;
  const name = ALERT_NAMES[content[1]!] ?? `alert_${content[1]}`;
  return { sender, name, fatal: content[0] === FATAL };
}

/** Reads the unencrypted alert record with which a server's stream starts, if there is one. */
export function readLeadingAlert(bytes: Uint8Array): TlsAlert | undefined {
  const length = bytes[0] === ContentType.ALERT ? readRecordLength(bytes) : undefined;
  if (length === undefined) return undefined;
  return readAlert(bytes.subarray(RECORD_HEADER_BYTES, length), "server");
}
