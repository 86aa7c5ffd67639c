import type { ApiName, MessageTypes } from "./catalog/message_types.ts";
import type { MessageCodec, Registry, RegistryApi } from "./wire/mod.ts";

/**
 * Any API whose messages are in {@linkcode MessageTypes}. Test its `name`, or the `apiName` of a
 * frame that was decoded with it, to narrow the type of the body.
 */
export type KnownApi = {
  [Name in ApiName]: RegistryApi<
    Name,
    MessageTypes[`${Name}Request`],
    MessageTypes[`${Name}Response`]
  >;
}[ApiName];

/**
 * Creates a registry of the given codecs. Use it instead of the complete `registry` of
 * `kafka-wire/messages` to keep a bundle small, or to add codecs from `kafka-wire generate`. A
 * codec replaces an earlier one for the same message.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { MetadataRequestCodec, MetadataResponseCodec } from "kafka-wire";
 * import { ApiKey, createRegistry } from "kafka-wire/messages";
 *
 * const registry = createRegistry([MetadataRequestCodec, MetadataResponseCodec]);
 * assert.equal(registry.api(ApiKey.Metadata)?.response.name, "MetadataResponse");
 * assert.equal(registry.api(ApiKey.Fetch), undefined);
 * ```
 */
export function createRegistry(codecs: readonly MessageCodec[]): Registry<KnownApi> {
  const byId = new Map(codecs.map((codec) => {
    const { type, module, apiKey, name } = codec;
    return [apiKey === null ? `${type} ${name}` : `${type} ${module} ${apiKey}`, codec];
  }));
  const apis = new Map<number, RegistryApi>();
  for (const request of byId.values()) {
    const { type, module, apiKey } = request;
    if (type !== "request" || module !== "clients" || apiKey === null) continue;
    const response = byId.get(`response clients ${apiKey}`);
    if (response) apis.set(apiKey, combineCodecs(apiKey, request, response));
  }
  return {
    codecs: [...byId.values()],
    api: (key) => apis.get(key) as KnownApi | undefined,
    record: (id) => byId.get(`metadata metadata ${id}`),
    coordinator(module, type) {
      const key = byId.get(`coordinator-key ${module} ${type}`);
      const value = byId.get(`coordinator-value ${module} ${type}`);
      return key && value && { key, value };
    },
    data: (name) => byId.get(`data ${name}`),
  };
}

function combineCodecs(key: number, request: MessageCodec, response: MessageCodec): RegistryApi {
  return {
    name: request.name.replace(/Request$/, ""),
    key,
    // The ranges differ if an application has replaced only one of the codecs.
    minVersion: Math.max(request.minVersion, response.minVersion),
    maxVersion: Math.min(request.maxVersion, response.maxVersion),
    flexibleFrom: request.flexibleFrom,
    request,
    response,
    encodeRequest: (message, version) => request.encode(message, version),
    decodeRequest: (body, version, options) => request.decode(body, version, options),
    encodeResponse: (message, version) => response.encode(message, version),
    decodeResponse: (body, version, options) => response.decode(body, version, options),
  };
}
