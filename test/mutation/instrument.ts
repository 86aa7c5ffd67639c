// Rewrites a source file so that each of its mutants can be turned on at run time.

import ts from "typescript";

export interface Mutant {
  /** The number that turns it on. */
  readonly id: number;
  readonly file: string;
  readonly line: number;
  /** `original -> replacement` */
  readonly change: string;
  /** Identifies the mutant in a later run, even if other lines of its file have changed. */
  readonly key: string;
}

const OPERATORS = createSwaps(["<", "<="], [">", ">="], ["+", "-"], ["*", "/"]);
const METHODS = createSwaps(["min", "max"], ["some", "every"], ["floor", "ceil"], ["shift", "pop"]);
const LITERALS = createSwaps(["true", "false"], ['"no"', '"maybe"']);
const COMPARISONS = ["<", "<=", ">", ">=", "===", "!==", "instanceof", "in"];

/**
 * Returns the source with calls of `hooks` from worker.ts, and appends its mutants to `mutants`.
 * Without `mutants`, it only counts the iterations of loops.
 */
export function instrument(file: string, text: string, mutants?: Mutant[]): string {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  const lines = text.split("\n");
  const keys = new Set<string>();

  function add(node: ts.Node, replacement: string): number {
    const { line } = source.getLineAndCharacterOfPosition(node.getStart());
    const change = `${abbreviate(node.getText())} -> ${abbreviate(replacement)}`;
    let key = `${lines[line]!.trim()} | ${change}`;
    while (keys.has(key)) key += "'";
    keys.add(key);
    return mutants!.push({ id: mutants!.length, file, line: line + 1, change, key }) - 1;
  }

  function printChildren(node: ts.Node): string {
    let code = "";
    let position = node.getStart();
    node.forEachChild((child) => {
      if (child.getWidth() === 0) return;
      code += text.slice(position, child.getStart()) + print(child);
      position = child.end;
    });
    return code + text.slice(position, node.end);
  }

  function print(node: ts.Node): string {
    if (ts.isTypeNode(node)) return node.getText();
    // Code at the top level runs only once, before any mutant is on.
    const isMutable = mutants && ts.findAncestor(node.parent, isFunctionOrField);
    let code = isMutable ? mutate(node) : printChildren(node);
    for (const value of isMutable ? listForcedValues(node) : []) {
      code = `$hooks.force(${add(node, String(value))}, ${code}, ${value})`;
    }
    const { parent } = node;
    const isLoopBody = parent && ts.isIterationStatement(parent, false) &&
      parent.statement === node;
    return isLoopBody ? `{ $hooks.step(); ${code} }` : code;
  }

  function mutate(node: ts.Node): string {
    const choose = (replacement: string, original: string, mutated = replacement) =>
      `$hooks.choose(${add(node, replacement)}, ${original}, ${mutated})`;

    if (ts.isExpressionStatement(node) && !node.getText().startsWith("super(")) {
      const { expression } = node;
      if (isBinary(expression, "=") && /^[\w.#!]+$/.test(expression.left.getText())) {
        const target = expression.left.getText();
        return `${target} = ${choose("(removed)", print(expression.right), target)};`;
      }
      return `{ if (!$hooks.isOn(${add(node, "(removed)")})) ${printChildren(node)} }`;
    }
    if (isBinary(node, ...OPERATORS.keys()) && !/["'`]/.test(node.getText())) {
      const operator = node.operatorToken.getText();
      const other = OPERATORS.get(operator)!;
      const id = add(node, `${node.left.getText()} ${other} ${node.right.getText()}`);
      const operands = `${print(node.left)}, ${print(node.right)}`;
      return `$hooks.apply(${id}, ${operands}, (a, b) => a ${operator} b, (a, b) => a ${other} b)`;
    }
    if (isBinary(node, "??")) {
      const id = add(node, node.left.getText());
      return `${print(node.left)} ?? ($hooks.isOn(${id}) ? undefined : ${print(node.right)})`;
    }
    if (ts.isPropertyAccessExpression(node) && ts.isCallExpression(node.parent)) {
      const other = node.parent.expression === node && METHODS.get(node.name.text);
      if (other) {
        const name = `$hooks.choose(${add(node.name, other)}, "${node.name.text}", "${other}")`;
        return `${print(node.expression)}${node.questionDotToken ? "?." : ""}[${name}]`;
      }
    }
    if (ts.isShorthandPropertyAssignment(node) && !isAssignmentTarget(node.parent)) {
      return `${node.name.text}: ${choose("undefined", node.name.text)}`;
    }
    if (ts.isPropertyAssignment(node) && !isAssignmentTarget(node.parent)) {
      const value = node.initializer.getText();
      if (!LITERALS.has(value) && value !== "undefined") {
        return `${node.name.getText()}: ${choose("undefined", print(node.initializer))}`;
      }
    }
    const literal = node.getChildCount() === 0 && LITERALS.get(node.getText());
    return literal ? choose(literal, node.getText()) : printChildren(node);
  }

  return printChildren(source);
}

/** A condition is forced both ways. An operand of `&&` or `||` is made to have no effect. */
function listForcedValues(node: ts.Node): boolean[] {
  const { parent } = node;
  if (!ts.isExpression(node) || ts.isParenthesizedExpression(node)) return [];
  if (LITERALS.has(node.getText())) return [];
  if (isBinary(parent, "&&", "||")) {
    const operator = parent.operatorToken.getText();
    const isOperand = node === parent.left || isCondition(node) || isCondition(parent);
    return isOperand && !isBinary(node, operator) ? [operator === "&&"] : [];
  }
  return isCondition(node) ? [true, false] : [];
}

function isCondition(node: ts.Node): boolean {
  return isTested(node) || isBinary(node, ...COMPARISONS) ||
    ts.isPrefixUnaryExpression(node) && node.operator === ts.SyntaxKind.ExclamationToken;
}

function isTested(node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isIfStatement(parent) || ts.isWhileStatement(parent)) return parent.expression === node;
  if (ts.isConditionalExpression(parent)) return parent.condition === node;
  return (ts.isParenthesizedExpression(parent) || isBinary(parent, "&&", "||")) && isTested(parent);
}

function isBinary(
  node: ts.Node,
  ...operators: string[]
): node is ts.BinaryExpression & { readonly hasOperator: true } {
  return ts.isBinaryExpression(node) && operators.includes(node.operatorToken.getText());
}

function isAssignmentTarget(node: ts.Node): boolean {
  return isBinary(node.parent, "=") && node.parent.left === node;
}

/** A function that is called where it is written, such as a table of options, does not count. */
function isFunctionOrField(node: ts.Node): boolean {
  const outer = node.parent?.parent;
  if (outer && ts.isCallExpression(outer) && outer.expression === node.parent) return false;
  return ts.isFunctionLike(node) || ts.isPropertyDeclaration(node);
}

function abbreviate(code: string): string {
  const line = code.replace(/\s+/g, " ");
  return line.length > 90 ? `${line.slice(0, 87)}...` : line;
}

function createSwaps(...pairs: [string, string][]): Map<string, string> {
  return new Map(pairs.flatMap(([a, b]) => [[a, b], [b, a]]));
}
