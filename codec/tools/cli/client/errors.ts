// Rewords the library's errors for a shell user, who has flags and properties instead of options.

import { ClientError, type ClientErrorReason } from "../../../client/errors/client_error.ts";
import { CLUSTER_OPTIONS } from "../../../client/cluster/options.ts";
import { CONSUMER_OPTIONS } from "../../../client/consumer/options.ts";
import type { Option } from "../../../client/machine/options.ts";
import { PRODUCER_OPTIONS } from "../../../client/producer/options.ts";
import { ADVICE } from "../../../client/errors/advice.ts";
import { OptionsError } from "../../../protocol/options/options_error.ts";
import { DecodeError, EncodeError } from "../../../protocol/wire/mod.ts";
import { CliError, describeBug, ExitStatus } from "../errors.ts";

/** Replaces the library's advice for a reason, where only a program could follow that. */
const SHELL_ADVICE: typeof ADVICE = {
  REDIRECT_REJECTED: "Check --redirect.",
  DNS_FAILED: "Check the host name, or add a --redirect rule.",
  UNREACHABLE: "Check the address and the network, or add a --redirect rule.",
  REQUEST_TIMEOUT: "Check the broker, or increase --timeout.",
  CALL_TIMEOUT: "Check the broker, or increase --timeout.",
  NODE_GONE: "Check --node.",
  OUTCOME_UNKNOWN: "",
};

const SECURITY_PROTOCOL = "security.protocol in --command-config";
const STOPPED = "The command was stopped before that succeeded.";

/** Phrases that no property of an error identifies. A test checks that the library has each. */
export const PHRASES: { readonly [phrase: string]: string } = {
  "the tls and sasl options": SECURITY_PROTOCOL,
  "the tls option": SECURITY_PROTOCOL,
  "the sasl option": SECURITY_PROTOCOL,
  "call seek()": "use --partition and --offset",
  "Call seek()": "Use --partition and --offset",
  "The client is closed.": STOPPED,
  "The producer is closed.": STOPPED,
  "The consumer is closed.": STOPPED,
  "the application has not requested a record": "standard output has not accepted a record",
  "the application has not finished": "standard output has not accepted",
  ", or pass a token provider or a mechanism of your own to readClientProperties(path, { sasl })":
    "",
  ", or set the partitioner option": "",
  ", or set compressors.zstd": "",
};

/** The flag for each option that has one, and otherwise its Kafka property. */
const OPTION_NAMES = new Map([
  ...Object.entries<Option>({ ...CLUSTER_OPTIONS, ...PRODUCER_OPTIONS, ...CONSUMER_OPTIONS })
    .map(([option, { property }]) => [option, property] as const),
  ["bootstrapServers", "--bootstrap-server"],
  ["bootstrapControllers", "--bootstrap-controller"],
  ["connectTimeoutMs", "--connect-timeout"],
  ["socketConnectionSetupTimeoutMs", "--connect-timeout"],
  ["receiveMaxFrameBytes", "receive.max.frame.bytes in --command-config"],
  ["deliveryTimeoutMs", "--timeout"],
  ["groupId", "--group"],
  ["partitionAssignmentStrategy", "partition.assignment.strategy"],
  ["tls.ca", "ssl.truststore.location"],
  ["tls.cert", "ssl.keystore.certificate.chain"],
  ["tls.key", "ssl.keystore.key"],
  ["tls.passphrase", "ssl.key.password"],
]);

/** A TLS option or a word in camel case, unless it is quoted like the name of a topic. */
const OPTION_NAME = /(?<!")\b(?:tls\.\w+|[a-z]+[A-Z]\w*)\b(?!")/g;

/** Returns the message of an error, with flags and properties in place of option names. */
export function describeError({ message }: Error): string {
  for (const [reason, advice] of Object.entries(SHELL_ADVICE)) {
    message = message.replace(` ${ADVICE[reason as ClientErrorReason]}`, advice && ` ${advice}`);
  }
  for (const [phrase, text] of Object.entries(PHRASES)) message = message.replaceAll(phrase, text);
  if (message.includes(": the partitions are 0 to ")) {
    message += " Use --ignore-partition to choose one by key.";
  }
  return message.replace(OPTION_NAME, (name) => OPTION_NAMES.get(name) ?? name);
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
