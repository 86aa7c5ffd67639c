import { ErrorCode } from "../../protocol/catalog/constants.ts";
import {
  AclOperation,
  AclPatternType,
  AclPermissionType,
  AclResourceType,
} from "../../protocol/enums.ts";
import { measure } from "../groups/group.ts";
import { WorkBudget } from "../groups/work_budget.ts";
import type { RequestContext } from "../handlers/handler.ts";
import type { Acl } from "./security_store.ts";

/** The name of the only resource of type CLUSTER. */
export const CLUSTER_NAME = "kafka-cluster";

const { ALL, ALTER, ALTER_CONFIGS, DELETE, DESCRIBE, DESCRIBE_CONFIGS, READ, WRITE } = AclOperation;
const { CLUSTER, GROUP, TOPIC, TRANSACTIONAL_ID } = AclResourceType;
const { LITERAL, PREFIXED } = AclPatternType;
const ALL_OPERATIONS = -1;
/** The operation that an ALLOW entry grants besides its own. A DENY entry implies nothing. */
const IMPLIED_OPERATIONS = new Map<number, number>([
  [READ, DESCRIBE],
  [WRITE, DESCRIBE],
  [DELETE, DESCRIBE],
  [ALTER, DESCRIBE],
  [ALTER_CONFIGS, DESCRIBE_CONFIGS],
]);

interface Rule {
  /** One of the ACLs that have the pattern. */
  readonly acl: Acl;
  allowed: number;
  denied: number;
}

const accessByRequest = new WeakMap<RequestContext, Access | undefined>();

/**
 * Returns what the sender of a request may do, or `undefined` if the broker has no authorizer. The
 * result does not change while the request waits.
 */
export function findAccess(context: RequestContext): Access | undefined {
  if (accessByRequest.has(context)) return accessByRequest.get(context);
  const { configs, security } = context.cluster;
  // Once ACLs exist, a broker that lacks the config enforces them too, so that none is ignored.
  const isEnabled = security.acls.size > 0 ||
    configs.broker(context.node.nodeId).getString("authorizer.class.name");
  const access = isEnabled ? new Access(context) : undefined;
  accessByRequest.set(context, access);
  return access;
}

/**
 * The permissions of one principal on one host, by the rules of Kafka's `StandardAuthorizer`
 * (KIP-801). The `check` methods return an error code, which is 0 if the operation is allowed.
 */
export class Access {
  readonly #isSuperUser: boolean;
  readonly #allowsEveryone: boolean;
  /** What the ACLs of each resource pattern allow and deny this principal. */
  readonly #rules = new Map<string, Rule>();
  /** Only the prefixes of a name that have these lengths can match a pattern. */
  readonly #prefixLengths = new Set<number>();
  readonly #budget = new WorkBudget();

  constructor(context: RequestContext) {
    const configs = context.cluster.configs.broker(context.node.nodeId);
    const principal = `User:${context.sasl.principal ?? "ANONYMOUS"}`;
    this.#isSuperUser = configs.getString("super.users")!.split(";")
      .some((user) => user.trim() === principal);
    this.#allowsEveryone = configs.getBoolean("allow.everyone.if.no.acl.found");
    for (const acl of context.cluster.security.acls.values()) {
      const { resourceType, resourceName, patternType, operation } = acl;
      const key = toKey(resourceType, patternType, resourceName);
      const rule = this.#rules.get(key) ?? { acl, allowed: 0, denied: 0 };
      this.#rules.set(key, rule);
      if (patternType === PREFIXED) this.#prefixLengths.add(resourceName.length);
      if (acl.principal !== principal && acl.principal !== "User:*") continue;
      if (!includesHost(acl.host, context.clientHost)) continue;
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

  checkGroup(operation: number, groupId: string): number {
    return this.#check(operation, GROUP, groupId, ErrorCode.GROUP_AUTHORIZATION_FAILED);
  }

  checkTransaction(operation: number, transactionalId: string): number {
    const errorCode = ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
    return this.#check(operation, TRANSACTIONAL_ID, transactionalId, errorCode);
  }

  /** Returns whether the principal can write to any topic, even one that does not exist. */
  canWriteAnyTopic(): boolean {
    // No topic name has a space, so no literal ACL applies to these examples of a prefix.
    const examples = [...this.#rules.values()].map(({ acl }) =>
      acl.patternType === PREFIXED ? `${acl.resourceName} ` : acl.resourceName
    );
    return [" ", ...examples].some((name) => !this.checkTopic(WRITE, name));
  }

  /** Returns a bit field in which bit `n` is set if the operation with code `n` is allowed. */
  getOperations(resourceType: number, name: string): number {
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
    return this.getOperations(resourceType, name) & 1 << operation ? ErrorCode.NONE : errorCode;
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
