// Compares response frames field by field, independently of the proxy's own comparison.

import { registry } from "../../codec/protocol/catalog/registry.ts";
import { apis } from "../../codec/protocol/frame/mod.ts";
import { traceResponseFrame } from "../../codec/protocol/inspect/mod.ts";
import { formatPath } from "../../codec/protocol/wire/mod.ts";
import { toHex } from "../support/hex.ts";

/**
 * Returns the paths of the fields whose bytes differ. It ignores the sizes of the frame and of
 * tagged fields, because they change with the length of a host name.
 */
export function findChangedFields(
  apiName: string,
  version: number,
  before: Uint8Array,
  after: Uint8Array,
): string[] {
  const oldFields = listFields(apiName, version, before);
  const newFields = listFields(apiName, version, after);
  if (oldFields.length !== newFields.length) {
    return [`${oldFields.length} fields became ${newFields.length}`];
  }
  const paths = oldFields.flatMap(({ path, hex, isSize }, i) => {
    const other = newFields[i]!;
    if (path !== other.path) return [`${path} became ${other.path}`];
    return isSize || hex === other.hex ? [] : [path];
  });
  return [...new Set(paths)];
}

/** Returns the spans of a response that have no children. */
function listFields(apiName: string, version: number, frame: Uint8Array) {
  const info = apis.find(({ name }) => name === apiName)!;
  const { request, response } = registry.api(info.key)!;
  const api = { ...info, encodeRequest: request.encode, decodeResponse: response.decode };
  const { spans, error } = traceResponseFrame(api, frame, version);
  if (error) throw error;
  const parents = new Set(spans.map(({ parent }) => parent));
  return spans.filter((_, i) => !parents.has(i)).map(({ part, path, role, start, end }) => ({
    path: path.length > 0 ? formatPath(path) : part,
    hex: toHex(frame.subarray(start, end)),
    isSize: part === "frame" || role === "size",
  }));
}
