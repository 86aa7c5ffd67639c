import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { EndpointType } from "../../protocol/enums.ts";
import {
  type DescribeClusterResponseInit,
  DescribeClusterServer,
} from "../../protocol/messages/describe-cluster.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";

export const describeClusterHandler: ApiHandler = defineHandler(
  DescribeClusterServer,
  (request, { access, cluster }) =>
    validateEndpointType(request.endpointType, "BROKER") ?? {
      throttleTimeMs: 0,
      errorCode: ErrorCode.NONE,
      clusterId: cluster.clusterId,
      controllerId: cluster.controllerId,
      brokers: [...cluster.nodes.values()]
        .filter(({ isFenced }) => request.includeFencedBrokers || !isFenced)
        .sort((a, b) => a.nodeId - b.nodeId)
        .map(({ nodeId, ...node }) => ({ brokerId: nodeId, ...node })),
      ...request.includeClusterAuthorizedOperations &&
        { clusterAuthorizedOperations: access.getClusterOperations() },
    },
);

/** Returns an error response if the requested endpoint type is not that of this listener. */
export function validateEndpointType(
  requested: number,
  listener: "BROKER" | "CONTROLLER",
): DescribeClusterResponseInit | undefined {
  if (requested === EndpointType[listener]) return undefined;
  const other = listener === "BROKER" ? "CONTROLLER" : "BROKER";
  const error = requested === EndpointType[other]
    ? {
      errorCode: ErrorCode.MISMATCHED_ENDPOINT_TYPE,
      errorMessage: `The request was sent to an endpoint of type ${listener}, ` +
        `but we wanted an endpoint of type ${other}`,
    }
    : {
      errorCode: ErrorCode.UNSUPPORTED_ENDPOINT_TYPE,
      errorMessage: `Unsupported endpoint type ${requested}`,
    };
  return { throttleTimeMs: 0, ...error, clusterId: "", controllerId: -1, brokers: [] };
}
