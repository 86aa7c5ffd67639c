import { expect } from "vitest";
import { checkCluster, type CheckOptions } from "kafka-wire/check";
import type { Deployment } from "../support/kit.ts";
import { Network } from "../support/network.ts";

/** The requests that change nothing. */
const READS =
  /^(ApiVersions|Sasl.*|Metadata|FindCoordinator|(ConsumerGroup|ShareGroup)?Describe.*|List.*|OffsetFetch)$/;

/**
 * Runs a check in virtual time. It also asserts that the check only reads, ends in time unless it
 * says that it waits, has an error if it is incomplete, and leaves nothing open. `text` has a line
 * for each step, with the severity and all texts of a finding.
 */
export async function check(
  site: Deployment,
  options: Partial<CheckOptions> = {},
  prepare: (network: Network) => void = () => {},
) {
  const { brokers, bootstrapServers } = site.cluster;
  const network = new Network(brokers, { latencyMs: 1, clock: site.clock });
  prepare(network);
  const common = { bootstrapServers, dialer: network.dialer, clock: network.clientClock, seed: 1 };
  const waits: string[] = [];
  const checking = checkCluster({ ...common, onWait: (it) => waits.push(it), ...options });
  const elapsedMs = await site.measure(checking);
  const { findings, steps } = await checking;
  expect(elapsedMs).toBeLessThan((options.timeoutMs ?? (waits[0] ? 150_000 : 15_000)) + 500);
  const reasons = steps.flatMap(({ reason }) => reason ?? []);
  if (reasons.includes("failed")) expect(findings[0]?.severity).toBe("error");
  await site.sleep(10);
  expect(network.listOpenSockets().length).toBe(0);
  const apis = network.sockets.flatMap(({ requests }) => requests.map(({ apiName }) => apiName));
  expect(apis.filter((name) => !READS.test(name))).toEqual([]);
  const text = steps.map(({ result, title, finding }) =>
    finding
      ? `${finding.severity} ${title} | ${finding.detail} | ${finding.advice}`
      : `${result} ${title}`
  ).join("\n");
  const kinds = findings.map(({ severity, kind }) => `${severity} ${kind}`);
  return { findings, kinds, text, elapsedMs, steps, reasons, waits };
}

/** Appends a record to a partition of `orders` at this interval. */
export async function produce(
  site: Deployment,
  intervalMs: number,
  { partition = 0, durationMs = 30_000 } = {},
): Promise<void> {
  for (let i = 0; i < durationMs / intervalMs; i++) {
    site.append(1, partition);
    await site.sleep(intervalMs);
  }
}
