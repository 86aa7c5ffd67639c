// The requests of a transactional producer to its coordinator
//
// Kafka has two versions of the transaction protocol:
//
// - In version 1, the producer registers each partition with the coordinator before it writes to
//   it, and keeps its epoch from one transaction to the next. A broker therefore cannot tell a
//   delayed request of one transaction from a request of the next.
// - In version 2 (KIP-890), a Produce request registers its partitions, and each transaction ends
//   with a new epoch, so that brokers reject delayed requests.
//
// A broker infers the protocol from the API version of each request. So the producer chooses a
// protocol in `init`, and then keeps all its requests within the matching API versions.

import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { AddOffsetsToTxn } from "../../protocol/messages/add-offsets-to-txn.ts";
import { AddPartitionsToTxn } from "../../protocol/messages/add-partitions-to-txn.ts";
import { ApiVersions } from "../../protocol/messages/api-versions.ts";
import { EndTxn } from "../../protocol/messages/end-txn.ts";
import { InitProducerId } from "../../protocol/messages/init-producer-id.ts";
import { Produce } from "../../protocol/messages/produce.ts";
import { TxnOffsetCommit } from "../../protocol/messages/txn-offset-commit.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import { ClientError, isTransient } from "../errors/client_error.ts";
import type { Route } from "../cluster/inputs.ts";
import { checkVersionCaps } from "../cluster_client/version_caps.ts";
import type { BrokerTask } from "../context/status.ts";
import { nestByTopic, requirePartitions, toCommitTopics } from "../context/topics.ts";
import type { MemberIdentity, PartitionOffset } from "../context/transaction_input.ts";
import { createVersionTable, SOFTWARE } from "../connection/version_negotiator.ts";
import type { TopicPartition } from "../cluster/partitions.ts";
import { createPartitionError, findFailures, throwOnError } from "../errors/response_errors.ts";
import type { ProducerContext } from "./options.ts";
import { NO_PRODUCER_ID, type ProducerId, readProducerId } from "./producer_id.ts";

/** For each API, the first version with which a broker applies version 2 of the protocol. */
const FIRST_V2_VERSIONS: { readonly [apiKey: number]: number } = /* @__PURE__ */ (() => ({
  [ApiKey.Produce]: 12,
  [ApiKey.EndTxn]: 5,
  [ApiKey.TxnOffsetCommit]: 5,
}))();
/**
 * The first version of InitProducerId in which a producer can state its current ID and epoch
 * (KIP-360). That lets the coordinator refuse a new epoch to an old producer whose transactional ID
 * has been taken over. With an earlier version, the old producer would get the epoch, and would
 * fence its replacement.
 */
export const FIRST_RENEWAL_VERSION = 3;
/** The first version of TxnOffsetCommit that identifies the group member (KIP-447). */
const FIRST_MEMBER_VERSION = 3;
/** The last version of AddPartitionsToTxn that clients use. Only brokers send later versions. */
const LAST_CLIENT_VERSION = 3;

/** Sends the requests of one transactional ID, and keeps its producer ID and epoch. */
export class TransactionCoordinator {
  /** Describes the requests to the coordinator, for the `STALLED` error if they get no result. */
  readonly work: BrokerTask;
  readonly #context: ProducerContext;
  readonly #transactionalId: string;
  readonly #route: Route;
  #id = NO_PRODUCER_ID;
  #version: 1 | 2 = 1;
  #canRenewEpoch = false;
  #canFenceMembers = false;
  #mayHaveLateRequests = false;

