// Chooses header versions, like `ApiKeys.requestHeaderVersion` and `responseHeaderVersion` in Kafka.

import { ApiKey } from "../catalog/constants.ts";
import { describeNumber } from "../wire/errors.ts";
import type { ApiInfo } from "./api_info.ts";
import { apis } from "./apis.ts";

/** The properties of an API that determine its header versions. */
type HeaderInfo = Pick<ApiInfo, "key" | "flexibleFrom" | "requestHeaders" | "responseHeaders">;

/**
 * Returns the name and versions of the API with the given key, or `undefined` if it is unknown.
 */
export function findApi(apiKey: number): ApiInfo | undefined {
  const api = apis[apiKey]; // The index equals the key up to the first gap in the numbering.
  return api?.key === apiKey ? api : apis.find(({ key }) => key === apiKey);
}

/**
 * Returns whether a version existed in earlier releases but is rejected by Kafka 4.4 (KIP-896). This
 * includes version 0 of the share group APIs, which was an early access in Kafka 4.0.
 */
export function isRemoved(api: ApiInfo, version: number): boolean {
  const { minVersion, maxVersion, keptFrom = minVersion } = api;
  return version >= minVersion && version < (keptFrom ?? maxVersion + 1);
}

/**
 * Returns the request header version (0, 1 or 2) for an API key and version. The version may be
 * newer than this library supports.
 *
 * @throws {RangeError} If the API key is unknown or the version is not an integer.
 */
export function requestHeaderVersion(apiKey: number, apiVersion: number): number {
  return chooseRequestHeader(getApi(apiKey, apiVersion), apiVersion);
}

/**
 * Returns the response header version (0 or 1) for an API key and version. The version may be newer
 * than this library supports.
 *
 * @throws {RangeError} If the API key is unknown or the version is not an integer.
 */
export function responseHeaderVersion(apiKey: number, apiVersion: number): number {
  return chooseResponseHeader(getApi(apiKey, apiVersion), apiVersion);
}

/** Like {@linkcode requestHeaderVersion}, but does not pull the table of APIs into a bundle. */
export function chooseRequestHeader(api: HeaderInfo, version: number): number {
  // ControlledShutdown v0 predates the client ID in the header.
  if (api.key === ApiKey.ControlledShutdown && version === 0) return 0;
  return findListedHeader(api.requestHeaders, version) ?? (isFlexible(api, version) ? 2 : 1);
}

/** Like {@linkcode responseHeaderVersion}, but does not pull the table of APIs into a bundle. */
export function chooseResponseHeader(api: HeaderInfo, version: number): number {
  // A client must be able to read this response before it knows the broker's versions (KIP-511).
  if (api.key === ApiKey.ApiVersions) return 0;
  return findListedHeader(api.responseHeaders, version) ?? (isFlexible(api, version) ? 1 : 0);
}

function getApi(apiKey: number, apiVersion: number): ApiInfo {
  const api = findApi(apiKey);
  if (api && Number.isInteger(apiVersion)) return api;
  const problem = api
    ? `expected an integer as version, found ${describeNumber(apiVersion)}`
    : `expected a known API key, found ${describeNumber(apiKey)}`;
  throw new RangeError(`Cannot choose a header version: ${problem}`);
}

function findListedHeader(headers: ApiInfo["requestHeaders"], version: number): number | undefined {
  return headers?.filter(([from]) => version >= from).at(-1)?.[1];
}

function isFlexible({ flexibleFrom }: HeaderInfo, version: number): boolean {
  return flexibleFrom !== null && version >= flexibleFrom;
}
