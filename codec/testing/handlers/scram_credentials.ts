// The credentials of KIP-554. They include those of the `sasl.users` option, and logins use them.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { groupBy } from "../../protocol/group_by.ts";
import {
  type AlterUserScramCredentialsRequest,
  AlterUserScramCredentialsServer,
} from "../../protocol/messages/alter-user-scram-credentials.ts";
import { DescribeUserScramCredentialsServer } from "../../protocol/messages/describe-user-scram-credentials.ts";
import type { ApiError } from "../metadata/cluster_state.ts";
import { toAccessError } from "../security/access.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "./handler.ts";
import { MIN_SCRAM_ITERATIONS, validateCapacity } from "../security/security_store.ts";
import { createError, SUCCESS } from "./api_errors.ts";

const MECHANISMS = new Map([[1, "SCRAM-SHA-256"], [2, "SCRAM-SHA-512"]]);
const MAX_ITERATIONS = 16_384;
/** The fake's limit on the length of a salt and of a salted password. */
const MAX_BYTES = 1024;

type Change = AlterUserScramCredentialsRequest["deletions" | "upsertions"][number];

export const alterUserScramCredentialsHandler: ApiHandler = defineHandler(
  AlterUserScramCredentialsServer,
  ({ deletions, upsertions }, context) => {
    const { credentials } = context.cluster.security;
    const denial = toAccessError(context.access.checkCluster(AclOperation.ALTER));
    const byUser = groupBy<Change, string>([...deletions, ...upsertions], ({ name }) => name);
    const results = [...byUser].map(([user, changes]) => {
      const change = changes[0]!;
      const error = denial ?? validateChange(change, context) ??
        (changes.length > 1
          ? createError(
            ErrorCode.DUPLICATE_RESOURCE,
            "A user credential cannot be altered twice in the same request",
          )
          : validateCapacity(credentials, user));
      if (error) return { user, ...error };
      // The bytes are copied, because they are views of the whole request.
      const credential = "salt" in change
        ? {
          password: new Uint8Array(change.saltedPassword),
          salt: new Uint8Array(change.salt),
          iterations: change.iterations,
        }
        : undefined;
      credentials.set(
        user,
        new Map(credentials.get(user)).set(MECHANISMS.get(change.mechanism)!, credential),
      );
      const isUnused = !Object.hasOwn(context.sasl.users, user) &&
        describeUser(user, context).length === 0;
      if (isUnused) credentials.delete(user);
      return { user, ...SUCCESS };
    });
    return { throttleTimeMs: 0, results };
  },
);

export const describeUserScramCredentialsHandler: ApiHandler = defineHandler(
  DescribeUserScramCredentialsServer,
  ({ users }, context) => {
    const denial = toAccessError(context.access.checkCluster(AclOperation.DESCRIBE));
    if (denial) {
      const results = (users ?? []).map(() => ({ user: "", ...denial, credentialInfos: [] }));
      return { throttleTimeMs: 0, ...denial, results };
    }
    const known = new Set([
      ...Object.keys(context.sasl.users),
      ...context.cluster.security.credentials.keys(),
    ]);
    const names = users?.length
      ? users.map(({ name }) => name)
      : [...known].filter((user) => describeUser(user, context).length > 0);
    const results = [...groupBy(names, (name) => name)].map(([user, { length }]) => {
      const credentialInfos = length > 1 ? [] : describeUser(user, context);
      if (credentialInfos.length > 0) {
        return { user, ...SUCCESS, errorMessage: "", credentialInfos };
      }
      const error = length > 1
        ? createError(
          ErrorCode.DUPLICATE_RESOURCE,
          `Cannot describe SCRAM credentials for the same user twice in a single request: ${user}`,
        )
        : createError(
          ErrorCode.RESOURCE_NOT_FOUND,
          `Attempt to describe a user credential that does not exist: ${user}`,
        );
      return { user, ...error, credentialInfos };
    });
    return { throttleTimeMs: 0, ...SUCCESS, errorMessage: "", results };
  },
);

function describeUser(user: string, { cluster, sasl }: RequestContext) {
  return [...MECHANISMS].flatMap(([mechanism, name]) => {
    const credential = cluster.security.findCredential(user, name, sasl.users);
    return credential ? { mechanism, iterations: credential.iterations } : [];
  });
}

function validateChange(change: Change, context: RequestContext): ApiError | undefined {
  const reject = (message: string) => createError(ErrorCode.UNACCEPTABLE_CREDENTIAL, message);
  if (change.name === "") return reject("Username must not be empty");
  if (!MECHANISMS.has(change.mechanism)) {
    return createError(ErrorCode.UNSUPPORTED_SASL_MECHANISM, "Unknown SCRAM mechanism");
  }
  if (!("salt" in change)) {
    if (describeUser(change.name, context).some((it) => it.mechanism === change.mechanism)) return;
    return createError(
      ErrorCode.RESOURCE_NOT_FOUND,
      "Attempt to delete a user credential that does not exist",
    );
  }
  if (change.iterations < MIN_SCRAM_ITERATIONS) return reject("Too few iterations");
  if (change.iterations > MAX_ITERATIONS) return reject("Too many iterations");
  if (
    [change.salt, change.saltedPassword].some(({ length }) => length === 0 || length > MAX_BYTES)
  ) {
    return reject(`The salt and the salted password must have 1 to ${MAX_BYTES} bytes`);
  }
}
