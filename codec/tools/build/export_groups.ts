// Reads the groups of an entry point's exports, such as "Produce records". They arrange both the list
// of public names and the site's API reference.

import { basename } from "node:path";
import ts from "typescript";

/** The title of the last group, for the many generated names that would bury the others. */
export const GENERATED = "Generated from the schemas";

/** A name that an entry point exports. */
export interface Export {
  /** The symbol of its declaration. */
  readonly symbol: ts.Symbol;
  /** Whether it is a function, a class or a constant, and is not exported as a type only. */
  readonly isValue: boolean;
}

/**
 * Returns the exports by the title of their group, which starts at a `//` comment and ends at an
 * empty line. Each group has its values first and then its types, both in the order of the file.
 * Exports outside any group have the title `""`.
 *
 * If a group exports messages, it starts with them, each followed by its decoders and encoders. All
 * other generated names are in the group {@linkcode GENERATED}.
 */
export function readExportGroups(program: ts.Program, file: string): Map<string, Export[]> {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(file)!;
  const groups = new Map<string, Export[]>();
  const generated: Export[] = [];
  let title = "";
  for (const statement of source.statements.filter(ts.isExportDeclaration)) {
    const before = source.text.slice(statement.pos, statement.getStart(source));
    if (before !== "\n") title = /\n\/\/ (.+)\n$/.exec(before)?.[1] ?? "";
    const { exportClause, moduleSpecifier, isTypeOnly } = statement;
    const names = (exportClause as ts.NamedExports | undefined)?.elements.map((it) => it.name.text);
    const exports = checker.getExportsOfModule(checker.getSymbolAtLocation(moduleSpecifier!)!)
      .filter(({ name }) => names?.includes(name) ?? true)
      .sort((a, b) => names ? names.indexOf(a.name) - names.indexOf(b.name) : 0)
      .map((it) => it.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(it) : it)
      .map((symbol) => ({
        symbol,
        isValue: !!(symbol.flags & ts.SymbolFlags.Value) && !isTypeOnly,
      }));
    let members = exports;
    if (exports.every(isGenerated)) {
      members = title ? [...exports.filter(isMessage), ...exports.filter(isFunction)] : [];
      generated.push(...exports.filter((it) => !members.includes(it)));
    }
    groups.set(title, [...groups.get(title) ?? [], ...members]);
  }
  const rank = (it: Export) => it.isValue || isGenerated(it) ? 0 : 1;
  for (const group of groups.values()) group.sort((a, b) => rank(a) - rank(b));
  return groups.set(GENERATED, generated);
}

function isGenerated({ symbol }: Export): boolean {
  return findFile(symbol).includes("protocol/messages/");
}

/** A message has the name of its file, as `DescribeCluster` in describe-cluster.ts does. */
function isMessage({ symbol }: Export): boolean {
  return basename(findFile(symbol), ".ts").replaceAll("-", "") === symbol.name.toLowerCase();
}

function isFunction({ symbol }: Export): boolean {
  return !!(symbol.flags & ts.SymbolFlags.Function);
}

function findFile({ declarations }: ts.Symbol): string {
  return declarations![0]!.getSourceFile().fileName;
}