  constructor(context: ProducerContext, transactionalId: string) {
    this.#context = context;
    this.#transactionalId = transactionalId;
    this.#route = { coordinator: "transaction", key: transactionalId };
    const action = `use the transactional ID ${JSON.stringify(transactionalId)}`;
    this.work = { action, route: this.#route };
  }

  get id(): ProducerId {
    return this.#id;
  }

  get version(): 1 | 2 {
    return this.#version;
  }

  /**
   * Whether the coordinator supports KIP-360, so that `init` can safely be called again to get a
   * new epoch.
   */
  get canRenewEpoch(): boolean {
    return this.#canRenewEpoch;
  }

  /**
   * Whether a request of the current epoch has ended with an unknown outcome, such as a timeout. It
   * may still reach the broker, and would then affect whichever transaction is open in this epoch.
   */
  get mayHaveLateRequests(): boolean {
    return this.#mayHaveLateRequests;
  }

  get produceApi(): typeof Produce {
    return this.#limit(Produce);
  }

  /**
   * Chooses the version of the transaction protocol from what the coordinator supports, and
   * requests a new epoch. If an earlier epoch has left a transaction open, the coordinator ends it
   * first.
   */
  async init(deadlineMs: number): Promise<void> {
    const context = this.#context;
    const { transactionTimeoutMs, maxApiVersions } = context.settings;
    await context.retry(this.work, async (timeoutMs) => {
      const { apiKeys, finalizedFeatures } = await this.#call(ApiVersions, SOFTWARE, timeoutMs);
      const versions = createVersionTable(apiKeys, maxApiVersions);
      const getMaxVersion = (key: number) => versions[key]?.max ?? 0;
      const feature = finalizedFeatures.find(({ name }) => name === "transaction.version");
      const hasV2 = (feature?.maxVersionLevel ?? 0) >= 2 &&
        Object.entries(FIRST_V2_VERSIONS).every(([key, first]) => getMaxVersion(+key) >= first);
      this.#version = hasV2 ? 2 : 1;
      this.#canRenewEpoch = getMaxVersion(ApiKey.InitProducerId) >= FIRST_RENEWAL_VERSION;
      this.#canFenceMembers = getMaxVersion(ApiKey.TxnOffsetCommit) >= FIRST_MEMBER_VERSION;
    }, deadlineMs);
    const request = { ...this.#fields, transactionTimeoutMs };
    await context.retry(
      this.work,
      async (timeoutMs) => this.#setId(await this.#call(InitProducerId, request, timeoutMs)),
      deadlineMs,
    );
  }

  /**
   * Adds partitions to the transaction, as version 1 of the protocol requires before they are
   * written to. It makes one attempt.
   */
  async addPartitions(partitions: readonly TopicPartition[], timeoutMs: number): Promise<void> {
    const api = { ...AddPartitionsToTxn, maxVersion: LAST_CLIENT_VERSION };
    const response = await this.#send(
      api,
      {
        v3AndBelowTransactionalId: this.#transactionalId,
        v3AndBelowProducerId: this.#id.producerId,
        v3AndBelowProducerEpoch: this.#id.producerEpoch,
        v3AndBelowTopics: nestByTopic(
          partitions,
          ({ partition }) => partition,
          (name, partitions) => ({ name, partitions }),
        ),
      },
      this.#route,
      timeoutMs,
    );
    // If one partition fails, the others have OPERATION_NOT_ATTEMPTED. Report the real cause.
    const failures = findFailures(response);
    const cause = failures.find(({ code }) => code !== ErrorCode.OPERATION_NOT_ATTEMPTED);
    if (failures.length > 0) throw createPartitionError(cause ?? failures[0]!);
    const topics = response.resultsByTopicV3AndBelow
      .map(({ name, resultsByPartition }) => ({ name, partitions: resultsByPartition }));
    requirePartitions(partitions, topics);
  }

  /** Adds a group's offsets to the transaction. It makes one attempt. */
  async commitOffsets(
    member: MemberIdentity,
    offsets: readonly PartitionOffset[],
    timeoutMs: number,
  ): Promise<void> {
    const { groupId } = member;
    checkVersionCaps({ settings: this.#context.settings }, "fence the offsets of a transaction", {
      TxnOffsetCommit: FIRST_MEMBER_VERSION,
    });
    if (!this.#canFenceMembers) {
      const problem =
        "the input option requires the TxnOffsetCommit of Kafka 2.5 or later. An older broker " +
        "would accept the offsets of a consumer that has lost its partitions (KIP-447)";
      throw new ClientError(problem, { reason: "UNSUPPORTED_VERSION" });
    }
    if (this.#version === 1) {
      await this.#call(AddOffsetsToTxn, { ...this.#fields, groupId }, timeoutMs);
    }
    const request = { ...this.#fields, ...member, topics: toCommitTopics(offsets) };
    const route = { coordinator: "group", key: groupId } as const;
    const response = await this.#send(this.#limit(TxnOffsetCommit), request, route, timeoutMs);
    requirePartitions(offsets, throwOnError(response).topics);
  }

  /**
   * Commits or aborts the transaction. It retries transient errors without a time limit.
   *
   * @throws {ClientError} If the coordinator rejects the request. `sent` is `"maybe"` if an earlier
   *   attempt had an unknown outcome, and so may have ended the transaction.
   */
  async end(committed: boolean): Promise<void> {
    const request = { ...this.#fields, committed };
    let wasRepeated = false;
    await this.#context.retry(this.work, async (timeoutMs) => {
      try {
        const response = await this.#call(this.#limit(EndTxn), request, timeoutMs);
        if (this.#version === 2) this.#setId(response);
      } catch (error) {
        if (!(error instanceof ClientError)) throw error;
        if (error.reason === "ERROR_RESPONSE" && !isTransient(error)) {
          throw Object.assign(error, { sent: wasRepeated ? "maybe" : "no" });
        }
        // Remember whether this attempt may have ended the transaction. CONCURRENT_TRANSACTIONS
        // does not count, because it means that the coordinator has not acted on the request.
        wasRepeated ||= error.sent === "maybe" &&
          error.errorCode !== ErrorCode.CONCURRENT_TRANSACTIONS;
        this.#mayHaveLateRequests ||= wasRepeated;
        throw wasRepeated ? Object.assign(error, { sent: "maybe" }) : error;
      }
    });
  }

  #setId(response: ProducerId): void {
    this.#id = readProducerId(response);
    this.#mayHaveLateRequests = false;
  }

  get #fields(): ProducerId & { readonly transactionalId: string } {
    return { transactionalId: this.#transactionalId, ...this.#id };
  }

  /** Restricts an API to the versions that belong to the chosen transaction protocol. */
  #limit<Req, Res>(api: Api<Req, Res>): Api<Req, Res> {
    const first = FIRST_V2_VERSIONS[api.key]!;
    return this.#version === 2 ? { ...api, minVersion: first } : { ...api, maxVersion: first - 1 };
  }

  async #call<Req, Res extends object>(
    api: Api<Req, Res>,
    request: Req,
    timeoutMs: number,
  ): Promise<Res> {
    return throwOnError(await this.#send(api, request, this.#route, timeoutMs));
  }

  async #send<Req, Res>(
    api: Api<Req, Res>,
    request: Req,
    route: Route,
    timeoutMs: number,
  ): Promise<Res> {
    try {
      return await this.#context.call(api, request, route, timeoutMs);
    } catch (error) {
      this.#mayHaveLateRequests ||= (error as ClientError).sent === "maybe";
      throw error;
    }
  }
}
