// Derives the expected spans of a message from the test model, independently of the tracer.

import type { Span } from "../../../codec/protocol/inspect/mod.ts";
import { formatPath, type Path } from "../../../codec/protocol/wire/mod.ts";
import type { MessageVersion, Plan, PlannedField } from "../../support/plan.ts";
import { isDefault, type Message } from "../../support/same.ts";
import { scan, type Site } from "../../support/scan.ts";
import { formatValue } from "./leaves.ts";

/** Returns a sorted line with the path, type and value of each field of a message. */
export function expectedFields({ plan }: MessageVersion, message: Message): string[] {
  const lines = [": struct"];
  addStruct(plan, message, [], lines);
  return lines.sort();
}

function addStruct(plan: Plan, message: Message, path: Path, lines: string[]): void {
  for (const f of plan.body) addField(f, message[f.name], [...path, f.name], lines);
  if (!plan.flexible) return;
  lines.push(`${formatPath([...path, "taggedFields"])}: tagged fields`);
  for (const f of plan.tagged) {
    const value = message[f.name];
    if (!isDefault(f, value)) addField(f, value, [...path, f.name], lines);
  }
  const unknown = message["unknownTaggedFields"] as unknown[] | undefined;
  unknown?.forEach((_, i) => {
    const location = formatPath([...path, "unknownTaggedFields", i]);
    lines.push(`${location}: unknown tagged field`);
  });
}

function addField(f: PlannedField, value: unknown, path: Path, lines: string[]): void {
  if (!f.list) return addValue(f, value, path, lines);
  const type = f.compact ? "compact array" : "array";
  lines.push(`${formatPath(path)}: ${type}${value === null ? " = null" : ""}`);
  (value as unknown[] | null)?.forEach((element, i) => addValue(f, element, [...path, i], lines));
}

function addValue(f: PlannedField, value: unknown, path: Path, lines: string[]): void {
  const plain = value === null || !["struct", "bytes", "records"].includes(f.type);
  const measured = f.compact && ["string", "bytes", "records"].includes(f.type);
  const type = measured ? `compact ${f.type}` : f.type;
  lines.push(`${formatPath(path)}: ${type}${plain ? ` = ${formatValue(value)}` : ""}`);
  if (f.type === "struct" && value !== null) addStruct(f.struct!, value as Message, path, lines);
}

/** Returns the same lines as `expectedFields`, from spans. */
export function foundFields(spans: readonly Span[]): string[] {
  return spans.filter(({ role }) => role === "field").map(({ path, type, value }) =>
    `${formatPath(path)}: ${type}${value === undefined ? "" : ` = ${formatValue(value)}`}`
  ).sort();
}

/** Returns a line with the position of each length, count, tag and size in a body. */
export function expectedNumbers({ plan }: MessageVersion, body: Uint8Array): string[] {
  return scan(plan, body, true).sites.map((site) =>
    `${ROLES[site.kind]} ${site.offset}+${site.length} ${site.compact ? "uvarint" : "fixed"}`
  );
}

const ROLES: Record<Site["kind"], string> = {
  array: "count",
  string: "length",
  bytes: "length",
  "tag count": "count",
  tag: "tag",
  size: "size",
};

/** Returns the same lines as `expectedNumbers`, from spans. */
export function foundNumbers(spans: readonly Span[]): string[] {
  return spans.filter(({ role }) => ["length", "count", "tag", "size"].includes(role))
    .map(({ role, type, start, end }) =>
      `${role} ${start}+${end - start} ${type === "uvarint" ? "uvarint" : "fixed"}`
    );
}
