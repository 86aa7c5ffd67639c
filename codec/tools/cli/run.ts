import { formatString } from "../../analysis/text/strings.ts";
import { maskAddress } from "../../client/machine/address.ts";
import { Arguments, describeUnknown, HELP_OPTION, usageError } from "./arguments.ts";
import { COMMANDS, TASKS } from "./command_list.ts";
import { Environment } from "./environment.ts";
import { BrokenPipeError, CliError, ExitStatus } from "./errors.ts";
import { formatCommandHelp, formatOverview, VERSION_TEXT } from "./help.ts";
import type { CliIo } from "./io.ts";
import { Output } from "./output.ts";

/**
 * Runs the CLI and returns its exit status. It never rejects: each problem is printed as one line on
 * standard error.
 *
 * @param argv The command-line arguments, without the program name.
 */
export async function run(argv: readonly string[], io: CliIo): Promise<number> {
  const output = new Output(io);
  const environment = new Environment(io);
  try {
    const status = await dispatch(argv, io, output, environment);
    const notes = status === ExitStatus.FAILURE ? environment.describeUse() : [];
    for (const line of notes) output.printError(line);
    return status;
  } catch (error) {
    if (error instanceof BrokenPipeError) return ExitStatus.SUCCESS;
    // The wording needs the client's options, which the commands that read files start without.
    const { lines, status } = error instanceof CliError
      ? { lines: [error.message], status: error.status }
      : (await import("./client/errors.ts")).explainError(error);
    const isOwnUsageError = error instanceof CliError && status === ExitStatus.USAGE;
    const notes = isOwnUsageError ? [] : environment.describeUse();
    for (const line of [...lines, ...notes]) output.printError(line);
    return status;
  }
}

async function dispatch(
  argv: readonly string[],
  io: CliIo,
  output: Output,
  environment: Environment,
): Promise<number> {
  const print = (text: string) => output.print([text]).then(() => ExitStatus.SUCCESS);
  const [name, ...rest] = argv;
  if (name === undefined) throw usageError("Missing command.");
  if (name === "--version") return print(VERSION_TEXT);
  const isHelp = ["--help", "-h", "help"].includes(name);
  const entry = COMMANDS.find((entry) => entry.name === (isHelp ? rest[0] : name));
  if (isHelp) return print(entry ? formatCommandHelp(await entry.load()) : formatOverview(TASKS));
  if (entry === undefined) {
    throw usageError(
      describeUnknown("command", maskAddress(name), COMMANDS.map(({ name }) => name)),
    );
  }

  const command = await entry.load();
  const context = { environment, isOperand: command.isOperand };
  const args = new Arguments(name, [...command.options, HELP_OPTION], rest, context);
  const { files } = args;
  const [operand] = files;
  if (args.has("help")) {
    const operandHelp = files.length === 1 && await command.formatOperandHelp?.(operand!);
    return print(operandHelp || formatCommandHelp(command));
  }
  if (entry.operands === "" && operand !== undefined) {
    throw args.usageError(`Unexpected argument ${formatString(maskAddress(operand))}.`);
  }
  const needsFile = command.readsFiles && !args.accepts("bootstrap-server");
  if (needsFile && operand === undefined) throw args.usageError("Missing input file.");
  if (command.readsFiles && files.indexOf("-") !== files.lastIndexOf("-")) {
    throw args.usageError("Standard input (-) can be used only once.");
  }
  return await command.run(args, io, output);
}
