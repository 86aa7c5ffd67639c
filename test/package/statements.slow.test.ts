import { readdirSync, readFileSync } from "node:fs";
import ts from "typescript";
import { describe, expect, it } from "vitest";

describe("comma expressions", () => {
  it("are found anywhere but in the header of a for loop", () => {
    const text = "for (a(), b(), c(); ; i++, j++) f(a, b);\nconst g = () => (a(), true);";
    expect(findCommaExpressions("example.ts", text)).toEqual(["example.ts:2"]);
  });

  it("do not disguise statements in the library or its generator", () => {
    const files = ["codec", "schemas"].flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => `${folder}/${name}`)
    ).filter((file) => file.endsWith(".ts"));
    expect(files.length).toBeGreaterThan(200);
    expect(files.flatMap((file) => findCommaExpressions(file, readFileSync(file, "utf8"))))
      .toEqual([]);
  });
});

/** Returns each place as `file:line`. */
function findCommaExpressions(file: string, text: string): string[] {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest);
  const places: string[] = [];
  const visit = (node: ts.Node, isLoopHeader: boolean): void => {
    const isComma = ts.isBinaryExpression(node) &&
      node.operatorToken.kind === ts.SyntaxKind.CommaToken;
    if (isComma && !isLoopHeader) {
      const { line } = source.getLineAndCharacterOfPosition(node.getStart(source));
      places.push(`${file}:${line + 1}`);
    }
    ts.forEachChild(node, (child) => visit(child, isComma || ts.isForStatement(node)));
  };
  visit(source, false);
  return places;
}
