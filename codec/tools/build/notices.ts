import { readdirSync, readFileSync } from "node:fs";

/** Returns the licence notices of the third-party packages that these files belong to. */
export function readNotices(files: readonly string[]): string[] {
  const folders = files.flatMap((file) =>
    /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file.replaceAll("\\", "/")) ?? []
  );
  return [...new Set(folders)].map((folder) => {
    const { name, version } = JSON.parse(readFileSync(`${folder}/package.json`, "utf8"));
    const file = readdirSync(folder).find((file) => /^licen[cs]e/i.test(file));
    if (file === undefined) throw new Error(`Cannot bundle ${name}: it has no licence file.`);
    return `${name} ${version}\n\n${readFileSync(`${folder}/${file}`, "utf8").trim()}`;
  });
}
