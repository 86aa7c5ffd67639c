// Scans the decoders' source for allocations whose size could come from the input.

import { readdirSync, readFileSync } from "node:fs";
import ts from "typescript";
import { describe, expect, it } from "vitest";

// Constructors and methods that allocate memory in proportion to a numeric argument.
const CONSTRUCTORS =
  /^((Big)?(Ui|I)nt(8|16|32|64)(Clamped)?Array|Float(32|64)Array|(Shared)?(Array)?Buffer|Array)$/;
const METHODS = /^(alloc|allocUnsafe|allocUnsafeSlow|repeat|padStart|padEnd)$/;

// The encoders and base64 size their output from data that is already in memory.
const decoderFiles = [
  ...listSourceFiles("codec/protocol/wire").filter((file) => !/\/(write|entry|base64)/.test(file)),
  ...listSourceFiles("codec/protocol/messages"),
];

describe("decoder allocations", () => {
  it("are detected by the source scan in each known form", () => {
    expect(decoderFiles.length).toBeGreaterThan(200);
    const found = findUnboundedAllocations(
      "example.ts",
      `
      const a = new Array(n), b = new Uint8Array(n * 2), c = Array(n), d = Buffer.alloc(n);
      const e = Array.from({ length: n }), f = " ".repeat(n), g = [], h = new Array(4 * MORE + 1);
      function k(n) { if (n > 64) return; return new Array(n); }
      list.length = n;
      const { buffer } = new Uint8Array(view.buffer, n, n), m = Uint8Array.from(list);
    `,
    );
    expect(found.map((text) => text.replace(/.*?: /, ""))).toEqual([
      "new Array(n)",
      "new Uint8Array(n * 2)",
      "Array(n)",
      "Buffer.alloc(n)",
      "Array.from({ length: n })",
      '" ".repeat(n)',
      "list.length = n",
    ]);
  });
  it("are never sized by an unchecked number from the input", () => {
    expect(
      decoderFiles.flatMap((file) => findUnboundedAllocations(file, readFileSync(file, "utf8"))),
    ).toEqual([]);
  });
});

function listSourceFiles(folder: string): string[] {
  return readdirSync(folder).filter((name) => name.endsWith(".ts")).map((name) =>
    `${folder}/${name}`
  );
}

/** Returns the allocations whose size is neither constant nor checked beforehand. */
function findUnboundedAllocations(file: string, text: string): string[] {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    const size = findAllocationSize(node);
    if (size && !isConstant(size) && !isBounded(size)) {
      const { line } = source.getLineAndCharacterOfPosition(node.getStart());
      found.push(`${file} line ${line + 1}: ${node.getText()}`);
    }
    ts.forEachChild(node, visit);
  };
  visit(source);
  return found;
}

/** Returns the size expression if the node is an allocation. */
function findAllocationSize(node: ts.Node): ts.Expression | undefined {
  if (ts.isNewExpression(node) && isSizedConstructor(node.expression)) return getOnlyArgument(node);
  if (ts.isCallExpression(node)) {
    if (isSizedConstructor(node.expression)) return getOnlyArgument(node);
    const length = getLengthProperty(node);
    if (length) return length;
    if (!ts.isPropertyAccessExpression(node.expression)) return undefined;
    return METHODS.test(node.expression.name.text) ? node.arguments[0] : undefined;
  }
  if (!ts.isBinaryExpression(node) || node.operatorToken.kind !== ts.SyntaxKind.EqualsToken) {
    return undefined;
  }
  const { left, right } = node;
  return ts.isPropertyAccessExpression(left) && left.name.text === "length" ? right : undefined;
}

function isSizedConstructor(expression: ts.Expression): boolean {
  return ts.isIdentifier(expression) && CONSTRUCTORS.test(expression.text);
}

/** Returns the only argument. With more arguments, a typed array is a view. */
function getOnlyArgument(node: ts.NewExpression | ts.CallExpression): ts.Expression | undefined {
  return node.arguments?.length === 1 ? node.arguments[0] : undefined;
}

/** Returns `n` for a call such as `Array.from({ length: n })`. */
function getLengthProperty(node: ts.CallExpression): ts.Expression | undefined {
  const [first] = node.arguments;
  if (!first || !ts.isObjectLiteralExpression(first)) return undefined;
  const length = first.properties.find((property) => property.name?.getText() === "length");
  return length && ts.isPropertyAssignment(length) ? length.initializer : undefined;
}

/** Accepts literals, named constants, private fields and the depths of a cursor's own path. */
function isConstant(size: ts.Expression): boolean {
  return /^([A-Z0-9_ +*-]+|this\.#.*|(this\.)?structDepths\b.*)$/.test(size.getText());
}

/** Returns whether an earlier `if (size > literal)` in the function returns or throws. */
function isBounded(size: ts.Expression): boolean {
  let body: ts.Node = size;
  while (!ts.isFunctionLike(body)) {
    if (ts.isSourceFile(body)) return false;
    body = body.parent;
  }
  const condition = new RegExp(`\\b${size.getText()} > \\d+$`);
  const statements = ts.forEachChild(
    body,
    (child) => ts.isBlock(child) ? child.statements : undefined,
  );
  return (statements ?? []).some((statement) =>
    ts.isIfStatement(statement) && statement.end <= size.pos &&
    exitsFunction(statement.thenStatement) &&
    condition.test(statement.expression.getText())
  );
}

function exitsFunction(statement: ts.Statement): boolean {
  return ts.isReturnStatement(statement) || ts.isThrowStatement(statement);
}
