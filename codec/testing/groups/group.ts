// What classic groups and KIP-848 groups have in common.

import { groupBy } from "../../protocol/group_by.ts";

/** Identifies the client that sent a request, and when. A `RequestContext` is one. */
export interface Caller {
  readonly apiVersion: number;
  readonly clientId: string | null;
  readonly clientHost: string;
  readonly nowMs: number;
}

/** Identifies the sender of an OffsetCommit or TxnOffsetCommit request. */
export interface Committer {
  readonly groupId: string;
  readonly memberId: string;
  readonly groupInstanceId: string | null;
  /** The generation ID or member epoch, or -1 if the sender is not a member. */
  readonly generationId: number;
  readonly isTransactional: boolean;
  readonly apiVersion: number;
  /** The partitions to commit. A member may use an older epoch for those it has kept (KIP-1251). */
  readonly partitions?: readonly { readonly topicId: string; readonly partition: number }[];
}

/** The protocol type of groups whose members are consumers, as opposed to Connect workers. */
export const CONSUMER_PROTOCOL_TYPE = "consumer";

/** Kafka's `group.max.size` is unlimited by default, but here every request scans the members. */
export const MAX_GROUP_SIZE = 1000;

/** Returns the client ID and host of a member as the describe APIs report them. */
export function describeClient(caller: Caller): { clientId: string; clientHost: string } {
  return { clientId: caller.clientId ?? "", clientHost: `/${caller.clientHost}` };
}

/** Shortens text that contains a client's strings, so that it fits in a string field. */
export function truncate(text: string): string {
  return text.length > 1000 ? [...text].slice(0, 1000).join("") : text;
}

/** Returns the value with the most votes. The earliest wins a tie. */
export function findMostCommon<T>(votes: readonly T[]): T | undefined {
  return [...groupBy(votes, (vote) => vote)].sort(([, a], [, b]) => b.length - a.length)[0]?.[0];
}
