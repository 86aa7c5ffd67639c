import { ApiKey } from "../../protocol/catalog/constants.ts";
import { listSecrets } from "../../protocol/login_secrets.ts";
import type { Registry } from "../../protocol/wire/mod.ts";
import type { Struct } from "./fields.ts";
import { readRequestHeader, RESPONSE_HEADER_END, tryDecode } from "./header.ts";
import { ASTERISK } from "./redaction.ts";

/** OAUTHBEARER fails in two steps, so an error can quote the token of the request before its own. */
export const QUOTED_REQUESTS = 2;
/** The shortest secret that is masked. A shorter one could match the numbers in a response. */
const MIN_SECRET_LENGTH = 3;
/** The error message comes first in a response, and a string has at most 32,767 bytes. */
const SEARCHED_BYTES = 1 << 16;

/** Masks the credentials that some brokers quote in the error message of a failed login. */
export class LoginMask {
  readonly #registry: Registry;
  /** The secrets of the connection's latest SaslAuthenticate requests. */
  #secrets: (readonly string[])[] = [];

  constructor(registry: Registry) {
    this.#registry = registry;
  }

  /** Takes note of a SaslAuthenticate request frame, also if its event has no body. */
  addRequest(frame: Uint8Array): void {
    const parsed = readRequestHeader(frame, this.#registry);
    const codec = this.#registry.api(ApiKey.SaslAuthenticate)?.request;
    if (!parsed || !codec) return;
    const [body, version] = [frame.subarray(parsed.bodyStart), parsed.header.apiVersion];
    const message = tryDecode(() => codec.decode(body, version, { allowTrailingBytes: true }));
    const secrets = message ? listSecrets((message as Struct)["authBytes"] as Uint8Array) : [];
    this.#secrets = [...this.#secrets, secrets].slice(-QUOTED_REQUESTS);
  }

  /** Returns a copy of a SaslAuthenticate response frame, with asterisks in place of the secrets. */
  maskResponse(frame: Uint8Array): Uint8Array {
    // With a character for each byte, a search in the text finds the position in the frame.
    const latin1 = new TextDecoder("latin1");
    const text = latin1.decode(frame.subarray(0, SEARCHED_BYTES));
    const masked = new Uint8Array(frame);
    for (const secret of this.#secrets.flat()) {
      const wanted = latin1.decode(new TextEncoder().encode(secret));
      if (wanted.length < MIN_SECRET_LENGTH) continue;
      for (
        let at = RESPONSE_HEADER_END;
        (at = text.indexOf(wanted, at)) >= 0;
        at += wanted.length
      ) {
        masked.fill(ASTERISK, at, at + wanted.length);
      }
    }
    return masked;
  }
}
