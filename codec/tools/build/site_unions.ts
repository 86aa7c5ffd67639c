// Shows the comments of a union's variants in the site's API reference.
//
// TypeDoc reads those comments only if the union is the whole of a type alias. Many of our unions
// are nested, as in `CommonFields & (A | B)`, or are the type of a property.

import { Context, ReflectionKind, type SomeType } from "typedoc";
import ts from "typescript";

/** Copies the comment before each `|` of a type alias or a property to its variant. */
export function describeVariants(root: Context): void {
  const { converter, programs, project } = root;
  const kinds = ReflectionKind.TypeAlias | ReflectionKind.Property;
  for (const reflection of project.getReflectionsByKind(kinds)) {
    const node = root.getSymbolFromReflection(reflection)?.declarations?.[0];
    if (!node || !reflection.isDeclaration()) continue;
    if (!ts.isTypeAliasDeclaration(node) && !ts.isPropertySignature(node)) continue;
    if (!node.type || !/\*\/\s+\|/.test(node.type.getFullText())) continue;

    const context = new Context(converter, programs, project, reflection);
    context.setActiveProgram(programs[0]);
    if (ts.isPropertySignature(node)) {
      // TypeDoc takes a property's type from the compiler, which reorders the variants.
      project.removeTypeReflections(reflection.type);
      reflection.type = converter.convertType(context, node.type);
    }
    copyComments(context, node.type, reflection.type);
  }
}

/** Walks the source of a type and TypeDoc's model of it side by side. */
function copyComments(context: Context, node: ts.TypeNode, type: SomeType | undefined): void {
  if (type?.type !== "union" && type?.type !== "intersection") return;
  if (ts.isParenthesizedTypeNode(node)) return copyComments(context, node.type, type);
  if (!ts.isUnionTypeNode(node) && !ts.isIntersectionTypeNode(node)) return;
  node.types.forEach((part, index) => copyComments(context, part, type.types[index]));
  if (type.type !== "union") return;

  const tokens = node.getChildAt(0).getChildren();
  const summaries = node.types.map((variant) => {
    const bar = tokens[tokens.indexOf(variant) - 1];
    return (bar && context.getNodeComment(bar, false)?.summary) ?? [];
  });
  if (summaries.some((summary) => summary.length > 0)) type.elementSummaries = summaries;
}
