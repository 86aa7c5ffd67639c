// The calls of `subscribe` of one member, in a consumer group or a share group. When the faults have
// ended, each member returns to its own topics. Often no other member has those, so the group only
// gets to its end if every change has reached the coordinator.

import { ClientError, type Consumer } from "../../../mod.ts";
import { ErrorCode } from "../../../codec/protocol/catalog/constants.ts";
import { isTransient } from "../../../codec/client/errors/client_error.ts";
import { INPUT, type Process, SECOND_INPUT, type World } from "./world.ts";

export type Topics = readonly (string | RegExp)[];

const MISSING = "missing";

const SUBSCRIPTIONS = {
  first: [INPUT],
  second: [SECOND_INPUT],
  both: [INPUT, SECOND_INPUT],
  pattern: [new RegExp(`^${INPUT}$`)],
  widePattern: [new RegExp(`^(${INPUT}|${SECOND_INPUT})$`)],
  mixed: [INPUT, new RegExp(`^${SECOND_INPUT}$`)],
  noMatch: [new RegExp(`^${MISSING}$`)],
  missing: [SECOND_INPUT, MISSING],
} as const satisfies Record<string, Topics>;

export const SUBSCRIPTION_NAMES = Object.keys(SUBSCRIPTIONS) as (keyof typeof SUBSCRIPTIONS)[];

/** Returns the topics with which a member connects and ends. Together, the members have both. */
export function chooseOwnTopics({ random }: World, index: number, memberCount: number): Topics {
  const { first, second, both, pattern, widePattern, mixed } = SUBSCRIPTIONS;
  if (memberCount === 1 || index > 1) return random.one([both, widePattern, mixed]);
  return random.one<Topics>(index === 0 ? [first, pattern, both] : [second, second, widePattern]);
}

/** Writes a few records to each partition of both topics that has a leader. */
export function appendToInputs(world: World): void {
  for (const { topic, partition } of world.inputPartitions) {
    if (world.cluster.findLeader(topic, partition) < 0) continue;
    world.append(partition, world.random.one([1, 1, 6]), { topic });
  }
}

export class Subscriber {
  readonly #world: World;
  readonly #process: Process;
  readonly #consumer: Pick<Consumer, "subscribe" | "status">;
  readonly #onSubscribed: (topics: string[]) => void;
  /** How many calls it has made, and the number of the last one that has resolved. */
  #callCount = 0;
  #resolvedCount = 0;

  /** @param onSubscribed Is called with the input topics that the member reads from now on. */
  constructor(
    world: World,
    process: Process,
    consumer: Pick<Consumer, "subscribe" | "status">,
    onSubscribed: (topics: string[]) => void,
  ) {
    this.#world = world;
    this.#process = process;
    this.#consumer = consumer;
    this.#onSubscribed = onSubscribed;
  }

  /** Subscribes now and then, whatever the loop is doing, and in the end to `ownTopics`. */
  async runTimer(ownTopics: Topics): Promise<void> {
    const world = this.#world;
    const process = this.#process;
    const intervalMs = world.random.one([4_000, 10_000]);
    while (world.phase === "faults" && this.#isOpen) {
      await process.sleep(world.random.below(intervalMs));
      if (world.phase !== "faults" || !this.#isOpen) break;
      // Otherwise few records would be in progress.
      if (world.random.chance(50)) appendToInputs(world);
      await process.sleep(world.random.one([1, 50, 500]));
      await this.maybeSubscribe("timer", 100);
    }
    while (this.#callCount > 0 && this.#isOpen && !await this.#subscribe(ownTopics)) {
      await process.sleep(1_000);
    }
  }

  /** Changes the topics with a probability of `percent` %. It does not always wait for the result. */
  async maybeSubscribe(caller: string, percent: number): Promise<void> {
    const world = this.#world;
    const { random } = world;
    if (world.phase !== "faults" || !random.chance(percent)) return;
    world.note(`subscribeFrom:${caller}`);
    const subscribe = () =>
      this.#subscribe(SUBSCRIPTIONS[world.choose("subscribe", SUBSCRIPTION_NAMES)]);
    const style = world.choose("subscribing", ["awaited", "awaited", "unawaited", "twice"]);
    if (style === "twice") void subscribe();
    const subscribing = subscribe();
    if (style !== "unawaited") await subscribing;
  }

  get #isOpen(): boolean {
    return this.#process.isRunning && this.#consumer.status().state !== "closed";
  }

  /** Returns whether it has succeeded. */
  async #subscribe(topics: Topics): Promise<boolean> {
    const world = this.#world;
    const number = ++this.#callCount;
    const what = `${this.#process.name} subscribes to ${topics.join(" and ")}`;
    world.trace(() => what);
    world.unsettledCount++;
    try {
      await this.#consumer.subscribe(topics);
    } catch (error) {
      world.trace(() => `${what}, which fails: ${error}`);
      if (!this.#isExpected(error, topics)) world.reportProblem(`${what}, which fails: ${error}`);
      return false;
    } finally {
      world.unsettledCount--;
    }
    if (topics.includes(MISSING)) world.reportProblem(`${what}, which is not rejected`);
    if (number < this.#resolvedCount) world.reportProblem(`${what}, which resolves out of order`);
    this.#resolvedCount = number;
    const matches = (name: string) =>
      topics.some((it) => typeof it === "string" ? it === name : it.test(name));
    this.#onSubscribed(world.inputs.filter(matches));
    return true;
  }

  #isExpected(error: unknown, topics: Topics): boolean {
    if (!(error instanceof ClientError)) return false;
    if (error.reason === "CLOSED") return !this.#isOpen;
    if (error.topic === MISSING && error.errorCode === ErrorCode.UNKNOWN_TOPIC_OR_PARTITION) {
      this.#world.note("subscribeRejected:missing");
      return topics.includes(MISSING);
    }
    if (this.#world.isUndisturbed) return false;
    // It can meet the same obstacles and outages as the first subscription.
    return this.#process.explain(error, "connect") || error.reason === "ALL_NODES_DOWN" ||
      isTransient(error);
  }
}
