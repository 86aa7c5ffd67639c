import { type Command, CONNECTION_OPTIONS, inSection } from "../command.ts";

/** `kafka-wire consume` prints the records of topics. */
export const consumeCommand: Command = {
  description: `Usage: kafka-wire consume -b HOST:PORT -t NAME [OPTIONS]

Prints the value of each new record on a line, until it is interrupted. Records of open and aborted
transactions are hidden. On a terminal, control characters are escaped.

With --group, it continues at the group's offsets, and commits a record only after standard output
has accepted it. Without one, it commits nothing. A group.id in a properties file is not enough to
join: name the group with --group, or read without it by adding --command-property group.id=

Examples:
  kafka-wire consume -b b1:9092 -t orders --tail 10
  kafka-wire consume -b b1:9092 -t orders --since 10m --until-end
  kafka-wire consume -b b1:9092 -t orders --group billing --from-beginning
  kafka-wire consume -b b1:9092 -t orders --until-end --ndjson > orders.ndjson`,
  options: [
    {
      name: "topic",
      value: "NAME",
      isRepeatable: true,
      description: "The topic to read.",
    },
    {
      name: "tail",
      value: "N",
      description: "Without a group, print the last N records of each partition and exit.",
    },
    {
      name: "since",
      value: "DURATION",
      description: "Without a group, start this long ago, such as 30s, 10m, 1h30m or 7d.",
    },
    { name: "group", value: "ID", description: "Join this consumer group." },
    {
      name: "from-beginning",
      description: "Start at the oldest record, unless the group has committed an offset.",
    },
    { name: "partition", value: "N", description: "Without a group, read only this partition." },
    { name: "offset", value: "N", description: "With --partition, start at this offset." },
    { name: "max-messages", value: "N", description: "Exit after N records." },
    {
      name: "until-end",
      description:
        "Without a group, print the existing records and exit. By default, it starts at the oldest.",
    },
    { name: "timeout-ms", value: "MS", description: "Exit when no record arrives for this long." },
    {
      name: "key-separator",
      value: "TEXT",
      description: "Print the key and TEXT before each value.",
    },
    {
      name: "ndjson",
      description: 'Print whole records as JSON, which "kafka-wire produce --ndjson" can read.',
    },
    { name: "verbose", description: "List assigned and revoked partitions on standard error." },
    ...CONNECTION_OPTIONS,
    {
      name: "timeout",
      value: "MS",
      description:
        "The time limit for reaching the cluster and the coordinator, and for a commit. " +
        "Default: 30000. With --tail and --until-end, it is also the wait for a leader, which " +
        "defaults to 5000, or more if the cluster is distant.",
    },
    ...inSection("Canary partitions (KIP-1095)", [
      {
        name: "canary-interval",
        value: "N",
        description: "With --group, treat every Nth partition as a canary, and leave " +
          "those to the canary members. It takes effect once every member has it.",
      },
      { name: "canary", description: "With --canary-interval, be a canary member." },
    ]),
  ],
  epilogue: `Exit status:
  0  It reached a limit, received SIGINT or SIGTERM, or the reader closed the pipe.
  1  It could not connect, join its group, read a partition, or make its last commit. With --tail
     and --until-end, also if an open transaction holds records back. The other records are printed.
  2  The arguments are invalid.`,
  run: async (args, io, output) =>
    (await import("../client/run_consume.ts")).runConsume(args, io, output),
};
