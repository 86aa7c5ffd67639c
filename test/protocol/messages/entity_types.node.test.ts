import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { StructShape } from "kafka-wire/json";
import { findShape } from "kafka-wire/messages";
import { MODULES } from "../../../schemas/generate/spec.ts";

/** A message, struct or field as its file has it, so that the generator's parser plays no part. */
interface Schema {
  readonly name: string;
  readonly type?: string;
  readonly entityType?: string;
  readonly fields?: readonly Schema[];
  readonly commonStructs?: readonly Schema[];
}

function listSchemaMarks(struct: Schema, message: Schema = struct): string[] {
  return (struct.fields ?? []).flatMap((field) => {
    const name = field.name[0]!.toLowerCase() + field.name.slice(1);
    if (field.entityType) return `${name}: ${field.entityType}`;
    const common = message.commonStructs?.find((it) => it.name === field.type!.replace("[]", ""));
    return listSchemaMarks(common ?? field, message).map((mark) => `${name}.${mark}`);
  });
}

function listShapeMarks({ fields }: StructShape): string[] {
  return fields.flatMap(({ name, entityType, struct }) => {
    if (entityType) return `${name}: ${entityType}`;
    return struct ? listShapeMarks(struct).map((mark) => `${name}.${mark}`) : [];
  });
}

describe("the entityType of a field's shape", () => {
  it("is that of the schema, for every field of every message", () => {
    const schemas = MODULES.flatMap((module) =>
      readdirSync(`schemas/${module}`)
        .map((file): Schema => JSON.parse(readFileSync(`schemas/${module}/${file}`, "utf8")))
    );
    const expected = schemas.map((schema) => [schema.name, listSchemaMarks(schema)] as const);
    expect(expected.flatMap(([, marks]) => marks).length).toBeGreaterThan(250);
    expect(schemas.map(({ name }) => [name, listShapeMarks(findShape(name)!)])).toEqual(expected);
  });

  it("is on an array whose elements it describes", () => {
    expect(findShape("DeleteGroupsRequest")!.fields).toMatchObject([
      { name: "groupsNames", type: "string", array: true, entityType: "groupId" },
    ]);
  });
});
