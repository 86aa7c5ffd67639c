import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import {
  type Overlay,
  type OverlaySource,
  parseOverlays,
  secretPaths,
} from "../../schemas/generate/overlay.ts";
import { parseMessage } from "../../schemas/generate/parse.ts";
import {
  type FieldSpec,
  type MessageSpec,
  type Module,
  MODULES,
  type StructSpec,
} from "../../schemas/generate/spec.ts";
import { structName } from "../../schemas/generate/types.ts";
import { schemaError } from "./schema_texts.ts";

function readOverlay(file: string): OverlaySource {
  return { file, text: readFileSync(file, "utf8") };
}

function readOverlays(): Overlay[] {
  const pods = readdirSync("schemas/overlays/kip-1095").map((name) => `kip-1095/${name}`);
  return parseOverlays(
    ["secrets.json", "repeating.json", ...pods].map((name) =>
      readOverlay(`schemas/overlays/${name}`)
    ),
  );
}

function parseFolder(module: Module, overlays: readonly Overlay[]): MessageSpec[] {
  return readdirSync(`schemas/${module}`).map((name) => {
    const file = `schemas/${module}/${name}`;
    return parseMessage({ file, module, text: readFileSync(file, "utf8") }, { overlays });
  });
}

const overlays = readOverlays();
const base = MODULES.flatMap((module) => parseFolder(module, []));
const specs = MODULES.flatMap((module) => parseFolder(module, overlays));

function listStructs(spec: MessageSpec): StructSpec[] {
  return [spec, ...spec.structs.values()];
}

function listFields(specs: readonly MessageSpec[]): FieldSpec[] {
  return specs.flatMap((spec) => listStructs(spec).flatMap((struct) => struct.fields));
}

/** Returns the deepest nesting of structs below `struct`. */
function measureDepth(spec: MessageSpec, struct: StructSpec): number {
  const inner = struct.fields
    .map((field) => spec.structs.get(structName(field.type) ?? ""))
    .filter((inner) => inner !== undefined);
  return Math.max(0, ...inner.map((inner) => 1 + measureDepth(spec, inner)));
}

describe("the schemas", () => {
  it("have the nesting depth that the decode limits assume", () => {
    const advice = "Run `npm run test:slow -- amplification`, and then update this depth";
    expect(Math.max(...base.map((spec) => measureDepth(spec, spec))), advice).toBe(5);
  });

  it("add Pod to exactly four messages", () => {
    const pods = specs.flatMap((spec) =>
      listStructs(spec).flatMap((struct) =>
        struct.fields.filter((field) => field.overlay !== "").map((field) => [
          spec.name,
          struct.name,
          field.name,
          field.versions.lowest,
          field.tag,
        ])
      )
    );
    expect(pods).toEqual([
      ["BrokerRegistrationRequest", "BrokerRegistrationRequest", "Pod", 0, 0],
      ["DescribeClusterResponse", "DescribeClusterBroker", "Pod", 0, 0],
      ["MetadataResponse", "MetadataResponseBroker", "Pod", 11, 0],
      ["RegisterBrokerRecord", "RegisterBrokerRecord", "Pod", 0, 2],
    ]);
    for (const pod of listFields(specs).filter((field) => field.overlay !== "")) {
      expect(pod).toMatchObject({
        type: { kind: "string" },
        nullableVersions: pod.versions,
        taggedVersions: pod.versions,
        default: { kind: "null" },
        ignorable: true,
        overlay: "kip-1095",
        repeating: true,
      });
    }
  });

  it("reject the Pod overlay on an older RegisterBrokerRecord, where it would leave a gap in the tags", () => {
    const file = "schemas/metadata/RegisterBrokerRecord.json";
    const text = readFileSync(file, "utf8");
    const old = text.replace(/,\s*\{ "name": "CordonedLogDirs"[^}]*\}/, "");
    expect(old).not.toBe(text);
    const parse = (allowExtensions: boolean) => () =>
      parseMessage({ file, module: "metadata", text: old }, { overlays, allowExtensions });
    expect(schemaError(parse(false))).toBe(
      'schemas/overlays/kip-1095/RegisterBrokerRecord.json:4: Invalid field "Pod": tags must have no gaps: expected 1, found 2',
    );
    expect(schemaError(parse(true))).toBe("valid");
  });

  it("mark the expected fields as secret", () => {
    const paths = secretPaths(specs, overlays).map(({ message, path, when }) =>
      [message, ...path].join(".") + (when ? ` when ${when.join(".")}` : "")
    );
    expect(paths).toEqual([
      "SaslAuthenticateRequest.AuthBytes",
      "SaslAuthenticateResponse.AuthBytes",
      "AlterUserScramCredentialsRequest.Upsertions.Salt",
      "AlterUserScramCredentialsRequest.Upsertions.SaltedPassword",
      "UserScramCredentialRecord.Salt",
      "UserScramCredentialRecord.StoredKey",
      "UserScramCredentialRecord.ServerKey",
      "CreateDelegationTokenResponse.Hmac",
      "RenewDelegationTokenRequest.Hmac",
      "ExpireDelegationTokenRequest.Hmac",
      "DescribeDelegationTokenResponse.Tokens.Hmac",
      "ConfigRecord.Value",
      "AlterConfigsRequest.Resources.Configs.Value",
      "IncrementalAlterConfigsRequest.Resources.Configs.Value",
      "DescribeConfigsResponse.Results.Configs.Value when Results.Configs.IsSensitive",
      "DescribeConfigsResponse.Results.Configs.Synonyms.Value when Results.Configs.IsSensitive",
      "CreateTopicsRequest.Topics.Configs.Value",
      "CreateTopicsResponse.Topics.Configs.Value when Topics.Configs.IsSensitive",
      "EnvelopeRequest.RequestData",
      "EnvelopeResponse.ResponseData",
      "PushTelemetryRequest.Metrics",
    ]);
    expect(listFields(specs).filter((field) => field.secret).length).toBe(paths.length);
  });

  it("mark all topic names and group IDs as repeating, but no secret or unique value", () => {
    const fields = listFields(specs);
    const named = fields.filter((field) => ["topicName", "groupId"].includes(field.entityType));
    expect(named.filter((field) => !field.repeating)).toEqual([]);
    const repeating = fields.filter((field) => field.repeating);
    expect(repeating.filter((field) => field.secret)).toEqual([]);
    const unique =
      /^(?:.*(?:Member|Client|Instance|Transactional)Id|.*Message|Value|Documentation|.*Metadata)$/i;
    expect(repeating.filter((field) => unique.test(field.name))).toEqual([]);
  });
});
