// The hook of `startProxy`.

import type { ApiKey } from "../protocol/catalog/constants.ts";
import type { Api, ServerApi } from "../protocol/wire/mod.ts";
import {
  createResponse,
  decodeRequest,
  readRequest,
  readResponse,
  type Request,
} from "./messages.ts";

/**
 * A request on its way to a broker, or a response on its way back, as the `intercept` hook of
 * `startProxy` receives it. To replace a message, modify or assign `request` or `response`.
 *
 * @experimental
 */
export interface ProxyExchange<Req = object, Res = object> {
  /** Which of the two messages is passing through the proxy. */
  readonly direction: "request" | "response";
  /** The name of the API, such as `"Produce"`. */
  readonly api: keyof typeof ApiKey;
  /** The version of the API. */
  readonly version: number;
  /** The `client.id` in the request's header. */
  readonly clientId: string | null;
  /** The number of the client's connection, counted from 1. */
  readonly connection: number;
  /** The ID of the broker, or `null` on a connection to the bootstrap address. */
  readonly nodeId: number | null;
  /** The decoded request. It includes credentials, if the client logs in itself. */
  request: Req;
  /**
   * The decoded response, with the brokers' own addresses. For a request it is `undefined`. If you
   * set it then, the client receives that response and the broker never receives the request.
   */
  response: Res | undefined;
  /** Returns whether this is an exchange of an API, such as `Produce`, and narrows the types. */
  is<ApiReq, ApiRes>(
    api: Api<ApiReq, ApiRes> | ServerApi<ApiReq, ApiRes>,
  ): this is ProxyExchange<ApiReq, ApiRes>;
}

/**
 * What the proxy does with a message: forward it (`undefined`), discard only that message (`"drop"`),
 * or discard it and close the connection on both sides (`"close"`).
 *
 * @experimental
 */
export type ProxyAction = "drop" | "close" | undefined | void;

/** The hook, and what it is told about the connection. */
export interface Interception extends Pick<ProxyExchange, "connection" | "nodeId"> {
  readonly intercept: (exchange: ProxyExchange) => ProxyAction | Promise<ProxyAction>;
  /** Called if the hook throws or leaves an invalid message. The connection is then closed. */
  readonly onError: (error: unknown) => void;
}

/** Returns what the hook makes of a request: an action, a request, or a response in its place. */
export function interceptRequest(
  interception: Interception,
  request: Request,
): Promise<"drop" | "close" | Request | { readonly response: Uint8Array }> {
  const { api, frame } = request;
  return callHook(interception, createExchange(interception, request, undefined), (exchange) => {
    if (exchange.response) return { response: createResponse(request, exchange.response) };
    const { body, encode } = decodeRequest(api, frame);
    const chosen = chooseFrame(frame, encode(exchange.request), () => encode(body));
    return chosen === frame ? request : readRequest(api, chosen);
  });
}

/** Returns what the hook makes of a response: an action or a frame. */
export function interceptResponse(
  interception: Interception,
  request: Request,
  frame: Uint8Array,
): Promise<"drop" | "close" | Uint8Array> {
  const { body, encode } = readResponse(request, frame);
  const encodeOriginal = () => encode(readResponse(request, frame).body);
  return callHook(
    interception,
    createExchange(interception, request, body),
    ({ response }) => chooseFrame(frame, encode(response!), encodeOriginal),
  );
}

function createExchange(
  { connection, nodeId }: Interception,
  { api, version, frame }: Request,
  response: object | undefined,
): ProxyExchange {
  const { header, body } = decodeRequest(api, frame);
  return {
    direction: response ? "response" : "request",
    api: api.name as keyof typeof ApiKey,
    version,
    clientId: header.clientId,
    connection,
    nodeId,
    request: body,
    response,
    is: (({ key }) => key === api.key) as ProxyExchange["is"],
  };
}

/** Returns the hook's action, or else the result of `forward` for the exchange as it has left it. */
async function callHook<Result>(
  { intercept, onError }: Interception,
  exchange: ProxyExchange,
  forward: (exchange: ProxyExchange) => Result,
): Promise<"drop" | "close" | Result> {
  try {
    const action: unknown = await intercept(exchange);
    if (action === "drop" || action === "close") return action;
    // Numbers and booleans are what expressions such as `seen.push(exchange)` happen to return.
    if (typeof action !== "string" && Object(action) !== action) return forward(exchange);
    throw new TypeError(
      'intercept must return "drop", "close" or nothing. To replace a message, assign it to ' +
        "exchange.request or exchange.response.",
    );
  } catch (error) {
    onError(error);
    return "close";
  }
}

/**
 * Returns the received frame unless the hook has changed its message. Encoding alone can change a
 * frame, for example by omitting trailing bytes, so the comparison is between two encodings.
 */
function chooseFrame(
  received: Uint8Array,
  encoded: Uint8Array,
  encodeOriginal: () => Uint8Array,
): Uint8Array {
  return isSame(encoded, received) || isSame(encoded, encodeOriginal()) ? received : encoded;
}

function isSame(a: Uint8Array, b: Uint8Array): boolean {
  let index = 0;
  while (index < a.length && a[index] === b[index]) index++;
  return index === a.length && index === b.length;
}
