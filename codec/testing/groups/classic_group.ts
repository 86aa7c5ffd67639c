// The classic rebalance protocol. A rebalance has two phases:
//
//   Empty or Stable → PreparingRebalance → CompletingRebalance → Stable
//
// In the first, JoinGroup responses are held until every member has joined. In the second,
// SyncGroup responses are held until the leader has sent the assignment. Cooperative rebalancing
// (KIP-429) needs nothing more from the coordinator: its members just rebalance twice.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { decodeSubscription } from "../../protocol/consumer/consumer_protocol.ts";
import type { DescribeGroupsResponseDescribedGroupInit } from "../../protocol/messages/describe-groups.ts";
import type {
  JoinGroupRequest,
  JoinGroupResponseInit,
} from "../../protocol/messages/join-group.ts";
import type {
  SyncGroupRequest,
  SyncGroupResponseInit,
} from "../../protocol/messages/sync-group.ts";
import { randomUuid, toStandardUuid } from "../../protocol/uuids.ts";
import {
  type Caller,
  type ClassicMember,
  type Committer,
  CONSUMER_PROTOCOL_TYPE,
  describeClient,
  findCommonProtocols,
  findMember,
  findMostCommon,
  getMaxSize,
  type Identity,
  measure,
  type Migration,
  truncate,
  validateMember,
} from "./group.ts";
import { WorkBudget } from "./work_budget.ts";

/** The first JoinGroup version in which a new member must first request an ID (KIP-394). */
export const FIRST_MEMBER_ID_REQUIRED_VERSION = 4;
/** The first JoinGroup version in which a leader can skip the assignment (KIP-814). */
const FIRST_SKIP_ASSIGNMENT_VERSION = 9;
const NO_BYTES = new Uint8Array(0);

/** Holds a response once the group has produced it. */
export interface Deferred<Res> {
  response?: Res;
}

interface Member extends ClassicMember {
  lastHeartbeatMs: number;
  /** Whether the member has sent SyncGroup in this generation. */
  hasSynced: boolean;
  join?: Deferred<JoinGroupResponseInit> | undefined;
  sync?: Deferred<SyncGroupResponseInit> | undefined;
}

export class ClassicGroup {
  readonly type = "classic";
  #state: "Empty" | "PreparingRebalance" | "CompletingRebalance" | "Stable" = "Empty";
  #generationId = 0;
  #protocolType = "";
  #protocolName: string | null = null;
  #leaderId = "";
  readonly #members = new Map<string, Member>();
  /** The IDs that were sent with MEMBER_ID_REQUIRED and not yet used, with their expiry times. */
  readonly #pendingIds = new Map<string, number>();
  /** When members that have not sent JoinGroup or SyncGroup, depending on the phase, are removed. */
  #phaseDeadlineMs = Infinity;
  /** The group after its last complete rebalance, which is all that Kafka stores. */
  #stored = this.#copy();
  /** Set while the first rebalance waits for more members (KIP-134). */
  #initialDelay: { delayMs: number; lastDeadlineMs: number; memberCount: number } | undefined;

  /** Returns the group that replaces a KIP-848 group when only classic members are left. */
  static fromMigration({ generationId, members }: Migration, nowMs: number): ClassicGroup {
    const group = new ClassicGroup();
    for (const member of members) {
      group.#members.set(member.memberId, { ...member, lastHeartbeatMs: nowMs, hasSynced: true });
    }
    group.#state = "Stable";
    group.#generationId = generationId;
    group.#protocolType = CONSUMER_PROTOCOL_TYPE;
    group.#protocolName = group.#selectProtocol();
    group.#leaderId = members[0]!.memberId;
    group.#stored = group.#copy();
    group.#rebalance(nowMs);
    return group;
  }

  get state(): string {
    return this.#state;
  }

  get generationId(): number {
    return this.#generationId;
  }

  get protocolType(): string {
    return this.#protocolType;
  }

