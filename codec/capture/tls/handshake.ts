// Reads the handshake messages that identify a connection's keys (RFC 8446, section 4; RFC 5246,
// section 7.4; RFC 5077).

import { concatBytes } from "../../protocol/records/concat_bytes.ts";
import { getInt32, getUint16 } from "../bytes.ts";

export const HandshakeType = {
  CLIENT_HELLO: 1,
  SERVER_HELLO: 2,
  NEW_SESSION_TICKET: 4,
  CERTIFICATE: 11,
} as const;

const Extension = { SERVER_NAME: 0, SESSION_TICKET: 35, SUPPORTED_VERSIONS: 43 } as const;

export const MESSAGE_HEADER_BYTES = 4;
const RANDOM_BYTES = 32;
/** The size above which a message is skipped. Real hellos and tickets are far smaller. */
const MAX_MESSAGE_BYTES = 131_072;
/** The number of bytes at the end of a ticket that identify it. They are its MAC. */
const TICKET_ID_BYTES = 32;
const EMPTY = /* @__PURE__ */ new Uint8Array(0);

/** A ClientHello or ServerHello. A HelloRetryRequest is read as a ServerHello. */
export interface Hello {
  /** The highest version that the client offers, or the version that the server selects. */
  version: number;
  random: Uint8Array;
  /** The suite that the server selects. */
  cipherSuite?: number;
  serverName?: string;
  sessionId: Uint8Array;
  /** Identifies the TLS 1.2 session ticket that the client offers. */
  ticketId?: Uint8Array;
}

/** Splits the content of handshake records into messages. It buffers only hellos and tickets. */
export class HandshakeReader {
  #parts: Uint8Array[] = [];
  #buffered = 0;
  /** The number of bytes that are needed to make progress. */
  #needed = MESSAGE_HEADER_BYTES;
  #bytesToSkip = 0;

  /** The approximate memory in use, in bytes. */
  get memory(): number {
    return this.#buffered + 128 * this.#parts.length;
  }

  /** Adds the content of a record. Messages of other types are yielded with an empty body. */
  *push(content: Uint8Array): Generator<RawMessage> {
    const skipped = Math.min(this.#bytesToSkip, content.length);
    this.#bytesToSkip -= skipped;
    if (skipped === content.length) return;
    this.#parts.push(copy(content.subarray(skipped)));
    this.#buffered += content.length - skipped;
    if (this.#buffered < this.#needed) return;

    let bytes = concatBytes(this.#parts);
    this.#needed = MESSAGE_HEADER_BYTES;
    while (bytes.length >= MESSAGE_HEADER_BYTES) {
      const type = bytes[0]!;
      const end = MESSAGE_HEADER_BYTES + (getInt32(bytes, 0) & 0xffffff);
      const isWanted = type <= HandshakeType.NEW_SESSION_TICKET && end <= MAX_MESSAGE_BYTES;
      if (isWanted && bytes.length < end) {
        this.#needed = end;
        break;
      }
      yield { type, body: isWanted ? bytes.subarray(MESSAGE_HEADER_BYTES, end) : EMPTY };
      this.#bytesToSkip = Math.max(0, end - bytes.length);
      bytes = bytes.subarray(end);
    }
    this.#parts = bytes.length > 0 ? [copy(bytes)] : [];
    this.#buffered = bytes.length;
  }
}

interface RawMessage {
  readonly type: number;
  readonly body: Uint8Array;
}

/** Reads a hello, which may be truncated. Returns `undefined` if it ends before its extensions. */
export function readHello({ type, body }: RawMessage): Hello | undefined {
  let position = 0;
  const take = (length: number) => {
    position += length;
    return body.subarray(position - length, position);
  };
  const takeUint8 = () => body[position++] ?? 0;
  const takeUint16 = () => takeUint8() << 8 | takeUint8();

  const isClient = type === HandshakeType.CLIENT_HELLO;
  const hello: Hello = {
    version: takeUint16(),
    random: copy(take(RANDOM_BYTES)),
    sessionId: copy(take(takeUint8())),
  };
  if (isClient) take(takeUint16());
  else hello.cipherSuite = takeUint16();
  if (position > body.length) return undefined;
  take(isClient ? takeUint8() : 1); // The compression methods.
  take(2); // The length of the extensions.
  while (position + 4 <= body.length) {
    const extension = takeUint16();
    const data = take(takeUint16());
    if (extension === Extension.SUPPORTED_VERSIONS) {
      // A client sends a list. GREASE values (RFC 8701) do not have major version 3.
      for (let i = isClient ? 1 : 0; i + 1 < data.length; i += 2) {
        if (data[i] === 3) hello.version = Math.max(hello.version, 0x0300 | data[i + 1]!);
      }
    } else if (extension === Extension.SERVER_NAME) {
      // The name follows the list length, the name type and its own length (RFC 6066).
      const name = new TextDecoder().decode(data.slice(5, 5 + getUint16(data, 3)));
      if (/^[\w.:-]{1,255}$/.test(name)) hello.serverName = name;
    } else if (extension === Extension.SESSION_TICKET) hello.ticketId = identifyTicket(data);
  }
  return hello;
}

/** Returns the ID of the ticket in a TLS 1.2 NewSessionTicket, after its lifetime and length. */
export function readTicketId(body: Uint8Array): Uint8Array {
  return identifyTicket(body.subarray(6));
}

function identifyTicket(ticket: Uint8Array): Uint8Array {
  return copy(ticket.subarray(-TICKET_ID_BYTES));
}

/** Copies bytes. Unlike `slice`, this also copies a Node.js `Buffer`. */
function copy(bytes: Uint8Array): Uint8Array {
  return new Uint8Array(bytes);
}
