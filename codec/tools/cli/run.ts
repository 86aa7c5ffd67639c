import { formatString } from "../../analysis/text/strings.ts";
import { Arguments, describeUnknown, HELP_OPTION, usageError } from "./arguments.ts";
import type { Command } from "./command.ts";
import { callCommand } from "./commands/call.ts";
import { checkCommand } from "./commands/check.ts";
import { consumeCommand } from "./commands/consume.ts";
import { decodeCommand } from "./commands/decode.ts";
import { diagnoseCommand } from "./commands/diagnose.ts";
import { generateCommand } from "./commands/generate.ts";
import { groupsCommand } from "./commands/groups.ts";
import { podsCommand } from "./commands/pods.ts";
import { produceCommand } from "./commands/produce.ts";
import { proxyCommand } from "./commands/proxy.ts";
import { registrationsCommand } from "./commands/registrations.ts";
import { serveCommand } from "./commands/serve.ts";
import { topicsCommand } from "./commands/topics.ts";
import { tunnelCommand } from "./commands/tunnel.ts";
import { versionsCommand } from "./commands/versions.ts";
import { BrokenPipeError, CliError, ExitStatus } from "./errors.ts";
import { formatCommandHelp, formatOverview, VERSION_TEXT } from "./help.ts";
import type { CliIo } from "./io.ts";
import { Output } from "./output.ts";

/** The commands for each task, as `--help` lists them. The most common come first. */
const TASKS: { readonly [task: string]: readonly Command[] } = {
  "Use a cluster": [consumeCommand, produceCommand, topicsCommand, groupsCommand, callCommand],
  "Find a problem": [checkCommand, diagnoseCommand, decodeCommand, proxyCommand],
  "Develop and test": [serveCommand, tunnelCommand, generateCommand],
  "Plan an upgrade or a rollout": [versionsCommand, registrationsCommand, podsCommand],
};

/** All commands. */
export const COMMANDS: readonly Command[] = Object.values(TASKS).flat();

/**
 * Runs the CLI and returns its exit status. It never rejects: each problem is printed as one line on
 * standard error.
 *
 * @param argv The command-line arguments, without the program name.
 */
export async function run(argv: readonly string[], io: CliIo): Promise<number> {
  const output = new Output(io);
  try {
    return await dispatch(argv, io, output);
  } catch (error) {
    if (error instanceof BrokenPipeError) return ExitStatus.SUCCESS;
    // The wording needs the client's options, which the commands that read files start without.
    const { lines, status } = error instanceof CliError
      ? { lines: [error.message], status: error.status }
      : (await import("./client/errors.ts")).explainError(error);
    for (const line of lines) output.printError(line);
    return status;
  }
}

async function dispatch(argv: readonly string[], io: CliIo, output: Output): Promise<number> {
  const print = (text: string) => output.print([text]).then(() => ExitStatus.SUCCESS);
  const [name, ...rest] = argv;
  if (name === undefined) throw usageError("Missing command.");
  if (name === "--version") return print(VERSION_TEXT);
  const isHelp = ["--help", "-h", "help"].includes(name);
  const command = COMMANDS.find((command) => command.name === (isHelp ? rest[0] : name));
  if (isHelp) return print(command ? formatCommandHelp(command) : formatOverview(TASKS));
  if (command === undefined) {
    throw usageError(describeUnknown("command", name, COMMANDS.map(({ name }) => name)));
  }

  const args = new Arguments(name, [...command.options, HELP_OPTION], rest);
  const { files } = args;
  const [operand] = files;
  if (args.has("help")) {
    const operandHelp = files.length === 1 && await command.formatOperandHelp?.(operand!);
    return print(operandHelp || formatCommandHelp(command));
  }
  if (command.operands === "" && operand !== undefined) {
    throw args.usageError(`Unexpected argument ${formatString(operand)}.`);
  }
  if (command.readsFiles && operand === undefined) throw args.usageError("Missing input file.");
  if (command.readsFiles && files.indexOf("-") !== files.lastIndexOf("-")) {
    throw args.usageError("Standard input (-) can be used only once.");
  }
  return await command.run(args, io, output);
}
