import type { CaptureTime } from "../../capture/packet.ts";

/**
 * The history of one group, as far as the captured traffic shows it.
 *
 * @experimental
 */
export interface GroupSummary {
  /** The group ID. */
  readonly groupId: string;
  /** The group protocol: `classic`, `consumer` (KIP-848), `share` (KIP-932) or `streams` (KIP-1071). */
  readonly type: "classic" | "consumer" | "share" | "streams";
  /** The generations, in the order in which they appeared. The latest 1,000 are kept. */
  readonly generations: readonly {
    /** The generation ID or member epoch. */
    readonly generation: number;
    /** The `id` of the first event that shows the generation. */
    readonly event: number;
    /** The time of that event. */
    readonly time?: CaptureTime;
    /** The assignor that a classic group selected, such as `range`. */
    readonly assignor?: string;
    /** The member ID of a classic group's leader. */
    readonly leader?: string;
    /**
     * The members that were seen in this generation. Members on other hosts appear only if the
     * capture contains the traffic of the coordinator, or of a classic group's leader.
     */
    readonly members: readonly (MemberIdentity & {
      /**
       * The partitions that the member was assigned, or absent if the capture does not show them.
       * `topic` is the topic's name if the capture reveals it, and otherwise its ID.
       */
      readonly assignment?: readonly {
        /** The topic's name or ID. */
        readonly topic: string;
        /** The partition indexes, in ascending order. */
        readonly partitions: readonly number[];
      }[];
    })[];
  }[];
  /** The changes of membership, in capture order. The latest 1,000 are kept. */
  readonly changes: readonly (MemberIdentity & {
    /**
     * What happened.
     *
     * - `joined`: the member is new to the group.
     * - `rejoined`: the member started a rebalance of a stable classic group, or changed its
     *   subscription. Members that rejoin because of a rebalance in progress are not listed.
     * - `left`: the member sent a request to leave.
     * - `removed`: the coordinator removed or fenced the member.
     */
    readonly type: "joined" | "rejoined" | "left" | "removed";
    /** The reason that the client sent (KIP-800), or else the evidence that the capture offers. */
    readonly reason?: string;
    /** For `removed`, the error with which the coordinator rejected the member, if it did. */
    readonly errorCode?: number;
    /** For `removed`, the generation whose list of members lacks it, if that is the evidence. */
    readonly missingFromGeneration?: number;
    /** The `id` of the event that shows the change. */
    readonly event: number;
    /** The time of that event. A removal happened at or before this time. */
    readonly time?: CaptureTime;
  })[];
}

/** A generation of a classic group, or an epoch of a group of another type. */
export type GroupGeneration = GroupSummary["generations"][number];

/**
 * Identifies a member of a group.
 *
 * @experimental
 */
export interface MemberIdentity {
  /** The member ID. */
  readonly memberId: string;
  /** The client ID, if the capture contains a request from this member. */
  readonly clientId?: string;
  /** The `group.instance.id` of a static member (KIP-345). */
  readonly instanceId?: string;
}

/** Something that a member did, or that happened to it, that starts a rebalance. */
export type MembershipChange = GroupSummary["changes"][number];
