import { describe, expect, it } from "vitest";
import { bindConstants } from "../../codec/tools/build/constants.ts";

function bind(...lines: string[]): string {
  return bindConstants("file.js", lines.join("\n"));
}

function load(code: string) {
  return import(/* @vite-ignore */ `data:text/javascript,${encodeURIComponent(code)}`);
}

describe("the build's binding of constants", () => {
  it("keeps imports and exports under their names", async () => {
    const module = await load(bind(
      'import { basename, sep as separator } from "node:path";',
      "var Name = class { text = basename(`a${separator}b`); };",
      "export { Name, Name as Alias, separator };",
    ));
    expect(Object.keys(module)).toEqual(["Alias", "Name", "separator"]);
    expect([new module.Alias().text, module.Alias.name]).toEqual(["b", "Name"]);
  });

  it("lets code use a function that its source declares later", async () => {
    const { values, wait } = await load(bind(
      "const values = [...count(2)];",
      "function* count(n) { if (n > 0) yield* count(n - 1); yield n; }",
      "async function wait() { return await values; }",
      "export { values, wait };",
    ));
    expect([values, await wait(), wait.name]).toEqual([[0, 1, 2], [0, 1, 2], "wait"]);
  });

  it("keeps each function below the comment that names its source", () => {
    const code = bind("// a.ts", "let a;", "// b.ts", "let b;", "function f() {}");
    expect(code.match(/^(\/\/|let|const) \w/gm)).toEqual([
      "// a",
      "let a",
      "// b",
      "const f",
      "let b",
    ]);
  });

  it("rejects an exported variable, whose changes would be lost", () => {
    expect(() => bind("let count = 0;", "export { count };"))
      .toThrow("file.js must not export the variable count");
  });

  // Each case has the code before, the part that the error quotes, and the code after.
  for (
    const [name, before, part, after] of [
      ["a var", "", "var count = 0;", "export { count };"],
      ["a var beside a class", "", "var A = class {}, count = 0;", "export { count };"],
      ["a var in a block", "", "{ var count = 0; }", "export { count };"],
      ["a destructured let", "", "let { count } = { count: 0 };", "export { count };"],
      ["a destructured class", "", "var { name } = class {};", "export { name };"],
      ["an exported declaration", "", "export let count = 0;", ""],
      ["an export from another file", "", 'export { sep } from "node:path";', ""],
      ["an export before its declaration", "", "export { a };", "const a = 1;"],
      ["an import after its use", "const a = sep;", 'import { sep } from "node:path";', ""],
      ["a default import", "", 'import path from "node:path";', ""],
      ["an import's attributes", "", 'import { a } from "a" with { type: "json" };', ""],
      ["a block comment", "const a = f();", "/* @__NO_SIDE_EFFECTS__ */", "function f() {}"],
      ["a line comment", "const a = f();", "// @__NO_SIDE_EFFECTS__", "function f() {}"],
      ["a comment that mentions a source", "const a = f();", "// See b.ts", "function f() {}"],
    ] as const
  ) {
    it(`rejects ${name}`, () => {
      expect(() => bind(before, part, after)).toThrow(`Cannot rewrite this in file.js: ${part}`);
    });
  }

  it("rejects a file that it cannot parse", () => {
    expect(() => bind("const a = ;")).toThrow("Cannot parse file.js: Unexpected token");
  });
});
