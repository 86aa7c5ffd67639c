// Checks that groups and transactions have a coordinator, and that producers can get an ID.

import { quoteName } from "../analysis/text/strings.ts";
import { formatCount } from "../capture/format.ts";
import { OFFSETS_TOPIC } from "../client/admin/groups.ts";
import { fetchMetadata } from "../client/admin/metadata.ts";
import { createResponseError } from "../client/errors/response_errors.ts";
import { ApiKey, ErrorCode } from "../protocol/catalog/constants.ts";
import { CoordinatorType } from "../protocol/enums.ts";
import { formatErrorCode } from "../protocol/format_error_code.ts";
import { isDenied, type Session } from "./session.ts";

/** How long to wait for a coordinator. A new cluster first has to create its internal topic. */
const CREATION_MS = 5_000;

const KINDS = {
  group: {
    keyType: CoordinatorType.GROUP,
    noun: "group",
    permission: "Read",
    topic: OFFSETS_TOPIC,
    setting: "offsets.topic.replication.factor",
    effect: "Consumers wait without an error, and receive nothing.",
  },
  transaction: {
    keyType: CoordinatorType.TRANSACTION,
    noun: "transactional ID",
    permission: "Write",
    topic: "__transaction_state",
    setting: "transaction.state.log.replication.factor",
    effect: "Transactional producers time out when they start.",
  },
};

/**
 * Returns whether there is a coordinator that can be reached, and otherwise records why not.
 *
 * @param key The group ID or transactional ID. Without one, it checks whether any group can work.
 */
export async function checkCoordinator(
  session: Session,
  kind: "group" | "transaction",
  key: string | undefined,
  brokerCount: number,
): Promise<boolean> {
  const { keyType, noun, permission, topic, setting, effect } = KINDS[kind];
  const subject = key === undefined ? "consumer groups" : `${noun} ${quoteName(key)}`;
  const factor = Number(session.getBrokerConfig(setting));
  let result!: { readonly errorCode: number; readonly nodeId: number };
  await session.watch(CREATION_MS, async () => {
    result = await session.findCoordinator(keyType, key ?? "kafka-wire-check");
    return result.errorCode !== ErrorCode.COORDINATOR_NOT_AVAILABLE || factor > brokerCount;
  });
  const { errorCode, nodeId } = result;
  const error = `FindCoordinator returns ${formatErrorCode(errorCode)}.`;
  if (!errorCode && !session.nodes.has(nodeId)) {
    session.skip(`The coordinator of ${subject}`, "failed", `broker ${nodeId} cannot be reached`);
    return false;
  }
  if (!errorCode) {
    session.pass(
      key === undefined ? "Groups have a coordinator" : `Broker ${nodeId} coordinates ${subject}`,
    );
    // FindCoordinator needs only Describe. InitProducerId needs Write, but would fence the producer.
    if (kind === "transaction") {
      const reason = "Kafka tests it only when a producer starts, which would fence a running one";
      session.skip(`The permission to write with ${subject}`, "unsupported", reason);
    }
    return true;
  }
  if (errorCode === ErrorCode.COORDINATOR_NOT_AVAILABLE) {
    const { topics } = await fetchMetadata(session, [topic]);
    const brokers = `the cluster has ${formatCount(brokerCount, "live broker")}`;
    let cause = `It needs a leader in ${topic}, and ${brokers}.`;
    let advice = `Start more brokers, or set ${setting} to at most ${brokerCount}. ` +
      "Its default is 3.";
    if (topics[0]?.errorCode === ErrorCode.NONE) {
      cause = `Its partition of ${topic} has no leader.`;
      advice = "Start the brokers that are down.";
    } else if (factor > brokerCount) {
      cause = `${topic} cannot be created, because ${setting} is ${factor} and ${brokers}.`;
    }
    const title = `There is no coordinator for ${subject}`;
    const detail = `${error} ${effect} ${cause}`;
    session.report({ kind: "no-coordinator", severity: "error", title, detail, advice });
  } else if (!isDenied(createResponseError(errorCode))) throw createResponseError(errorCode);
  else if (key === undefined) {
    session.skip("The coordinators of groups", "denied", "this user needs to name a group");
  } else {
    session.report({
      kind: "authorization-failure",
      severity: "error",
      title: `This user may not use ${subject}`,
      detail: error,
      advice: `Add an ACL that allows ${permission} on the ${noun}, or choose one that the user ` +
        "has an ACL for.",
    });
  }
  return false;
}

/** Reports a broker without InitProducerId, unless the client is known to do without it. */
export function checkProducerIds(session: Session): void {
  const { enableIdempotence, transactionalId } = session.settings;
  const isNeeded = transactionalId !== undefined || enableIdempotence;
  if (isNeeded === false || session.bootstrap.versions[ApiKey.InitProducerId]) return;
  session.report({
    kind: "rejected-setting",
    severity: isNeeded ? "error" : "warning",
    title: "The broker does not support InitProducerId",
    detail: "A producer needs it for transactions and for idempotence, which is often the default.",
    advice: "Set enable.idempotence to false, and use no transactional.id.",
  });
}
