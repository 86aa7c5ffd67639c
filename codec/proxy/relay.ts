// Forwards the requests and responses of one connection.
//
// Each direction is a loop that reads a frame, and reads the next only when the other side has
// accepted it. So messages keep their order, and a slow side slows the other. A write that fails is
// ignored: the loop that reads from that side ends the connection, after the messages that are left.

import { ADVICE } from "../client/errors/advice.ts";
import { ClientError, type ErrorDetails } from "../client/errors/client_error.ts";
import { tlsAlertFailure } from "../client/connection/failure.ts";
import type { Duplex } from "../client/dialers/dialer.ts";
import { ApiKey, ErrorCode } from "../protocol/catalog/constants.ts";
import {
  findApi,
  FrameReader,
  peekRequestFrame,
  peekResponseFrame,
} from "../protocol/frame/mod.ts";
import { PREFIX } from "../protocol/frame/frame_size.ts";
import type { ApiVersionsResponse } from "../protocol/messages/api-versions.ts";
import type { SaslHandshakeResponse } from "../protocol/messages/sasl-handshake.ts";
import { DecodeError } from "../protocol/wire/mod.ts";
import type { BrokerLink } from "./broker_link.ts";
import { type Interception, interceptRequest, interceptResponse } from "./exchange.ts";
import {
  createResponse,
  findSupportedApi,
  limitVersions,
  type Message,
  readRequest,
  readResponse,
  rejectApiVersions,
  type Request,
} from "./messages.ts";

/** No further request is read while this many bytes of requests await their responses. */
const MAX_IN_FLIGHT_BYTES = 16 << 20;
/** What a request counts for in addition to its frame. This allows about 1,000 small ones. */
const REQUEST_OVERHEAD_BYTES = 16 << 10;
/** The size prefix, the API key and version, and the correlation ID. */
const MIN_REQUEST_BYTES = 12;
/** How long a broker has to finish the remaining requests after the client has disconnected. */
export const LINGER_MS = 30_000;

/** How a relay treats its connection. */
export interface RelayOptions {
  /** Names the other end of the link in errors, as in `broker 1 (kafka-1:9092)`. */
  readonly brokerName: string;
  readonly maxFrameBytes?: number | undefined;
  readonly interception?: Interception | undefined;
  /** Replaces the brokers' addresses in a response, in place. Returns whether it has changed. */
  readonly rewriteAddresses?: (response: Message) => Promise<boolean>;
}

export class Relay {
  readonly #client: Duplex;
  readonly #toClient: WritableStreamDefaultWriter<Uint8Array>;
  readonly #broker: BrokerLink;
  readonly #options: RelayOptions;
  /** The requests whose responses have not been forwarded yet, oldest first. */
  readonly #inFlight: Request[] = [];
  #inFlightBytes = 0;
  #onResponse = () => {};
  /** The correlation ID of the latest request that expects no response. */
  #lastOneWayId = -Infinity;
  #isOver = false;
  #onStop = () => {};
  #lingerTimer: ReturnType<typeof setTimeout> | undefined;
  /** After SaslHandshake v0, both sides send SASL tokens as frames without a header (KIP-43). */
  #rawTokens: "none" | "first" | "more" = "none";

  constructor(client: Duplex, broker: BrokerLink, options: RelayOptions) {
    this.#client = client;
    this.#toClient = client.writable.getWriter();
    this.#broker = broker;
    this.#options = options;
  }

  /**
   * Resolves when the connection is over. The caller then closes both sides.
   *
   * @throws {ClientError} If a message cannot be forwarded.
   */
  async run(): Promise<void> {
    const stopped = new Promise<void>((resolve) => this.#onStop = resolve);
    const requests = this.#forwardRequests().then((action) => {
      if (action === "close") return;
      // Closing a socket with unread responses resets it, which would discard the last requests.
      this.#broker.end();
      this.linger();
      return stopped;
    }, (error) => this.#explain(error, "client"));
    const responses = this.#forwardResponses().catch((error) => this.#explain(error, "broker"));
    await Promise.race([requests, responses, stopped]).finally(() => this.stop());
  }

