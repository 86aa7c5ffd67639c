import { ErrorCode } from "../../protocol/catalog/constants.ts";
import {
  AclOperation,
  AclPatternType,
  AclPermissionType,
  AclResourceType,
  ConfigResourceType,
} from "../../protocol/enums.ts";
import { measure } from "../groups/group.ts";
import { WorkBudget } from "../groups/work_budget.ts";
import type { Acl, ApiError, ClusterState } from "../metadata/cluster_state.ts";
import type { FakeTopic } from "../metadata/topic.ts";

/** The name of the only resource of type CLUSTER. */
export const CLUSTER_NAME = "kafka-cluster";

const { ALL, ALTER, ALTER_CONFIGS, DELETE, DESCRIBE, DESCRIBE_CONFIGS, READ, WRITE } = AclOperation;
const { CLUSTER, GROUP, TOPIC, TRANSACTIONAL_ID } = AclResourceType;
const { LITERAL, PREFIXED } = AclPatternType;
const ALL_OPERATIONS = -1;
// The operations that exist for each type of resource, as `authorizedOperations` (KIP-430).
const CLUSTER_OPERATIONS = 8096;
const GROUP_OPERATIONS = 3400;
const TOPIC_OPERATIONS = 3576;
/** The operation that an ALLOW entry grants besides its own. A DENY entry implies nothing. */
const IMPLIED_OPERATIONS = new Map<number, number>([
  [READ, DESCRIBE],
  [WRITE, DESCRIBE],
  [DELETE, DESCRIBE],
  [ALTER, DESCRIBE],
  [ALTER_CONFIGS, DESCRIBE_CONFIGS],
]);

const MESSAGES = new Map<number, string>([
  [ErrorCode.CLUSTER_AUTHORIZATION_FAILED, "Cluster authorization failed."],
  [ErrorCode.GROUP_AUTHORIZATION_FAILED, "Group authorization failed."],
  [ErrorCode.TOPIC_AUTHORIZATION_FAILED, "Topic authorization failed."],
  [ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, "Transactional Id authorization failed."],
]);

interface Rule {
  /** One of the ACLs that have the pattern. */
  readonly acl: Acl;
  allowed: number;
  denied: number;
}

/** Adds Kafka's message to the result of a check. Returns `undefined` if the check has passed. */
export function toAccessError(errorCode: number): ApiError | undefined {
  return errorCode ? { errorCode, errorMessage: MESSAGES.get(errorCode)! } : undefined;
}

/**
 * The permissions of one principal on one host, by the rules of Kafka's `StandardAuthorizer`
 * (KIP-801). The `check` methods return an error code, which is 0 if the operation is allowed.
 *
 * @internal
 */
export class Access {
  /** Without an authorizer, everything is allowed. */
  readonly hasAuthorizer: boolean;
  readonly #cluster: ClusterState;
  readonly #isSuperUser: boolean = true;
  readonly #allowsEveryone: boolean = true;
  /** What the ACLs of each resource pattern allow and deny this principal. */
  readonly #rules = new Map<string, Rule>();
  /** Only the prefixes of a name that have these lengths can match a pattern. */
  readonly #prefixLengths = new Set<number>();
  readonly #budget = new WorkBudget();

  constructor(cluster: ClusterState, nodeId: number, user: string | null, host: string) {
    const { acls } = cluster;
    const configs = cluster.configs.broker(nodeId);
    this.#cluster = cluster;
    // Any ACL enables the authorizer even without `authorizer.class.name`, so that none is ignored.
    this.hasAuthorizer = acls.size > 0 || Boolean(configs.getString("authorizer.class.name"));
    if (!this.hasAuthorizer) return;
    const principal = `User:${user ?? "ANONYMOUS"}`;
    this.#isSuperUser = configs.getString("super.users")!.split(";")
      .some((user) => user.trim() === principal);
    this.#allowsEveryone = configs.getBoolean("allow.everyone.if.no.acl.found");
    for (const acl of acls.values()) {
      const { resourceType, resourceName, patternType, operation } = acl;
      const key = toKey(resourceType, patternType, resourceName);
      const rule = this.#rules.get(key) ?? { acl, allowed: 0, denied: 0 };
      this.#rules.set(key, rule);
      if (patternType === PREFIXED) this.#prefixLengths.add(resourceName.length);
      if (acl.principal !== principal && acl.principal !== "User:*") continue;
      if (!includesHost(acl.host, host)) continue;
      const bits = operation === ALL ? ALL_OPERATIONS : 1 << operation;
      if (acl.permissionType === AclPermissionType.DENY) rule.denied |= bits;
      else rule.allowed |= bits | 1 << (IMPLIED_OPERATIONS.get(operation) ?? operation);
    }
  }

