// test/interop/postgres.interop.ts and postgres.deep.ts run these examples.

import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";

const FOLDER = "docs/examples/postgres";
const guide = readFileSync("docs/guide/postgres.md", "utf8");
const names = readdirSync(FOLDER);

it("the code in the guide to Postgres is quoted exactly from its examples", () => {
  const blocks = guide.match(/(?<=```(?:sql|ts ignore)\n).*?(?=```)/gs)!;
  const files = names.map((name) => readFileSync(`${FOLDER}/${name}`, "utf8"));
  expect(blocks.filter((block) => !files.some((file) => file.includes(block)))).toEqual([]);
});

it("the guide to Postgres links to each of its examples", () => {
  expect(names.filter((name) => !guide.includes(`(../examples/postgres/${name})`))).toEqual([]);
});
