import { checkMessages } from "../generate/check.ts";
import { SchemaError } from "../generate/errors.ts";
import { type Files, readOverlays, selectFolder } from "../generate/generate.ts";
import { parseJson, parseTable } from "../generate/json.ts";
import { versionsIn } from "../generate/model.ts";
import { apiName, kebabCase } from "../generate/names.ts";
import type { Overlay } from "../generate/overlay.ts";
import { parseMessage, type SchemaSource } from "../generate/parse.ts";
import { type RawMessage, readMessage } from "../generate/raw.ts";
import { type MessageSpec, type Module, MODULES } from "../generate/spec.ts";
import { formatVersions, isEmpty } from "../generate/versions.ts";
import { compareMessages, reportSecrets } from "./compare.ts";
import { formatSchema, formatTables } from "./format.ts";
import { mergeMessage } from "./merge.ts";
import { formatVersionList, Report } from "./report.ts";

/** The result of {@linkcode planUpdate}. */
export interface Update {
  /** The new text of each file that changes, or `null` to delete it. Empty after a conflict. */
  readonly changes: ReadonlyMap<string, string | null>;
  readonly report: Report;
}

interface Schema extends SchemaSource {
  readonly message: RawMessage;
}

const CODES = "schemas/codes.json";

const MANUAL_STEPS = [
  "Compare schemas/error_codes.json with Kafka's Errors class.",
  `Compare the enums and metadata versions in ${CODES} with Kafka's classes.`,
  "Describe new messages and fields in your own words, and add the fields to the overlays where that applies.",
  "Run `npm run vectors` with KAFKA_LIB set to the release's jars, and then `npm test`.",
  "Set kafka.version in test/interop/pom.xml, delete build/kafka-lib, and run the real-broker tests.",
  "Update the changelog, schemas/README.md and every mention of the previous Kafka version.",
];

/**
 * Merges a release's schemas into the repository's. It is a pure function.
 *
 * @param sources The JSON files under `schemas/`.
 * @param releaseFiles The release's schema files. A path may name the jar or folder of its module.
 * @param golden The versions that have golden vectors, such as `"FetchRequest v4"`.
 * @throws {SchemaError} If one of the files is invalid by itself.
 */
export function planUpdate(
  sources: Files,
  releaseFiles: Files,
  golden: ReadonlySet<string>,
): Update {
  const report = new Report();
  const changes = new Map<string, string | null>();
  const overlays = readOverlays(sources);
  const current = MODULES.flatMap((module) =>
    selectFolder(sources, `schemas/${module}/`).map(({ file, text }): Schema => (
      { file, module, text, message: readMessage(file, parseJson(file, text)) }
    ))
  );
  const release = readRelease(releaseFiles, current);
  const kept = new Set(current);
  const merged: SchemaSource[] = [];

  for (const next of release) {
    const previous = findPrevious(next, current, release);
    if (previous) kept.delete(previous);
    if (previous && !checkVersions(previous.message, next.message, report)) continue;
    const { module, message: { name } } = next;
    const text = formatSchema(mergeMessage(previous?.message, next.message));
    if (previous && text === formatSchema(previous.message)) {
      merged.push(previous);
      continue;
    }
    const schema = { file: `schemas/${module}/${name}.json`, module, text };
    if (previous) changes.set(previous.file, null);
    changes.set(schema.file, text);
    merged.push(schema);
    catchConflict(report, () => reportMessage(previous, schema, overlays, report));
  }
  reportKept([...kept], release, report);
  const codes = updateApiKeys(sources.get(CODES)!, release, report);
  if (codes !== sources.get(CODES)) changes.set(CODES, codes);

  if (!report.hasConflicts()) {
    catchConflict(report, () => {
      const specs = [...merged, ...kept].map((schema) => parseMessage(schema, { overlays }));
      checkMessages(specs, overlays);
      reportUntested(specs.slice(0, merged.length), golden, report);
    });
  }
  if (report.hasConflicts()) return { changes: new Map(), report };
  for (const step of MANUAL_STEPS) report.add("manualSteps", step);
  return { changes, report };
}

function readRelease(files: Files, current: readonly Schema[]): Schema[] {
  const byName = new Map<string, Schema>();
  for (const [file, text] of files) {
    const message = readMessage(file, parseJson(file, text));
    const { name } = message;
    const other = byName.get(name);
    if (other) throw message.source.error("name", `it is also defined in ${other.file}`);
    const schema = { file, text, message, module: findModule(file, message, current) };
    parseMessage(schema); // Reports errors with the lines of the release's file.
    byName.set(name, schema);
  }
  return [...byName.keys()].sort().map((name) => byName.get(name)!);
}

/** Finds the module from a known name, a path such as `kafka-raft-4.4.0.jar/…`, or the type. */
function findModule(
  file: string,
  { source, name, type }: RawMessage,
  current: readonly Schema[],
): Module {
  const module = current.find(({ message }) => message.name === name)?.module ??
    MODULES.find((module) => new RegExp(`^(kafka-)?${module}[-/]`).test(file));
  if (module) return module;
  if (type === "request" || type === "response" || type === "header") return "clients";
  if (type === "metadata") return "metadata";
  const problem = `its module is unknown. Put it in a folder named one of ${MODULES.join(", ")}`;
  throw source.error("name", problem);
}

