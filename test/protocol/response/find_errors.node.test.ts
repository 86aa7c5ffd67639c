import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { findErrors } from "kafka-wire";

interface Field {
  name: string;
  type: string;
  entityType?: string;
  fields?: Field[];
}

/** These results are identified only by their position in the request. */
const POSITIONAL = ["CreateAclsResponse.results", "DeleteAclsResponse.filterResults"];

it("findErrors finds every error code of every response schema, and what it applies to", () => {
  const unidentified: string[] = [];
  for (const file of readdirSync("schemas/clients").filter((it) => it.endsWith("Response.json"))) {
    const schema = JSON.parse(readFileSync(`schemas/clients/${file}`, "utf8"));
    const commonStructs: Field[] = schema.commonStructs ?? [];
    const expected: object[] = [];

    /** Builds a struct in which every error code is set, and records the errors to expect. */
    const build = (fields: Field[], path: (string | number)[], outer: object): object => {
      const subject: Record<string, unknown> = { ...outer };
      const struct: Record<string, unknown> = {};
      const toKey = ({ name }: Field) => name[0]!.toLowerCase() + name.slice(1);
      for (const field of fields) {
        const { name, type, entityType } = field;
        const value = struct[toKey(field)] = type.startsWith("int") ? 7 : `${path}.${name}`;
        if (type === "string" && entityType === "topicName") subject.topic = value;
        if (type === "string" && entityType === "groupId") subject.group = value;
        if (type === "string" && entityType === "transactionalId") subject.resource = value;
        if (type === "int32" && /^(Partition(Index|Id)?|Index)$/.test(name)) subject.partition = 7;
      }
      for (const field of fields) {
        if (field.type !== "int16" || !/error/i.test(field.name)) continue;
        expected.push({ path: [...path, toKey(field)], ...subject });
      }
      for (const field of fields) {
        const nested = field.fields ??
          commonStructs.find(({ name }) => name === field.type.replace("[]", ""))?.fields;
        if (!nested) continue;
        struct[toKey(field)] = field.type.startsWith("[]")
          ? [build(nested, [...path, toKey(field), 0], subject)]
          : build(nested, [...path, toKey(field)], subject);
      }
      return struct;
    };

    const errors = findErrors(build(schema.fields, [], {}));
    expect(errors, file).toMatchObject(expected);
    errors.forEach(({ path, topic, topicId, group, resource }, i) => {
      expect(topic !== undefined, `${file} ${path}`).toBe("topic" in expected[i]!);
      const isIdentified = path.length === 1 || (topic ?? topicId ?? group ?? resource);
      if (!isIdentified) unidentified.push(`${schema.name}.${path[0]}`);
    });
  }
  expect(unidentified).toEqual(POSITIONAL);
});
