// Runs the commands of steps.ts on this project's clients, as Driver.java does on Kafka's.

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { toClientOptions } from "../../../codec/client/properties/read.ts";
import { findErrorCode } from "../../../codec/protocol/catalog/error_codes.ts";
import {
  type Admin,
  ClientError,
  connectAdmin,
  connectConsumer,
  connectProducer,
  connectShareConsumer,
  type Consumer,
  type ConsumerRecord,
  OptionsError,
  type Position,
  type Producer,
  type RebalanceListener,
  type ShareConsumer,
  type Transaction,
} from "../../../mod.ts";
import { eventually } from "../../support/eventually.ts";
import {
  ClientFailure,
  type Driver,
  type FullCommand,
  type ListenerCall,
  type ReceivedRecord,
  type SendResult,
} from "./driver.ts";
import { ApplicationError, SteppedLoop } from "./stepped_loop.ts";
import type { Listeners, Properties, RecordToSend } from "./steps.ts";

type CommandOf<Name> = Extract<FullCommand, { do: Name }>;

const DEFAULT_TIMEOUT_MS = 30_000;

export class OurDriver implements Driver {
  readonly #clients = new Map<
    string,
    ProducerClient | ConsumerClient | ShareClient | AdminClient
  >();

  async run(name: string, command: FullCommand): Promise<unknown> {
    const clients = this.#clients;
    try {
      if (command.do === "openProducer") {
        const producer = await connectProducer(toOptions(command.properties));
        const getInput = (name: string) => (clients.get(name) as ConsumerClient).inProgress;
        clients.set(name, new ProducerClient(producer, getInput));
      } else if (command.do === "openConsumer") {
        clients.set(name, await ConsumerClient.open(command));
      } else if (command.do === "openShareConsumer") {
        const { groupId, ...options } = toOptions(command.properties);
        const topics = [command.topic];
        const consumer = await connectShareConsumer({ ...options, groupId: groupId!, topics });
        clients.set(name, new ShareClient(consumer, options.maxPollRecords !== undefined));
      } else if (command.do === "openAdmin") {
        clients.set(name, new AdminClient(await connectAdmin(toOptions(command.properties))));
      } else return await clients.get(name)!.run(command) ?? null;
      return null;
    } catch (error) {
      throw new ClientFailure(classify(error), String(error));
    }
  }
}

function toOptions(properties: Properties | undefined) {
  return { ...toClientOptions(Object(properties)), onEvent() {} };
}

function toTopics({ topics, pattern }: CommandOf<"openConsumer" | "subscribe">) {
  return pattern ? [new RegExp(pattern)] : topics!;
}

/** The reasons and error codes for which the comparison has a broader name. */
const KINDS: { readonly [name: string]: string } = {
  CALL_TIMEOUT: "TIMEOUT",
  DELIVERY_TIMEOUT: "TIMEOUT",
  RECORD_TOO_LARGE: "TOO_LARGE",
  MESSAGE_TOO_LARGE: "TOO_LARGE",
  TRANSACTION_REQUIRED: "ILLEGAL_STATE",
};

/** Returns the kind of an error. `classify` in Driver.java has the same kinds. */
function classify(error: unknown): string {
  if (error instanceof ApplicationError) return "APPLICATION";
  if (error instanceof TypeError) return "ILLEGAL_STATE";
  if (error instanceof OptionsError) {
    const isArgument = error.issues.some(({ setting }) => /^(position|offsets)/.test(setting));
    return isArgument ? "INVALID_ARGUMENT" : "CONFIG";
  }
  if (!(error instanceof ClientError)) return String(error);
  if (error.reason === "INVALID_RECORD") return "INVALID_ARGUMENT";
  if (error.reason === "TRANSACTION_ABORTED" && error.cause) return classify(error.cause);
  const name = error.reason === "ERROR_RESPONSE" && error.errorCode
    ? findErrorCode(error.errorCode)!.name
    : error.reason;
  return KINDS[name] ?? name;
}

class ProducerClient {
  readonly #producer: Producer;
  readonly #getInput: (consumer: string) => readonly ConsumerRecord[];
  readonly #sends: Promise<SendResult>[] = [];
  /** The transaction whose callback is waiting. `end` lets it return, or throw. */
  #open: { transaction: Transaction; end(error?: Error): Promise<void> } | undefined;

  constructor(producer: Producer, getInput: (consumer: string) => readonly ConsumerRecord[]) {
    this.#producer = producer;
    this.#getInput = getInput;
  }

