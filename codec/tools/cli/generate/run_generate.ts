// The implementation of `kafka-wire generate`.

import { closeSync, lstatSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { BANNER, generateCustom } from "../../../../schemas/generate/custom.ts";
import { SchemaError } from "../../../../schemas/generate/errors.ts";
import { escapeControls } from "../../../analysis/text/strings.ts";
import { readSchemas } from "../../schemas.ts";
import type { Arguments } from "../arguments.ts";
import { CliError, ExitStatus } from "../errors.ts";
import { describeFile, readText } from "../files.ts";
import type { CliIo } from "../io.ts";
import type { Output } from "../output.ts";
import { createOutputFile } from "../output_file.ts";

/** Kafka's largest schema has about 15 kB. */
const MAX_SCHEMA_MIB = 1;

/** Runs the command and returns its exit status. */
export async function runGenerate(args: Arguments, io: CliIo, output: Output): Promise<number> {
  const folder = args.get("out");
  if (!folder) throw args.usageError("Missing --out.");
  const inputs = new Map<string, string>();
  for (const name of args.files) {
    inputs.set(describeFile(name), await readText(io, name, MAX_SCHEMA_MIB));
  }

  try {
    const { modules, skipped } = generateCustom(inputs, readSchemas());
    for (const file of skipped) output.printError(`Skipped ${file}: it has no valid versions.`);
    const files = new Map([...modules].map(([name, code]) => [join(folder, name), code]));
    writeFiles(folder, files);
    await output.print([...files.keys()].map(escapeControls));
    return ExitStatus.SUCCESS;
  } catch (error) {
    throw error instanceof SchemaError ? new CliError(error.message) : error;
  }
}

/** Writes the files, unless one of them would replace something that this command did not write. */
function writeFiles(folder: string, files: ReadonlyMap<string, string>): void {
  try {
    for (const path of files.keys()) {
      // A symbolic link is not followed, because it could lead out of the folder.
      const stats = lstatSync(path, { throwIfNoEntry: false });
      if (!stats || stats.isFile() && readFileSync(path, "utf8").startsWith(BANNER)) continue;
      throw new Error(`${path} was not written by this command. Move it, or change --out.`);
    }
    mkdirSync(folder, { recursive: true });
    for (const [path, code] of files) {
      const descriptor = createOutputFile(path);
      writeFileSync(descriptor, code);
      closeSync(descriptor);
    }
  } catch (error) {
    throw new CliError(`Cannot write to ${folder}: ${(error as Error).message}`);
  }
}
