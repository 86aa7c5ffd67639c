// Arranges the members of the types in the site's API reference.

import {
  type DeclarationReflection,
  type ProjectReflection,
  type Reflection,
  ReflectionKind,
  UnknownType,
} from "typedoc";

/**
 * Lists the required members of a type first, then its own, and then the inherited ones, each in the
 * order of the source. A message keeps the order of its fields on the wire. TypeDoc's own
 * `source-order` would sort inherited members by the names of their files.
 */
export function sortMembers(project: ProjectReflection): void {
  const kinds = ReflectionKind.Interface | ReflectionKind.TypeAlias | ReflectionKind.TypeLiteral;
  for (const type of project.getReflectionsByKind(kinds) as DeclarationReflection[]) {
    if (!type.children) continue;
    // IDs follow the order of the compiler, which lists the members of the nearest base type first.
    const files = type.children.toSorted((a, b) => a.id - b.id).map((it) => locate(it).file);
    const rank = (member: Reflection) => {
      const { file, position } = locate(member);
      const isField = file.startsWith("codec/protocol/messages/");
      const { isOptional, isInherited } = member.flags;
      return [Number(isOptional && !isField), Number(isInherited), files.indexOf(file), position];
    };
    const compare = (a: Reflection, b: Reflection) => {
      const other = rank(b);
      return rank(a).map((value, index) => value - other[index]!).find(Boolean) ?? a.id - b.id;
    };
    type.children.sort(compare);
    type.childrenIncludingDocuments?.sort(compare);
    for (const group of type.groups ?? []) group.children.sort(compare);
  }
}

/** Shortens the type of `maxApiVersions`, which TypeDoc would expand to a line for each API. */
export function shortenMaxApiVersions(project: ProjectReflection): void {
  const properties = project.getReflectionsByKind(ReflectionKind.Property);
  for (const property of properties as DeclarationReflection[]) {
    if (property.name !== "maxApiVersions") continue;
    project.removeTypeReflections(property.type);
    property.type = new UnknownType("{ [Api in keyof typeof ApiKey]?: number | undefined }");
  }
}

function locate(reflection: Reflection): { file: string; position: number } {
  const symbol = reflection.project.getSymbolIdFromReflection(reflection);
  return { file: symbol?.packagePath ?? "", position: symbol?.pos ?? 0 };
}