  async run(command: FullCommand): Promise<unknown> {
    switch (command.do) {
      case "startSending":
        for (const record of command.records) this.#sends.push(this.#send(record));
        return;
      case "awaitSent":
        return await Promise.all(this.#sends.splice(0));
      case "flush":
        return await this.#producer.flush();
      case "beginTransaction":
        return await this.#begin(command.input ? this.#getInput(command.input) : []);
      case "commitTransaction":
        return await this.#open!.end();
      case "abortTransaction":
        return await this.#open!.end(new ApplicationError()).catch(ApplicationError.ignore);
      case "close":
        return await this.#producer.close({ timeoutMs: command.timeoutMs ?? DEFAULT_TIMEOUT_MS });
    }
    throw new Error(`A producer cannot ${command.do}.`);
  }

  #send({ topic, headers = [], ...fields }: RecordToSend): Promise<SendResult> {
    const record = {
      ...fields,
      topic: topic!,
      headers: headers.map(([key, value]) => ({ key, value })),
    };
    return (this.#open?.transaction ?? this.#producer).send(record).then(
      ({ partition, offset, timestamp }) => ({ partition, offset: Number(offset), timestamp }),
      (error) => ({ error: classify(error) }),
    );
  }

  #begin(input: readonly ConsumerRecord[]): Promise<void> {
    return new Promise((onBegun, onFailed) => {
      const ended: Promise<void> = this.#producer.transaction(
        (transaction) =>
          new Promise<void>((commit, abort) => {
            const end = (error?: Error) => {
              this.#open = undefined;
              if (error) abort(error);
              else commit();
              return ended;
            };
            this.#open = { transaction, end };
            onBegun();
          }),
        { input },
      );
      ended.catch(onFailed);
    });
  }
}

class ConsumerClient {
  readonly #listenerCalls: ListenerCall[] = [];
  #consumer!: Consumer;
  #loop!: SteppedLoop;
  #lastListener: Promise<unknown> = Promise.resolve();
  #commitFailure: ClientError | undefined;

  static async open(command: CommandOf<"openConsumer">): Promise<ConsumerClient> {
    const { topic, partitions, listeners = {} } = command;
    const options = toOptions(command.properties);
    const client = new ConsumerClient();
    const listen = (name: keyof Listeners): RebalanceListener => (partitions, consumer) => {
      client.#consumer = consumer;
      const names = partitions.map(({ topic, partition }) => `${topic}-${partition}`);
      return client.#lastListener = client.#runListener(name, names, listeners[name]!);
    };
    const consumer = await connectConsumer({
      ...options,
      onEvent(event) {
        if (event.type === "commitFailed") client.#commitFailure = event.error;
      },
      ...partitions
        ? { partitions: partitions.map((partition) => ({ topic, partition })) }
        : { topics: toTopics(command) },
      ...listeners.assigned && { onPartitionsAssigned: listen("assigned") },
      ...listeners.revoked && { onPartitionsRevoked: listen("revoked") },
      ...listeners.lost && { onPartitionsLost: listen("lost") },
    });
    client.#consumer = consumer;
    client.#loop = new SteppedLoop((handler, signal) =>
      options.maxPollRecords === 1
        ? consumer.forEach((record) => handler([record]), { signal })
        : consumer.forEachBatch(handler, { signal })
    );
    return client;
  }

  get inProgress(): readonly ConsumerRecord[] {
    return this.#loop.inProgress;
  }

  async run(command: FullCommand): Promise<unknown> {
    const consumer = this.#consumer;
    const place = { topic: command.topic, partition: command.partition };
    const findProgress = () => {
      const progress = consumer.assignment()
        .find(({ topic, partition }) => topic === place.topic && partition === place.partition);
      if (!progress) throw new ClientError("it is not assigned", { reason: "NOT_ASSIGNED" });
      return progress;
    };
    switch (command.do) {
      case "poll":
        await this.#loop.next(command.timeoutMs);
        // A loop that kept waiting would take a record between two steps.
        if (this.inProgress.length === 0) await this.#loop.finish();
        return this.inProgress.map(describeRecord);
      case "subscribe":
        return await consumer.subscribe(toTopics(command));
      case "idle":
        await sleep(30);
        return void await this.#lastListener;
      case "finish":
        return await this.#loop.finish();
      case "fail":
        return await this.#loop.fail();
      case "seek":
        return consumer.seek(place, toPosition(command.to));
      case "position": {
        if (command.isSingleCall) return toNumber(findProgress().position);
        const deadlineMs = Date.now() + (command.timeoutMs ?? DEFAULT_TIMEOUT_MS);
        while (findProgress().position === undefined && Date.now() < deadlineMs) await sleep(10);
        return toNumber(findProgress().position);
      }
      case "committed":
      case "lag":
        return toNumber(findProgress()[command.do]);
      case "metadata":
        return findProgress().metadata;
      case "assignment":
        return consumer.assignment()
          .map(({ topic, partition, isPaused }) => ({ topic, partition, isPaused }));
      case "pause":
      case "resume":
        return consumer[command.do](place);
      case "commit":
        return await consumer.commit();
      case "commitRecords":
        return await consumer.commit(this.inProgress);
      case "commitFirstRecord":
        return await consumer.commit(this.inProgress[0]!);
      case "commitOffset": {
        const { offset, metadata } = command;
        return await consumer.commitOffsets([{ ...place, offset: BigInt(offset), metadata }]);
      }
      case "awaitCommitFailure":
        await eventually(() => assert(this.#commitFailure));
        throw this.#commitFailure;
      case "listenerCalls":
        return this.#listenerCalls.splice(0);
      case "throw":
        throw new ApplicationError();
      case "close":
        return await this.#loop.close(consumer, command.timeoutMs ?? DEFAULT_TIMEOUT_MS);
    }
    throw new Error(`A consumer cannot ${command.do}.`);
  }

  async #runListener(
    listener: keyof Listeners,
    partitions: readonly string[],
    commands: readonly unknown[],
  ): Promise<void> {
    const results: unknown[] = [];
    this.#listenerCalls.push({ listener, partitions, results });
    for (const command of commands) {
      try {
        results.push(await this.run(command as FullCommand) ?? null);
      } catch (error) {
        if (error instanceof ApplicationError) throw error;
        results.push(classify(error));
      }
    }
  }
}