  /** Limits the time for the remaining messages. Call it when the client has disconnected. */
  linger(): void {
    clearTimeout(this.#lingerTimer);
    if (!this.#isOver) this.#lingerTimer = setTimeout(() => this.stop(), LINGER_MS);
  }

  /** Ends `run`, even while the hook holds a message. */
  stop(): void {
    this.#isOver = true;
    clearTimeout(this.#lingerTimer);
    this.#onStop();
  }

  async #forwardRequests(): Promise<"close" | undefined> {
    for await (const frame of this.#readFrames(this.#client.readable.getReader())) {
      if (this.#isRawToken(frame)) await this.#broker.write(frame);
      else if (await this.#forwardRequest(frame) === "close") return "close";
      await this.#waitForResponses(MAX_IN_FLIGHT_BYTES);
    }
    return undefined;
  }

  /**
   * Returns whether a frame is a raw SASL token, and updates `#rawTokens`. A request starts with 0,
   * the upper byte of its API key. Of the tokens, only the first can also start with 0.
   */
  #isRawToken(frame: Uint8Array): boolean {
    const isToken = this.#rawTokens === "first" && !hasRequestHeader(frame) ||
      this.#rawTokens === "more" && frame[PREFIX] !== 0;
    this.#rawTokens = isToken ? "more" : "none";
    return isToken;
  }

  async #forwardRequest(frame: Uint8Array): Promise<"close" | void> {
    const { apiKey, apiVersion, correlationId } = peekRequestFrame(frame);
    const api = findSupportedApi(apiKey, apiVersion);
    if (!api && apiKey === ApiKey.ApiVersions) {
      return this.#respond(rejectApiVersions(correlationId));
    }
    if (!api) {
      const name = findApi(apiKey)?.name ?? `API ${apiKey}`;
      throw this.#createError(
        `the client sent ${name} v${apiVersion}, whose response the proxy cannot check for ` +
          "addresses",
        { advice: "A client must use the versions that ApiVersions returns." },
      );
    }
    const received = readRequest(api, frame);
    if (apiKey === ApiKey.SaslHandshake && this.#broker.hasLogin) {
      const errorCode = ErrorCode.ILLEGAL_SASL_STATE; // As on a listener without SASL.
      await this.#respond(createResponse(received, { errorCode, mechanisms: [] }));
      throw this.#createError("the client tried to log in, but the proxy has logged in already", {
        advice: "Remove the SASL settings from one of them.",
      });
    }

