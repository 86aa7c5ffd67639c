// Chooses header versions, like `ApiKeys.requestHeaderVersion` and `responseHeaderVersion` in Kafka.

import { ApiKey } from "../catalog/constants.ts";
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

/** Returns the request header version (0, 1 or 2), even for a version that is too new to decode. */
export function chooseRequestHeader(api: HeaderInfo, version: number): number {
  // ControlledShutdown v0 predates the client ID in the header.
  if (api.key === ApiKey.ControlledShutdown && version === 0) return 0;
  return findListedHeader(api.requestHeaders, version) ?? (isFlexible(api, version) ? 2 : 1);
}

/** Returns the response header version (0 or 1), even for a version that is too new to decode. */
export function chooseResponseHeader(api: HeaderInfo, version: number): number {
  // A client must be able to read this response before it knows the broker's versions (KIP-511).
  if (api.key === ApiKey.ApiVersions) return 0;
  return findListedHeader(api.responseHeaders, version) ?? (isFlexible(api, version) ? 1 : 0);
}

function findListedHeader(headers: ApiInfo["requestHeaders"], version: number): number | undefined {
  return headers?.filter(([from]) => version >= from).at(-1)?.[1];
}

function isFlexible({ flexibleFrom }: HeaderInfo, version: number): boolean {
  return flexibleFrom !== null && version >= flexibleFrom;
}
