import {
  findFieldStruct,
  findUsualHeader,
  isCompact,
  isFlexible,
  isNullable,
  isTagged,
  versionsIn,
} from "../generate/model.ts";
import type { FieldSpec, MessageSpec, Versions } from "../generate/spec.ts";
import { formatType, getElementType } from "../generate/types.ts";
import { formatVersions, hasVersion, intersect } from "../generate/versions.ts";
import { findPosition, matchFields } from "./match.ts";
import { formatVersionList, type Report } from "./report.ts";

/** Adds the differences between two definitions of a message to the report. */
export function compareMessages(before: MessageSpec, after: MessageSpec, report: Report): void {
  const { name, validVersions: supported } = before;
  const added = versionsIn(after.validVersions).filter((v) => !hasVersion(supported, v));
  if (added.length > 0) report.add("newVersions", `${after.name} ${formatVersionList(added)}`);
  reportChanges(name, describeMessage(before), describeMessage(after), report);
  reportByteChanges(
    name,
    supported,
    (v) => [describeFraming(before, v), describeFraming(after, v)],
    report,
  );

  const compareStructs = (
    oldFields: readonly FieldSpec[],
    fields: readonly FieldSpec[],
    parent: { path: string; versions: Versions; isTagged: boolean },
  ): void => {
    const matches = matchFields(oldFields, fields, parent.versions);
    const matched = new Set(matches.values());
    const pairs = [
      ...fields.map((field) => [matches.get(field), field] as const),
      ...oldFields.filter((old) => !matched.has(old)).map((old) => [old, undefined] as const),
    ];
    for (const [old, field] of pairs) {
      const path = `${parent.path}.${(field ?? old)!.name}`;
      // Positions ignore added and removed fields, so that only the cause of a shift is reported.
      reportByteChanges(path, parent.versions, (v) => {
        const was = describeBytes(oldFields.filter((f) => matched.has(f)), old, v, parent.isTagged);
        // Readers skip an unknown tag, so Kafka adds tagged fields to existing versions.
        if (was === ABSENT && field && isTagged(field, v)) return [was, was];
        return [
          was,
          describeBytes(fields.filter((f) => matches.has(f)), field, v, parent.isTagged),
        ];
      }, report);

      if (field === undefined) report.add("changes", `${path}: removed`);
      else if (old === undefined) {
        const tag = field.tag === null ? "" : `, tag ${field.tag}`;
        const range = formatVersions(field.versions);
        report.add("newFields", `${path}: ${formatType(field.type)}, versions ${range}${tag}`);
        reportSecrets(after, field, path, report);
      } else {
        reportChanges(path, describeField(old), describeField(field), report);
        if (old.name !== field.name) reportSecrets(after, field, path, report);
        compareStructs(getFields(before, old), getFields(after, field), {
          path,
          versions: intersect(parent.versions, intersect(old.versions, field.versions)),
          isTagged: parent.isTagged || (field.tag !== null && field.type.kind === "struct"),
        });
      }
    }
  };
  compareStructs(before.fields, omitProposed(after.fields), {
    path: after.name,
    versions: supported,
    isTagged: false,
  });
}

/** Patterns for the path of a field. Any config value may be a password. */
const SECRET_PATHS = [
  /(password|passphrase|secret|hmac|salt|credential|signature|assertion|jwt)\w*$/i,
  /(token|authBytes|authData)s?$/i,
  /(private|stored|server|session|signing|encryption|access)Keys?$/i,
  /config.*value$/i,
];

/** Reports a new field, or those inside it, if the name suggests a secret that is not masked. */
export function reportSecrets(
  message: MessageSpec,
  field: FieldSpec,
  path: string,
  report: Report,
): void {
  const { kind } = getElementType(field.type);
  const isUnmasked = (kind === "string" || kind === "bytes") && !field.secret;
  if (isUnmasked && SECRET_PATHS.some((pattern) => pattern.test(path))) {
    report.add("secrets", path);
  }
  for (const inner of getFields(message, field)) {
    reportSecrets(message, inner, `${path}.${inner.name}`, report);
  }
}

