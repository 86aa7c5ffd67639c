// Makes advice fit its reader: settings have the names of the client's library, and commands can be
// pasted into any shell.

import { type ShellArgument, toArgument } from "../../platform/shell.ts";
import type { Connection, Evidence } from "../traffic/evidence.ts";

/** Neutral words for the client settings that Java and librdkafka name alike. */
const COMMON_SETTINGS: Readonly<Record<string, string>> = {
  "auto.offset.reset": "offset reset policy",
  "batch.size": "batch size",
  "connections.max.idle.ms": "idle timeout",
  "delivery.timeout.ms": "delivery timeout",
  "enable.auto.commit": "auto-commit setting",
  "fetch.min.bytes": "minimum fetch size",
  "group.id": "group ID",
  "group.instance.id": "static instance ID",
  "linger.ms": "linger time",
  "max.poll.interval.ms": "maximum poll interval",
  "partition.assignment.strategy": "list of assignors",
  "sasl.mechanism": "SASL mechanism",
  "security.protocol": "security protocol",
  "session.timeout.ms": "session timeout",
  "transaction.timeout.ms": "transaction timeout",
  "transactional.id": "transactional ID",
};

/** Neutral words for the Java settings that librdkafka lacks, or defines differently. */
const JAVA_SETTINGS: Readonly<Record<string, string>> = {
  "fetch.max.wait.ms": "maximum wait of a fetch",
  "max.poll.records": "number of records per poll",
  "metadata.max.age.ms": "metadata refresh interval",
  "request.timeout.ms": "request timeout",
};

/**
 * Replaces Java's setting names with neutral words, unless every client involved uses the names.
 */
export function nameSettings(text: string, { connections }: Evidence): string {
  const libraries = [...connections].map(({ software }) => software?.name ?? "");
  const areAll = (pattern: RegExp) =>
    libraries.length > 0 && libraries.every((l) => pattern.test(l));
  if (areAll(/^apache-kafka-java$/)) return text;
  const words = new Map(Object.entries({
    ...JAVA_SETTINGS,
    ...!areAll(/^(?:apache-kafka-java|librdkafka|confluent-kafka-\w+)$/) && COMMON_SETTINGS,
  }));
  return text.replace(
    /(\b(?:own|same|a|its|\w+'s) )?\b([a-z]+(?:\.[a-z]+)+)/gi,
    (match, determiner = "the ", name) => words.has(name) ? determiner + words.get(name) : match,
  );
}

/** A string is a name, and so has to be safe in a shell. */
type Options = Readonly<Record<string, string | number | boolean | ShellArgument | undefined>>;

/** Returns a `kafka-wire` command line, unless it needs a name that is not safe in a shell. */
function formatCommand(
  name: string,
  options: Options,
  operands: readonly ShellArgument[],
): string | undefined {
  const args = Object.entries(options).flatMap(([option, value = false]) => {
    if (typeof value === "boolean") return value ? `--${option}` : [];
    return [`--${option}`, (typeof value === "object" ? value : toArgument`${value}`).text];
  });
  const words = ["kafka-wire", name, ...args, ...operands.map(({ text }) => text)];
  return words.includes(undefined) ? undefined : words.join(" ");
}

/** Returns a command that connects to the broker of a connection, as its client did. */
export function formatClientCommand(
  name: string,
  connection: Connection | undefined,
  options?: Options,
  operands: readonly ShellArgument[] = [],
): string | undefined {
  const { server, mechanism, tls } = connection ?? {};
  return formatCommand(name, {
    "bootstrap-server": server?.endpoint ? server.name : "HOST:PORT",
    "command-config": (mechanism ?? tls) !== undefined && "client.properties",
    ...options,
  }, operands);
}

/** Returns a command that decodes the capture. `FILE` stands for a path that is not safe. */
export function formatDecodeCommand(
  input: readonly string[],
  options: Options,
): string | undefined {
  const operands = input.map((word) => {
    if (/^--[a-z-]+$/.test(word)) return { text: word };
    // Spaces, commas, equal signs and single backslashes are literal between double quotes.
    const separators = word.match(/[ ,=\\]/g) ?? [];
    const { text = "FILE" } = toArgument(["", ...separators, ""], ...word.split(/[ ,=\\]/));
    return { text };
  });
  return formatCommand("decode", options, operands);
}

/** Returns a command that prints the records in one event of the capture, or only one of them. */
export function formatRecordsCommand(
  input: readonly string[],
  event: number,
  offset?: number,
): string | undefined {
  const filter = toArgument`id==${event}`;
  return formatDecodeCommand(input, { filter, offset, details: "all", "show-records": true });
}