  /** The approximate memory that this object uses. */
  get sizeBytes(): number {
    return measure(this.#rules.keys());
  }

  checkCluster(operation: number): number {
    return this.#check(operation, CLUSTER, CLUSTER_NAME, ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
  }

  checkTopic(operation: number, name: string): number {
    return this.#check(operation, TOPIC, name, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
  }

  /**
   * Checks a topic by name or ID. An unknown ID passes, so that the handler reports it as unknown.
   */
  checkTopicByNameOrId(
    operation: number,
    { name, topicId }: { readonly name: string | null; readonly topicId: string },
  ): number {
    const knownName = name || this.#cluster.topicById(topicId)?.name;
    return knownName === undefined ? ErrorCode.NONE : this.checkTopic(operation, knownName);
  }

  checkTopicCreation(name: string): number {
    return this.checkCluster(AclOperation.CREATE) && this.checkTopic(AclOperation.CREATE, name);
  }

  checkConfigs(
    operation: number,
    { resourceType: type, resourceName: name }: { resourceType: number; resourceName: string },
  ): number {
    if (type === ConfigResourceType.TOPIC) return this.checkTopic(operation, name);
    if (type === ConfigResourceType.GROUP) return this.checkGroup(operation, name);
    return this.checkCluster(operation);
  }

  checkGroup(operation: number, groupId: string): number {
    return this.#check(operation, GROUP, groupId, ErrorCode.GROUP_AUTHORIZATION_FAILED);
  }

  checkTransaction(operation: number, transactionalId: string): number {
    const errorCode = ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
    return this.#check(operation, TRANSACTIONAL_ID, transactionalId, errorCode);
  }

  /** Returns the topics that the principal can describe. */
  listTopics(): FakeTopic[] {
    return this.#cluster.topics.filter(({ name }) => !this.checkTopic(DESCRIBE, name));
  }

  /** Returns whether the principal can write to any topic, even one that does not exist. */
  canWriteAnyTopic(): boolean {
    // Try one example name for each ACL. That of a prefix ends in a space, which no topic name has,
    // so that no literal ACL applies to it.
    const examples = [...this.#rules.values()].map(({ acl }) =>
      acl.patternType === PREFIXED ? `${acl.resourceName} ` : acl.resourceName
    );
    return [" ", ...examples].some((name) => !this.checkTopic(WRITE, name));
  }

  getClusterAuthorizedOperations(): number {
    if (this.checkCluster(DESCRIBE)) return 0;
    return CLUSTER_OPERATIONS & this.#getOperations(CLUSTER, CLUSTER_NAME);
  }

  getGroupOperations(groupId: string): number {
    return GROUP_OPERATIONS & this.#getOperations(GROUP, groupId);
  }

  getTopicOperations(name: string): number {
    return TOPIC_OPERATIONS & this.#getOperations(TOPIC, name);
  }

  /** Returns a bit field in which bit `n` is set if the operation with code `n` is allowed. */
  #getOperations(resourceType: number, name: string): number {
    if (this.#isSuperUser) return ALL_OPERATIONS;
    const prefixes = [...this.#prefixLengths].filter((length) => length <= name.length);
    // Each prefix takes a lookup, whose time depends on its length.
    const steps = prefixes.reduce((sum, length) => sum + 5 + length / 16, 0);
    this.#budget.spend(steps + this.#prefixLengths.size / 4);
    const rules = [
      toKey(resourceType, LITERAL, name),
      toKey(resourceType, LITERAL, "*"),
      ...prefixes.map((length) => toKey(resourceType, PREFIXED, name.slice(0, length))),
    ].flatMap((key) => this.#rules.get(key) ?? []);
    if (rules.length === 0) return this.#allowsEveryone ? ALL_OPERATIONS : 0;
    const combine = (field: "allowed" | "denied") =>
      rules.reduce((bits, rule) => bits | rule[field], 0);
    return combine("allowed") & ~combine("denied");
  }

  #check(operation: number, resourceType: number, name: string, errorCode: number): number {
    return this.#getOperations(resourceType, name) & 1 << operation ? ErrorCode.NONE : errorCode;
  }
}

function toKey(resourceType: number, patternType: number, name: string): string {
  return `${resourceType} ${patternType} ${name}`;
}

/** Parses an IPv4 address with an optional prefix length, such as `10.0.0.0/8`. */
export function parseIpv4Range(text: string): { address: number; size: number } | undefined {
  const [, octets, length = "32"] = /^(\d+(?:\.\d+){3})(?:\/(\d+))?$/.exec(text) ?? [];
  const bytes = octets?.split(".").map(Number);
  if (!bytes || bytes.some((byte) => byte > 255) || Number(length) > 32) return undefined;
  return {
    address: bytes.reduce((sum, byte) => sum * 256 + byte),
    size: 2 ** (32 - Number(length)),
  };
}

function includesHost(pattern: string, host: string): boolean {
  if (!pattern.includes("/")) return pattern === host || pattern === "*";
  const { address, size } = parseIpv4Range(pattern)!;
  return Math.floor(address / size) === Math.floor((parseIpv4Range(host)?.address ?? NaN) / size);
}