  get members(): readonly Member[] {
    return [...this.#members.values()];
  }

  /** Whether every member has received its assignment, and no other is about to join. */
  get isSettled(): boolean {
    return this.#state === "Stable" && this.#pendingIds.size === 0 &&
      this.members.every(({ hasSynced }) => hasSynced);
  }

  get sizeBytes(): number {
    return [...this.members, ...this.#stored.members].reduce(
      (total, { groupInstanceId, client, protocols, assignment }) =>
        total + measure([groupInstanceId, client.clientId, assignment]) +
        measure(protocols.keys()) + measure(protocols.values()),
      measure([this.#protocolType, ...this.#pendingIds.keys()]),
    );
  }

  /** The time of the next timeout, or `Infinity`. */
  get deadlineMs(): number {
    return [...this.#pendingIds.values(), ...this.members.map(getSessionDeadline)]
      .reduce((a, b) => Math.min(a, b), this.#phaseDeadlineMs);
  }

  /** Applies the timeouts up to `nowMs` in order, each at the time at which it was due. */
  advance(nowMs: number): void {
    for (let dueMs; (dueMs = this.deadlineMs) <= nowMs;) {
      for (const [memberId, expiryMs] of this.#pendingIds) {
        if (expiryMs <= dueMs) this.#pendingIds.delete(memberId);
      }
      const isPhaseOver = this.#phaseDeadlineMs <= dueMs;
      const isJoinOver = isPhaseOver && this.#state === "PreparingRebalance";
      if (isPhaseOver && this.#extendInitialDelay(dueMs)) continue;
      if (isPhaseOver) this.#phaseDeadlineMs = Infinity;
      const expired = this.members.filter((member) => {
        // A static member keeps its place until its session expires (KIP-345).
        const isLate = isJoinOver
          ? !member.join && member.groupInstanceId === null
          : isPhaseOver && !member.hasSynced;
        return isLate || getSessionDeadline(member) <= dueMs;
      });
      for (const member of expired) this.#remove(member, ErrorCode.UNKNOWN_MEMBER_ID);
      if (isJoinOver) this.#completeJoin(dueMs);
      else if (expired.length > 0 || this.#state === "PreparingRebalance") this.#rebalance(dueMs);
    }
  }

  /** Restores the stored group with new sessions, as a new coordinator does. */
  reload(nowMs: number): void {
    this.removeMembers(ErrorCode.NOT_COORDINATOR);
    const { generationId, protocolName, leaderId, members } = this.#stored;
    for (const it of members) this.#members.set(it.memberId, { ...it, lastHeartbeatMs: nowMs });
    this.#state = members.length > 0 ? "Stable" : "Empty";
    this.#generationId = generationId;
    this.#protocolName = protocolName;
    this.#leaderId = leaderId;
    this.#pendingIds.clear();
    this.#phaseDeadlineMs = Infinity;
    this.#initialDelay = undefined;
  }

  /** Removes all members, and fails their waiting requests with `errorCode`. */
  removeMembers(errorCode: number): void {
    for (const member of this.#members.values()) this.#remove(member, errorCode);
  }

  join(request: JoinGroupRequest, caller: Caller): Deferred<JoinGroupResponseInit> {
    const { memberId, groupInstanceId } = request;
    if (!this.#supportsProtocols(request)) {
      return { response: createJoinError(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, memberId) };
    }
    if (memberId === "") return this.#joinWithoutId(request, caller);
    if (groupInstanceId === null && this.#pendingIds.delete(memberId)) {
      return this.#awaitJoin(this.#add(memberId, request, caller), request, caller);
    }
    const errorCode = validateMember(findMember(this.#members, request), memberId);
    if (errorCode) return { response: createJoinError(errorCode, memberId) };

    // A member that repeats its request has probably lost the response. The leader of a stable
    // group is the exception: it rejoins to reassign partitions after the metadata has changed.
    const member = this.#members.get(memberId)!;
    const isCurrent = this.#state === "CompletingRebalance" ||
      this.#state === "Stable" && memberId !== this.#leaderId;
    return isCurrent && hasSameProtocols(member, request)
      ? { response: this.#createJoinResponse(memberId) }
      : this.#awaitJoin(member, request, caller);
  }

  sync(request: SyncGroupRequest, nowMs: number): Deferred<SyncGroupResponseInit> {
    const isConsistent = (request.protocolType ?? this.#protocolType) === this.#protocolType &&
      (request.protocolName ?? this.#protocolName) === this.#protocolName;
    const errorCode = this.#validateGeneration(request) ||
      (isConsistent ? this.#checkNotJoining() : ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    if (errorCode) return { response: createSyncError(errorCode) };

    const member = this.#members.get(request.memberId)!;
    const deferred = member.sync ??= {};
    member.hasSynced = true;
    if (this.#state === "CompletingRebalance" && member.memberId === this.#leaderId) {
      this.#assign(request.assignments);
      this.#state = "Stable";
      this.#stored = this.#copy();
    }
    if (this.#state === "Stable") this.#completeSync(ErrorCode.NONE, nowMs);
    return deferred;
  }

  heartbeat(request: Identity & { generationId: number }, nowMs: number): number {
    const errorCode = this.#validateGeneration(request);
    if (errorCode) return errorCode;
    this.#members.get(request.memberId)!.lastHeartbeatMs = nowMs;
    return this.#checkNotJoining();
  }

  /** Removes members, and returns an error code for each. */
  leave(identities: readonly Identity[], nowMs: number): number[] {
    const errorCodes = identities.map((identity) => {
      if (this.#pendingIds.delete(identity.memberId)) return ErrorCode.NONE;
      const member = findMember(this.#members, identity);
      // An administrator can remove a static member by its instance ID alone.
      const errorCode = validateMember(member, identity.memberId || member?.memberId);
      if (!errorCode) this.#remove(member!, ErrorCode.UNKNOWN_MEMBER_ID);
      return errorCode;
    });
    if (errorCodes.includes(ErrorCode.NONE) && this.#state !== "Empty") this.#rebalance(nowMs);
    return errorCodes;
  }

  validateCommit(committer: Committer, nowMs: number): number {
    const { memberId, groupInstanceId, generationId, isTransactional } = committer;
    if (generationId < 0 && this.#state === "Empty") return ErrorCode.NONE;
    const isAnonymous = generationId < 0 && memberId === "" && groupInstanceId === null;
    if (isAnonymous && isTransactional) return ErrorCode.NONE;
    const errorCode = this.#validateGeneration(committer);
    if (errorCode || isTransactional) return errorCode;
    if (this.#state === "CompletingRebalance") return ErrorCode.REBALANCE_IN_PROGRESS;
    this.#members.get(memberId)!.lastHeartbeatMs = nowMs;
    return ErrorCode.NONE;
  }

  /** Returns those of `topics` that a member subscribes to, or may do so. */
  filterSubscribed(topics: readonly string[]): string[] {
    if (this.#protocolType !== CONSUMER_PROTOCOL_TYPE) return [];
    const subscriptions = this.members.map((member) => this.#getMetadata(member));
    new WorkBudget().spendOnDecoding(subscriptions);
    try {
      const subscribed = new Set(subscriptions.flatMap((bytes) => {
        // Kafka reads every version as version 0, so it does not notice if later fields are missing.
        return decodeSubscription(bytes.slice().fill(0, 0, 2)).topics;
      }));
      return topics.filter((topic) => subscribed.has(topic));
    } catch {
      return [...topics];
    }
  }

  describe(): Omit<DescribeGroupsResponseDescribedGroupInit, "groupId" | "errorCode"> {
    const isStable = this.#state === "Stable";
    return {
      groupState: this.#state,
      protocolType: this.#protocolType,
      protocolData: isStable ? this.#protocolName! : "",
      members: this.members.map((member) => ({
        memberId: member.memberId,
        groupInstanceId: member.groupInstanceId,
        ...member.client,
        memberMetadata: isStable ? this.#getMetadata(member) : NO_BYTES,
        memberAssignment: member.assignment,
      })),
    };
  }

  #joinWithoutId(request: JoinGroupRequest, caller: Caller): Deferred<JoinGroupResponseInit> {
    const { groupInstanceId, sessionTimeoutMs } = request;
    const previous = findMember(this.#members, request);
    const size = this.#members.size + this.#pendingIds.size;
    if (!previous && size >= getMaxSize(caller, "group.max.size")) {
      return { response: createJoinError(ErrorCode.GROUP_MAX_SIZE_REACHED, "") };
    }
    const prefix = truncate(groupInstanceId ?? caller.clientId ?? "");
    const memberId = `${prefix}-${toStandardUuid(randomUuid())}`;
    if (groupInstanceId === null && caller.apiVersion >= FIRST_MEMBER_ID_REQUIRED_VERSION) {
      this.#pendingIds.set(memberId, caller.nowMs + sessionTimeoutMs);
      return { response: createJoinError(ErrorCode.MEMBER_ID_REQUIRED, memberId) };
    }
    const member = this.#add(memberId, request, caller);
    if (!previous) return this.#awaitJoin(member, request, caller);

    // A static member has restarted. It takes over its assignment, if possible without a rebalance.
    const leader = this.#leaderId;
    if (leader === previous.memberId) this.#leaderId = memberId;
    this.#remove(previous, ErrorCode.FENCED_INSTANCE_ID);
    member.assignment = previous.assignment;
    if (this.#state !== "Stable" || this.#selectProtocol() !== this.#protocolName) {
      return this.#awaitJoin(member, request, caller);
    }
    this.#stored = this.#copy();
    const response = this.#createJoinResponse(memberId);
    // An older client would compute a new assignment as the leader, so it gets the old leader ID.
    return caller.apiVersion >= FIRST_SKIP_ASSIGNMENT_VERSION
      ? { response: { ...response, skipAssignment: memberId === this.#leaderId } }
      : { response: { ...response, leader, members: [] } };
  }

  #add(memberId: string, request: JoinGroupRequest, caller: Caller): Member {
    const member = {
      memberId,
      groupInstanceId: request.groupInstanceId,
      client: describeClient(caller),
      ...readSettings(request, caller),
      assignment: NO_BYTES,
      hasSynced: true,
    };
    this.#protocolType = request.protocolType;
    this.#members.set(memberId, member);
    return member;
  }

  /** Removes a member, and fails its waiting requests with `errorCode`. */
  #remove({ memberId, join, sync }: Member, errorCode: number): void {
    const isUnknown = errorCode === ErrorCode.UNKNOWN_MEMBER_ID;
    if (join) join.response = createJoinError(errorCode, isUnknown ? "" : memberId);
    if (sync) sync.response = createSyncError(errorCode);
    this.#members.delete(memberId);
  }

  #awaitJoin(member: Member, request: JoinGroupRequest, caller: Caller) {
    Object.assign(member, readSettings(request, caller));
    const deferred = member.join ??= {};
    const { configs, nowMs } = caller;
    const delayMs = configs.getNumber("group.initial.rebalance.delay.ms");
    if (this.#state === "Empty" && delayMs > 0) {
      const lastDeadlineMs = nowMs + member.rebalanceTimeoutMs;
      this.#initialDelay = { delayMs, lastDeadlineMs, memberCount: 1 };
      this.#state = "PreparingRebalance";
      this.#phaseDeadlineMs = nowMs + delayMs;
    }
    this.#rebalance(nowMs);
    return deferred;
  }

  /** Repeats the initial delay if members have joined during it, and otherwise ends it. */
  #extendInitialDelay(nowMs: number): boolean {
    const delay = this.#initialDelay;
    this.#initialDelay = undefined;
    if (!delay || this.#members.size <= delay.memberCount || nowMs >= delay.lastDeadlineMs) {
      return false;
    }
    this.#initialDelay = { ...delay, memberCount: this.#members.size };
    this.#phaseDeadlineMs = Math.min(nowMs + delay.delayMs, delay.lastDeadlineMs);
    return true;
  }

  /** Starts the join phase if necessary, and completes it if there is no member to wait for. */
  #rebalance(nowMs: number): void {
    if (this.#initialDelay) return;
    const wasEmpty = this.#state === "Empty";
    if (this.#state !== "PreparingRebalance") {
      if (this.#state === "CompletingRebalance") this.#assign([]);
      this.#completeSync(ErrorCode.REBALANCE_IN_PROGRESS, nowMs);
      this.#state = "PreparingRebalance";
      this.#startPhase(nowMs);
    } else if (this.#phaseDeadlineMs === Infinity) this.#startPhase(nowMs);
    const haveAllJoined = this.members.every(({ join }) => join);
    if (wasEmpty || haveAllJoined && this.#pendingIds.size === 0) this.#completeJoin(nowMs);
  }

  /** Starts the next generation. */
  #completeJoin(nowMs: number): void {
    const { members } = this;
    const leader = [this.#members.get(this.#leaderId), ...members].find((member) => member?.join);
    // Only absent static members are left. Wait until one joins or their sessions expire.
    if (!leader && members.length > 0) return;
    this.#generationId++;
    this.#state = leader ? "CompletingRebalance" : "Empty";
    this.#leaderId = leader?.memberId ?? "";
    this.#protocolName = this.#selectProtocol();
    if (!leader) this.#stored = this.#copy();
    this.#startPhase(nowMs);
    for (const member of members) {
      if (member.join) member.join.response = this.#createJoinResponse(member.memberId);
      member.join = undefined;
      member.hasSynced = false;
      member.lastHeartbeatMs = nowMs;
    }
  }

  #copy() {
    return {
      generationId: this.#generationId,
      protocolName: this.#protocolName,
      leaderId: this.#leaderId,
      members: this.members.map((member) => ({ ...member, sync: undefined })),
    };
  }

  #assign(assignments: SyncGroupRequest["assignments"]): void {
    const byId = new Map(assignments.map(({ memberId, assignment }) => [memberId, assignment]));
    for (const [id, member] of this.#members) member.assignment = byId.get(id)?.slice() ?? NO_BYTES;
  }

  /** Responds to the waiting SyncGroup requests. */
  #completeSync(errorCode: number, nowMs: number): void {
    for (const member of this.#members.values()) {
      if (!member.sync) continue;
      member.sync.response = errorCode ? createSyncError(errorCode) : {
        errorCode,
        protocolType: this.#protocolType,
        protocolName: this.#protocolName,
        assignment: member.assignment,
      };
      member.sync = undefined;
      member.lastHeartbeatMs = nowMs;
    }
  }

  #startPhase(nowMs: number): void {
    this.#phaseDeadlineMs = nowMs + this.members
      .reduce((max, { rebalanceTimeoutMs }) => Math.max(max, rebalanceTimeoutMs), 0);
  }

  #createJoinResponse(memberId: string): JoinGroupResponseInit {
    const members = memberId === this.#leaderId ? this.members : [];
    return {
      errorCode: ErrorCode.NONE,
      generationId: this.#generationId,
      protocolType: this.#protocolType,
      protocolName: this.#protocolName,
      leader: this.#leaderId,
      memberId,
      members: members.map((member) => ({
        memberId: member.memberId,
        groupInstanceId: member.groupInstanceId,
        metadata: this.#getMetadata(member),
      })),
    };
  }

  #supportsProtocols({ protocolType, protocols }: JoinGroupRequest): boolean {
    const isValidType = this.#state === "Empty"
      ? protocolType !== ""
      : protocolType === this.#protocolType;
    const common = findCommonProtocols(this.members);
    return isValidType && protocols.some(({ name }) => common?.has(name) ?? true);
  }

  /** Each member votes for the first of its protocols that all members support. */
  #selectProtocol(): string | null {
    const common = findCommonProtocols(this.members);
    const votes = this.members
      .map(({ protocols }) => [...protocols.keys()].find((name) => common!.has(name)));
    return findMostCommon(votes) ?? null;
  }

  #getMetadata({ protocols }: Member): Uint8Array {
    return protocols.get(this.#protocolName ?? "") ?? NO_BYTES;
  }

  #validateGeneration(request: Identity & { generationId: number }): number {
    return validateMember(findMember(this.#members, request), request.memberId) ||
      (request.generationId === this.#generationId ? ErrorCode.NONE : ErrorCode.ILLEGAL_GENERATION);
  }

  #checkNotJoining(): number {
    return this.#state === "PreparingRebalance" ? ErrorCode.REBALANCE_IN_PROGRESS : ErrorCode.NONE;
  }
}

export function createJoinError(errorCode: number, memberId: string): JoinGroupResponseInit {
  return { errorCode, generationId: -1, protocolName: null, leader: "", memberId, members: [] };
}

export function createSyncError(errorCode: number): SyncGroupResponseInit {
  return { errorCode, assignment: NO_BYTES };
}

/** Returns the properties of a member that each JoinGroup request replaces. */
export function readSettings(
  request: JoinGroupRequest,
  { apiVersion, nowMs }: Caller,
): Pick<Member, "protocols" | "sessionTimeoutMs" | "rebalanceTimeoutMs" | "lastHeartbeatMs"> {
  const { protocols, sessionTimeoutMs } = request;
  return {
    // The metadata is copied, because a view would keep the whole request in memory.
    protocols: new Map(protocols.map(({ name, metadata }) => [name, metadata.slice()])),
    sessionTimeoutMs,
    rebalanceTimeoutMs: apiVersion === 0 ? sessionTimeoutMs : request.rebalanceTimeoutMs,
    lastHeartbeatMs: nowMs,
  };
}

/** A member cannot send heartbeats while it waits for a response, so its session does not expire. */
function getSessionDeadline(member: Member): number {
  return member.join || member.sync ? Infinity : member.lastHeartbeatMs + member.sessionTimeoutMs;
}

function hasSameProtocols(member: Member, { protocols }: JoinGroupRequest): boolean {
  return protocols.length === member.protocols.size && protocols.every(({ name, metadata }) => {
    const known = member.protocols.get(name);
    return known?.length === metadata.length && known.every((byte, i) => byte === metadata[i]);
  });
}
