import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import { AclOperation } from "../../../protocol/enums.ts";
import { UnregisterBrokerRecordCodec } from "../../../protocol/messages/unregister-broker-record.ts";
import { UnregisterBrokerServer } from "../../../protocol/messages/unregister-broker.ts";
import { encodeMetadataRecord } from "../../../protocol/records/metadata_record.ts";
import { toAccessError } from "../../security/access.ts";
import { type ApiHandler, defineHandler } from "../../handlers/handler.ts";
import { createLeaveRecords } from "../partition_changes.ts";
import type { Quorum } from "../quorum.ts";

/** Removes a broker from the cluster, even if it still has replicas. */
export function unregisterBrokerHandler(quorum: Quorum): ApiHandler {
  const { state } = quorum;
  return defineHandler(UnregisterBrokerServer, ({ brokerId }, { access, node }) => {
    const denial = toAccessError(access.checkCluster(AclOperation.ALTER));
    if (denial) return denial;
    if (!quorum.isLeader(node)) {
      return { errorCode: ErrorCode.NOT_CONTROLLER, errorMessage: null };
    }
    const brokerEpoch = state.registrations.get(brokerId)?.brokerEpoch;
    if (brokerEpoch === undefined) {
      const errorMessage = `Broker ID ${brokerId} is not currently registered`;
      return { errorCode: ErrorCode.BROKER_ID_NOT_REGISTERED, errorMessage };
    }
    state.sessions.delete(brokerId);
    state.write([
      ...createLeaveRecords(state, brokerId, false),
      encodeMetadataRecord(UnregisterBrokerRecordCodec, { brokerId, brokerEpoch }, 0),
    ]);
    return { errorCode: ErrorCode.NONE, errorMessage: "" };
  });
}
