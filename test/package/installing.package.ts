// Installs from a clone, on Deno as the README says, in projects that have a config of their own.

import { cpSync, mkdtempSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { BUN, OLDEST, Project } from "./project.ts";

const [, instructions] = readFileSync("README.md", "utf8").split("\n## Install\n");
const LINK_CONFIG = JSON.parse(/```json\n(.*?)```/s.exec(instructions!)![1]!);

/** Deno applies a project's options to the sources of a linked package too. */
const OWN_CONFIG = {
  imports: { "@/": "./" },
  compilerOptions: {
    lib: ["dom", "deno.ns"],
    exactOptionalPropertyTypes: true,
    noImplicitReturns: true,
    noPropertyAccessFromIndexSignature: true,
    noUncheckedIndexedAccess: true,
    noUnusedLocals: true,
    noUnusedParameters: true,
  },
};

/** Returns a project next to a clone that has no `node_modules`. Its `main.ts` needs its import map. */
function createProject({ isBuilt }: { isBuilt: boolean }): Project {
  const parent = mkdtempSync(join(tmpdir(), "folder-"));
  const paths = ["deno.json", "package.json", "tsconfig.json", "mod.ts", "codec", "test/support"];
  for (const path of isBuilt ? [...paths, "dist"] : paths) {
    cpSync(path, join(parent, "kafka-wire", path), { recursive: true });
  }
  const project = new Project(parent);
  cpSync("test/package/application/typed.ts", join(project.folder, "typed.ts"));
  project.write("main.ts", 'import "@/typed.ts";');
  return project;
}

function checkAndRun(project: Project, deno: string, config: object): Promise<string> {
  project.write("deno.json", JSON.stringify(config));
  return project.run(deno, "run", "--quiet", "--check", "--allow-net", "main.ts");
}

describe("a Deno project with a link to an unbuilt clone", () => {
  const imports = { ...OWN_CONFIG.imports, ...LINK_CONFIG.imports };

  it("type-checks with its own strict options, and runs", async () => {
    const config = { ...OWN_CONFIG, ...LINK_CONFIG, imports };
    expect(await checkAndRun(createProject({ isBuilt: false }), "deno", config)).toBe("done\n");
  });

  it("type-checks and runs on Deno 2.8, with nodeModulesDir", async () => {
    const project = createProject({ isBuilt: false });
    const config = { ...LINK_CONFIG, imports, nodeModulesDir: "auto" };
    expect(await checkAndRun(project, OLDEST.denoWithTls, config)).toBe("done\n");
  });

  // Deno also installs the `imports` of a linked package. So ours maps "vitest" under `scopes`.
  it("can still run deno install", async () => {
    const project = createProject({ isBuilt: false });
    project.write("deno.json", JSON.stringify({ ...LINK_CONFIG, imports }));
    expect(await project.run("deno", "install", "--quiet")).toBe("");
  });

  it("runs the clone's CLI", async () => {
    const project = createProject({ isBuilt: false });
    project.write("deno.json", JSON.stringify({ ...OWN_CONFIG, ...LINK_CONFIG, imports }));
    const cli = "../kafka-wire/codec/tools/cli";
    expect(
      await project.run("deno", "run", "-A", `${cli}/main.ts`, "decode", `${cli}/example.pcap`),
    )
      .toContain("ApiVersions");
  });
});

describe("a project in which npm has installed a built clone", async () => {
  const project = createProject({ isBuilt: true });
  project.write("package.json", '{ "private": true, "type": "module" }');
  // npm 10 builds a linked folder again despite --ignore-scripts, and this clone has no tools.
  await project.run("npm", "pkg", "delete", "scripts.prepare", "--prefix", "../kafka-wire");
  await project.run("npm", "install", "../kafka-wire", "--ignore-scripts", "--no-audit");

  it("type-checks and runs on Deno", async () => {
    expect(await checkAndRun(project, "deno", OWN_CONFIG)).toBe("done\n");
  });

  it("compiles with its tsconfig.json, and runs on Node and Bun", async () => {
    const compilerOptions = { strict: true, module: "nodenext", outDir: "out" };
    project.write("tsconfig.json", JSON.stringify({ compilerOptions, files: ["typed.ts"] }));
    await project.run(resolve("node_modules/.bin/tsc"));
    expect(await project.run("node", "out/typed.js")).toBe("done\n");
    expect(await project.run(BUN, "typed.ts")).toBe("done\n");
  });

  it("runs the CLI", async () => {
    const capture = "../kafka-wire/codec/tools/cli/example.pcap";
    expect(await project.run("npx", "--offline", "kafka-wire", "decode", capture)).toContain(
      "ApiVersions",
    );
  });
});
