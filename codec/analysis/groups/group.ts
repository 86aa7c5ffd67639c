import type { MessageEvent } from "../../capture/event.ts";
import { limitName } from "../../capture/kafka/resources.ts";
import { ErrorCode } from "../../protocol/catalog/constants.ts";
import type { MemoryBudget } from "../summary/counting.ts";
import type { TopicIds } from "../traffic/topic_ids.ts";
import type { GroupGeneration, GroupSummary, MemberIdentity, MembershipChange } from "./types.ts";

const MAX_GENERATIONS = 1_000;
const MAX_CHANGES = 1_000;
/** Kafka's clients truncate reasons to this length. */
export const MAX_REASON_LENGTH = 255;

/** What it means when the coordinator rejects a member with one of these errors. */
const FENCING_REASONS = new Map<number, string>([
  [ErrorCode.UNKNOWN_MEMBER_ID, "UNKNOWN_MEMBER_ID: its session or the rebalance timed out"],
  [ErrorCode.FENCED_MEMBER_EPOCH, "FENCED_MEMBER_EPOCH: its epoch was out of date"],
  [ErrorCode.FENCED_INSTANCE_ID, "FENCED_INSTANCE_ID: another member has its instance ID"],
]);

/** How the capture shows that a member was removed. */
type Removal = Pick<MembershipChange, "errorCode" | "missingFromGeneration">;

/** The event that shows a change. */
export type Evidence = Pick<MessageEvent, "id" | "time">;

/** Handles the response to one request. */
export type ResponseHandler = (response: MessageEvent) => void;

/** Partition indexes by topic name or topic ID. */
export type Assignment = ReadonlyMap<string, readonly number[]>;

/** What is known about one member ID. */
export interface Member {
  readonly memberId: string;
  clientId?: string;
  instanceId?: string;
  /** `joining` means that the coordinator has issued the ID, but the member has not used it yet. */
  state: "unknown" | "joining" | "active" | "gone";
  /**
   * The reason in the first JoinGroup request. The second one's reason only mentions the new ID.
   */
  joinReason?: string | undefined;
  /** The topics that the member subscribed to, as a key for comparisons. */
  subscription?: string;
  /** The latest assignment. Heartbeat responses contain it only when it changes. */
  assignment?: Assignment;
  /** The epoch in the latest heartbeat response that it was seen to receive. */
  epoch?: number;
}

/** A generation or epoch while it is being collected. */
interface Generation {
  readonly generation: number;
  readonly evidence: Evidence;
  /** The partitions of each member by topic, if they are known. */
  readonly members: Map<Member, Map<string, Set<number>> | undefined>;
  /** Whether a response has listed all its members. */
  isListed?: boolean;
  assignor?: string;
  leader?: string;
}

/** The members, generations and membership changes of one group. */
export class Group {
  /** The protocol of the latest request. A classic group can be upgraded to a consumer group. */
  type: GroupSummary["type"] = "classic";
  /** Whether a rebalance has started since the latest generation. */
  isRebalancing = false;
  /** Whether the capture has shown the complete list of members, so that others must be new. */
  hasCompleteMemberList = false;
  /** Whether a classic group's assignments use the consumer protocol, unlike Kafka Connect's. */
  isConsumerProtocol = true;

