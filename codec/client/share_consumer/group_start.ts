// Unless its config says otherwise, a share group starts each partition wherever the log ends at its
// first fetch, and so skips jobs. Kafka accepts start offsets only while a group has no members, so
// only the config also covers the topics that a running group gets later.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { alterConfigs, describeConfigs } from "../admin/configs.ts";
import { awaitBrokers } from "../admin/metadata.ts";
import { type Caller, Operation } from "../admin/operation.ts";
import { addContext, toClientError } from "../errors/causes.ts";
import { ClientError, isTransient } from "../errors/client_error.ts";
import type { ShareContext } from "./options.ts";

const RESET_CONFIG = "share.auto.offset.reset";
export const RESET_ADVICE: string = `To read them, stop the consumers, set the group's config ` +
  `${RESET_CONFIG} to earliest, and reset its offsets. To skip them, set that config to latest.`;
const REFUSAL_ADVICE = "Without that config, the group would skip jobs. Set it to earliest. The " +
  "worker needs DESCRIBE_CONFIGS on the group to see that, or ALTER_CONFIGS to set it itself. Once " +
  'it is set, a worker with only READ can pass autoOffsetReset: "latest" to rely on it unchecked.';

/** Returns whether nobody has chosen where a share group starts. */
export async function hasDefaultReset(caller: Caller, groupId: string): Promise<boolean> {
  return (await describeConfigs(caller, { group: groupId }))[RESET_CONFIG]?.isDefault ?? false;
}

/** Makes the group start at the oldest record, unless somebody has chosen otherwise. */
export async function configureStart(context: ShareContext): Promise<void> {
  const { groupId, autoOffsetReset } = context.settings;
  if (autoOffsetReset === "latest") return;
  const config = describeConfig(groupId);
  const run = <Result>(verb: string, steps: (operation: Operation) => Promise<Result>) =>
    new Operation(context, `${verb} ${config}`).run(steps).catch(addRefusalAdvice);
  if (await run("read", (it) => isChosen(it, groupId))) return;
  await run("set", (it) => alterConfigs(it, { group: groupId }, { [RESET_CONFIG]: "earliest" }));
  const message = `Set ${config} to earliest, so that the group skips no job.`;
  context.emit({ type: "startConfigured", level: "info", message });
}

async function isChosen(operation: Operation, groupId: string): Promise<boolean> {
  if (!await operation.retry(() => hasDefaultReset(operation, groupId))) return true;
  // That broker may be lagging, and we must not overwrite what an operator has just set.
  let isSet = false;
  await awaitBrokers(operation, async (broker) => {
    if (!await hasDefaultReset(broker, groupId)) isSet = true;
    return true;
  });
  return isSet;
}

/**
 * Throws a transient error unless a broker shows the config. A partition's leader applies it at the
 * first fetch, and may lag behind the broker that has shown it to us or to another worker.
 */
export async function confirmStart(context: ShareContext, nodeId: number): Promise<void> {
  const { groupId, autoOffsetReset, requestTimeoutMs } = context.settings;
  if (autoOffsetReset === "latest") return;
  const broker: Caller = {
    remainingMs: requestTimeoutMs,
    call: (api, request) => context.call(api, request, { node: nodeId }),
  };
  const config = describeConfig(groupId);
  const isDefault = await hasDefaultReset(broker, groupId)
    .catch((error) => addRefusalAdvice(addContext(`read ${config}`, toClientError(error))));
  if (!isDefault) return;
  throw new ClientError(`node ${nodeId} does not show ${config}`, {
    reason: "ERROR_RESPONSE",
    errorCode: ErrorCode.REQUEST_TIMED_OUT,
    advice: "That broker may be lagging. If somebody has removed the config, set it again.",
  });
}

function describeConfig(groupId: string): string {
  return `the config ${RESET_CONFIG} of share group ${JSON.stringify(groupId)}`;
}

function addRefusalAdvice(error: ClientError): never {
  if (error.errorCode === undefined || isTransient(error as unknown)) throw error;
  throw new ClientError(error.problem, { ...error, advice: REFUSAL_ADVICE });
}
