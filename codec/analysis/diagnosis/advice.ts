// Makes advice fit its reader: settings have the names of the client's library, and commands can be
// pasted into a shell.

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

type Options = Readonly<Record<string, string | number | boolean | undefined>>;

/** Returns a `kafka-wire` command line, unless a name from the capture is not safe to print. */
export function formatCommand(
  name: string,
  options: Options,
  input: readonly string[] = [],
): string | undefined {
  const args = Object.entries(options).flatMap(([option, value = false]) =>
    value === false ? [] : value === true ? `--${option}` : [`--${option}`, `${value}`]
  );
  const quote = (arg: string) =>
    /^[\w./:-]+$/.test(arg) ? arg : `'${arg.replaceAll("'", "'\\''")}'`;
  const line = ["kafka-wire", name, ...args, ...input].map(quote).join(" ");
  return /[\p{C}\p{Zl}\p{Zp}]/u.test(line) ? undefined : line;
}

/** Returns a command that connects to the broker of a connection, as its client did. */
export function formatClientCommand(
  name: string,
  connection: Connection | undefined,
  options?: Options,
  input?: readonly string[],
): string | undefined {
  const { server, mechanism, tls } = connection ?? {};
  return formatCommand(name, {
    "bootstrap-server": server?.endpoint ? server.name : "HOST:PORT",
    "command-config": (mechanism ?? tls) !== undefined && "client.properties",
    ...options,
  }, input);
}

/** Returns a command that prints the records in one event of the capture, or only one of them. */
export function formatRecordsCommand(
  input: readonly string[],
  event: number,
  offset?: number,
): string | undefined {
  const options = { filter: `id==${event}`, offset, details: "all", "show-records": true };
  return formatCommand("decode", options, input);
}
