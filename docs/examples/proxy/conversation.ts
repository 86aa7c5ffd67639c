// Translates the frames of one proxied connection. It performs no I/O.

import {
  type Api,
  ApiKey,
  apis,
  DecodeError,
  decodeRequestFrame,
  decodeResponseFrame,
  EncodeError,
  encodeRequestFrame,
  encodeResponseFrame,
  peekRequestFrame,
  peekResponseFrame,
  type RedirectRules,
  type ServerApi,
} from "kafka-wire";
import { registry } from "kafka-wire/messages";
import { rewriteAddresses } from "./addresses.ts";

/** The traffic statistics of one API. */
export interface Counts {
  requests: number;
  responses: number;
  /** Addresses that were rewritten. */
  addresses: number;
  /** Frames that could not be decoded and were forwarded unchanged. */
  opaque: number;
  /** Frames whose re-encoding differed from the original. This should be 0. */
  different: number;
}

/** A forwarded frame. */
export interface PassedFrame {
  readonly direction: "request" | "response";
  /** The API name, or "unknown" for an unknown API or a raw SASL token. */
  readonly api: string;
  /** The version of request and response. */
  readonly version: number;
  /** The bytes that were received. */
  readonly before: Uint8Array;
  /** The bytes that were forwarded. */
  readonly after: Uint8Array;
}

interface InFlight {
  readonly correlationId: number;
  readonly apiVersion: number;
  /** `undefined` for an unknown API. */
  readonly api: FullApi | undefined;
  /** Whether the request could not be decoded. */
  readonly opaque: boolean;
}

type FullApi = Api<object, object> & ServerApi<object, object>;

const APIS: ReadonlyMap<number, FullApi> = new Map(apis.map((info) => {
  const { request, response } = registry.api(info.key)!;
  return [info.key, {
    ...info,
    encodeRequest: request.encode,
    decodeRequest: request.decode,
    encodeResponse: response.encode,
    decodeResponse: response.decode,
  }];
}));
const MAX_IN_FLIGHT = 20_000;
const NO_ID = 0; // The placeholder correlation ID of an undecodable request.
const NO_REQUEST = { apiKey: -1, apiVersion: -1 };

/** Pass each frame from the client to `request`, and each frame from the broker to `response`. */
export class Conversation {
  readonly #rules: RedirectRules;
  readonly #counts: Map<string, Counts>;
  readonly #inFlight: InFlight[] = [];

  /** @param counts Statistics by API name. Several conversations can share the map. */
  constructor(rules: RedirectRules, counts: Map<string, Counts>) {
    this.#rules = rules;
    this.#counts = counts;
  }

  /** The number of requests that await a response. */
  get inFlight(): number {
    return this.#inFlight.length;
  }

  /**
   * Returns the request to forward. Its bytes never change, because an address in a request is one
   * that a node reports about itself.
   *
   * A frame that cannot be decoded is forwarded too and paired with the next response. It may be a
   * raw SASL token after SaslHandshake v0, or come from a newer client.
   *
   * @throws {Error} If too many requests are in flight.
   */
  request(before: Uint8Array): PassedFrame {
    const read = tryCodec(() => readRequest(before));
    const { apiKey, apiVersion } = tryCodec(() => peekRequestFrame(before)) ?? NO_REQUEST;
    const api = APIS.get(apiKey);
    if (!read || hasResponse(apiKey, read.body)) {
      if (this.inFlight >= MAX_IN_FLIGHT) {
        throw new Error(`Cannot pass on a request: ${MAX_IN_FLIGHT} are in flight`);
      }
      const correlationId = read ? read.header.correlationId : NO_ID;
      this.#inFlight.push({ correlationId, apiVersion, api, opaque: !read });
    }
    const counts = this.#getCounts(api);
    counts.requests++;
    const after = chooseOutput(counts, before, read?.encoded);
    return { direction: "request", api: getName(api), version: apiVersion, before, after };
  }

  /**
   * Returns the response to forward, with its addresses rewritten.
   *
   * @throws {Error} If the response matches no request, or the rules reject an address.
   */
  response(before: Uint8Array): PassedFrame {
    const { api, apiVersion } = this.#takeRequest(before);
    const read = api && tryCodec(() => readResponse(api, before, apiVersion));
    const counts = this.#getCounts(api);
    counts.responses++;
    let after = chooseOutput(counts, before, read?.encoded);
    const addresses = read ? rewriteAddresses(read.body, this.#rules) : 0;
    if (read && addresses > 0) after = read.encode();
    counts.addresses += addresses;
    return { direction: "response", api: getName(api), version: apiVersion, before, after };
  }

  /** A response has no API key or version, but responses arrive in the order of the requests. */
  #takeRequest(response: Uint8Array): InFlight {
    const oldest = this.#inFlight[0];
    const id = oldest?.opaque ? NO_ID : peekResponseFrame(response).correlationId;
    if (oldest?.correlationId === id) return this.#inFlight.shift()!;
    const isKnown = this.#inFlight.some(({ correlationId }) => correlationId === id);
    const reason = isKnown ? "out-of-order" : "unknown";
    throw new Error(`Cannot pass on a response: its correlation id is ${reason}`);
  }

  #getCounts(api: FullApi | undefined): Counts {
    let counts = this.#counts.get(getName(api));
    if (!counts) {
      counts = { requests: 0, responses: 0, addresses: 0, opaque: 0, different: 0 };
      this.#counts.set(getName(api), counts);
    }
    return counts;
  }
}

function getName(api: FullApi | undefined): string {
  return api?.name ?? "unknown";
}

/** Only Produce with acks=0 has no response. */
function hasResponse(apiKey: number, body: object): boolean {
  return !(apiKey === ApiKey.Produce && "acks" in body && body.acks === 0);
}

/** Decodes and re-encodes a request. Returns `undefined` for an unknown API. */
function readRequest(frame: Uint8Array) {
  const { apiKey, apiVersion } = peekRequestFrame(frame);
  const api = APIS.get(apiKey);
  if (!api) return undefined;
  // Brokers ignore trailing bytes. Such a request is counted as `different` and forwarded as it is.
  const { header, body } = decodeRequestFrame(api, frame, { allowTrailingBytes: true });
  return { header, body, encoded: encodeRequestFrame(api, header, body, apiVersion) };
}

/** `version` can differ from the request's: an unsupported ApiVersions request gets a v0 response. */
function readResponse(api: FullApi, frame: Uint8Array, requestVersion: number) {
  const { header, body, version } = decodeResponseFrame(api, frame, requestVersion);
  const encode = () => encodeResponseFrame(api, header, body, version);
  return { body, encode, encoded: encode() };
}

/** Returns the re-encoded frame if it equals the original, and otherwise counts the mismatch. */
function chooseOutput(
  counts: Counts,
  frame: Uint8Array,
  encoded: Uint8Array | undefined,
): Uint8Array {
  if (!encoded) counts.opaque++;
  else if (isSame(frame, encoded)) return encoded;
  else counts.different++;
  return frame;
}

function isSame(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

/** Returns the result of `read`, or `undefined` if the message is invalid. */
function tryCodec<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof DecodeError || error instanceof EncodeError) return undefined;
    throw error;
  }
}
