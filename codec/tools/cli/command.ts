import { formatString } from "../../analysis/text/strings.ts";
import { reformatIPv6 } from "../../capture/format.ts";
import { splitHostPort } from "../../client/redirect/host.ts";
import { anAdvertisedHost } from "../../protocol/options/validate.ts";
import type { Arguments, Option } from "./arguments.ts";
import { CONFIG_VARIABLE, SERVERS_VARIABLE } from "./environment.ts";
import type { CliIo } from "./io.ts";
import type { Output } from "./output.ts";

/** A subcommand in the list of commands. */
export interface CommandEntry {
  readonly name: string;
  /** The positional arguments, as the list of commands shows them. Empty if it accepts none. */
  readonly operands: string;
  /** One line for the list of commands. */
  readonly summary: string;
  load(): Promise<Command>;
}

/** A subcommand of the CLI, with its help text. */
export interface Command {
  /** The usage, what the command does, and examples. The help starts with this. */
  readonly description: string;
  /** The help text that follows the lists of options. */
  readonly epilogue?: string;
  readonly options: readonly Option[];
  /**
   * Whether the operands are input files. One is required, unless the command can read a cluster
   * instead. Other commands validate their operands themselves.
   */
  readonly readsFiles?: boolean;
  /** Returns whether an argument is an operand, even if it starts with a dash. */
  readonly isOperand?: (text: string) => boolean;
  /** Returns the output of `kafka-wire COMMAND OPERAND --help`, if the operand has its own help. */
  formatOperandHelp?(operand: string): Promise<string>;
  /**
   * Runs the command and returns its exit status. One that needs the client, a server or the schemas
   * imports its code here, so that its help and its usage errors do not wait for that.
   */
  run(args: Arguments, io: CliIo, output: Output): Promise<number>;
}

/** Returns options that the help lists under their own heading. */
export function inSection(section: string, options: readonly Option[]): Option[] {
  return options.map((option) => ({ ...option, section }));
}

const CONFIG_DESCRIPTION = "Read TLS, SASL and other settings from a Kafka client.properties file.";

/** The options of the commands that connect to a cluster. */
export const CONNECTION_OPTIONS: readonly Option[] = inSection("Connection options", [
  {
    name: "bootstrap-server",
    value: "HOST:PORT",
    description: "The brokers to contact first, separated by commas. The port defaults to 9092. " +
      `Default: $${SERVERS_VARIABLE}.`,
  },
  {
    name: "command-config",
    value: "FILE",
    description: `${CONFIG_DESCRIPTION} Default: $${CONFIG_VARIABLE}, which is refused if ` +
      "its file is for other brokers.",
  },
  {
    name: "command-property",
    value: "NAME=VALUE",
    isRepeatable: true,
    description: "Set a Kafka property, overriding that file.",
  },
  {
    name: "redirect",
    value: "RULE",
    isRepeatable: true,
    description: 'Connect elsewhere than to an advertised address, as in "kafka:9092 => ' +
      'localhost:19092".',
  },
  {
    name: "connect-timeout",
    value: "MS",
    description: "The time limit for opening a TCP connection. Default: 5000.",
  },
]);

/** The connection options of the commands that forward the requests of other clients. */
export const LINK_CONNECTION_OPTIONS: readonly Option[] = CONNECTION_OPTIONS.map((option) =>
  option.name === "command-config"
    ? { ...option, description: `${CONFIG_DESCRIPTION} This command ignores $${CONFIG_VARIABLE}.` }
    : option
);

/** The options of the commands that read from a cluster. `queryCluster` applies them. */
export const READER_OPTIONS: readonly Option[] = inSection("Connection options", [
  ...CONNECTION_OPTIONS,
  {
    name: "timeout",
    value: "MS",
    description:
      "How long to wait for a broker. Default: 30000 for the first connection, and then 5000, or more if the cluster is distant.",
  },
]);

/** The options of the commands that print a table about a cluster. */
export const QUERY_OPTIONS: readonly Option[] = [
  { name: "json", description: "Print JSON instead of a table." },
  ...READER_OPTIONS,
];

/** The help text on the exit statuses of the commands that print a table about a cluster. */
export const QUERY_STATUSES = `Exit status:
  0  The result is complete.
  1  It failed, or the result is partial because a broker or a partition is unavailable. A table
     then has "?" for what is unknown, and --json prints {"errors": [...], "partial": RESULT}.
  2  The arguments are invalid.`;

