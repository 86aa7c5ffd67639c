// Runs a canary reassignment plan (KIP-1095) through Kafka's reassignment tool. Kafka 4.4 has no
// pods, so the test assigns them to the brokers itself.

import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { connectBroker } from "../../mod.ts";
import { Metadata } from "../../codec/protocol/messages/metadata.ts";
import {
  auditPlacement,
  canaryRules,
  clusterFromMetadata,
  planReassignment,
  type PodCluster,
} from "../../codec/proposals/pods/mod.ts";
import type { Reassignment } from "../../codec/proposals/pods/reassignment.ts";
import { Cluster } from "./broker.ts";
import { eventually } from "./eventually.ts";

const cluster = await Cluster.start();
const bootstrap = ["--bootstrap-server", `127.0.0.1:${cluster.ports[0]}`];
const PODS: Readonly<Record<number, string>> = { 1: "canary-broker", 2: "main", 3: "main" };
const rules = canaryRules({ interval: 4 });
const MISPLACEMENT_CODES = ["LEAK", "SPILL", "LEADER_OUTSIDE"];

/** Fetches the cluster's metadata and adds the pods. */
async function fetchPlacement(): Promise<PodCluster> {
  const client = await connectBroker({ host: "127.0.0.1", port: cluster.ports[0]! });
  const { brokers, topics } = clusterFromMetadata(await client.call(Metadata, { topics: null }));
  await client.close();
  const userTopics = topics.filter(({ name }) => !name.startsWith("__"));
  userTopics.sort((a, b) => a.name < b.name ? -1 : 1);
  return {
    brokers: brokers.map((broker) => ({ ...broker, pod: PODS[broker.id]! })),
    topics: userTopics,
  };
}

/** Waits until exactly these partitions are misplaced, and returns the cluster's placement. */
function waitForMisplaced(expected: readonly string[]): Promise<PodCluster> {
  return eventually(async () => {
    const cluster = await fetchPlacement();
    expect(findMisplaced(cluster)).toEqual(expected);
    return cluster;
  });
}

function findMisplaced(cluster: PodCluster): string[] {
  const { findings } = auditPlacement({ ...cluster, rules });
  return findings.filter(({ code }) => MISPLACEMENT_CODES.includes(code))
    .map(({ code, topic, partition }) => `${code} ${topic}-${partition}`);
}

async function reassign(reassignment: Reassignment): Promise<void> {
  const file = join(cluster.directory, "reassignment.json");
  await writeFile(file, JSON.stringify(reassignment));
  const args = [...bootstrap, "--reassignment-json-file", file];
  await cluster.tool("reassign-partitions", ...args, "--execute");
  for (;;) {
    const text = await cluster.tool("reassign-partitions", ...args, "--verify");
    if (!text.includes("in progress")) return expect(text).toContain("is completed");
  }
}

describe("planReassignment", () => {
  it("returns a plan and a rollback that kafka-reassign-partitions can execute", async () => {
    const create = [...bootstrap, "--create", "--replica-assignment"];
    // Partitions 3 and 7 are canaries.
    await cluster.tool("topics", ...create, "1,2,3,2,1,2,3,1", "--topic", "single");
    await cluster.tool("topics", ...create, "1:2,2:3,3:1", "--topic", "double"); // Has no canary partition.
    const before = await waitForMisplaced([
      "SPILL double-0",
      "SPILL double-2",
      "SPILL single-0",
      "LEAK single-3",
      "SPILL single-4",
    ]);
    const { reassignment, rollback, moves, impossible } = planReassignment({ ...before, rules });
    expect([moves.length, impossible]).toEqual([5, []]);
    await reassign(reassignment);
    const after = await waitForMisplaced([]);
    const getReplicaCounts = ({ topics }: PodCluster) =>
      topics.flatMap(({ partitions }) => partitions.map(({ replicas }) => replicas.length)).sort();
    expect(getReplicaCounts(after)).toEqual(getReplicaCounts(before));
    await reassign(rollback);
    await waitForMisplaced(findMisplaced(before));
  });
});

it("the test cluster shuts down and its directory is removed", async () => {
  await cluster.stop();
  expect(existsSync(cluster.directory)).toBe(false);
});
