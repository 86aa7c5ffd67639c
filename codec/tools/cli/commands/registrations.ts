import { formatTimestamp } from "../../../analysis/text/records.ts";
import { escapeControls, formatString } from "../../../analysis/text/strings.ts";
import { formatCount } from "../../../capture/format.ts";
import type { RegisterBrokerRecord } from "../../../protocol/messages/register-broker-record.ts";
import {
  type BrokerHistory,
  replayRegistrations,
} from "../../../protocol/records/broker_history.ts";
import type { Command } from "../command.ts";
import { CliError, ExitStatus } from "../errors.ts";
import { readError } from "../files.ts";
import { Input } from "../input.ts";
import type { CliIo } from "../io.ts";
import { formatJsonLine } from "../json_line.ts";
import { expandLogFiles, groupMetadataLogs, readMetadataLog } from "../log_files.ts";
import type { Output } from "../output.ts";

type Registration = BrokerHistory["registrations"][number];

const MAX_LINE_LENGTH = 120;

/** The names of Kafka's `SecurityProtocol` values, by ID. */
const SECURITY_PROTOCOLS = ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"];

/** The fields of a change record that identify the broker rather than describe a change. */
const IDENTIFYING_FIELDS = ["brokerId", "id", "brokerEpoch", "epoch", "unknownTaggedFields"];

/** The values of `BrokerRegistrationChangeRecord.fenced`. */
const FencingChange = { UNFENCE: -1, FENCE: 1 } as const;

/** `kafka-wire registrations` prints the history of each broker in a KRaft metadata log. */
export const registrationsCommand: Command = {
  description: `Usage: kafka-wire registrations [OPTIONS] LOG...

Shows each broker registration in a KRaft metadata log: its pod, rack, listeners and features, the
records that changed it, and whether the broker is fenced.

LOG is the directory __cluster_metadata-0, or a segment (.log) or snapshot (.checkpoint) from it.
The segments of one directory are replayed as one log, after a snapshot if the first ones have been
deleted. Aborted metadata transactions and an incomplete last batch are ignored.`,
  options: [{ name: "ndjson", description: "Print one JSON object per broker." }],
  readsFiles: true,

  async run(args, io, output) {
    let status: number = ExitStatus.SUCCESS;
    for (const paths of groupMetadataLogs(await expandLogFiles(args.files, io, output, true))) {
      const lines = await formatLog(paths, args.has("ndjson"), io, output).catch((error) => {
        // An unreadable log does not stop the others from being reported.
        if (!(error instanceof CliError)) throw error;
        output.printError(error.message);
        status = error.status;
        return [];
      });
      await output.print(lines);
    }
    return status;
  },
};

async function formatLog(
  paths: readonly string[],
  asJson: boolean,
  io: CliIo,
  output: Output,
): Promise<string[]> {
  const input = await Input.open(paths, io, output);
  const brokers = await input.read((firstFile, isLog) => {
    if (isLog) return replayRegistrations(readMetadataLog(input, paths, firstFile));
    throw readError(input.name, "it is not a metadata log segment or snapshot");
  });
  if (asJson) return brokers.map((broker) => formatJsonLine({ file: paths[0], ...broker }));
  const lines = brokers.flatMap(({ brokerId, registrations, ignored }) => [
    ...registrations.flatMap((registration) => formatRegistration(brokerId, registration)),
    ...ignored.length > 0
      ? ["", `Broker ${brokerId}, inconsistent records that were not applied`]
      : [],
    ...ignored.map((record) => `  ${formatChange(record)}: ${record.problem}`),
  ]);
  return [`${input.name}: ${formatCount(brokers.length, "broker")}`, ...lines.map(escapeControls)];
}

function formatRegistration(brokerId: number, registration: Registration): string[] {
  const { brokerEpoch, registered, record, changes, end, fenced, inControlledShutdown } =
    registration;
  let start = registered ? `at ${formatPosition(registered)}` : "before the start of this log";
  if (registered?.isInSnapshot) start = "before the snapshot";
  const fencing = fenced === null ? "fencing unknown" : fenced ? "fenced" : "not fenced";
  const state = fencing + (inControlledShutdown ? ", in controlled shutdown" : "");
  const ending = end?.by === "UnregisterBrokerRecord"
    ? "unregistered"
    : "replaced by a new registration";
  const details = [
    ...record ? formatRegisterRecord(record) : [],
    ...changes.map(formatChange),
    ...end ? [`${formatPosition(end)}: ${ending}`, `final state: ${state}`] : [`state: ${state}`],
  ];
  const heading = `Broker ${brokerId}, epoch ${brokerEpoch}, registered ${start}`;
  return ["", heading, ...details.map((line) => `  ${line}`)];
}

function formatChange(
  { name, version, data, ...position }: Registration["changes"][number],
): string {
  return `${formatPosition(position)}: ${name} v${version}  ${formatChangedFields(data)}`.trimEnd();
}

function formatRegisterRecord(record: RegisterBrokerRecord): string[] {
  const { pod, rack, incarnationId, endPoints, features, logDirs } = record;
  const listeners = endPoints.map(({ name, host, port, securityProtocol }) =>
    `${name}://${host}:${port} (${SECURITY_PROTOCOLS[securityProtocol] ?? securityProtocol})`
  );
  const featureRanges = features.map(({ name, minSupportedVersion, maxSupportedVersion }) =>
    `${name} ${minSupportedVersion}-${maxSupportedVersion}`
  );
  return [
    `pod=${pod ?? "none"} rack=${rack ?? "none"} incarnationId=${incarnationId}`,
    ...formatValues("listeners", listeners),
    ...formatValues("features", featureRanges),
    ...formatValues("logDirs", logDirs),
  ];
}

/** Returns the values on one line, or one per line if they do not fit. */
function formatValues(label: string, values: readonly string[]): string[] {
  if (values.length === 0) return [];
  const line = `${label}: ${values.join(", ")}`;
  if (`  ${line}`.length <= MAX_LINE_LENGTH) return [line];
  return [`${label}:`, ...values.map((value) => `  ${value}`)];
}

/** Formats the fields of a change record. 0, `null` and empty `logDirs` mean "unchanged". */
function formatChangedFields(record: object): string {
  return Object.entries(record).flatMap(([name, value]) => {
    if (!value || IDENTIFYING_FIELDS.includes(name)) return [];
    if (name === "fenced" && value === FencingChange.UNFENCE) return ["unfenced"];
    if (name === "fenced" && value === FencingChange.FENCE) return ["fenced"];
    if (!Array.isArray(value)) return [`${name}=${value}`];
    if (name === "logDirs" && value.length === 0) return [];
    return [`${name}=[${value.map((element) => formatString(`${element}`)).join(",")}]`];
  }).join(" ");
}

function formatPosition({ offset, time }: { offset: bigint; time: bigint }): string {
  return `offset ${offset} (${formatTimestamp(time)})`;
}
