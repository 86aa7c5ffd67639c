// Reads the groups of an entry point's exports, such as "Produce records". They arrange both the list
// of public names and the site's API reference.

import ts from "typescript";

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
 */
export function readExportGroups(program: ts.Program, file: string): Map<string, Export[]> {
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(file)!;
  const groups = new Map<string, Export[]>();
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
    groups.set(title, [...groups.get(title) ?? [], ...exports]);
  }
  for (const group of groups.values()) group.sort((a, b) => Number(b.isValue) - Number(a.isValue));
  return groups;
}

/** Returns whether a symbol is generated from the schema of a message. */
export function isGenerated({ declarations }: ts.Symbol): boolean {
  return declarations![0]!.getSourceFile().fileName.includes("protocol/messages/");
}