  readonly #groupId: string;
  readonly #budget: MemoryBudget;
  readonly #members = new Map<string, Member>();
  /** The latest member of each instance ID. */
  readonly #staticMembers = new Map<string, Member>();
  readonly #generations: Generation[] = [];
  readonly #changes: (Pick<MembershipChange, "type"> & {
    member: Member;
    evidence: Evidence;
    reason: string | undefined;
    removal: Removal | undefined;
  })[] = [];

  constructor(groupId: string, budget: MemoryBudget) {
    this.#groupId = groupId;
    this.#budget = budget;
  }

  /** Returns a member, adding it if it is new. Returns `undefined` if the memory limit is reached. */
  getMember(
    memberId: string,
    clientId?: string | null,
    instanceId?: string | null,
  ): Member | undefined {
    const budget = this.#budget;
    if (memberId === "" || !budget.admit(this.#members, memberId)) return undefined;
    const member = this.#members.get(memberId) ?? { memberId, state: "unknown" };
    this.#members.set(memberId, member);
    if (clientId && !member.clientId && budget.charge(0, clientId)) member.clientId = clientId;
    if (instanceId && !member.instanceId && budget.charge(0, instanceId)) {
      member.instanceId = instanceId;
      if (!this.#staticMembers.has(instanceId)) this.#staticMembers.set(instanceId, member);
    }
    return member;
  }

  /** Returns the latest member with this instance ID. */
  findStaticMember(instanceId: string | null): Member | undefined {
    return instanceId === null ? undefined : this.#staticMembers.get(instanceId);
  }

  /** Records that a new member takes the place of an earlier one with the same instance ID. */
  replaceStaticMember(member: Member, evidence: Evidence): void {
    if (member.instanceId === undefined) return;
    const earlier = this.#staticMembers.get(member.instanceId);
    this.#staticMembers.set(member.instanceId, member);
    if (earlier === undefined || earlier === member) return;
    this.addChange(earlier, "removed", evidence, "replaced by a member with the same instance ID");
  }

  /** Records a removal if the error code means that the coordinator has removed the member. */
  removeIfFenced(member: Member, errorCode: number, evidence: Evidence): void {
    const reason = FENCING_REASONS.get(errorCode);
    if (reason !== undefined) this.addChange(member, "removed", evidence, reason, { errorCode });
  }

  /** Remembers a member's subscription, to detect when it changes. */
  setSubscription(member: Member, subscription: string): void {
    if (member.subscription === subscription) return;
    if (this.#budget.charge(0, subscription)) member.subscription = subscription;
    else delete member.subscription;
  }

  /** Remembers a member's assignment, which applies until a response contains another one. */
  setAssignment(member: Member, assignment: Assignment): void {
    let entries = 0;
    for (const partitions of assignment.values()) entries += countEntries(partitions.length);
    if (this.#budget.charge(entries)) member.assignment = assignment;
    else delete member.assignment;
  }

  /** Returns the members of the latest generation other than `generation`. */
  getPreviousMembers(generation: number): Iterable<Member> {
    const previous = this.#generations.slice(-2).filter((entry) => entry.generation !== generation)
      .pop();
    return previous?.members.keys() ?? [];
  }

  /** Records a change of membership, and updates the member's state. */
  addChange(
    member: Member,
    type: MembershipChange["type"],
    { id, time }: Evidence,
    fullReason?: string | null,
    removal?: Removal,
  ): void {
    const isLeaving = type === "left" || type === "removed";
    if (isLeaving && member.state === "gone") return;
    member.state = isLeaving ? "gone" : "active";
    if (isLeaving) delete member.assignment;
    this.isRebalancing = true;
    const reason = fullReason?.slice(0, MAX_REASON_LENGTH) || undefined;
    if (!this.#makeSpace(this.#changes, MAX_CHANGES)) return;
    this.#changes.push({ type, member, evidence: { id, ...(time && { time }) }, reason, removal });
  }

  /** Returns a generation, adding it if it is new. Returns `undefined` if the limit is reached. */
  getGeneration(generation: number, { id, time }: Evidence): Generation | undefined {
    // Search only the recent ones, because a group that is deleted starts counting again.
    const known = this.#generations.slice(-8).find((entry) => entry.generation === generation);
    if (known) return known;
    if (!this.#makeSpace(this.#generations, MAX_GENERATIONS)) return undefined;
    const added = { generation, evidence: { id, ...(time && { time }) }, members: new Map() };
    this.#generations.push(added);
    return added;
  }

  /**
   * Records that a member is part of a generation. Its partitions are added to the ones that it
   * already has there, because KIP-848 hands partitions over in several steps within one epoch.
   */
  addToGeneration(generation: Generation, member: Member, assignment?: Assignment): void {
    if (member.state === "unknown") member.state = "active";
    if (!this.#budget.admit(generation.members, member)) return;
    const earlier = generation.members.get(member);
    if (assignment === undefined) {
      generation.members.set(member, earlier);
      return;
    }
    const merged = earlier ?? new Map<string, Set<number>>();
    for (const [topic, partitions] of assignment) {
      const known = merged.get(topic);
      const added = partitions.filter((partition) => !known?.has(partition));
      if (added.length === 0) continue;
      if (!this.#budget.charge(countEntries(added.length), known ? "" : topic)) return;
      const all = known ?? new Set<number>();
      for (const partition of added) all.add(partition);
      merged.set(topic, all);
    }
    generation.members.set(member, merged);
  }

  /** Returns the history. Assignments can have topic IDs, whose names become known later. */
  read(topicIds: TopicIds): GroupSummary {
    const generations = this.#generations.map((entry): GroupGeneration => ({
      generation: entry.generation,
      ...describeEvidence(entry.evidence),
      ...(entry.assignor && { assignor: entry.assignor }),
      ...(entry.leader && { leader: entry.leader }),
      members: [...entry.members].map(([member, assignment]) => ({
        ...describeMember(member),
        ...(assignment && {
          assignment: [...assignment].map(([topic, partitions]) => ({
            topic: topicIds.resolve(topic),
            partitions: [...partitions].sort((a, b) => a - b),
          })),
        }),
      })),
    }));
    const changes = this.#changes.map(({ type, member, reason, removal, evidence }) => ({
      type,
      ...describeMember(member),
      ...(reason && { reason }),
      ...removal,
      ...describeEvidence(evidence),
    }));
    // A join is confirmed by its response, so it can be recorded after a later change.
    changes.sort((a, b) => a.event - b.event);
    return { groupId: this.#groupId, type: this.type, generations, changes };
  }

  /** Returns whether an entry may be appended to `list`, dropping the oldest one if it is full. */
  #makeSpace(list: unknown[], maxLength: number): boolean {
    if (list.length < maxLength) return this.#budget.charge(1);
    list.shift();
    this.#budget.noteOmission();
    return true;
  }
}

/** Converts partitions to budget entries. A number in a set is far smaller than a map entry. */
function countEntries(partitions: number): number {
  return 1 + Math.floor(partitions / 8);
}

function describeMember({ memberId, clientId, instanceId }: Member): MemberIdentity {
  return {
    memberId,
    ...(clientId && { clientId: limitName(clientId) }),
    ...(instanceId && { instanceId: limitName(instanceId) }),
  };
}

function describeEvidence({ id, time }: Evidence): Pick<MembershipChange, "event" | "time"> {
  return { event: id, ...(time && { time }) };
}
