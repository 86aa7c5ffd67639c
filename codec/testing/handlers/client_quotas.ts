// Quotas are validated, stored and reported (KIP-546). The fake never throttles a client for them.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { groupBy } from "../../protocol/group_by.ts";
import {
  type AlterClientQuotasRequestOpData,
  AlterClientQuotasServer,
} from "../../protocol/messages/alter-client-quotas.ts";
import {
  type DescribeClientQuotasRequest,
  DescribeClientQuotasServer,
} from "../../protocol/messages/describe-client-quotas.ts";
import type { ApiError } from "../metadata/cluster_state.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { parseIpv4Range, toAccessError } from "../security/access.ts";
import { type Quotas, validateCapacity } from "../security/security_store.ts";
import { createError, invalidRequest, SUCCESS } from "./api_errors.ts";

/** In the order in which Kafka lists them. */
const ENTITY_TYPES = ["client-id", "user", "ip"];
const MATCH_TYPES = ["MATCH_TYPE_EXACT", "MATCH_TYPE_DEFAULT", "MATCH_TYPE_SPECIFIED"];
const [EXACT, SPECIFIED] = [0, 2];
/**
 * The type of each quota, in the order in which Kafka lists up to three of them. Only
 * `connection_creation_rate` applies to IP addresses.
 */
const QUOTA_TYPES = new Map([
  ["consumer_byte_rate", "LONG"],
  ["controller_mutation_rate", "DOUBLE"],
  ["request_percentage", "DOUBLE"],
  ["producer_byte_rate", "LONG"],
  ["connection_creation_rate", "INT"],
]);

export const alterClientQuotasHandler: ApiHandler = defineHandler(
  AlterClientQuotasServer,
  (request, { access, cluster: { security: { quotas } } }) => {
    const denial = toAccessError(access.checkCluster(AclOperation.ALTER_CONFIGS));
    const byEntity = groupBy(
      request.entries,
      ({ entity }) =>
        JSON.stringify(
          ENTITY_TYPES.map((type) =>
            entity.filter((it) => it.entityType === type).map((it) => it.entityName)
          ),
        ),
    );
    const entries = [...byEntity].map(([key, [entry, duplicate]]) => {
      const entity = entry!.entity
        .map(({ entityType, entityName }) => ({ entityType, entityName }))
        .sort((a, b) => ENTITY_TYPES.indexOf(a.entityType) - ENTITY_TYPES.indexOf(b.entityType));
      if (denial) return { entity, ...denial };
      const { ops } = entry!;
      const isRepeated = duplicate || new Set(ops.map(({ key }) => key)).size < ops.length;
      const error = isRepeated
        ? invalidRequest(`Ignoring duplicate entity ${formatEntity(entity)}`)
        : validateEntity(entity) ?? ops.map((op) => validateQuota(op, entity)).find(Boolean) ??
          validateCapacity(quotas, key);
      if (error || request.validateOnly) return { entity, ...error ?? SUCCESS };
      const values = new Map(quotas.get(key)?.values);
      for (const op of ops) {
        if (op.remove) values.delete(op.key);
        else values.set(op.key, op.value);
      }
      if (values.size > 0) quotas.set(key, { entity, values });
      else quotas.delete(key);
      return { entity, ...SUCCESS };
    });
    return { throttleTimeMs: 0, entries };
  },
);

export const describeClientQuotasHandler: ApiHandler = defineHandler(
  DescribeClientQuotasServer,
  ({ components, strict }, { access, cluster }) => {
    const error = toAccessError(access.checkCluster(AclOperation.DESCRIBE_CONFIGS)) ??
      validateFilter(components);
    if (error) return { throttleTimeMs: 0, ...error, entries: null };
    const entries = [...cluster.security.quotas.values()]
      .filter(({ entity }) => !strict || entity.length === components.length)
      .filter(({ entity }) =>
        components.every(({ entityType, matchType, match }) =>
          entity.some((it) =>
            it.entityType === entityType && (matchType === SPECIFIED || it.entityName === match)
          )
        )
      )
      .map(({ entity, values }) => ({
        entity,
        values: [...QUOTA_TYPES.keys()]
          .filter((key) => values.has(key))
          .map((key) => ({ key, value: values.get(key)! })),
      }));
    return { throttleTimeMs: 0, ...SUCCESS, errorMessage: "", entries };
  },
);

