import type { MessageCodec } from "./api.ts";

/** Finds codecs by the numbers on the wire. Each method returns `undefined` if there is no match. */
export interface Registry {
  /** All codecs in the registry. */
  readonly codecs: readonly MessageCodec[];
  /** Returns the request and response codecs for an API key. */
  api(key: number): { request: MessageCodec; response: MessageCodec } | undefined;
  /** Returns the codec for a record type of the KRaft metadata log. */
  record(id: number): MessageCodec | undefined;
  /** Returns the key and value codecs for a record type of a coordinator's internal topic. */
  coordinator(
    module: "group" | "share" | "transaction",
    type: number,
  ): { key: MessageCodec; value: MessageCodec } | undefined;
  /** Returns the codec of a message that has no number, such as `ConsumerProtocolAssignment`. */
  data(name: string): MessageCodec | undefined;
}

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
export function createRegistry(codecs: readonly MessageCodec[]): Registry {
  const byId = new Map(codecs.map((codec) => {
    const { type, module, apiKey, name } = codec;
    return [apiKey === null ? `${type} ${name}` : `${type} ${module} ${apiKey}`, codec];
  }));
  return {
    codecs: [...byId.values()],
    api(key) {
      const request = byId.get(`request clients ${key}`);
      const response = byId.get(`response clients ${key}`);
      return request && response && { request, response };
    },
    record: (id) => byId.get(`metadata metadata ${id}`),
    coordinator(module, type) {
      const key = byId.get(`coordinator-key ${module} ${type}`);
      const value = byId.get(`coordinator-value ${module} ${type}`);
      return key && value && { key, value };
    },
    data: (name) => byId.get(`data ${name}`),
  };
}
