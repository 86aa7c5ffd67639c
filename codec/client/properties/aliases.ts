// librdkafka's names for some of Java's properties. Unknown properties are ignored, so without this
// table, a file written for librdkafka would silently get the defaults. librdkafka's security
// properties are handled in security.ts.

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

/** Returns Java's and librdkafka's names for a property, in that order, given either of them. */
export function listNames(name: string): readonly string[] {
  return Object.entries(ALIASES).find((names) => names.includes(name)) ?? [name];
}

/**
 * Merges `overrides` into `base`. An override also replaces the same property under its other name,
 * so that `linger.ms` replaces `queue.buffering.max.ms`.
 */
export function overrideProperties(base: Properties, overrides: Properties): Properties {
  const replaced = new Set(Object.keys(overrides).flatMap(listNames));
  const kept = Object.entries(base).filter(([name]) => !replaced.has(name));
  return { ...Object.fromEntries(kept), ...overrides };
}
