// Arranges the names of each entry point by task, on its page and in the sidebar. TypeDoc's own
// `@category` would need a tag on every declaration, and cannot keep the order of the entry point.

import { type Context, ReflectionCategory } from "typedoc";
import { readExportGroups } from "./export_groups.ts";

/** Gives each module a category for each group of its source file. */
export function groupExports({ project, programs }: Context): void {
  for (const module of project.children ?? []) {
    const file = project.files.getReflectionPath(module)!;
    const children = new Map(module.children!.map((child) => [child.name, child]));
    module.categories = [...readExportGroups(programs[0]!, file)].map(([title, exports]) => {
      const category = new ReflectionCategory(title);
      category.children = exports.map(({ symbol }) => children.get(symbol.name)!);
      return category;
    });
  }
}
