// librdkafka's names for properties that mean the same as one of Java's. If they were ignored like
// other unknown properties, a default would take their place. Those for security are in security.ts.

import type { Properties } from "./properties.ts";

const ALIASES: { readonly [javaName: string]: string } = {
  "acks": "request.required.acks",
  "bootstrap.servers": "metadata.broker.list",
  "compression.type": "compression.codec",
  "delivery.timeout.ms": "message.timeout.ms",
  "fetch.max.wait.ms": "fetch.wait.max.ms",
  "linger.ms": "queue.buffering.max.ms",
  "max.in.flight.requests.per.connection": "max.in.flight",
  "max.partition.fetch.bytes": "fetch.message.max.bytes",
  "retries": "message.send.max.retries",
};

/** Returns all names of the property that has this name, with Java's first. */
export function listNames(name: string): readonly string[] {
  return Object.entries(ALIASES).find((names) => names.includes(name)) ?? [name];
}

/** Returns `base` with the values of `overrides`, whichever name each has for a property. */
export function overrideProperties(base: Properties, overrides: Properties): Properties {
  const replaced = new Set(Object.keys(overrides).flatMap(listNames));
  const kept = Object.entries(base).filter(([name]) => !replaced.has(name));
  return { ...Object.fromEntries(kept), ...overrides };
}
