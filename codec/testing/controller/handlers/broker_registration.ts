import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import { AclOperation } from "../../../protocol/enums.ts";
import {
  type BrokerRegistrationRequest,
  BrokerRegistrationServer,
} from "../../../protocol/messages/broker-registration.ts";
import { RegisterBrokerRecordCodec } from "../../../protocol/messages/register-broker-record.ts";
import { encodeMetadataRecord } from "../../../protocol/records/metadata_record.ts";
import { createUuid } from "../../metadata/cluster_state.ts";
import { METADATA_VERSION } from "../../metadata/features.ts";
import { type ApiHandler, defineHandler } from "../../handlers/handler.ts";
import type { ControllerState } from "../controller_state.ts";
import { createLeaveRecords } from "../partition_changes.ts";
import type { Quorum } from "../quorum.ts";

/** The first 100 UUIDs cannot be directory IDs (KIP-858). */
const RESERVED_DIRECTORIES = new Set(Array.from({ length: 100 }, (_, i) => createUuid("", i)));

/** The limit on the brokers that clients can register, and on the lists in each registration. */
const MAX_COUNT = 100;

export function brokerRegistrationHandler(quorum: Quorum): ApiHandler {
  return defineHandler(BrokerRegistrationServer, (request, { access, node }) => {
    const errorCode = access.checkCluster(AclOperation.CLUSTER_ACTION);
    if (errorCode) return { errorCode };
    const { brokerId, listeners, features, logDirs } = request;
    const brokers = new Set(quorum.state.registrations.keys()).add(brokerId);
    if (Math.max(brokers.size, listeners.length, features.length, logDirs.length) > MAX_COUNT) {
      throw new RangeError(
        `The fake cluster is limited to ${MAX_COUNT} brokers, each with as many listeners, ` +
          "features and log directories.",
      );
    }
    const result = quorum.isLeader(node)
      ? registerBroker(quorum.state, request)
      : { errorCode: ErrorCode.NOT_CONTROLLER, brokerEpoch: -1n };
    return { ...result };
  });
}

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
  const brokerEpoch = amended?.brokerEpoch ?? state.metadata.log.endOffset;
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
function validateRegistration(
  state: ControllerState,
  request: BrokerRegistrationRequest,
): number {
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
