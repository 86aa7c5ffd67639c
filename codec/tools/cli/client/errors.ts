// Words the library's errors for a shell user, who has flags and properties instead of options.

import { CLUSTER_OPTIONS } from "../../../client/cluster/options.ts";
import { CONSUMER_OPTIONS } from "../../../client/consumer/options.ts";
import { ADVICE } from "../../../client/errors/advice.ts";
import { ClientError, formatMessage } from "../../../client/errors/client_error.ts";
import type { Option } from "../../../client/machine/options.ts";
import { PRODUCER_OPTIONS } from "../../../client/producer/options.ts";
import { findDenyingRuntime } from "../../../platform/permissions.ts";
import { OptionsError } from "../../../protocol/options/options_error.ts";
import { DecodeError, EncodeError } from "../../../protocol/wire/mod.ts";
import { describeBug, describeMissingPackage, ExitStatus } from "../errors.ts";

/** The library's advice in the terms of a shell. An entry is empty if only a program can follow it. */
const SHELL_ADVICE: Record<typeof ADVICE[keyof typeof ADVICE], string> = {
  [ADVICE.checkRedirector]: "Check --redirect.",
  [ADVICE.checkHost]: "Check the host name, or add a --redirect rule.",
  [ADVICE.checkAddress]: "Check the address and the network, or add a --redirect rule.",
  [ADVICE.checkAdvertised]:
    'If the address is wrong for this network, correct advertised.listeners on the broker, or add --redirect "ADVERTISED_HOST:PORT => REACHABLE_HOST:PORT". Otherwise check that broker and the network.',
  [ADVICE.checkRequestSize]:
    "The broker (socket.request.max.bytes) or a proxy may limit the size of requests. Raise that limit, or send less at a time. For a producer, lower max.request.size.",
  [ADVICE.checkListener]:
    "Check that the port is a Kafka listener that matches security.protocol in --command-config.",
  [ADVICE.checkAuthorities]:
    "The trust store (ssl.truststore.location) needs the root authority of the broker's certificate, and any intermediate authority that the broker does not send. Also check that no certificate has expired.",
  [ADVICE.checkCertificate]: "Check the client's certificate (ssl.keystore.location).",
  [ADVICE.checkRoute]: "Check --node.",
  [ADVICE.checkPartition]: "Use --ignore-partition to choose one by key.",
  [ADVICE.connectTimeout]: "Check the address and the network, or increase --connect-timeout.",
  [ADVICE.setupTimeout]:
    "Check security.protocol in --command-config, or increase --connect-timeout.",
  [ADVICE.requestTimeout]: "Check the broker, or increase --timeout.",
  [ADVICE.callTimeout]: "Check the broker, or increase --timeout.",
  [ADVICE.apiTimeout]: "Check the brokers, or increase --timeout.",
  [ADVICE.deliveryTimeout]: "Check the broker, or increase --timeout.",
  [ADVICE.pollTimeout]:
    "Standard output is blocked. Read it faster, or increase max.poll.interval.ms.",
  [ADVICE.startLoop]: "Increase max.poll.interval.ms.",
  [ADVICE.sessionTimeout]:
    "Set session.timeout.ms between the broker's group.min.session.timeout.ms and group.max.session.timeout.ms.",
  [ADVICE.markIdempotent]: "",
  [ADVICE.requestSize]: "Send less data per request, or increase receive.max.frame.bytes.",
  [ADVICE.frameSize]:
    "If that size is right, increase receive.max.frame.bytes in --command-config.",
  [ADVICE.batchSize]: "Increase fetch.max.bytes.",
  [ADVICE.recordSize]: "Increase max.request.size.",
  [ADVICE.bufferSize]: "Increase buffer.memory.",
  [ADVICE.allowIdempotence]:
    "Check the ACLs of this client's principal, or set enable.idempotence to false.",
  [ADVICE.raiseMessageFormat]:
    "Raise the topic's message.format.version to 0.11.0 or later. A producer can instead set enable.idempotence to false.",
  [ADVICE.changeCompression]: "Choose another compression.type.",
  [ADVICE.skipRecords]: "To skip records, use --partition and --offset.",
  [ADVICE.seek]: "Use --partition and --offset to continue.",
  [ADVICE.seekOrReset]: "Use --partition and --offset to continue, or change auto.offset.reset.",
  [ADVICE.shareAssignor]:
    "All members need a common assignor in partition.assignment.strategy, and the group must not be a share group.",
  [ADVICE.changeInstanceId]: "Another running consumer has the same group.instance.id.",
  [ADVICE.removeInstanceId]: "Remove group.instance.id, or use Kafka 2.3 or later.",
  [ADVICE.useClassicProtocol]:
    "Set group.protocol to classic, or use Kafka 4.0 or later with KIP-848 enabled.",
  [ADVICE.lowerCap]:
    "The broker may not implement that version. Try a lower one with max.api.versions.",
  [ADVICE.raiseCap]: "Raise or remove that cap in max.api.versions.",
};

/** The flag for each option that has one, and otherwise its Kafka property. */
const OPTION_NAMES = new Map([
  ...Object.entries<Option>({ ...CLUSTER_OPTIONS, ...PRODUCER_OPTIONS, ...CONSUMER_OPTIONS })
    .map(([option, { property }]) => [option, property] as const),
  ["bootstrapServers", "--bootstrap-server"],
  ["bootstrapControllers", "--bootstrap-controller"],
  ["groupId", "--group"],
  ["partitionAssignmentStrategy", "partition.assignment.strategy"],
  ["tls.ca", "ssl.truststore.location"],
  ["tls.cert", "ssl.keystore.certificate.chain"],
  ["tls.key", "ssl.keystore.key"],
  ["tls.passphrase", "ssl.key.password"],
]);

/** Returns the message of an error for a shell user. */
export function describeError(error: Error): string {
  if (!(error instanceof ClientError)) return error.message;
  // A command closes its client early only when it is stopped.
  const isStopped = error.reason === "CLOSED" && error.cause === undefined;
  return formatMessage({
    ...error,
    problem: isStopped ? "the command was stopped before that succeeded" : error.problem,
    advice: SHELL_ADVICE[error.advice as keyof typeof SHELL_ADVICE] ?? error.advice,
  });
}

/** Returns the lines to print and the exit status for an error other than a `CliError`. */
export function explainError(error: unknown): { lines: string[]; status: number } {
  if (error instanceof OptionsError) {
    const issues = error.issues.map(({ alternative: _, setting, ...issue }) => (
      { ...issue, setting: OPTION_NAMES.get(setting) ?? setting }
    ));
    return { lines: new OptionsError(issues).message.split("\n"), status: ExitStatus.USAGE };
  }
  if (error instanceof EncodeError) return { lines: [error.message], status: ExitStatus.USAGE };
  const missing = describeMissingPackage(error);
  if (missing) {
    return { lines: [`Cannot run the command: ${missing}.`], status: ExitStatus.FAILURE };
  }
  // The runtime's error for a missing permission names the flag that grants it.
  const { message } = Object(error);
  const isClear = error instanceof DecodeError || findDenyingRuntime(error);
  return { lines: [isClear ? message : describeFailure(error)], status: ExitStatus.FAILURE };
}

/** Returns the line to print for the failure of a client or a forwarded connection. */
export function describeFailure(error: unknown): string {
  return error instanceof ClientError ? describeError(error) : describeBug(error);
}
