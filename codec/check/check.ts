import { quoteName } from "../analysis/text/strings.ts";
import { resolveClientOptions } from "../client/cluster_client/options.ts";
import { checkBrokers } from "./brokers.ts";
import { checkCoordinator, checkProducerIds } from "./coordinators.ts";
import { checkGroup } from "./groups.ts";
import { CHECK_OPTIONS, type CheckOptions } from "./options.ts";
import { checkProgress } from "./progress.ts";
import { checkQuotas } from "./quotas.ts";
import { Session } from "./session.ts";
import { checkAssignedIds } from "./topic_ids.ts";
import { checkTopics, checkTransactions } from "./topics.ts";
import type { CheckFinding, CheckStep } from "./types.ts";

const SEVERITIES = ["error", "warning", "info"];

/**
 * Follows the path that a client takes, from DNS to the lag of its group, and returns what it has
 * found, with the errors first. A step that cannot be performed is returned as not checked.
 * If that is because a broker or a partition is down, one of the findings is an error.
 *
 * It writes no record and joins no group. Like any consumer, it can cause a new cluster to create
 * `__consumer_offsets`, and with a `transactionalId` also `__transaction_state`.
 *
 * @throws {OptionsError} If an option is unknown or invalid. A problem of the cluster is a finding.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { checkCluster } from "kafka-wire/check";
 * import { FakeCluster, memoryDial } from "kafka-wire/testing";
 *
 * const { brokers, bootstrapServers } = new FakeCluster({ topics: [{ name: "orders" }] });
 * const dialer = memoryDial(brokers);
 * const { findings } = await checkCluster({ dialer, bootstrapServers, topics: ["ordres"] });
 * assert.equal(findings[0]?.title, 'Topic "ordres" does not exist');
 * ```
 *
 * @experimental
 */
export async function checkCluster(
  options: CheckOptions,
): Promise<{ findings: CheckFinding[]; steps: CheckStep[] }> {
  const session = new Session(resolveClientOptions(options, CHECK_OPTIONS));
  try {
    await runSteps(session, options.clientId === null ? "" : options.clientId);
    const failed = session.steps.find(({ reason }) => reason === "failed");
    if (failed && !session.hasError) {
      session.report({
        kind: "incomplete-check",
        severity: "error",
        title: "The check is incomplete, because a request has failed",
        detail: `${failed.title}.`,
        advice: "Run it again. If the request keeps failing, look in the brokers' logs.",
      });
    }
  } finally {
    await session.close();
  }
  const findings = session.steps.flatMap(({ finding }) => finding ?? [])
    .sort((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity));
  return { findings, steps: session.steps };
}

/** @param clientId The client's ID, if it is set. There is no single default to assume. */
async function runSteps(session: Session, clientId: string | undefined): Promise<void> {
  const { groupId, transactionalId, topics } = session.settings;
  const nodes = await checkBrokers(session);
  if (!nodes) {
    return session.skip(
      "Brokers, topics, quotas and groups",
      "failed",
      "no bootstrap server works",
    );
  }

  checkProducerIds(session);
  const findCoordinator = (kind: "group" | "transaction", key?: string) => {
    const subject = `The coordinator of ${kind}s`;
    return session.attempt(subject, () => checkCoordinator(session, kind, key, nodes.length));
  };
  const [hasCoordinator] = await Promise.all([
    findCoordinator("group", groupId),
    transactionalId !== undefined && findCoordinator("transaction", transactionalId),
  ]);
  const group = groupId !== undefined && hasCoordinator
    ? await session.attempt(`Group ${quoteName(groupId)}`, () => checkGroup(session, groupId))
    : undefined;

  const names = [...new Set([...topics, ...group?.topics ?? []])];
  // Without members, assume that the group consumes every named topic. It may be empty because its
  // consumers were denied a topic and left.
  const consumed = groupId === undefined ? [] : group?.isSubscribed ? group.topics : names;
  const partitions =
    await session.attempt("Topics", () => checkTopics(session, names, new Set(consumed), nodes)) ??
      [];
  if (group?.isSubscribed && group.type !== "classic") {
    await session.attempt("The assigned topic IDs", () => checkAssignedIds(session, group));
  }
  const clientIds = [clientId, ...group?.members.map((member) => member.clientId) ?? []];
  await session.attempt("Quotas", () => checkQuotas(session, clientIds));

  const progress = `The progress of group ${quoteName(groupId ?? "")}`;
  const groupTopics = new Set(group?.topics);
  const read = partitions.filter(({ topic }) => groupTopics.has(topic));
  if (names.length === 0) {
    session.skip("Permissions and transactions", "unknown", "no topic was named");
  }
  if (groupId === undefined) session.skip("Members and lag", "unknown", "no group was named");
  else if (!hasCoordinator) session.skip("Members and lag", "failed", "they need the coordinator");
  else if (group && read.length === 0) {
    session.skip(progress, "undecided", "none of its partitions is known");
  }
  await Promise.all([
    session.attempt("Open transactions", () => checkTransactions(session, partitions)),
    read.length > 0 && session.attempt(progress, () => checkProgress(session, groupId!, read)),
  ]);
}
