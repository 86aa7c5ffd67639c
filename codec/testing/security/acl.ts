import { ErrorCode } from "../../protocol/catalog/constants.ts";

/** The limit on the number of ACLs. */
const MAX_ENTRIES = 2000;
const MAX_KEY_LENGTH = 2000;

/** An access control entry and the resource pattern that it applies to. */
export interface Acl {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly patternType: number;
  readonly principal: string;
  readonly host: string;
  readonly operation: number;
  readonly permissionType: number;
}

/** Returns an error if adding `key` to the ACLs would exceed their limits. */
export function validateCapacity(
  entries: ReadonlyMap<string, unknown>,
  key: string,
): { errorCode: number; errorMessage: string } | undefined {
  if (entries.has(key) || entries.size < MAX_ENTRIES && key.length <= MAX_KEY_LENGTH) return;
  const errorMessage =
    `The fake cluster is limited to ${MAX_ENTRIES} such entries of ${MAX_KEY_LENGTH} characters.`;
  return { errorCode: ErrorCode.POLICY_VIOLATION, errorMessage };
}
