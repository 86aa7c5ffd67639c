import { type Clock, systemClock } from "../../client/driver/clock.ts";
import {
  anInteger,
  anObject,
  aString,
  required,
  validateOptions,
} from "../../protocol/options/validate.ts";
import type { ClusterState } from "../metadata/cluster_state.ts";
import { FakeBrokerError } from "../fake_broker_error.ts";

/** The options of `FakeCluster.waitForStableGroup()`. */
export interface StableGroupOptions {
  /** The exact number of members to wait for. Default: at least one. */
  readonly members?: number | undefined;
  /** Default 4,000, which expires before the default timeout of Jest and Vitest. */
  readonly timeoutMs?: number | undefined;
  /** The clock for `timeoutMs`, such as a `VirtualClock`. Default: the system clock. */
  readonly clock?: Clock | undefined;
}

const DEFAULT_TIMEOUT_MS = 4000;
const MAX_LISTED = 10;

/**
 * Checks the group after every request. It expires no members, because it lacks the brokers' clock.
 */
export async function waitForStableGroup(
  cluster: ClusterState,
  groupId: string,
  options: StableGroupOptions,
): Promise<void> {
  validateOptions({ groupId }, { groupId: required(aString) });
  validateOptions(options, { members: anInteger(1), timeoutMs: anInteger(0), clock: anObject() });
  const { members, timeoutMs = DEFAULT_TIMEOUT_MS, clock = systemClock } = options;
  const isStable = await new Promise<boolean>((resolve) => {
    let cancelCheck = () => {};
    const cancelTimer = clock.schedule(timeoutMs, () => {
      cancelCheck();
      resolve(false);
    });
    const check = () => {
      const group = cluster.groups.peek(groupId);
      if (group?.isSettled && (members === undefined || members === group.members.length)) {
        cancelTimer();
        resolve(true);
      } else cancelCheck = cluster.changes.once(check);
    };
    check();
  });
  if (isStable) return;
  const goal = members === undefined ? "stable" : `stable with ${members} member(s)`;
  throw new FakeBrokerError(
    `Group "${groupId}" is not ${goal} after ${timeoutMs} ms. ${describeGroup(cluster, groupId)}`,
  );
}

function describeGroup({ groups }: ClusterState, groupId: string): string {
  const list = (names: readonly string[]) => JSON.stringify(names.slice(0, MAX_LISTED));
  const group = groups.peek(groupId);
  if (!group) return `No consumer has joined it. The groups are ${list(groups.groupIds)}.`;
  const clientIds = group.members.map(({ client }) => client.clientId);
  return `It is ${group.state}, with ${clientIds.length} member(s) whose client IDs are ` +
    `${list(clientIds)}. Members notice a rebalance at their next heartbeat, and one that has ` +
    "crashed stays until its session expires. Shorten those settings, or raise `timeoutMs`.";
}
