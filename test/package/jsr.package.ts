import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { OLDEST } from "./project.ts";

// The latest Deno leaves `publish` to a program that it downloads, whose version we cannot pin.
it("The source passes the checks of JSR", async () => {
  const { stderr } = await promisify(execFile)(OLDEST.deno, [
    "publish",
    "--dry-run",
    "--allow-dirty",
  ]);
  expect(stderr).toContain("Dry run complete");
}, 900_000); // It type-checks the library, which takes minutes on a busy host.
