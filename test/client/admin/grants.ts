import {
  AclOperation,
  AclPatternType,
  AclPermissionType,
  AclResourceType,
} from "kafka-wire/messages";
import type { FakeCluster } from "kafka-wire/testing";

/** Denies a client without a login every operation on a resource, except for the listed ones. */
export function allowOnly(
  cluster: FakeCluster,
  type: keyof typeof AclResourceType,
  resourceName: string,
  ...operations: (keyof typeof AclOperation)[]
): void {
  const grant = (principal: string, operation: keyof typeof AclOperation) =>
    cluster.acls.set(`${type} ${resourceName} ${principal} ${operation}`, {
      resourceType: AclResourceType[type],
      resourceName,
      patternType: AclPatternType.LITERAL,
      principal,
      host: "*",
      operation: AclOperation[operation],
      permissionType: AclPermissionType.ALLOW,
    });
  grant("User:other", "ALL");
  for (const operation of operations) grant("User:ANONYMOUS", operation);
}

/** The options of a fake cluster in which only resources with ACLs are restricted. */
export const OPEN_BY_DEFAULT = { defaultConfigs: { "allow.everyone.if.no.acl.found": "true" } };
