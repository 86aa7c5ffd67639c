// Imports each library in a new process.

import { writeFileSync } from "node:fs";
import { createSampler, timeCommand } from "./command.ts";
import {
  alternate,
  compare,
  isSelected,
  PEERS,
  type Row,
  type Section,
  type Settings,
  summarize,
} from "./measure.ts";
import { APPLICATION } from "./suite.ts";

const OWN = "kafka-wire";
const NAME = "import the client";

/** A function that each library must export. */
const EXPORTS = {
  [OWN]: "connectCluster",
  "@platformatic/kafka": "Producer",
  "kafkajs": "Kafka",
  "kafka-ts": "createKafkaClient",
};

const section: Section = {
  title: "Startup",
  description:
    `CPU time of a process that imports \`${OWN}\` or a peer's entry point, net of an empty
    process. The peers load their producers, consumers and messages here. With kafka-wire, an
    application also imports the messages that it sends.`,
};

export async function* measureImports(settings: Settings): AsyncGenerator<Row> {
  if (!isSelected(settings, section, NAME)) return;
  writeFileSync(`${APPLICATION}/empty.js`, "");
  for (const { name: runtime, command } of settings.runtimes) {
    const samplers = new Map();
    for (const [library, name] of Object.entries(EXPORTS)) {
      const file = `import_${name}.js`;
      const source = `import { ${name} } from "${library}";
        if (typeof ${name} !== "function") throw new Error("${name} is not a function");`;
      writeFileSync(`${APPLICATION}/${file}`, source);
      await timeCommand([...command, file]); // Verifies the import and fills the caches.
      samplers.set(library, createSampler([...command, file], [...command, "empty.js"]));
    }
    const samples = await alternate(settings.isQuick ? 1 : 5, samplers);
    const own = samples.get(OWN)!;
    const peers = Object.fromEntries(PEERS.map((peer) => [peer, compare(samples.get(peer)!, own)]));
    yield { section, name: NAME, runtime, own: summarize(own), peers };
  }
}
