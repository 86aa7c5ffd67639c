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
});
