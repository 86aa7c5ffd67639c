import type { MessageVersion } from "../../support/plan.ts";

const CORE_MESSAGES =
  /^(BrokerRegistration|Metadata|DescribeCluster|DescribeConfigs|ApiVersions)Re|^RegisterBrokerRecord|Header v/;

/** Returns whether this is a header, ApiVersions, or a message that `kafka-wire` itself exports. */
export function isCoreMessage({ name }: MessageVersion): boolean {
  return CORE_MESSAGES.test(name);
}

/** Returns every `n`th element, starting with the first. */
export function everyNth<T>(list: readonly T[], n: number): T[] {
  return list.filter((_, i) => i % n === 0);
}

/** Splits a list into `n` parts of about the same length. */
export function split<T>(list: readonly T[], n: number): T[][] {
  const size = Math.ceil(list.length / n);
  return Array.from({ length: n }, (_, i) => list.slice(i * size, (i + 1) * size));
}

/** Formats a list of message versions as "first to last", for use in a test name. */
export function formatRange(versions: readonly MessageVersion[]): string {
  return `${versions[0]!.name} to ${versions.at(-1)!.name}`;
}
