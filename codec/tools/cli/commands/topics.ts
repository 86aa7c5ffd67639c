import { type Command, QUERY_OPTIONS } from "../command.ts";

/** `kafka-wire topics` lists the topics of a cluster, or the partitions of one. */
export const topicsCommand: Command = {
  description: `Usage: kafka-wire topics -b HOST:PORT [OPTIONS] [NAME]

Lists the topics that you may see, without Kafka's internal ones. With NAME, it shows the leader,
the replicas and the start and end offsets of each partition. It creates and changes nothing.`,
  options: [
    { name: "topic", value: "NAME", description: "The same as NAME." },
    ...QUERY_OPTIONS,
  ],
  run: async (args, io, output) =>
    (await import("../client/run_admin.ts")).runQuery("topic", args, io, output),
};