/** Finds the current schema of a message. A renamed message keeps its API key. */
function findPrevious(
  { module, message: { name, type, apiKey } }: Schema,
  current: readonly Schema[],
  release: readonly Schema[],
): Schema | undefined {
  return current.find(({ message }) => message.name === name) ??
    current.find((old) =>
      apiKey !== null && old.message.apiKey === apiKey && old.message.type === type &&
      old.module === module && !release.some(({ message }) => message.name === old.message.name)
    );
}

/** Checks that the release's versions continue the current ones, without a gap. */
function checkVersions(current: RawMessage, release: RawMessage, report: Report): boolean {
  const [ours, theirs] = [current.validVersions, release.validVersions];
  if (isEmpty(ours) || isEmpty(theirs)) return true;
  const isOlder = theirs.highest < ours.highest;
  if (!isOlder && theirs.lowest <= ours.highest + 1) return true;
  report.add(
    "conflicts",
    `${release.name}: the release has versions ${formatVersions(theirs)} and schemas/ has ` +
      `${formatVersions(ours)}. Use ${isOlder ? "a newer" : "an intermediate"} release.`,
  );
  return false;
}

function reportMessage(
  previous: SchemaSource | undefined,
  merged: SchemaSource,
  overlays: readonly Overlay[],
  report: Report,
): void {
  let after = parseMessage(merged);
  // After a conflict, the comparison still runs, but without the overlays' fields and secrets.
  catchConflict(report, () => after = parseMessage(merged, { overlays }));
  if (previous) return compareMessages(parseMessage(previous), after, report);
  const versions = formatVersionList(versionsIn(after.validVersions)) || "without versions";
  const key = after.apiKey === null ? "" : `, apiKey ${after.apiKey}`;
  report.add("newMessages", `${after.name} ${versions} (${after.module}${key})`);
  for (const field of after.fields) {
    reportSecrets(after, field, `${after.name}.${field.name}`, report);
  }
}

/** Reports what the generator rejects about the merged schemas. */
function catchConflict(report: Report, validate: () => void): void {
  try {
    validate();
  } catch (error) {
    if (!(error instanceof SchemaError)) throw error;
    const isInOverlay = error.file.startsWith("schemas/overlays/");
    report.add(isInOverlay ? "overlayConflicts" : "conflicts", error.message);
  }
}

function reportKept(kept: readonly Schema[], release: readonly Schema[], report: Report): void {
  for (const module of MODULES) {
    const names = kept.filter((schema) => schema.module === module).map((s) => s.message.name);
    if (names.length === 0) continue;
    const isPresent = release.some((schema) => schema.module === module);
    report.add("kept", `schemas/${module}: ${isPresent ? names.join(", ") : "the whole module"}`);
  }
}

function reportUntested(
  specs: readonly MessageSpec[],
  golden: ReadonlySet<string>,
  report: Report,
): void {
  for (const { name, validVersions } of specs) {
    const missing = versionsIn(validVersions).filter((v) => !golden.has(`${name} v${v}`));
    if (missing.length > 0) report.add("untested", `${name} ${formatVersionList(missing)}`);
  }
}

/** Returns `codes.json` with the listeners and version ranges of the release's APIs. */
function updateApiKeys(text: string, release: readonly Schema[], report: Report): string {
  const codes: { apiKeys: { id: number; [column: string]: unknown }[] } = parseTable(CODES, text);
  for (const { message } of release.filter(({ message }) => message.type === "request")) {
    const { apiKey: id, validVersions: { lowest, highest } } = message;
    if (id === null) continue; // `checkMessages` reports it.
    const name = kebabCase(apiName(message.name)).replaceAll("-", "_").toUpperCase();
    let row = codes.apiKeys.find((row) => row.id === id);
    if (row === undefined) {
      row = { id };
      codes.apiKeys.push(row);
      report.add("manualSteps", `Set clusterAction and throttlesFrom of ${name} in ${CODES}.`);
    }
    const isRemoved = isEmpty(message.validVersions);
    const oldest = row["lowestVersion"];
    if (typeof oldest === "number" && (isRemoved || oldest < lowest)) {
      const retired = isRemoved ? "all versions" : `the versions before ${lowest}`;
      report.add("changes", `${message.name}: Kafka has retired ${retired}, which are kept here`);
    }
    const stable = message.latestVersionUnstable ? highest - 1 : highest;
    Object.assign(row, {
      name,
      listeners: message.listeners.map((listener) => listener.toUpperCase()).sort(),
      lowestVersion: isRemoved ? undefined : lowest,
      highestVersion: isRemoved ? undefined : highest,
      highestStableVersion: isRemoved ? undefined : stable,
    });
  }
  codes.apiKeys.sort((a, b) => a.id - b.id);
  return formatTables(codes);
}
