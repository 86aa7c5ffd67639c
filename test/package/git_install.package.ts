// Installs from a git URL. npm clones the repository, installs its development dependencies, and
// runs `prepare`. It does not run `prepack`, and succeeds even if the package then has no code.

import { execFile, execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import process from "node:process";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { describe, expect, it } from "vitest";
import { TEMPLATE } from "./pack.ts";
import { Project } from "./project.ts";

const PROGRAM = `
const bytes = kafka.encodeMetadataRequest({ topics: [{ name: "orders" }] }, 12);
console.log(kafka.decodeMetadataRequest(bytes, 12).topics[0].name);
`;

/** Returns a new repository with the files of the checkout, including uncommitted changes. */
function createRepository(): string {
  const folder = mkdtempSync(join(tmpdir(), "repository-"));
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
  return folder;
}

function listFiles(project: string): string[] {
  const folder = join(project, "node_modules/kafka-wire");
  return readdirSync(folder, { recursive: true, encoding: "utf8" }).sort();
}

describe("a project in which npm has installed a git URL", async () => {
  const repository = createRepository();
  const project = new Project();
  project.write("package.json", '{ "private": true, "type": "module" }');
  // The build must not find the checkout's tools, which `npm run` has put on the path.
  const path = process.env["PATH"]!.split(delimiter).filter((it) => !it.includes("node_modules"));
  const url = `git+${pathToFileURL(repository)}`;
  await promisify(execFile)("npm", ["install", "--prefer-offline", "--no-audit", url], {
    cwd: project.folder,
    env: { ...process.env, PATH: path.join(delimiter) },
    timeout: 900_000, // It takes minutes while other suites run, which `project.run` does not allow.
  });
  rmSync(repository, { recursive: true });

  it("has the files of the packed package, and no other package", () => {
    expect(listFiles(project.folder)).toEqual(listFiles(join(tmpdir(), TEMPLATE)));
    const packages = readdirSync(join(project.folder, "node_modules"));
    expect(packages.filter((name) => !name.startsWith("."))).toEqual(["kafka-wire"]);
  });

  it("imports and requires the package", async () => {
    project.write("main.js", `import * as kafka from "kafka-wire";${PROGRAM}`);
    project.write("main.cjs", `const kafka = require("kafka-wire");${PROGRAM}`);
    expect(await project.run("node", "main.js")).toBe("orders\n");
    expect(await project.run("node", "main.cjs")).toBe("orders\n");
  });

  it("runs the CLI", async () => {
    const capture = resolve("codec/tools/cli/example.pcap");
    expect(await project.run("npx", "--offline", "kafka-wire", "decode", capture))
      .toContain("ApiVersions");
  });
});
