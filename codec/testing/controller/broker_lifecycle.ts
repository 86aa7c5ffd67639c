// Registers brokers, and moves them from state to state as their heartbeats ask (KIP-631).

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import type {
  BrokerHeartbeatRequest,
  BrokerHeartbeatResponseInit,
} from "../../protocol/messages/broker-heartbeat.ts";
import type { BrokerRegistrationRequest } from "../../protocol/messages/broker-registration.ts";
import { RegisterBrokerRecordCodec } from "../../protocol/messages/register-broker-record.ts";
import { encodeMetadataRecord } from "../../protocol/records/metadata_record.ts";
import { hasSameItems } from "../groups/group.ts";
import { createUuid } from "../metadata/cluster_state.ts";
import { METADATA_VERSION } from "../metadata/features.ts";
import type { ControllerState } from "./controller_state.ts";
import {
  createFenceRecords,
  createLeaveRecords,
  createRejoinRecords,
} from "./partition_changes.ts";
import { encodeBrokerChange } from "./records.ts";
import type { Registration } from "./registration.ts";

/** The first 100 UUIDs cannot be directory IDs (KIP-858). */
const RESERVED_DIRECTORIES = new Set(Array.from({ length: 100 }, (_, i) => createUuid("", i)));

/** Kafka's `BrokerControlState` (KIP-631). */
type BrokerState = "FENCED" | "UNFENCED" | "CONTROLLED_SHUTDOWN" | "SHUTDOWN_NOW";

/**
 * Registers a broker. A new incarnation starts fenced, with the log end offset as its epoch. A
 * repeated request from the same incarnation updates the registration but keeps epoch and state.
 */
export function registerBroker(
  state: ControllerState,
  request: BrokerRegistrationRequest,
): { errorCode: number; brokerEpoch: bigint } {
  const errorCode = validateRegistration(state, request);
  if (errorCode !== ErrorCode.NONE) return { errorCode, brokerEpoch: -1n };
  const { brokerId, incarnationId, listeners, features, rack, logDirs, pod } = request;
  const previous = state.registrations.get(brokerId);
  const amended = previous?.incarnationId === incarnationId ? previous : undefined;
  const brokerEpoch = amended?.brokerEpoch ?? state.quorum.log.endOffset;
  const wasCleanShutdown = request.previousBrokerEpoch === previous?.brokerEpoch;
  state.write([
    ...amended ? [] : createLeaveRecords(state, brokerId, wasCleanShutdown),
    encodeMetadataRecord(RegisterBrokerRecordCodec, {
      brokerId,
      isMigratingZkBroker: false,
      incarnationId,
      brokerEpoch,
      endPoints: listeners.map(({ unknownTaggedFields: _, ...listener }) => listener),
      features: features.map(({ unknownTaggedFields: _, ...feature }) => feature),
      rack,
      fenced: amended?.node.isFenced ?? true,
      inControlledShutdown: amended?.inControlledShutdown ?? false,
      logDirs,
      cordonedLogDirs: null, // The first heartbeat reports the cordoned directories.
      pod,
    }, 4),
  ]);
  return { errorCode, brokerEpoch };
}

/** Returns the error code for a request. The checks run in the same order as in Kafka. */
function validateRegistration(state: ControllerState, request: BrokerRegistrationRequest): number {
  const { brokerId, logDirs, features } = request;
  if (request.clusterId !== state.cluster.clusterId) return ErrorCode.INCONSISTENT_CLUSTER_ID;
  const previous = state.registrations.get(brokerId);
  const isAlive = previous && state.sessions.get(brokerId) === previous.brokerEpoch;
  if (isAlive && previous.incarnationId !== request.incarnationId) {
    return ErrorCode.DUPLICATE_BROKER_REGISTRATION;
  }
  if (request.isMigratingZkBroker) return ErrorCode.BROKER_ID_NOT_REGISTERED;

  const usedDirs = [...state.registrations.values()]
    .flatMap((other) => other === previous ? [] : other.logDirs);
  const hasInvalidDir = logDirs.some((id) => RESERVED_DIRECTORIES.has(id) || usedDirs.includes(id));
  if (logDirs.length === 0 || new Set(logDirs).size < logDirs.length || hasInvalidDir) {
    return ErrorCode.INVALID_REGISTRATION;
  }

  for (const { name, minSupportedVersion, maxSupportedVersion } of features) {
    const level = state.features.get(name) ?? 0;
    if (level < minSupportedVersion || level > maxSupportedVersion) {
      return ErrorCode.UNSUPPORTED_VERSION;
    }
  }
  const names = new Set(features.map(({ name }) => name));
  if (!names.has(METADATA_VERSION)) return ErrorCode.INVALID_REGISTRATION;
  const supportsAll = [...state.features.keys()].every((name) => names.has(name));
  return supportsAll ? ErrorCode.NONE : ErrorCode.UNSUPPORTED_VERSION;
}

/** Renews a broker's session and writes the records for any change of its state. */
export function processHeartbeat(
  state: ControllerState,
  request: Omit<BrokerHeartbeatRequest, "offlineLogDirs">,
): Omit<BrokerHeartbeatResponseInit, "throttleTimeMs"> {
  const { brokerId, brokerEpoch, cordonedLogDirs } = request;
  const broker = state.registrations.get(brokerId);
  if (broker?.brokerEpoch !== brokerEpoch) {
    return { errorCode: ErrorCode.STALE_BROKER_EPOCH, shouldShutDown: false };
  }
  state.sessions.set(brokerId, brokerEpoch);

  const isCaughtUp = request.currentMetadataOffset >= broker.offset;
  const isLeader = state.cluster.topics.some(({ partitions }) =>
    partitions.some(({ leaderId }) => leaderId === brokerId)
  );
  const current = getState(broker);
  const next = getNextState(current, request, isCaughtUp, isLeader);
  const records = next === current ? [] : createTransitionRecords(state, broker, next);
  const known = broker.cordonedLogDirs;
  if (cordonedLogDirs && !(known && hasSameItems(new Set(known), new Set(cordonedLogDirs)))) {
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
  { wantFence, wantShutDown }: Pick<BrokerHeartbeatRequest, "wantFence" | "wantShutDown">,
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

function createTransitionRecords(state: ControllerState, broker: Registration, next: BrokerState) {
  const { nodeId } = broker.node;
  if (next === "UNFENCED") {
    return [encodeBrokerChange(broker, { fenced: -1 }), ...createRejoinRecords(state, nodeId)];
  }
  if (next !== "CONTROLLED_SHUTDOWN") return createFenceRecords(state, broker);
  const change = encodeBrokerChange(broker, { inControlledShutdown: 1 });
  return [change, ...createLeaveRecords(state, nodeId, true)];
}
