// Reads and writes the frames that pass through the proxy, with the codecs of every API.

import { hasResponse, LENIENT_DECODING } from "../client/connection/calls.ts";
import { ApiKey, ErrorCode } from "../protocol/catalog/constants.ts";
import { registry } from "../protocol/catalog/registry.ts";
import {
  apis,
  decodeRequestFrame,
  decodeResponseFrame,
  encodeRequestFrame,
  encodeResponseFrame,
  type RequestHeader,
} from "../protocol/frame/mod.ts";
import { type ApiVersionsResponse, ApiVersionsServer } from "../protocol/messages/api-versions.ts";
import { type Api, DecodeError, type ServerApi } from "../protocol/wire/mod.ts";

/** Both sides of an API. */
export type ProxyApi = Api<object, object> & ServerApi<object, object>;

/** A decoded frame. `encode` returns a frame with the same header and another body. */
export interface Message<Header = object> {
  readonly header: Header;
  readonly body: object;
  encode(body: object): Uint8Array;
}

/** What is kept of a request. Its decoded form can take 64 times the memory of the frame. */
export interface Request {
  readonly api: ProxyApi;
  readonly version: number;
  readonly correlationId: number;
  readonly hasResponse: boolean;
  readonly frame: Uint8Array;
}

/** The APIs by key. Envelope is left out, because it holds a whole response as bytes (KIP-590). */
const APIS: ReadonlyMap<number, ProxyApi> = /* @__PURE__ */ (() =>
  new Map(
    apis.filter(({ key }) => key !== ApiKey.Envelope).map((info) => {
      const { request, response } = registry.api(info.key)!;
      return [info.key, {
        ...info,
        encodeRequest: request.encode,
        decodeRequest: request.decode,
        encodeResponse: response.encode,
        decodeResponse: response.decode,
      }];
    }),
  ))();

/** Returns the API, if the proxy can find the addresses in this version of its response. */
export function findSupportedApi(apiKey: number, version: number): ProxyApi | undefined {
  const api = APIS.get(apiKey);
  return api && version >= api.minVersion && version <= api.maxVersion ? api : undefined;
}

/** @throws {DecodeError} If the frame is malformed. */
export function readRequest(api: ProxyApi, frame: Uint8Array): Request {
  const { header: { requestApiVersion: version, correlationId }, body } = decodeRequest(api, frame);
  return { api, version, correlationId, hasResponse: hasResponse(api, body), frame };
}

/** @throws {DecodeError} If the frame is malformed. */
export function decodeRequest(api: ProxyApi, frame: Uint8Array): Message<RequestHeader> {
  const { header, body } = decodeRequestFrame(api, frame, LENIENT_DECODING);
  const encode = (body: object) => encodeRequestFrame(api, header, body, header.requestApiVersion);
  return { header, body, encode };
}

/** @throws {DecodeError} If the frame is malformed. */
export function readResponse(
  request: Request,
  frame: Uint8Array,
  allowTrailingBytes = false,
): Message & { readonly hasTrailingBytes: boolean } {
  const { api } = request;
  try {
    const options = { ...LENIENT_DECODING, allowTrailingBytes };
    const { header, body, version } = decodeResponseFrame(api, frame, request.version, options);
    const encode = (body: object) => encodeResponseFrame(api, header, body, version);
    return { header, body, encode, hasTrailingBytes: allowTrailingBytes };
  } catch (error) {
    const canIgnore = error instanceof DecodeError && error.reason === "trailing-bytes";
    if (!canIgnore || allowTrailingBytes) throw error;
    return readResponse(request, frame, true);
  }
}

/** Returns a frame that responds to the request. */
export function createResponse({ api, version, correlationId }: Request, body: object): Uint8Array {
  return encodeResponseFrame(api, { correlationId }, body, version);
}

/**
 * Returns what a broker responds to an ApiVersions request that is too new for it (KIP-511). A broker
 * that is newer than the proxy would accept that request, and respond in a format that is unknown.
 */
export function rejectApiVersions(correlationId: number): Uint8Array {
  const { key: apiKey, minVersion, maxVersion } = ApiVersionsServer;
  const apiKeys = [{ apiKey, minVersion, maxVersion }];
  const body = { errorCode: ErrorCode.UNSUPPORTED_VERSION, apiKeys };
  return encodeResponseFrame(ApiVersionsServer, { correlationId }, body, 0);
}

/** Removes the versions that the proxy does not support, in place. Returns whether there were any. */
export function limitVersions(response: ApiVersionsResponse): boolean {
  let hasChanged = false;
  response.apiKeys = response.apiKeys.filter((range) => {
    const { minVersion = 0, maxVersion = -1 } = APIS.get(range.apiKey) ?? {};
    hasChanged ||= range.minVersion < minVersion || range.maxVersion > maxVersion;
    range.minVersion = Math.max(range.minVersion, minVersion);
    range.maxVersion = Math.min(range.maxVersion, maxVersion);
    return range.minVersion <= range.maxVersion;
  });
  return hasChanged;
}
