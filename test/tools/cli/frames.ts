// Builds frames from partial messages.

import { findShape, registry } from "../../../codec/protocol/catalog/mod.ts";
import type { StructShape } from "../../../codec/protocol/json/mod.ts";
import type { FieldShape } from "../../../codec/protocol/json/shape.ts";
import type { Api, ServerApi } from "../../../codec/protocol/wire/mod.ts";
import { encodeRequestFrame, encodeResponseFrame } from "../../../mod.ts";
import { findApi } from "../../../codec/protocol/frame/headers.ts";

/** Returns a request frame. */
export function request(
  apiKey: number,
  version: number,
  correlationId: number,
  message: object,
  clientId: string | null = "test",
): Uint8Array {
  const body = withDefaults(`${findApi(apiKey)!.name}Request`, message);
  return encodeRequestFrame(getApi(apiKey), { correlationId, clientId }, body, version);
}

/** Returns a response frame. */
export function response(
  apiKey: number,
  version: number,
  correlationId: number,
  message: object,
): Uint8Array {
  const body = withDefaults(`${findApi(apiKey)!.name}Response`, message);
  return encodeResponseFrame(getApi(apiKey), { correlationId }, body, version);
}

/** Fills in the fields that a test omits. */
function withDefaults(name: string, message: object): object {
  return fillStruct(findShape(name)!, message as Struct);
}

type Struct = Record<string, unknown>;

function fillStruct({ fields }: StructShape, provided: Struct): Struct {
  const filled = fields.map((field) => [field.name, fillField(field, provided[field.name])]);
  return { ...provided, ...Object.fromEntries(filled) };
}

function fillField(field: FieldShape, provided: unknown): unknown {
  if (provided === undefined) return getDefault(field);
  if (field.struct === undefined || provided === null) return provided;
  const { struct } = field;
  return Array.isArray(provided)
    ? provided.map((item) => fillStruct(struct, item))
    : fillStruct(struct, provided as Struct);
}

function getDefault({ type, array, struct, default: schemaDefault }: FieldShape): unknown {
  if (schemaDefault === null || type === "records") return null;
  if (array) return [];
  if (type === "struct") return fillStruct(struct!, {});
  if (type === "int64") return BigInt(schemaDefault ?? 0);
  const zeros: Record<string, unknown> = {
    bool: false,
    string: "",
    bytes: new Uint8Array(),
    uuid: "AAAAAAAAAAAAAAAAAAAAAA",
  };
  return schemaDefault ?? zeros[type] ?? 0;
}

function getApi(apiKey: number): Api<object, object> & ServerApi<object, object> {
  const { request, response } = registry.api(apiKey)!;
  return {
    ...findApi(apiKey)!,
    encodeRequest: request.encode,
    decodeRequest: request.decode,
    encodeResponse: response.encode,
    decodeResponse: response.decode,
  };
}
