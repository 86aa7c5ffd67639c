// Rewords the library's errors for a shell user, who has flags and properties instead of options.

import { ClientError } from "../../../client/client_error.ts";
import { CLUSTER_SETTINGS } from "../../../client/cluster/settings.ts";
import { CONSUMER_SETTINGS } from "../../../client/consumer/options.ts";
import type { Setting } from "../../../client/machine/settings.ts";
import { PRODUCER_SETTINGS } from "../../../client/producer/options.ts";
import { OptionsError } from "../../../protocol/options/options_error.ts";
import { DecodeError, EncodeError } from "../../../protocol/wire/mod.ts";
import { CliError, describeBug, ExitStatus } from "../errors.ts";

const PHRASES: readonly (readonly [RegExp, string])[] = [
  [
    /\bthe (?:tls and sasl options|tls option|sasl option)\b/g,
    "security.protocol in --command-config",
  ],
  [/\btls\.ca\b/g, "ssl.truststore.location"],
  [/\btls\.cert\b/g, "ssl.keystore.certificate.chain"],
  [/\btls\.key\b/g, "ssl.keystore.key"],
  [/\btls\.passphrase\b/g, "ssl.key.password"],
  [/, or (?:pass a token provider |set the partitioner option|set compressors\.).*/g, ""],
  [/\badd a redirect rule\b/g, "add a --redirect rule"],
  [/\bthe redirector option\b/g, "--redirect"],
  [/\bincrease (?:the timeout|requestTimeoutMs)\b/g, "increase --timeout"],
  [/Check the route against client\.view\(\)\./, "Check --node."],
  [/ If it is safe to repeat, pass idempotent.*/, ""],
  [/: the partitions are 0 to \d+\./, "$& Use --ignore-partition to choose one by key."],
  [/\bcall seek\(\)/g, "use --partition and --offset"],
  [/\bCall seek\(\)/g, "Use --partition and --offset"],
  [
    /The (?:producer|consumer|client) is closed\./,
    "The command was stopped before that succeeded.",
  ],
  [/the application has not requested a record/, "standard output has not accepted a record"],
];

/** What to write for an option, if that is not simply its Kafka property. */
const OPTION_NAMES: { readonly [option: string]: string } = {
  bootstrapServers: "--bootstrap-server",
  bootstrapControllers: "--bootstrap-controller",
  connectTimeoutMs: "--connect-timeout",
  socketConnectionSetupTimeoutMs: "--connect-timeout",
  receiveMaxFrameBytes: "receive.max.frame.bytes in --command-config",
  deliveryTimeoutMs: "--timeout",
  groupId: "--group",
  partitionAssignmentStrategy: "partition.assignment.strategy",
};

const SETTINGS: { readonly [option: string]: Setting } = {
  ...CLUSTER_SETTINGS,
  ...PRODUCER_SETTINGS,
  ...CONSUMER_SETTINGS,
};

/** A word in camel case, unless it is quoted like the name of a topic. */
const OPTION_NAME = /(?<!")\b[a-z]+[A-Z]\w*\b(?!")/g;

/** Returns the message of an error, with flags and properties in place of option names. */
export function describeError({ message }: Error): string {
  for (const [pattern, text] of PHRASES) message = message.replace(pattern, text);
  return message.replace(
    OPTION_NAME,
    (name) =>
      Object.hasOwn(SETTINGS, name) && (OPTION_NAMES[name] ?? SETTINGS[name]!.property) || name,
  );
}

/** Throws an error of the library as one that the CLI prints. */
export function rethrowAsCliError(error: unknown): never {
  if (error instanceof EncodeError) throw new CliError(error.message, ExitStatus.USAGE);
  if (error instanceof DecodeError) throw new CliError(error.message);
  if (error instanceof ClientError) throw new CliError(describeError(error));
  if (error instanceof OptionsError) error.message = describeError(error);
  throw error;
}

/** Returns the line to print for a forwarded connection that has failed. */
export function describeFailure(error: unknown): string {
  return error instanceof ClientError ? describeError(error) : describeBug(error);
}
