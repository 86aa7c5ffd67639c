import { readdirSync } from "node:fs";

/** Returns the paths of the files below a folder. It does not enter `node_modules`, which is huge. */
export function listFiles(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (entry.name === "node_modules") return [];
    const path = `${folder}/${entry.name}`;
    return entry.isDirectory() ? listFiles(path) : [path];
  });
}

/** Returns the paths of the files that `npm test` runs. */
export function listQuickTests(folder: string): string[] {
  return listFiles(folder).filter((path) => /(?<!\.slow)\.test\.ts$/.test(path));
}
