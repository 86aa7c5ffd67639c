// Runs the README's commands that build the package from a git repository, which takes minutes.
// For a git URL, npm clones the repository, installs its development dependencies, and runs
// `prepare`. It does not run `prepack`, and succeeds even if the package then has no code.

import { execFileSync } from "node:child_process";
import { cpSync, existsSync, readdirSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, describe, expect, it } from "vitest";
import type { Project } from "./project.ts";
import { findCommand, Workspace } from "./workspace.ts";

const PROGRAM = `
const bytes = kafka.encodeMetadataRequest({ topics: [{ name: "orders" }] }, 12);
console.log(kafka.decodeMetadataRequest(bytes, 12).topics[0].name);
`;

/** Makes `folder` a repository with the files of the checkout, including uncommitted changes. */
function createRepository(folder: string): void {
  const files = execFileSync("git", [
    "ls-files",
    "-z",
    "--cached",
    "--others",
    "--exclude-standard",
  ]);
  for (const file of `${files}`.split("\0").filter(existsSync)) cpSync(file, join(folder, file));
  const git = (...args: string[]) => execFileSync("git", args, { cwd: folder, stdio: "pipe" });
  const config = ["user.name=Test", "user.email=test@example.com", "commit.gpgSign=false"];
  git("init");
  git("add", "--all");
  git(...config.flatMap((it) => ["-c", it]), "commit", "--no-verify", "--message", "Copy");
}

function listFiles(project: Project): string[] {
  const folder = join(project.folder, "node_modules/kafka-wire");
  return readdirSync(folder, { recursive: true, encoding: "utf8" }).sort();
}

describe("a project in which npm has installed a git URL", async () => {
  const workspace = new Workspace();
  afterAll(() => rmSync(workspace.folder, { recursive: true }), 300_000);
  createRepository(workspace.clone);
  const project = workspace.createProject();
  // This is the default since npm 12, but Node 26 comes with npm 11.
  project.write(".npmrc", "allow-git=none\n");
  const run = (command: string) => workspace.run(project.folder, command);
  const install = findCommand("npm install --allow-git");
  await run(install.replace("URL", pathToFileURL(workspace.clone).href));

  it("has the files of the tarball from a fresh clone, and no other package", async () => {
    await workspace.run(workspace.clone, findCommand("npm ci && npm pack"));
    const withTarball = workspace.createProject();
    await workspace.run(withTarball.folder, findCommand("npm install ../"));
    expect(listFiles(project)).toEqual(listFiles(withTarball));
    const packages = readdirSync(join(project.folder, "node_modules"));
    expect(packages.filter((name) => !name.startsWith("."))).toEqual(["kafka-wire"]);
  });

  it("imports and requires the package", async () => {
    project.write("main.js", `import * as kafka from "kafka-wire";${PROGRAM}`);
    project.write("main.cjs", `const kafka = require("kafka-wire");${PROGRAM}`);
    expect(await run("node main.js")).toBe("orders\n");
    expect(await run("node main.cjs")).toBe("orders\n");
  });

  it("runs the CLI", async () => {
    const capture = resolve("codec/tools/cli/example.pcap");
    expect(await run(`npx --offline kafka-wire decode "${capture}"`)).toContain("ApiVersions");
  });

  it("gets the same files from npm ci, which needs the flag too", async () => {
    const files = listFiles(project);
    await expect(run("npm ci")).rejects.toThrow("EALLOWGIT");
    await run(`npm ci ${/--allow-git\S+/.exec(install)![0]}`);
    expect(listFiles(project)).toEqual(files);
  });
});
