import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import { AclOperation } from "../../../protocol/enums.ts";
import { DescribeClusterServer } from "../../../protocol/messages/describe-cluster.ts";
import { validateEndpointType } from "../../handlers/cluster.ts";
import { toAccessError } from "../../security/access.ts";
import { type ApiHandler, defineHandler } from "../../handlers/handler.ts";
import type { Quorum } from "../quorum.ts";

/** Lists the controllers instead of the brokers (KIP-919). */
export function describeClusterHandler(quorum: Quorum): ApiHandler {
  return defineHandler(DescribeClusterServer, (request, { access, apiVersion, cluster }) => {
    const denial = toAccessError(access.checkCluster(AclOperation.ALTER));
    if (denial) return { ...denial, clusterId: "", brokers: [] };
    const { endpointType } = request;
    const error = validateEndpointType(endpointType, "CONTROLLER");
    // Version 0 always requests brokers, and predates the MISMATCHED_ENDPOINT_TYPE error code.
    if (error) return apiVersion === 0 ? { ...error, errorCode: ErrorCode.INVALID_REQUEST } : error;
    return {
      errorCode: ErrorCode.NONE,
      endpointType,
      clusterId: cluster.clusterId,
      controllerId: quorum.leader.nodeId,
      brokers: quorum.voters.map(({ node: { nodeId, host, port } }) => ({
        brokerId: nodeId,
        host,
        port,
        rack: null,
        isFenced: false,
      })),
      ...request.includeClusterAuthorizedOperations &&
        { clusterAuthorizedOperations: access.getClusterOperations() },
    };
  });
}
