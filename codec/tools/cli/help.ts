import { formatTable } from "../../analysis/text/table.ts";
import { HELP_OPTION } from "./arguments.ts";
import type { Command } from "./command.ts";

/** The output of `--version`. A test compares the version with package.json. */
export const VERSION_TEXT = "kafka-wire 0.1.0 (message schemas from Apache Kafka 4.4.0)";

const HELP_WIDTH = 100;

/** Returns the output of `kafka-wire --help`. */
export function formatOverview(commands: readonly Command[]): string {
  const rows = commands.map(({ name, operands, summary }) => [`  ${name} ${operands}`, summary]);
  return `Usage: kafka-wire COMMAND [OPTIONS] [ARGUMENTS]

Decodes Kafka network traffic and log files, and works with running clusters. Only "proxy",
"produce", "consume", "call", "serve" and "tunnel" use the network.

Commands:
${formatTable(rows, "ll").join("\n")}

Use - as FILE to read standard input.
Run "kafka-wire COMMAND --help" for a command's options, or "kafka-wire --version" for the version.

Exit status of the commands that read files:
  0  The input was read, even if some of its traffic could not be decoded.
  1  The input could not be read, or its format is unknown.
  2  The arguments are invalid.
130  Ctrl-C ended the input early.`;
}

/** Returns the output of `kafka-wire COMMAND --help`. */
export function formatCommandHelp({ description, options, epilogue }: Command): string {
  const entries = [...options, HELP_OPTION].map(({ name, value, description }) =>
    [`--${name}${value ? ` ${value}` : ""}`, description] as const
  );
  const sections = [description, `Options:\n${formatDefinitions(entries)}`, epilogue];
  return sections.filter(Boolean).join("\n\n");
}

/** Returns an indented list of terms, each followed by its wrapped description. */
export function formatDefinitions(entries: readonly (readonly [string, string])[]): string {
  const width = Math.max(...entries.map(([term]) => term.length));
  return entries.map(([term, text]) => wrapText(`  ${term.padEnd(width)}  `, text)).join("\n");
}

/** Returns `prefix` followed by `text`. Continuation lines are aligned with the start of `text`. */
export function wrapText(prefix: string, text: string): string {
  const line = new RegExp(`\\S.{0,${HELP_WIDTH - prefix.length - 1}}(?= |$)`, "g");
  return prefix + text.match(line)!.join(`\n${" ".repeat(prefix.length)}`);
}
