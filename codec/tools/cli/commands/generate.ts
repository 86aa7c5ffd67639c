import type { Command } from "../command.ts";

/** `kafka-wire generate` writes codecs for an application's own schemas. */
export const generateCommand: Command = {
  description: `Usage: kafka-wire generate FILE... --out DIR

Writes a TypeScript module for each API or other message that the files define or change, and prints
its path. The modules import only kafka-wire/runtime.

FILE is a schema in Kafka's JSON format, or an overlay that adds tagged fields to a message or marks
its secrets. A schema with the name of a built-in message replaces that message.

Nothing is written if a file is invalid. Only files that this command wrote are overwritten.

Example:
  kafka-wire generate schemas/*.json --out src/generated`,
  options: [{ name: "out", value: "DIR", description: "The folder for the modules. Required." }],
  readsFiles: true,
  run: async (args, io, output) =>
    (await import("../generate/run_generate.ts")).runGenerate(args, io, output),
};
