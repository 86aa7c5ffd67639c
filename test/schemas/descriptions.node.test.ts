import { describe, expect, it } from "vitest";
import { readSchemas } from "../../codec/tools/schemas.ts";
import { parseMessages } from "../../schemas/generate/generate.ts";

const schemas = readSchemas();
const descriptions = parseMessages(schemas).flatMap((message) => [
  { path: message.name, name: message.name, about: message.about },
  ...[message, ...message.structs.values()].flatMap((struct) =>
    struct.fields.map(({ name, about }) => ({
      path: `${message.name}: ${struct.name}.${name}`,
      name,
      about,
    }))
  ),
]);

const FILLER = new Set(["a", "an", "the", "of", "this", "that", "for", "to", "or", "each", "its"]);

function splitWords(text: string): string[] {
  return text.replace(/([a-z])([A-Z])/g, "$1 $2").toLowerCase().match(/[a-z0-9]+/g) ?? [];
}

describe("every message and field", () => {
  it("has a description that does not just repeat its name", () => {
    const undescribed = descriptions.filter(({ name, about }) => {
      const known = splitWords(name);
      return splitWords(about).filter((it) => !FILLER.has(it) && !known.includes(it)).length < 3;
    });
    const advice = "Write an `about` text for these in schemas/, and run `npm run generate`";
    expect(undescribed.map(({ path }) => path), advice).toEqual([]);
  });

  it("has the right number for each error code that it names", () => {
    const errors: { name: string; code: number }[] = JSON.parse(
      schemas.get("schemas/error_codes.json")!,
    );
    const wrong = descriptions.flatMap(({ path, about }) =>
      [...about.matchAll(/\b([A-Z_]+) \((-?\d+)\)/g)]
        .filter(([, name, code]) =>
          errors.some((it) => it.name === name && it.name !== "NONE" && it.code !== Number(code))
        )
        .map(([text]) => `${path}: ${text}`)
    );
    expect(wrong).toEqual([]);
  });
});
