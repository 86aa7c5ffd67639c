import { Buffer } from "node:buffer";
import { ASTERISK } from "../../../capture/kafka/redaction.ts";
import { LENIENT_DECODING } from "../../../client/connection/calls.ts";
import { listSecrets } from "../../../client/connection/sasl_session.ts";
import { PREFIX } from "../../../protocol/frame/frame_size.ts";
import { decodeRequestFrame } from "../../../protocol/frame/mod.ts";
import { SaslAuthenticateServer } from "../../../protocol/messages/sasl-authenticate.ts";

/** The shortest secret that is masked. A shorter one could match the numbers in a response. */
const MIN_SECRET_LENGTH = 3;
const MAX_RESPONSE_BYTES = 1 << 20;

/** Masks the credentials that some brokers quote in the error message of a failed login. */
export class LoginMask {
  #secrets: readonly string[] = [];
  #response = Buffer.alloc(0);

  /** Takes note of a whole request frame. */
  addRequest(frame: Uint8Array): void {
    if (frame[PREFIX] !== 0 || frame[PREFIX + 1] !== SaslAuthenticateServer.key) return;
    try {
      const { body } = decodeRequestFrame(SaslAuthenticateServer, frame, LENIENT_DECODING);
      this.#secrets = listSecrets(body.authBytes).filter((it) => it.length >= MIN_SECRET_LENGTH);
    } catch {
      // It is a raw SASL token, whose reply is masked as a whole.
    }
  }

  /** Returns the bytes to record. Those of a login's response are held back until it is complete. */
  addResponse(bytes: Uint8Array): Uint8Array {
    if (this.#secrets.length === 0) return bytes;
    const response = Buffer.concat([this.#response, bytes]);
    this.#response = response;
    const size = response.length < PREFIX ? Infinity : PREFIX + response.readUInt32BE(0);
    if (response.length < Math.min(size, MAX_RESPONSE_BYTES)) return new Uint8Array(0);
    for (const secret of this.#secrets) {
      for (let at = -1; (at = response.indexOf(secret, at + 1)) >= 0;) {
        response.fill(ASTERISK, at, at + Buffer.byteLength(secret));
      }
    }
    this.#secrets = [];
    this.#response = Buffer.alloc(0);
    return new Uint8Array(response);
  }
}
