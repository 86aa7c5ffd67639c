// The names of the fields of all built-in messages, so that a misspelt name is a type error.

import type * as catalog from "../../protocol/catalog/mod.ts";

type Export = (typeof catalog)[keyof typeof catalog];
type Decoded<CompressionCodec> = CompressionCodec extends { decode(...args: never): infer Message }
  ? Message
  : never;
type NamesIn<Value> = Value extends Uint8Array ? never
  : Value extends readonly (infer Element)[] ? NamesIn<Element>
  : Value extends object ? { [Name in keyof Value]-?: Name | NamesIn<Value[Name]> }[keyof Value]
  : never;

/** A field at any depth of a message, or one that `expandConsumerProtocol` adds. */
export type FieldName = NamesIn<Decoded<Export>> | "consumerSubscription" | "consumerAssignment";

/** A struct of any message. */
export type AnyStruct = { readonly [Name in FieldName]?: unknown };