    const { interception } = this.#options;
    const request = interception ? await interceptRequest(interception, received) : received;
    if (request === "drop") return;
    if (request === "close") return request;
    if ("response" in request) {
      if (!received.hasResponse) return;
      return this.#respond(await this.#rewrite(received, request.response));
    }
    if (this.#broker.isLoginDue) {
      await this.#waitForResponses(0);
      await this.#broker.renewLogin();
    }
    if (request.hasResponse) {
      this.#inFlight.push(request);
      this.#inFlightBytes += measure(request);
    } else this.#lastOneWayId = correlationId;
    await this.#broker.write(request.frame);
  }

  /** Sends a response of the proxy's own, in its turn. */
  async #respond(frame: Uint8Array): Promise<void> {
    await this.#waitForResponses(0);
    await this.#toClient.write(frame).catch(ignore);
  }

  async #waitForResponses(maxInFlightBytes: number): Promise<void> {
    while (this.#inFlightBytes > maxInFlightBytes) {
      await new Promise<void>((resolve) => this.#onResponse = resolve);
    }
  }

  async #forwardResponses(): Promise<void> {
    const { interception } = this.#options;
    for await (const frame of this.#readFrames(this.#broker)) {
      const [request] = this.#inFlight;
      if (!request && this.#rawTokens !== "none") {
        await this.#toClient.write(frame).catch(ignore);
      } else if (peekResponseFrame(frame).correlationId === request?.correlationId) {
        const result = interception ? await interceptResponse(interception, request, frame) : frame;
        if (result === "close") return;
        if (result !== "drop") {
          await this.#toClient.write(await this.#rewrite(request, result)).catch(ignore);
        }
        this.#inFlightBytes -= measure(this.#inFlight.shift()!);
        this.#onResponse();
      } else if (peekResponseFrame(frame).correlationId > this.#lastOneWayId) {
        // Only a response to Produce with acks=0, which some brokers send, may match no request.
        throw this.#createError("the broker sent a response that matches no request");
      }
    }
  }

  /** Returns the frame that the client receives for a response. */
  async #rewrite(request: Request, frame: Uint8Array): Promise<Uint8Array> {
    const { api: { key }, version } = request;
    const response = readResponse(request, frame);
    const { body } = response;
    if (key === ApiKey.SaslHandshake && version === 0) {
      if ((body as SaslHandshakeResponse).errorCode === ErrorCode.NONE) this.#rawTokens = "first";
    }
    const hasNewVersions = key === ApiKey.ApiVersions && limitVersions(body as ApiVersionsResponse);
    const hasAddresses = await this.#options.rewriteAddresses?.(response).catch(({ message }) => {
      throw this.#createError(`the addresses in a response cannot be replaced. ${message}`);
    });
    // Encoding leaves out the trailing bytes, which could be anything.
    const hasChanged = hasNewVersions || hasAddresses || response.hasTrailingBytes;
    return hasChanged ? response.encode(body) : frame;
  }

  /** Yields the frames of one side until it disconnects, which it may do at any point. */
  async *#readFrames(side: Pick<BrokerLink, "read">): AsyncGenerator<Uint8Array> {
    const { maxFrameBytes: maxSize } = this.#options;
    const frames = new FrameReader(maxSize === undefined ? {} : { maxSize });
    const onError = (error: unknown) => {
      // In TLS 1.3, a broker rejects a client's certificate only after the handshake.
      const rejection = tlsAlertFailure(Object(error).code);
      if (!rejection) return;
      const { problem, reason } = rejection;
      throw this.#createError(problem, { reason, advice: ADVICE.checkCertificate });
    };
    for (let next; (next = await side.read().catch(onError)) && !next.done;) {
      frames.push(next.value);
      for (let frame; !this.#isOver && (frame = frames.next());) yield frame;
    }
  }

  #explain(error: unknown, sender: "client" | "broker"): never {
    if (!(error instanceof DecodeError)) throw error;
    let advice: string | undefined;
    // Of the limit errors, only that for the frame size has a number in `found`.
    if (error.reason === "limit" && Number(error.found) > 0) advice = ADVICE.frameSize;
    if (error.reason === "not-kafka") {
      advice = sender === "broker"
        ? ADVICE.checkListener
        : "A client must connect to the proxy without TLS.";
    }
    // A wrong length makes a decoder read four bytes of text as a number, and they may be a secret's.
    const problem = error.reason === "limit"
      ? error.message
      : error.message.replace(/\d{7,}/g, "…");
    throw this.#createError(`the ${sender} sent an invalid message. ${problem}`, { advice });
  }

  #createError(why: string, details?: Partial<ErrorDetails>): ClientError {
    const problem = `closed a connection to ${this.#options.brokerName}: ${why}`;
    return new ClientError(problem, { reason: "PROTOCOL_ERROR", ...details });
  }
}

function hasRequestHeader(frame: Uint8Array): boolean {
  if (frame.length < MIN_REQUEST_BYTES) return false;
  const { apiKey, apiVersion } = peekRequestFrame(frame);
  return findSupportedApi(apiKey, apiVersion) !== undefined;
}

function measure({ frame }: Request): number {
  return frame.length + REQUEST_OVERHEAD_BYTES;
}

function ignore(): void {}
