import { ErrorCode } from "../../protocol/catalog/constants.ts";
import type {
  DescribeConfigsRequestInit,
  DescribeConfigsResponse,
} from "../../protocol/messages/describe-configs.ts";
import type { DynamicConfigEffect } from "./effects.ts";
import type { DescribedReport } from "./inputs.ts";

/**
 * Returns the DescribeConfigs request for a `describe` action. Do not add other resources to it: a
 * broker that does not know the resource type fails the whole request.
 */
export function createDescribeRequest(
  action: Extract<DynamicConfigEffect, { readonly type: "describe" }>,
): DescribeConfigsRequestInit {
  const { resourceType, resourceName, keys } = action;
  return { resources: [{ resourceType, resourceName, configurationKeys: keys }] };
}

/**
 * Converts the response to {@linkcode createDescribeRequest} into a `described` report, without the
 * values of sensitive entries. A response with no result counts as `UNKNOWN_SERVER_ERROR`.
 *
 * If the broker does not support DescribeConfigs at all, report `described` with the error code
 * `UNSUPPORTED_VERSION` yourself.
 */
export function toDescribedReport(
  response: Pick<DescribeConfigsResponse, "results">,
): DescribedReport {
  const { errorCode, resourceType, resourceName, configs } = response.results[0] ??
    { errorCode: ErrorCode.UNKNOWN_SERVER_ERROR, resourceType: 0, resourceName: "", configs: [] };
  const entries = configs.map(({ name, value, isSensitive, configSource }) => ({
    name,
    value: isSensitive ? null : value,
    isSensitive,
    source: configSource,
  }));
  return { type: "described", errorCode, resourceType, resourceName, entries };
}