class ShareClient {
  readonly #consumer: ShareConsumer;
  readonly #loop: SteppedLoop;
  readonly #received = new Map<number, ConsumerRecord>();

  constructor(consumer: ShareConsumer, fillsBatches: boolean) {
    this.#consumer = consumer;
    // Java's first poll returns a whole batch of the log. Ours asks for few records at first.
    const maxWaitMs = fillsBatches ? DEFAULT_TIMEOUT_MS : 0;
    this.#loop = new SteppedLoop((handler) => consumer.forEachBatch(handler, { maxWaitMs }));
  }

  async run(command: FullCommand): Promise<unknown> {
    switch (command.do) {
      case "poll":
        await this.#loop.next(command.timeoutMs);
        for (const it of this.#loop.inProgress) this.#received.set(Number(it.offset), it);
        return this.#loop.inProgress.map(describeRecord);
      case "subscribe":
        return await this.#consumer.subscribe(toTopics(command));
      case "acknowledge":
        return this.#consumer.acknowledge(this.#received.get(command.offset)!, command.outcome);
      case "finish":
        return this.#loop.release();
      case "fail":
        return await this.#loop.fail();
      case "close":
        return await this.#loop.close(this.#consumer, command.timeoutMs ?? DEFAULT_TIMEOUT_MS);
    }
    throw new Error(`A share consumer cannot ${command.do}.`);
  }
}

class AdminClient {
  readonly #admin: Admin;

  constructor(admin: Admin) {
    this.#admin = admin;
  }

  async run(command: FullCommand): Promise<unknown> {
    switch (command.do) {
      case "listOffset": {
        const offsets = await this.#admin.listOffsets(command.topic, new Date(command.time));
        return Number(offsets[command.partition]!.offset);
      }
      case "resetOffset": {
        const { group, topic, partition, offset } = command;
        const offsets = [{ topic, partition, offset: BigInt(offset) }];
        return void await this.#admin.resetOffsets(group!, offsets);
      }
      case "describeOffset": {
        const { offsets } = await this.#admin.describeGroup(command.group!);
        const { committed, metadata } = offsets
          .find((it) => it.topic === command.topic && it.partition === command.partition) ?? {};
        return committed === undefined ? null : { offset: Number(committed), metadata };
      }
      case "close":
        return await this.#admin.close();
    }
    throw new Error(`An admin client cannot ${command.do}.`);
  }
}

function describeRecord(record: ConsumerRecord): ReceivedRecord {
  const { topic, partition, timestamp, deliveryCount } = record;
  return {
    topic,
    partition,
    offset: Number(record.offset),
    timestamp,
    key: record.key && record.key.toString(),
    value: record.value && record.value.toString(),
    headers: record.headers.map(({ key, value }) => [key, value && value.toString()]),
    deliveryCount,
  };
}

function toPosition(to: CommandOf<"seek">["to"]): Position {
  if (typeof to === "number") return BigInt(to);
  return typeof to === "string" ? to : new Date(to.time);
}

function toNumber(offset: bigint | undefined): number | null {
  return offset === undefined ? null : Number(offset);
}