function getFields(message: MessageSpec, field: FieldSpec): readonly FieldSpec[] {
  return omitProposed(findFieldStruct(message, field)?.fields ?? []);
}

/** Omits the fields that overlays add, since only Kafka's own fields are compared. */
function omitProposed(fields: readonly FieldSpec[]): readonly FieldSpec[] {
  return fields.filter(({ overlay }) => overlay === "");
}

type Properties = Readonly<Record<string, string | number | boolean>>;

function reportChanges(path: string, before: Properties, after: Properties, report: Report): void {
  for (const key of Object.keys(before).filter((key) => before[key] !== after[key])) {
    report.add("changes", `${path}: ${key} changes from ${before[key]} to ${after[key]}`);
  }
}

function describeMessage(message: MessageSpec): Properties {
  const headers = message.headerVersions?.map((h) => `${formatVersions(h.versions)}: ${h.header}`);
  return {
    name: message.name,
    flexibleVersions: formatVersions(message.flexibleVersions),
    listeners: message.listeners.join(", ") || "none",
    latestVersionUnstable: message.latestVersionUnstable,
    headerVersions: headers?.join(", ") ?? "none",
  };
}

function describeField(field: FieldSpec): Properties {
  return {
    name: field.name,
    type: formatType(field.type),
    versions: formatVersions(field.versions),
    nullableVersions: formatVersions(field.nullableVersions),
    taggedVersions: formatVersions(field.taggedVersions),
    tag: field.tag ?? "none",
    default: field.hasDefault ? formatDefault(field) : "none",
    ignorable: field.ignorable,
    mapKey: field.mapKey,
    entityType: field.entityType,
    zeroCopy: field.zeroCopy,
  };
}

function formatDefault({ default: value }: FieldSpec): string {
  return value.kind === "value" ? `"${value.value}"` : value.kind;
}

/** Reports the versions in which `describe` returns two different descriptions. */
function reportByteChanges(
  path: string,
  supported: Versions,
  describe: (version: number) => [before: string, after: string],
  report: Report,
): void {
  const changes = new Map<string, number[]>();
  for (const version of versionsIn(supported)) {
    const [before, after] = describe(version);
    if (before === after) continue;
    const change = `was ${before}, is now ${after}`;
    changes.set(change, [...changes.get(change) ?? [], version]);
  }
  for (const [change, list] of changes) {
    report.add("byteChanges", `${path} ${formatVersionList(list)}: ${change}`);
  }
}

const ABSENT = "absent";

function describeFraming(message: MessageSpec, version: number): string {
  if (!hasVersion(message.validVersions, version)) return ABSENT;
  const flexible = isFlexible(message, version);
  const header = message.headerVersions?.find((h) => hasVersion(h.versions, version))?.header;
  return [
    `${flexible ? "flexible" : "non-flexible"} ${message.type}`,
    message.apiKey !== null && `apiKey ${message.apiKey}`,
    header !== undefined && header !== findUsualHeader(message, version) && `header v${header}`,
  ].filter(Boolean).join(", ");
}

/** Describes everything that determines a field's bytes, apart from the fields inside it. */
function describeBytes(
  siblings: readonly FieldSpec[],
  field: FieldSpec | undefined,
  version: number,
  isInTaggedStruct: boolean,
): string {
  if (field === undefined || !hasVersion(field.versions, version)) return ABSENT;
  const { kind } = getElementType(field.type);
  const hasLength = field.type.kind === "string" || field.type.kind === "bytes";
  return [
    field.type.kind === "array" ? `[]${kind}` : kind,
    siblings.includes(field) && findPosition(siblings, field, version),
    isNullable(field, version) && "nullable",
    hasLength && isCompact(field, version) && "compact",
    // A tagged field is omitted if it has its default value.
    (isInTaggedStruct || isTagged(field, version)) && `default ${formatDefault(field)}`,
  ].filter(Boolean).join(", ");
}
