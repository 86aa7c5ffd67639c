// Finds out from a server's first bytes that it is not the plaintext listener that its client expects.

import { concatBytes } from "../../protocol/records/concat_bytes.ts";
import { getInt32 } from "../bytes.ts";
import type { OtherProtocol } from "../event.ts";
import { readLeadingAlert } from "../tls/record.ts";
import type { Chunk } from "./chunk.ts";
import type { Warning } from "./event_queue.ts";
import { readResponseCorrelationId, RESPONSE_HEADER_END } from "./header.ts";
import { createOtherProtocolWarning, identifyOtherProtocol } from "./other_protocols.ts";

/** The length of an HTTP/2 frame header, which is the most that any check needs. */
const PREFIX_BYTES = 9;
const HTTP2_SETTINGS = 4;
const HTTP2_SETTING_BYTES = 6;
/** Read as a size prefix, text declares at least this many bytes. */
const MIN_TEXT_SIZE = 0x20_00_00_00;

/** What the connection shows apart from the server's bytes. */
interface ClientState {
  readonly hasRequests: boolean;
  isInFlight(correlationId: number): boolean;
}

export class ListenerCheck {
  readonly #midstream: boolean;
  /** `suspect` means that the first bytes are no frame, but may be corrupt data from a broker. */
  #state: "open" | "passed" | "suspect" | "failed" = "open";
  #prefix: Uint8Array = new Uint8Array(0);

  constructor(midstream: boolean) {
    this.#midstream = midstream;
  }

  /** Whether more of the server's bytes are needed. */
  get isOpen(): boolean {
    return this.#state === "open";
  }

  /** Whether the server has sent only bytes that are not Kafka frames. */
  get isMismatch(): boolean {
    return this.#state === "suspect" || this.#state === "failed";
  }

  /** Notes that the server has sent a frame. */
  addFrame(): void {
    this.#state = "passed";
  }

  /** Returns a warning if the server's protocol was not recognised, and no frame followed. */
  end(): Warning | undefined {
    return this.#state === "suspect" ? createOtherProtocolWarning("unknown") : undefined;
  }

  /** Adds the server's next chunk. Returns a warning if it shows TLS, HTTP or SSH. */
  push({ bytes }: Chunk, client: ClientState): Warning | undefined {
    if (!bytes) {
      this.#state = "passed";
      return undefined;
    }
    const prefix = concatBytes([this.#prefix, bytes.subarray(0, PREFIX_BYTES)]);
    this.#prefix = prefix;
    const alert = readLeadingAlert(prefix);
    if (!alert) {
      const protocol = this.#identify(prefix, client);
      if (protocol) this.#state = protocol === "unknown" ? "suspect" : "failed";
      else if (prefix.length >= PREFIX_BYTES) this.#state = "passed";
      return this.#state === "failed" ? createOtherProtocolWarning(protocol!) : undefined;
    }
    this.#state = "failed";
    return {
      code: "tls-required",
      text: `The broker responded to a plaintext request with the TLS alert ${alert.name}, so ` +
        "this port is a TLS listener. Check the port and the client's security.protocol",
      alert,
    };
  }

  #identify(prefix: Uint8Array, client: ClientState): OtherProtocol | undefined {
    // The middle of a Fetch response can contain anything.
    if (this.#midstream) return client.hasRequests ? identifyOtherProtocol(prefix) : undefined;
    const protocol = identifyOtherProtocol(prefix);
    if (protocol || prefix.length < RESPONSE_HEADER_END) return protocol;
    if (client.isInFlight(readResponseCorrelationId(prefix))) return undefined;
    if (client.hasRequests && isHttp2Settings(prefix)) return "http";
    return getInt32(prefix, 0) >>> 0 >= MIN_TEXT_SIZE ? "unknown" : undefined;
  }
}

/** An HTTP/2 server starts with a SETTINGS frame on stream 0 (RFC 9113, section 3.4). */
function isHttp2Settings(prefix: Uint8Array): boolean {
  const lengthAndType = getInt32(prefix, 0);
  return (lengthAndType & ~0xff00) === HTTP2_SETTINGS &&
    (lengthAndType >> 8) % HTTP2_SETTING_BYTES === 0 && getInt32(prefix, 4) === 0 &&
    prefix[8] === 0;
}