/** The options that help the decoder find out which side of a connection is the broker. */
export const BROKER_HINT_OPTIONS: readonly Option[] = [
  {
    name: "port",
    value: "N",
    isRepeatable: true,
    description: "Assume that brokers listen on this port. By default, Kafka traffic is detected " +
      "by its content.",
  },
  {
    name: "server",
    value: "ADDRESS",
    isRepeatable: true,
    description: "Assume that this IP address, with or without a port, is a broker.",
  },
];

/** Returns the capture options for {@linkcode BROKER_HINT_OPTIONS}. */
export function parseBrokerHints(args: Arguments): { ports: number[]; servers: string[] } {
  // The decoder compares addresses as text, with brackets only around IPv6 with a port.
  const servers = args.getAll("server").map((text) => {
    if (/^\d{1,3}(?:\.\d{1,3}){3}(?::\d{1,5})?$/.test(text)) return text;
    const [, host = text, port] = /^\[([^\]]*)\](:\d{1,5})?$/.exec(text) ?? [];
    const address = reformatIPv6(host);
    if (!address) throw args.invalidValue("server", text, "an IP address with an optional port");
    return port === undefined ? address : `[${address}]${port}`;
  });
  return { ports: args.getIntegers("port", 1, 65_535), servers };
}

/** The option of the commands that print times. */
export const TIME_OPTION: Option = {
  name: "time",
  value: "FORMAT",
  description: "How to print times: relative (the default) for seconds into the capture, or " +
    "utc or local for the date and time.",
};

/** Returns the value of {@linkcode TIME_OPTION}. */
export function parseTimeFormat(args: Arguments): "relative" | "utc" | "local" {
  const time = args.get("time") ?? "relative";
  if (time === "relative" || time === "utc" || time === "local") return time;
  throw args.invalidValue("time", time, "relative, utc or local");
}

/** The options that select which events are printed, and how. */
export const EVENT_OPTIONS: readonly Option[] = [
  {
    name: "filter",
    value: "EXPR",
    description: 'Include only the events that match the expression. See Filters in "kafka-wire ' +
      'decode --help".',
  },
  {
    name: "details",
    value: "LEVEL",
    description: "What to print below each line: none, errors (the default), or all to add " +
      "message fields and records.",
  },
  TIME_OPTION,
  {
    name: "show-records",
    description: "Do not mask the record keys, values and headers that --details all prints. " +
      "Credentials stay masked.",
  },
  {
    name: "no-redact",
    description: "Mask nothing as «n bytes», not even passwords and tokens. --details all prints " +
      "the start of each.",
  },
];

/** Returns the value of `--details`. */
export function parseDetails(args: Arguments): "none" | "errors" | "all" {
  const details = args.get("details") ?? "errors";
  if (details === "none" || details === "errors" || details === "all") return details;
  throw args.invalidValue("details", details, "none, errors or all");
}

/** The options of the commands that can print their own traffic. `TrafficLog` applies them. */
export const LOG_OPTIONS: readonly Option[] = [
  { name: "log", description: 'Print each request and response as "kafka-wire decode" does.' },
  ...EVENT_OPTIONS,
];

/** The options of the commands that Kafka clients connect to. */
export const HOST_OPTIONS: readonly Option[] = [
  { name: "host", value: "ADDRESS", description: "The address to listen on. Default: 127.0.0.1." },
  {
    name: "advertised-host",
    value: "HOST",
    description: "The host that responses report to clients. Default: the value of --host.",
  },
];

/** Returns the values of {@linkcode HOST_OPTIONS}. */
export function parseHosts(args: Arguments): { host: string; advertisedHost: string } {
  const host = args.get("host") ?? "127.0.0.1";
  const advertisedHost = args.get("advertised-host") ?? host;
  if (["", "0.0.0.0", "::"].includes(advertisedHost)) {
    throw args.usageError(
      `Clients cannot connect to ${formatString(advertisedHost)}. Set --advertised-host to a ` +
        "name or address of this machine.",
    );
  }
  if (splitHostPort(host)[1] !== undefined) {
    throw args.invalidValue("host", host, "a host without a port (set the port with --port)");
  }
  if (!anAdvertisedHost.test(advertisedHost)) {
    throw args.invalidValue("advertised-host", advertisedHost, anAdvertisedHost.expected);
  }
  return { host, advertisedHost };
}

/** Returns whether only this machine can reach a server on this host. */
export function isLoopback(host: string): boolean {
  return /^(?:127\.[\d.]+|::1|localhost)$/.test(host);
}
