// These types are apart from `createRegistry`, whose type refers to every message. Deno loads even
// the modules that are imported only for their types.

import type { Api, MessageCodec, ServerApi } from "./api.ts";

/**
 * Both sides of an API, as a {@linkcode Registry} returns it. All four frame functions accept it.
 * Its encoders take any object, and check it at run time.
 *
 * For a client's `call`, use the API's own constant, such as `Fetch`. Only that tells the client
 * about topic IDs, throttling and unstable versions.
 *
 * @typeParam Req The decoded request.
 * @typeParam Res The decoded response.
 */
export interface RegistryApi<Name extends string = string, Req = object, Res = object>
  extends Api<object, Res>, ServerApi<Req, object> {
  /** The name of the API, such as `"Metadata"`. */
  readonly name: Name;
  /** The codec of the request. */
  readonly request: MessageCodec;
  /** The codec of the response. */
  readonly response: MessageCodec;
}

/**
 * Finds codecs by the numbers on the wire. Each method returns `undefined` if there is no match.
 *
 * @typeParam Apis What `api` returns.
 */
export interface Registry<Apis extends RegistryApi = RegistryApi> {
  /** All codecs in the registry. */
  readonly codecs: readonly MessageCodec[];
  /** Returns the API with this key, for the frame functions, with the codecs of both messages. */
  api(key: number): Apis | undefined;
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
