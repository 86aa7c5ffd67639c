// Arranges the names of each entry point by task, on its page and in the sidebar. TypeDoc would group
// them by kind and sort them by name, which buries the clients among the generated types.

import { Comment, type Context, ReflectionGroup } from "typedoc";
import { isGenerated, readExportGroups } from "./export_groups.ts";

const GENERATED = "Generated messages";

/** Gives each module the groups of its source file, followed by one for the generated messages. */
export function groupExports({ project, programs }: Context): void {
  for (const module of project.children ?? []) {
    const file = project.files.getReflectionPath(module)!;
    const children = new Map(module.children!.map((child) => [child.name, child]));
    const generated = new ReflectionGroup(GENERATED, module);
    const groups: ReflectionGroup[] = [];
    for (const [title, exports] of readExportGroups(programs[0]!, file)) {
      const group = new ReflectionGroup(title, module);
      for (const { symbol } of exports) {
        (isGenerated(symbol) ? generated : group).children.push(children.get(symbol.name)!);
      }
      groups.push(group);
    }
    module.groups = [...groups, generated].filter(({ children }) => children.length > 0);
    // The sidebar lists the names of a module without their groups, unless it has this tag.
    (module.comment ??= new Comment()).modifierTags.add("@showGroups");
  }
}
