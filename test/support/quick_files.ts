import { readdirSync } from "node:fs";

/** Returns the paths of the files that `npm test` runs. */
export function listQuickTests(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory()) return entry.name === "node_modules" ? [] : listQuickTests(path);
    return /(?<!\.slow)\.test\.ts$/.test(path) ? [path] : [];
  });
}
