// Checks that several transaction handlers share.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { CoordinatorType } from "../../protocol/enums.ts";
import type { FakePartition } from "../metadata/cluster_state.ts";
import type { RequestContext } from "./handler.ts";
import type {
  Participant,
  TransactionalProducer,
} from "../transactions/transaction_coordinator.ts";

/** Returns an error code if the transactional ID is empty or another broker coordinates it. */
export function validateTransactionalId(
  { cluster, node }: RequestContext,
  transactionalId: string,
): number | undefined {
  if (transactionalId === "") return ErrorCode.INVALID_REQUEST;
  const coordinator = cluster.findCoordinator(transactionalId, CoordinatorType.TRANSACTION);
  return coordinator?.nodeId === node.nodeId ? undefined : ErrorCode.NOT_COORDINATOR;
}

/** Replaces PRODUCER_FENCED in the versions of an API that are older than that code (KIP-588). */
export function downgradeFenced(errorCode: number, isOldVersion: boolean): number {
  const isUnknown = isOldVersion && errorCode === ErrorCode.PRODUCER_FENCED;
  return isUnknown ? ErrorCode.INVALID_PRODUCER_EPOCH : errorCode;
}

/**
 * Returns the error code for a transactional Produce or TxnOffsetCommit (KIP-890).
 *
 * @param versions `abortable` is the first version of the API that has TRANSACTION_ABORTABLE. From
 * version `v2`, the request itself adds the participant to the transaction.
 */
export function validateTransactionalWrite(
  { apiVersion, cluster: { configs, transactions }, node, nowMs }: RequestContext,
  producer: TransactionalProducer,
  participant: Participant,
  versions: { readonly abortable: number; readonly v2: number },
): number {
  const isV2 = apiVersion >= versions.v2;
  const isVerified = isV2 ||
    configs.broker(node.nodeId).getBoolean("transaction.partition.verification.enable");
  if (!isVerified) return ErrorCode.NONE;
  const errorCode = isV2
    ? transactions.add(producer, [participant], nowMs)
    : transactions.verify(producer, participant);
  if (errorCode === ErrorCode.PRODUCER_FENCED) return ErrorCode.INVALID_PRODUCER_EPOCH;
  const isUnknown = errorCode === ErrorCode.TRANSACTION_ABORTABLE &&
    apiVersion < versions.abortable;
  return isUnknown ? ErrorCode.INVALID_TXN_STATE : errorCode;
}

/** Makes a partition forget the producers that have exceeded `producer.id.expiration.ms`. */
export function expireProducers(
  { cluster, node, nowMs }: RequestContext,
  { log }: FakePartition,
): void {
  log.producers.expire(
    cluster.configs.broker(node.nodeId).getNumber("producer.id.expiration.ms"),
    nowMs,
  );
}
