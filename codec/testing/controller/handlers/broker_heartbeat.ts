import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import { AclOperation } from "../../../protocol/enums.ts";
import {
  type BrokerHeartbeatRequest,
  type BrokerHeartbeatResponseInit,
  BrokerHeartbeatServer,
} from "../../../protocol/messages/broker-heartbeat.ts";
import { type ApiHandler, defineHandler } from "../../handlers/handler.ts";
import type { ControllerState } from "../controller_state.ts";
import {
  createFenceRecords,
  createLeaveRecords,
  createRejoinRecords,
} from "../partition_changes.ts";
import type { Quorum } from "../quorum.ts";
import { encodeBrokerChange } from "../records.ts";
import type { Registration } from "../registration.ts";

/** Kafka's `BrokerControlState` (KIP-631). */
type BrokerState = "FENCED" | "UNFENCED" | "CONTROLLED_SHUTDOWN" | "SHUTDOWN_NOW";

const REJECTED = { isCaughtUp: false, isFenced: true, shouldShutDown: false };

export function brokerHeartbeatHandler(quorum: Quorum): ApiHandler {
  return defineHandler(BrokerHeartbeatServer, (request, { access, node }) => {
    const errorCode = access.checkCluster(AclOperation.CLUSTER_ACTION);
    if (errorCode) return { ...REJECTED, errorCode };
    if (!quorum.isLeader(node)) return { ...REJECTED, errorCode: ErrorCode.NOT_CONTROLLER };
    return processHeartbeat(quorum.state, request);
  });
}

/** Renews a broker's session and writes the records for any change of its state. */
export function processHeartbeat(
  state: ControllerState,
  request: BrokerHeartbeatRequest,
): Omit<BrokerHeartbeatResponseInit, "throttleTimeMs"> {
  const { brokerId, brokerEpoch, cordonedLogDirs } = request;
  const broker = state.registrations.get(brokerId);
  if (broker?.brokerEpoch !== brokerEpoch) {
    return { ...REJECTED, errorCode: ErrorCode.STALE_BROKER_EPOCH };
  }
  state.sessions.set(brokerId, brokerEpoch);

  const isCaughtUp = request.currentMetadataOffset >= broker.offset;
  const isLeader = state.cluster.topics.some(({ partitions }) =>
    partitions.some(({ leaderId }) => leaderId === brokerId)
  );
  const current = getState(broker);
  const next = getNextState(current, request, isCaughtUp, isLeader);
  const records = next === current ? [] : createTransitionRecords(state, broker, next);
  if (cordonedLogDirs && !hasSameItems(cordonedLogDirs, broker.cordonedLogDirs)) {
    records.push(encodeBrokerChange(broker, { cordonedLogDirs }));
  }
  state.write(records);
  return {
    errorCode: ErrorCode.NONE,
    isCaughtUp,
    isFenced: next === "FENCED" || next === "SHUTDOWN_NOW",
    shouldShutDown: next === "SHUTDOWN_NOW",
  };
}

function getState({ node, inControlledShutdown }: Registration): BrokerState {
  if (node.isFenced) return "FENCED";
  return inControlledShutdown ? "CONTROLLED_SHUTDOWN" : "UNFENCED";
}

function getNextState(
  current: BrokerState,
  { wantFence, wantShutDown }: BrokerHeartbeatRequest,
  isCaughtUp: boolean,
  isLeader: boolean,
): BrokerState {
  switch (current) {
    case "FENCED":
      if (wantShutDown) return "SHUTDOWN_NOW";
      return wantFence || !isCaughtUp ? "FENCED" : "UNFENCED";
    case "CONTROLLED_SHUTDOWN":
      return isLeader ? "CONTROLLED_SHUTDOWN" : "SHUTDOWN_NOW";
    default:
      if (!wantShutDown) return wantFence ? "FENCED" : "UNFENCED";
      return isLeader && !wantFence ? "CONTROLLED_SHUTDOWN" : "SHUTDOWN_NOW";
  }
}

function createTransitionRecords(
  state: ControllerState,
  broker: Registration,
  next: BrokerState,
): Uint8Array[] {
  const { nodeId } = broker.node;
  switch (next) {
    case "UNFENCED":
      return [encodeBrokerChange(broker, { fenced: -1 }), ...createRejoinRecords(state, nodeId)];
    case "CONTROLLED_SHUTDOWN":
      return [
        encodeBrokerChange(broker, { inControlledShutdown: 1 }),
        ...createLeaveRecords(state, nodeId, true),
      ];
    default:
      return createFenceRecords(state, broker);
  }
}

function hasSameItems(a: readonly string[], b: readonly string[] | null): boolean {
  const items = new Set(b);
  return a.length === b?.length && a.every((item) => items.has(item));
}
