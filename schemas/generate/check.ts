import { createMessageError } from "./errors.ts";
import { apiName, checkNames } from "./names.ts";
import { checkOverlays, type Overlay } from "./overlay.ts";
import type { MessageSpec, MessageType } from "./spec.ts";
import { formatVersions, hasVersion, intersect, isEmpty } from "./versions.ts";

const NAME_SUFFIXES: { readonly [Type in MessageType]?: string } = {
  request: "Request",
  response: "Response",
};

const COUNTERPARTS: { readonly [Type in MessageType]?: MessageType } = {
  "request": "response",
  "response": "request",
  "coordinator-key": "coordinator-value",
  "coordinator-value": "coordinator-key",
};

/**
 * Checks the rules that involve several schemas: names and API keys are unique, each request and
 * coordinator key has its counterpart, and header versions exist.
 *
 * @param overlays The overlays that the messages were parsed with. Each must match a message.
 * @throws {SchemaError} For the first rule that is broken.
 */
export function checkMessages(
  specs: readonly MessageSpec[],
  overlays: readonly Overlay[] = [],
): void {
  specs.forEach(checkNameAndKey);
  checkUniqueness(specs);
  for (const spec of specs) checkCounterpart(spec, specs);
  for (const spec of specs) checkHeaderVersions(spec, specs);
  checkNames(specs);
  checkOverlays(specs, overlays);
}

function checkNameAndKey(spec: MessageSpec): void {
  const suffix = NAME_SUFFIXES[spec.type];
  if (suffix !== undefined && !new RegExp(`.${suffix}$`).test(spec.name)) {
    throw createMessageError(spec, `the name of a ${spec.type} must be <Api>${suffix}`);
  }
  if (spec.apiKey === null && spec.type !== "data" && spec.type !== "header") {
    throw createMessageError(spec, `apiKey is required for type ${spec.type}`);
  }
}

/** Names are unique across all modules. API keys are unique within a module and message type. */
function checkUniqueness(specs: readonly MessageSpec[]): void {
  const byName = new Map<string, MessageSpec>();
  const byKey = new Map<string, MessageSpec>();
  for (const spec of specs) {
    const sameName = byName.get(spec.name);
    if (sameName) throw createMessageError(spec, `the name is already used by ${sameName.file}`);
    byName.set(spec.name, spec);
    if (spec.apiKey === null) continue;
    const id = `${spec.module} ${spec.type} ${spec.apiKey}`;
    const sameKey = byKey.get(id);
    if (sameKey) {
      throw createMessageError(spec, `apiKey ${spec.apiKey} is already used by ${sameKey.name}`);
    }
    byKey.set(id, spec);
  }
}

function checkCounterpart(spec: MessageSpec, specs: readonly MessageSpec[]): void {
  const type = COUNTERPARTS[spec.type];
  if (type === undefined) return;
  const other = specs.find((other) =>
    other.type === type && other.module === spec.module && other.apiKey === spec.apiKey
  );
  if (!other) throw createMessageError(spec, `there is no ${type} with apiKey ${spec.apiKey}`);
  const suffix = NAME_SUFFIXES[type];
  if (suffix === undefined || apiName(other.name) === apiName(spec.name)) return;
  const problem = `its ${type} must be named ${apiName(spec.name)}${suffix}, found ${other.name}`;
  throw createMessageError(spec, problem);
}

/** Checks `headerVersions` against the header's schema, if that is among `specs`. */
function checkHeaderVersions(spec: MessageSpec, specs: readonly MessageSpec[]): void {
  if (spec.headerVersions === null) return;
  const name = `${NAME_SUFFIXES[spec.type]}Header`;
  const header = specs.find((other) => other.type === "header" && other.name === name);
  if (!header) return;
  for (const { versions, header: version } of spec.headerVersions) {
    if (!hasVersion(header.validVersions, version)) {
      throw createMessageError(spec, `${name} has no version ${version}`);
    }
    // ApiVersionsResponse keeps the non-flexible header even in its flexible versions (KIP-511).
    if (hasVersion(header.flexibleVersions, version) || spec.name === "ApiVersionsResponse") {
      continue;
    }
    const flexible = intersect(versions, spec.flexibleVersions);
    if (isEmpty(flexible)) continue;
    const problem = `flexible versions ${formatVersions(flexible)} need a flexible ${name}`;
    throw createMessageError(spec, `${problem}, found version ${version}`);
  }
}
