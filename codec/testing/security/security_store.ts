import { ErrorCode } from "../../protocol/catalog/constants.ts";
import type { Bytes } from "../../protocol/wire/mod.ts";

/** The limit on each of ACLs, quota entities and SCRAM credentials. */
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

/** The quotas of one combination of user, client ID or IP address. A `null` name is the default. */
export interface Quotas {
  readonly entity: readonly { readonly entityType: string; readonly entityName: string | null }[];
  readonly values: ReadonlyMap<string, number>;
}

export interface ScramCredential {
  /** The password from the `sasl.users` option, or the salted password that a client has stored. */
  readonly password: string | Bytes;
  readonly salt: Bytes;
  readonly iterations: number;
}

/** Kafka's minimum and default for both mechanisms. */
export const MIN_SCRAM_ITERATIONS = 4096;

/**
 * The ACLs, client quotas and SCRAM credentials of a cluster.
 *
 * @internal
 */
export class SecurityStore {
  /** Keyed by all their fields. */
  readonly acls: Map<string, Acl> = new Map();
  /** Keyed by entity. */
  readonly quotas: Map<string, Quotas> = new Map();
  /**
   * Keyed by user name and then by mechanism. These replace the credentials from the `sasl.users`
   * option, so a deleted one is `undefined`.
   */
  readonly credentials: Map<string, Map<string, ScramCredential | undefined>> = new Map();

  /** @param passwords The `sasl.users` option of the broker. */
  findCredential(
    user: string,
    mechanism: string,
    passwords: Readonly<Record<string, string>>,
  ): ScramCredential | undefined {
    const stored = this.credentials.get(user);
    if (stored?.has(mechanism) || !Object.hasOwn(passwords, user)) return stored?.get(mechanism);
    const salt = crypto.getRandomValues(new Uint8Array(16));
    return { password: passwords[user]!, salt, iterations: MIN_SCRAM_ITERATIONS };
  }
}

/** Returns an error if adding `key` to one of the store's maps would exceed its limits. */
export function validateCapacity(
  entries: ReadonlyMap<string, unknown>,
  key: string,
): { errorCode: number; errorMessage: string } | undefined {
  if (entries.has(key) || entries.size < MAX_ENTRIES && key.length <= MAX_KEY_LENGTH) return;
  const errorMessage =
    `The fake cluster is limited to ${MAX_ENTRIES} such entries of ${MAX_KEY_LENGTH} characters.`;
  return { errorCode: ErrorCode.POLICY_VIOLATION, errorMessage };
}
