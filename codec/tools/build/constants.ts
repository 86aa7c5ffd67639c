// V8 assumes that a module's functions, `var`s, imports and exports can change. Wherever it inlines a
// call to one, it still loads the function and compares it. It trusts only a `const` that is not
// exported. A decoder is mostly such calls, so the checks take up to a fifth of its time.

import { type ESTree, parseSync } from "rolldown/utils";

/**
 * Rewrites a file of Rolldown's output so that it uses its functions, classes and imports through
 * such constants. Stack traces keep their names, and each function stays below the comment that names
 * its source. A constant cannot be used before it exists, so files must not import each other.
 *
 * @throws {Error} If the file exports a variable, because other files would not see it change, or
 *   has a kind of statement or comment that this function does not know.
 */
export function bindConstants(fileName: string, code: string): string {
  const { program: { body }, errors } = parseSync(fileName, code);
  if (errors[0]) throw new Error(`Cannot parse ${fileName}: ${errors[0].message}`);
  const reject = (part: string) => new Error(`Cannot rewrite this in ${fileName}: ${part}`);
  const print = ({ start, end }: ESTree.Span) => code.slice(start, end);
  const variables = body.filter((it) => it.type === "VariableDeclaration")
    .flatMap((it) => it.kind === "let" ? it.declarations.map(({ id }) => print(id)) : []);
  const lines: string[] = [];
  // A source's code may use a function before its declaration, so its functions move up to here.
  let functionsEnd = 0;
  for (const [index, node] of body.entries()) {
    const comment = code.slice(body[index - 1]?.end ?? 0, node.start).trim();
    // A function cannot move above a comment, so each must be the name of a source.
    if (!/^(\/\/ \S+\.ts(\?\w+)?)?$/.test(comment)) throw reject(comment);
    if (comment) functionsEnd = lines.push(comment);
    if (node.type === "FunctionDeclaration") {
      const { name, start, end } = node.id!;
      const unnamed = code.slice(node.start, start) + code.slice(end, node.end);
      lines.splice(functionsEnd++, 0, `const ${name} = ${unnamed};`);
    } else if (node.type === "ImportDeclaration" && (body[index - 1] ?? node).type === node.type) {
      const isNamed = node.specifiers.every((it) => it.type === "ImportSpecifier");
      if (!isNamed || node.attributes.length > 0) throw reject(print(node));
      const names = node.specifiers.map(({ local }) => local.name);
      const list = (node.specifiers as ESTree.ImportSpecifier[])
        .map(({ imported, local }) => `${print(imported)} as ${local.name}$in`);
      lines.push(`import { ${list.join(", ")} } from ${print(node.source)};`);
      functionsEnd = lines.push(...names.map((it) => `const ${it} = ${it}$in;`));
    } else if (node.type === "ExportNamedDeclaration" && index === body.length - 1) {
      if (node.source || node.declaration) throw reject(print(node));
      const names = new Set(node.specifiers.map(({ local }) => print(local)));
      const variable = variables.find((it) => names.has(it));
      if (variable) throw new Error(`${fileName} must not export the variable ${variable}`);
      const list = node.specifiers.map((it) => `${print(it.local)}$out as ${print(it.exported)}`);
      lines.push(...[...names].map((it) => `const ${it}$out = ${it};`));
      lines.push(`export { ${list.join(", ")} };`);
    } else if (isKnownVariable(node)) lines.push(print(node).replace(/^var/, "const"));
    else throw reject(print(node));
  }
  return `${lines.join("\n")}\n`;
}

/** Accepts any `const`, a `let` with plain names, and Rolldown's `var Name = class`. */
function isKnownVariable(node: ESTree.Node): boolean {
  if (node.type !== "VariableDeclaration") return false;
  const hasNames = node.declarations.every(({ id }) => id.type === "Identifier");
  const hasClasses = node.declarations.every(({ init }) => init?.type === "ClassExpression");
  return node.kind === "const" || hasNames && (node.kind === "let" || hasClasses);
}
