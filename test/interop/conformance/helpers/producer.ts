import { expect } from "vitest";
import {
  AddOffsetsToTxn,
  type AddOffsetsToTxnResponse,
} from "../../../../codec/protocol/messages/add-offsets-to-txn.ts";
import {
  AddPartitionsToTxn,
  type AddPartitionsToTxnResponse,
} from "../../../../codec/protocol/messages/add-partitions-to-txn.ts";
import { DescribeTransactions } from "../../../../codec/protocol/messages/describe-transactions.ts";
import { EndTxn, type EndTxnResponse } from "../../../../codec/protocol/messages/end-txn.ts";
import {
  InitProducerId,
  type InitProducerIdResponse,
} from "../../../../codec/protocol/messages/init-producer-id.ts";
import type { ProduceResponse } from "../../../../codec/protocol/messages/produce.ts";
import {
  TxnOffsetCommit,
  type TxnOffsetCommitRequestInit,
  type TxnOffsetCommitResponse,
} from "../../../../codec/protocol/messages/txn-offset-commit.ts";
import { eventually } from "../../../support/eventually.ts";
import type { Side } from "../side.ts";
import { createBatch, type Topic } from "./topic.ts";

/** The newest API versions of the two transaction protocols (KIP-890). */
const PROTOCOLS = {
  1: { produce: 11, txnOffsetCommit: 4, endTxn: 4 },
  2: { produce: 13, txnOffsetCommit: 6, endTxn: 5 },
};

/** Sends the requests of a transactional producer, and keeps its ID and epoch. */
export class Producer {
  readonly transactionalId: string;
  id = { producerId: -1n, producerEpoch: -1 };
  readonly #side: Side;
  readonly #topic: Topic;
  readonly #protocol: 1 | 2;

  /** Returns a producer that has its first ID and epoch. */
  static async start(side: Side, topic: Topic, protocol: 1 | 2, suffix = "txn"): Promise<Producer> {
    const producer = new Producer(side, topic, protocol, side.name(suffix));
    await producer.init();
    return producer;
  }

  constructor(side: Side, topic: Topic, protocol: 1 | 2, transactionalId: string) {
    this.#side = side;
    this.#topic = topic;
    this.#protocol = protocol;
    this.transactionalId = transactionalId;
  }

  /** Returns an independent producer with the same ID and epoch, apart from `changes`. */
  copy(changes: Partial<Producer["id"]> = {}): Producer {
    const copy = new Producer(this.#side, this.#topic, this.#protocol, this.transactionalId);
    copy.id = { ...this.id, ...changes };
    return copy;
  }

  async init(version = 5, transactionTimeoutMs = 600_000): Promise<InitProducerIdResponse> {
    const request = { ...this.#fields, transactionTimeoutMs };
    return this.#update(await this.#side.call(InitProducerId, request, version));
  }

  addPartitions(partitions = [0], version = 3): Promise<AddPartitionsToTxnResponse> {
    return this.#side.call(AddPartitionsToTxn, {
      v3AndBelowTransactionalId: this.transactionalId,
      v3AndBelowProducerId: this.id.producerId,
      v3AndBelowProducerEpoch: this.id.producerEpoch,
      v3AndBelowTopics: [{ name: this.#topic.name, partitions }],
    }, version);
  }

  addOffsets(version?: number): Promise<AddOffsetsToTxnResponse> {
    const request = { ...this.#fields, groupId: this.#side.name("group") };
    return this.#side.call(AddOffsetsToTxn, request, version);
  }

  /** Produces one record. */
  produce(
    baseSequence: number,
    index = 0,
    version = PROTOCOLS[this.#protocol].produce,
  ): Promise<ProduceResponse> {
    const batch = createBatch(1, { ...this.id, baseSequence, isTransactional: true });
    return this.#topic.produce(batch, { transactionalId: this.transactionalId, index }, version);
  }

  /** Produces one record, after adding the partition if the protocol requires that. */
  async send(baseSequence: number, index = 0): Promise<void> {
    if (this.#protocol === 1) await this.addPartitions([index]);
    await this.produce(baseSequence, index);
  }

  commitOffset(
    offset: bigint,
    fields: Partial<TxnOffsetCommitRequestInit> = {},
    version = PROTOCOLS[this.#protocol].txnOffsetCommit,
  ): Promise<TxnOffsetCommitResponse> {
    const offsets = { groupId: this.#side.name("group"), topics: this.#topic.toOffsets(offset) };
    return this.#side.call(TxnOffsetCommit, { ...this.#fields, ...offsets, ...fields }, version);
  }

  /** Ends the transaction and waits until its markers are written. */
  async end(
    outcome: "commit" | "abort",
    version = PROTOCOLS[this.#protocol].endTxn,
  ): Promise<EndTxnResponse> {
    const request = { ...this.#fields, committed: outcome === "commit" };
    const response = await this.#side.call(EndTxn, request, version);
    await this.waitForMarkers();
    return this.#update(response);
  }

  /** Kafka writes markers in the background. */
  async waitForMarkers(): Promise<void> {
    const request = { transactionalIds: [this.transactionalId] };
    await eventually(async () => {
      const { transactionStates } = await this.#side.probe(DescribeTransactions, request, 0);
      expect(transactionStates[0]!.transactionState).not.toMatch(/^Prepare/);
    });
  }

  get #fields() {
    return { transactionalId: this.transactionalId, ...this.id };
  }

  #update<Res extends Producer["id"] & { errorCode: number }>(response: Res): Res {
    const { errorCode, producerId, producerEpoch } = response;
    if (!errorCode && producerId >= 0n) this.id = { producerId, producerEpoch };
    return response;
  }
}
