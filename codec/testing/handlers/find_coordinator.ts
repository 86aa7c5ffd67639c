import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { CoordinatorType } from "../../protocol/enums.ts";
import { FindCoordinatorServer } from "../../protocol/messages/find-coordinator.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { INVALID_REQUEST_ERROR } from "./shared.ts";

/** The first version that looks up several keys at once (KIP-699). */
const FIRST_BATCH_VERSION = 4;

export const findCoordinatorHandler: ApiHandler = defineHandler(
  FindCoordinatorServer,
  (request, { apiVersion, cluster }) => {
    const isValidType = Object.values<number>(CoordinatorType).includes(request.keyType);
    const failure = isValidType
      ? { errorCode: ErrorCode.COORDINATOR_NOT_AVAILABLE }
      : INVALID_REQUEST_ERROR;
    const find = (key: string) => {
      const node = isValidType ? cluster.findCoordinator(key, request.keyType) : undefined;
      const { nodeId = -1, host = "", port = -1 } = node ?? {};
      return { ...node ? { errorCode: ErrorCode.NONE } : failure, nodeId, host, port };
    };
    if (apiVersion >= FIRST_BATCH_VERSION) {
      const keys = request.coordinatorKeys;
      return { coordinators: keys.map((key) => ({ key, errorMessage: "", ...find(key) })) };
    }
    // In these versions, Kafka reports success with the message "NONE".
    const result = find(request.key);
    return { errorMessage: result.errorCode === ErrorCode.NONE ? "NONE" : null, ...result };
  },
);
