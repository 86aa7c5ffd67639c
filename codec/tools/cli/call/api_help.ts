import { describeDefault } from "../../../../schemas/generate/emit_types.ts";
import { parseMessages } from "../../../../schemas/generate/generate.ts";
import type { MessageSpec, StructSpec } from "../../../../schemas/generate/spec.ts";
import { structName } from "../../../../schemas/generate/types.ts";
import { formatRange } from "../../../analysis/text/strings.ts";
import { findShape } from "../../../protocol/catalog/shapes.ts";
import type { FieldShape, StructShape } from "../../../protocol/json/shape.ts";
import { readSchemas } from "../../schemas.ts";
import { wrapText } from "../help.ts";
import { findApi } from "./apis.ts";

/** Returns the output of `kafka-wire call API --help`. */
export function formatApiHelp(apiName: string): string {
  const { name, key, minVersion, maxVersion } = findApi(apiName);
  const messages = parseMessages(readSchemas());
  const request = messages.find((message) => message.name === `${name}Request`)!;
  const response = messages.find((message) => message.name === `${name}Response`)!;
  const fields = formatFields(request, request, findShape(request.name)!, "  ");
  return [
    `Usage: kafka-wire call -b HOST:PORT [OPTIONS] ${name} [JSON]`,
    `${name} has API key ${key} and ${formatVersions(minVersion, maxVersion)}.`,
    wrapText("", request.about),
    wrapText("Response: ", response.about),
    fields.length === 0 ? "The request has no fields." : `Request fields:\n${fields.join("\n")}`,
    'Run "kafka-wire call --help" for the options.',
  ].join("\n\n");
}

/** Formats a struct's fields. The shape has their JSON form, and the schema their descriptions. */
function formatFields(
  message: MessageSpec,
  struct: StructSpec,
  shape: StructShape,
  indent: string,
): string[] {
  return struct.fields.flatMap(({ type, about, whenOmitted, default: fallback }, i) => {
    const field = shape.fields[i]!;
    const nested = message.structs.get(structName(type) ?? "");
    const ifOmitted = field.required
      ? "required"
      : `default ${describeDefault(whenOmitted ?? fallback)}`;
    return [
      `${indent}${field.name} (${formatDetails(field, message)}, ${ifOmitted})`,
      wrapText(`${indent}    `, about),
      ...nested ? formatFields(message, nested, field.struct!, `${indent}  `) : [],
    ];
  });
}

function formatDetails(field: FieldShape, { validVersions }: MessageSpec): string {
  const { type, array, nullable, versions: [lowest, highest] } = field;
  const isInAllVersions = lowest <= validVersions.lowest && highest >= validVersions.highest;
  return [
    `${type === "struct" ? "object" : type}${array ? "[]" : ""}${nullable ? " or null" : ""}`,
    !isInAllVersions && formatVersions(lowest, Math.min(highest, validVersions.highest)),
  ].filter(Boolean).join(", ");
}

function formatVersions(lowest: number, highest: number): string {
  return `${lowest === highest ? "version" : "versions"} ${formatRange(lowest, highest)}`;
}
