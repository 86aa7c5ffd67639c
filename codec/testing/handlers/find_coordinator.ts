import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation, CoordinatorType } from "../../protocol/enums.ts";
import { FindCoordinatorServer } from "../../protocol/messages/find-coordinator.ts";
import { toAccessError } from "../security/access.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "./handler.ts";
import { INVALID_REQUEST_ERROR } from "./api_errors.ts";

/** The first version that looks up several keys at once (KIP-699). */
const FIRST_BATCH_VERSION = 4;
const NO_NODE = { nodeId: -1, host: "", port: -1 };

export const findCoordinatorHandler: ApiHandler = defineHandler(
  FindCoordinatorServer,
  ({ key, keyType, coordinatorKeys }, context) => {
    if (context.apiVersion >= FIRST_BATCH_VERSION) {
      const coordinators = coordinatorKeys
        .map((key) => ({ key, errorMessage: "", ...findCoordinator(context, key, keyType) }));
      return { coordinators };
    }
    // In these versions, Kafka reports success with the message "NONE".
    const result = findCoordinator(context, key, keyType);
    const denial = toAccessError(checkAccess(context, key, keyType));
    return { errorMessage: result.errorCode ? null : "NONE", ...result, ...denial };
  },
);

function findCoordinator(context: RequestContext, key: string, keyType: number) {
  const denial = checkAccess(context, key, keyType);
  if (denial) return { errorCode: denial, ...NO_NODE };
  const isValidType = Object.values<number>(CoordinatorType).includes(keyType);
  if (!isValidType) return { ...INVALID_REQUEST_ERROR, ...NO_NODE };
  const node = context.cluster.findCoordinator(key, keyType);
  if (!node) return { errorCode: ErrorCode.COORDINATOR_NOT_AVAILABLE, ...NO_NODE };
  return { errorCode: ErrorCode.NONE, nodeId: node.nodeId, host: node.host, port: node.port };
}

function checkAccess({ access }: RequestContext, key: string, keyType: number): number {
  if (keyType === CoordinatorType.GROUP) return access.checkGroup(AclOperation.DESCRIBE, key);
  if (keyType === CoordinatorType.SHARE) return access.checkCluster(AclOperation.CLUSTER_ACTION);
  return access.checkTransaction(AclOperation.DESCRIBE, key);
}
