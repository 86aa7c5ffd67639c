// Finds out from the history of a group whether a client still has a partition.

import { groupBy } from "../../protocol/group_by.ts";
import type { GroupSummary } from "../groups/types.ts";
import type { PartitionLog } from "../offsets/types.ts";
import { formatName } from "../text/strings.ts";
import type { Activity, Groups } from "./groups.ts";

/** What the history of a group shows about the members with one client ID. */
export interface Owner {
  readonly lastSeen: number;
  readonly hasLeft: boolean;
  /** The latest request of any member, and the ID of the event that began the latest generation. */
  readonly groupLastSeen: number;
  readonly rebalancedAt: number;
  /** Returns false if the latest generation may have given the partition to another member. */
  hasPartition(log: PartitionLog): boolean;
}

/** Looks up owners, each only once, because a client can have thousands of partitions. */
export class Owners {
  readonly #summaries: Map<string, GroupSummary>;
  readonly #activities: Map<string, Activity[]>;
  readonly #found = new Map<string, Owner>();

  constructor(groups: Groups) {
    this.#summaries = new Map(groups.read().map((group) => [group.groupId, group]));
    this.#activities = groupBy(groups.activities, ({ group }) => group);
  }

  find(group: string, clientId: string): Owner {
    const key = `${formatName(group)} ${clientId}`;
    if (!this.#found.has(key)) this.#found.set(key, this.#create(group, clientId));
    return this.#found.get(key)!;
  }

  #create(group: string, clientId: string): Owner {
    const { generations = [], changes = [] } = this.#summaries.get(group) ?? {};
    const activities = this.#activities.get(formatName(group)) ?? [];
    const findLatest = (all: Activity[]) => all.reduce((time, a) => Math.max(time, a.lastSeen), 0);
    // With KIP-848, a member whose assignment does not change may stay at its old epoch.
    const assignments = [...new Map(
      generations.flatMap(({ members }) => members.filter((member) => member.clientId === clientId))
        .map(({ memberId, assignment }) => [memberId, assignment]),
    ).values()];
    const isUnchanged = generations.length === 0 ||
      generations.length === 1 && assignments.includes(undefined);
    const owned = new Set(
      assignments.flatMap((assignment) => assignment ?? [])
        .flatMap(({ topic, partitions }) => partitions.map((partition) => `${topic} ${partition}`)),
    );
    return {
      lastSeen: findLatest(activities.filter(({ client }) => client === formatName(clientId))),
      hasLeft: changes.some((change) => change.type === "left" && change.clientId === clientId),
      groupLastSeen: findLatest(activities),
      rebalancedAt: generations.at(-1)?.event ?? 0,
      hasPartition: ({ topic, partition }) => isUnchanged || owned.has(`${topic} ${partition}`),
    };
  }
}
