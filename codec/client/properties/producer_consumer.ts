// Converts the properties of a producer and a consumer. As in Kafka, a client is not affected by the
// properties of another kind of client, so their problems are returned instead of thrown.

import { COMMON_SETTINGS } from "../context/options.ts";
import { CONSUMER_SETTINGS } from "../consumer/options.ts";
import {
  getProperty,
  parseProperties,
  type Properties,
  settingError,
} from "../machine/settings.ts";
import { PRODUCER_SETTINGS } from "../producer/options.ts";
import type { FileNote } from "./file_note.ts";

/** The Java classes of the built-in assignors, by the name that librdkafka has for them too. */
const ASSIGNOR_CLASSES = {
  "range": "org.apache.kafka.clients.consumer.RangeAssignor",
  "roundrobin": "org.apache.kafka.clients.consumer.RoundRobinAssignor",
  "cooperative-sticky": "org.apache.kafka.clients.consumer.CooperativeStickyAssignor",
};

/** The properties that choose a partitioner, with the value that means the built-in one. */
const PARTITIONER_PROPERTIES = {
  "partitioner.class": "org.apache.kafka.clients.producer.internals.DefaultPartitioner",
  "partitioner.ignore.keys": "false",
  "partitioner": "murmur2_random", // librdkafka
};

/** Returns the options that the properties set, and the problems of those that cannot be applied. */
export function parseProducerAndConsumerProperties(
  properties: Properties,
): { readonly options: object; readonly problems: FileNote["problems"] } {
  const options: { [name: string]: unknown } = {};
  const problems: FileNote["problems"][number][] = [];
  const reject = (property: string, message: string, option?: string) => {
    const issue = settingError("UNSUPPORTED", property, message);
    problems.push({ issue, ...(option && { option }) });
  };

  const table = { ...COMMON_SETTINGS, ...PRODUCER_SETTINGS, ...CONSUMER_SETTINGS };
  for (const [option, setting] of Object.entries(table)) {
    const parsed = parseProperties({ [option]: setting }, properties);
    Object.assign(options, parsed.options);
    problems.push(...parsed.issues.map((issue) => ({ option, issue })));
  }

  const assignors = getProperty(properties, "partition.assignment.strategy")?.split(",").map(
    (text) => Object.entries(ASSIGNOR_CLASSES).find((names) => names.includes(text.trim()))?.[0],
  );
  if (assignors?.includes(undefined)) {
    const message = "expected a list of range, roundrobin and cooperative-sticky, or of their " +
      "Java classes";
    reject("partition.assignment.strategy", message, "partitionAssignmentStrategy");
  } else if (assignors) options["partitionAssignmentStrategy"] = assignors;

  for (const [property, builtIn] of Object.entries(PARTITIONER_PROPERTIES)) {
    const text = getProperty(properties, property) || builtIn;
    if (text.toLowerCase() === builtIn.toLowerCase()) continue;
    const message = "only the Java producer's default partitioning is built in, and it would " +
      "choose other partitions. Remove the property, or set the partitioner option";
    reject(property, message, "partitioner");
  }
  if (getProperty(properties, "interceptor.classes")) {
    const message = "Java interceptors cannot run here, and they may change records. Remove the " +
      "property to continue without them";
    reject("interceptor.classes", message);
  }
  return { options, problems };
}
