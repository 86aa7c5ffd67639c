// A library is imported on first use, so that the memory of a process includes no other library.
// These files import no built-in module either, because each library pays for those in a cold start.

import type { Client, Target, Usage } from "./client.ts";
import { loadConfluent } from "./confluent.ts";
import { loadKafkaTs } from "./kafka_ts.ts";
import { loadKafkaWire } from "./kafka_wire.ts";
import { loadKafkajs } from "./kafkajs.ts";
import { loadKafkatsClient } from "./kafkats_client.ts";
import { loadPlatformatic } from "./platformatic.ts";

const LOADERS: Record<string, typeof loadClient> = {
  "kafka-wire": loadKafkaWire,
  "@platformatic/kafka": loadPlatformatic,
  "kafkajs": loadKafkajs,
  "kafka-ts": loadKafkaTs,
  "@kafkats/client": loadKafkatsClient,
  "Confluent": loadConfluent,
};

/** Imports the library of `usage`. */
export function loadClient(target: Target, usage: Usage): Promise<Client> {
  return LOADERS[usage.library]!(target, usage);
}