function validateEntity(entity: Quotas["entity"]): ApiError | undefined {
  if (entity.length === 0) return invalidRequest("Invalid empty client quota entity");
  for (const [i, { entityType, entityName }] of entity.entries()) {
    if (!ENTITY_TYPES.includes(entityType)) {
      return invalidRequest(`Unhandled client quota entity type: ${entityType}`);
    }
    if (entity.findIndex((it) => it.entityType === entityType) < i) {
      return invalidRequest(`Invalid client quota entity, duplicate entity entry ${entityType}`);
    }
    if (entityName === "") return invalidRequest(`Empty ${entityType} not supported`);
    if (entityType !== "ip") continue;
    if (entity.length > 1) {
      return invalidRequest(
        "Invalid quota entity combination, IP entity shouldnot be combined with User or ClientId",
      );
    }
    if (entityName !== null && !isAddress(entityName)) {
      return invalidRequest(`${entityName} is not a valid IP or resolvable host.`);
    }
  }
}

/** The fake resolves no host name but `localhost`. */
function isAddress(host: string): boolean {
  if (host.includes(":")) return URL.canParse(`http://[${host}]`);
  return host === "localhost" || parseIpv4Range(host)?.size === 1;
}

function validateQuota(
  { key, value, remove }: AlterClientQuotasRequestOpData,
  entity: Quotas["entity"],
): ApiError | undefined {
  if (remove) return undefined;
  const type = QUOTA_TYPES.get(key);
  if (!type || (type === "INT") !== (entity[0]!.entityType === "ip")) {
    return invalidRequest(`Invalid configuration key ${key}`);
  }
  if (!Number.isFinite(value)) return invalidRequest(`Quota ${key} must be a finite number`);
  if (value <= 0) return invalidRequest(`Quota ${key} must be greater than 0`);
  if (type === "DOUBLE") return undefined;
  if (value > (type === "INT" ? 2 ** 31 - 1 : 2 ** 63)) {
    return invalidRequest(
      `Proposed value for ${key} is too large for ${type === "INT" ? "an" : "a"} ${type}.`,
    );
  }
  return Number.isInteger(value)
    ? undefined
    : invalidRequest(`${key} cannot be a fractional value.`);
}

function validateFilter(
  components: DescribeClientQuotasRequest["components"],
): ApiError | undefined {
  const types = new Set<string>();
  for (const { entityType, matchType, match } of components) {
    if (entityType === "") return invalidRequest("Invalid empty entity type.");
    if (types.has(entityType)) {
      return invalidRequest(
        `Entity type ${entityType} cannot appear more than once in the filter.`,
      );
    }
    if (!ENTITY_TYPES.includes(entityType)) {
      return createError(ErrorCode.UNSUPPORTED_VERSION, `Unsupported entity type ${entityType}`);
    }
    if (!MATCH_TYPES[matchType]) return invalidRequest(`Unknown match type ${matchType}`);
    if ((matchType === EXACT) === (match === null)) {
      const problem = match === null ? "set match string to null" : "also specified a match string";
      return invalidRequest(`Request specified ${MATCH_TYPES[matchType]}, but ${problem}.`);
    }
    types.add(entityType);
  }
  if (!types.has("ip") || types.size === 1) return undefined;
  return invalidRequest(
    "Invalid entity filter component combination. IP filter component should not be used with " +
      "user or clientId filter component.",
  );
}

function formatEntity(entity: Quotas["entity"]): string {
  return `ClientQuotaEntity(entries={${
    entity.map((it) => `${it.entityType}=${it.entityName}`).join(", ")
  }})`;
}
