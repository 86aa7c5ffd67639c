// test/interop/postgres.interop.ts and postgres.deep.ts run these examples.

import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";

const FOLDER = "docs/examples/postgres";

it("the code in the guide to Postgres is exactly that of its examples", () => {
  const guide = readFileSync("docs/guide/postgres.md", "utf8");
  const blocks = guide.match(/(?<=```(?:sql|ts ignore)\n).*?(?=```)/gs)!;
  const files = readdirSync(FOLDER).map((name) => readFileSync(`${FOLDER}/${name}`, "utf8"));
  expect(blocks.sort()).toEqual(files.sort());
});
