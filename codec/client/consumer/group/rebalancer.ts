import { createSharedController } from "../../../platform/signals.ts";
import { formatPartition, type TopicPartition } from "../../cluster/partitions.ts";
import { ClientError } from "../../errors/client_error.ts";
import { type Assignment, listPartitions } from "../assignment.ts";
import type { Delivery } from "../delivery/delivery.ts";
import type { ConsumerContext } from "../options.ts";
import type { AssignedPartition } from "../partition.ts";
import type { Consumer } from "../types.ts";

/** What the other parts of a consumer do when its assignment changes. */
interface RebalanceHooks {
  readonly consumer: Consumer;
  isSubscribed(topic: string): boolean;
  onAdded(partitions: readonly AssignedPartition[]): void;
  /** Is called when the assignment has reached its target. */
  onSettled(): void;
  /** Completes the commits that are due. It does not throw if they fail. */
  commit(): Promise<void>;
}

type Listener = "onPartitionsAssigned" | "onPartitionsRevoked" | "onPartitionsLost";

/**
 * Moves the assignment to a target that the group protocol sets, one step at a time: it releases
 * partitions before it adds any, and never runs two of the application's listeners at once.
 *
 * An added partition is announced to the application once its committed offset is known: the listener
 * may seek where there is none, and a seek has to know which records that commit lists as finished. An
 * open transaction can delay that for a minute, so the wait is not a step, and holds up no rebalance.
 */
export class Rebalancer {
  readonly #context: ConsumerContext;
  readonly #assignment: Assignment;
  readonly #delivery: Delivery;
  readonly #hooks: RebalanceHooks;
  #target: ReadonlyMap<string, TopicPartition> = new Map();
  /** The lost partitions that the application's listener has not been called with yet. */
  readonly #lost: TopicPartition[] = [];
  /** The added partitions that `onPartitionsAssigned` has not been called with yet. */
  readonly #unannounced = new Set<AssignedPartition>();
  /** The partitions that `onPartitionsRevoked` has been called with, until they are gone. */
  #releasing: readonly AssignedPartition[] = [];
  /** Aborts at the next loss, which always takes all partitions. */
  #controller = createSharedController();
  #isRunning = false;
  #isClosing = false;
  #running: { readonly listener: Listener; readonly sinceMs: number } | undefined;

  constructor(
    context: ConsumerContext,
    assignment: Assignment,
    delivery: Delivery,
    hooks: RebalanceHooks,
  ) {
    this.#context = context;
    this.#assignment = assignment;
    this.#delivery = delivery;
    this.#hooks = hooks;
    context.tasks.spawn(() => this.#announceWhenKnown());
  }

  get isSettled(): boolean {
    return !this.#isRunning;
  }

  get target(): TopicPartition[] {
    return [...this.#target.values()];
  }

  get hasUnannouncedPartitions(): boolean {
    return this.#unannounced.size > 0;
  }

  /** Returns whether a partition is the application's, which it is from `onPartitionsAssigned` on. */
  isAnnounced(partition: AssignedPartition): boolean {
    return !this.#unannounced.has(partition);
  }

  /** Whether the consumer is releasing partitions, or will as soon as a listener has returned. */
  get hasPartitionsToRelease(): boolean {
    return this.#listUnwanted().length > 0;
  }

  get isInRevokedListener(): boolean {
    return this.#running?.listener === "onPartitionsRevoked";
  }

  /** When the listener that is running was called, or `Infinity`. */
  get listenerSinceMs(): number {
    return this.#running?.sinceMs ?? Infinity;
  }

  /**
   * Topics outside the subscription are left out, because the group learns of a change only later.
   */
  setTarget(partitions: readonly TopicPartition[]): void {
    if (this.#isClosing) return;
    const subscribed = partitions.filter(({ topic }) => this.#hooks.isSubscribed(topic));
    this.#target = new Map(subscribed.map((partition) => [formatPartition(partition), partition]));
    this.#removeUnwantedUnannounced();
    // Delivery stops now, although an earlier step may take long. The coordinator does not wait for
    // this member before it assigns the partitions of a recreated topic.
    const unwanted = this.#listUnwanted();
    for (const partition of unwanted) {
      if (partition.status === "active") partition.revoke();
    }
    this.#assignment.markChanged(unwanted);
    this.#start();
  }

  /** Drops all partitions at once, without a commit. Other members may own them already. */
  lose(error: ClientError): void {
    this.#target = new Map();
    this.#removeUnwantedUnannounced();
    const owned = [...this.#assignment];
    if (owned.length === 0) return;
    const partitions = listPartitions(owned);
    // Without `onPartitionsLost`, the loss goes to `onPartitionsRevoked`, which must not receive the
    // partitions again that it has just been called with.
    const reported = new Set(this.#context.settings.onPartitionsLost ? [] : this.#releasing);
    this.#lost.push(...listPartitions(owned.filter((it) => !reported.has(it))));
    this.#context.emit({ type: "lost", level: "warn", partitions, error });
    for (const partition of owned) this.#assignment.remove(partition, error);
    this.#controller.abort(error);
    this.#context.tasks.notify();
    this.#start();
  }

  /** Releases all partitions for good, without waiting for the records in progress. */
  async close(waitUntil: (condition: () => boolean) => Promise<boolean>): Promise<void> {
    this.setTarget([]);
    this.#isClosing = true;
    this.#context.tasks.notify();
    if (await waitUntil(() => this.isSettled)) return;
    const problem = "the consumer has closed before a listener or a commit had finished";
    this.lose(new ClientError(problem, { reason: "CLOSED" }));
  }

  #listUnwanted(): AssignedPartition[] {
    return [...this.#assignment].filter(({ key, status }) =>
      status === "revoking" || !this.#target.has(key)
    );
  }

  #start(): void {
    if (this.#isRunning || !this.#findStep()) return;
    this.#isRunning = true;
    this.#context.tasks.spawn(async () => {
      try {
        for (let step; (step = this.#findStep());) await step();
      } finally {
        this.#isRunning = false;
        this.#hooks.onSettled();
        this.#context.tasks.notify();
      }
    });
  }

  #findStep(): (() => Promise<void>) | undefined {
    if (this.#lost.length > 0) {
      const { onPartitionsLost } = this.#context.settings;
      const listener = onPartitionsLost ? "onPartitionsLost" : "onPartitionsRevoked";
      return () => this.#call(listener, this.#lost.splice(0));
    }
    const revoked = this.#listUnwanted();
    if (revoked.length > 0) return () => this.#revoke(revoked);
    const added = this.target.filter((it) => !this.#assignment.find(it));
    if (added.length > 0) return () => this.#add(listPartitions(added));
    return this.#listAnnounceable().length > 0 ? () => this.#announce() : undefined;
  }

  #add(partitions: readonly TopicPartition[]): Promise<void> {
    if (this.#controller.signal.aborted) this.#controller = createSharedController();
    // Partitions are fetched and delivered in this order. If it always began with the same one,
    // members that run only briefly would never reach the others.
    const { settings, random } = this.#context;
    const first = settings.groupId === undefined
      ? 0
      : Math.floor(random.draw() * partitions.length);
    const added = [...partitions.slice(first), ...partitions.slice(0, first)]
      .map((partition) => this.#assignment.add(partition));
    for (const partition of added) this.#unannounced.add(partition);
    this.#hooks.onAdded(added);
    return this.#announce();
  }

  /**
   * Returns the partitions to announce now. The listener receives them together once their offsets
   * are known, except for those whose offset cannot be read.
   */
  #listAnnounceable(): AssignedPartition[] {
    const all = [...this.#unannounced];
    const hasListener = this.#context.settings.onPartitionsAssigned !== undefined;
    if (hasListener && all.some(({ awaitsOffset, error }) => awaitsOffset && !error)) return [];
    return all.filter(({ awaitsOffset }) => !awaitsOffset);
  }

  async #announceWhenKnown(): Promise<never> {
    const isDue = () =>
      this.#unannounced.size > 0 && !this.#isRunning && this.#listAnnounceable().length > 0;
    for (;;) {
      await this.#context.tasks.waitUntil(isDue);
      this.#start();
    }
  }

  /**
   * Removes the unannounced partitions that are no longer in the target. They have delivered
   * nothing, so they need neither a listener nor a commit.
   */
  #removeUnwantedUnannounced(): void {
    for (const partition of this.#unannounced) {
      if (this.#target.has(partition.key)) continue;
      this.#unannounced.delete(partition);
      this.#assignment.remove(partition, createRevokedError());
    }
  }

  async #announce(): Promise<void> {
    const added = this.#listAnnounceable();
    if (added.length === 0) return;
    for (const partition of added) this.#unannounced.delete(partition);
    const partitions = listPartitions(added);
    const message = `Assigned ${partitions.map(formatPartition).join(", ")}.`;
    this.#context.emit({ type: "assigned", level: "info", message, partitions });
    await this.#call("onPartitionsAssigned", partitions);
    for (const partition of added) partition.activate();
    this.#assignment.markChanged();
  }

  async #revoke(revoked: readonly AssignedPartition[]): Promise<void> {
    const partitions = listPartitions(revoked);
    const isLost = () => revoked[0]!.status === "removed";
    for (const partition of revoked) partition.revoke();
    await this.#delivery.waitForRecords(revoked, () => this.#isClosing || isLost());
    this.#releasing = revoked;
    // The listener comes first, because it may still have to store the results of finished records.
    if (!isLost()) await this.#call("onPartitionsRevoked", partitions);
    if (!isLost()) await this.#hooks.commit();
    this.#releasing = [];
    if (isLost()) return;
    this.#reportAbandoned(revoked);
    const reason = createRevokedError();
    for (const partition of revoked) this.#assignment.remove(partition, reason);
    const message = `Revoked ${partitions.map(formatPartition).join(", ")}.`;
    this.#context.emit({ type: "revoked", level: "info", message, partitions });
  }

  #reportAbandoned(revoked: readonly AssignedPartition[]): void {
    const busy = revoked.filter((it) => it.unfinished.findStarted());
    if (!busy[0] || this.#context.settings.groupId === undefined) return;
    const missing = this.#delivery.isExplicit ? "acknowledged" : "finished";
    const message =
      `Offset ${busy[0].unfinished.findStarted()!.offset} of ${busy[0].key} was not ${missing} ` +
      "in time. The partition's next owner repeats it.";
    const partitions = listPartitions(busy);
    this.#context.emit({ type: "abandoned", level: "warn", message, partitions });
  }

  /**
   * Calls a listener. If it throws, the consumer fails and commits nothing more. That does not apply
   * after a loss, which is the likely cause of the error, and which the consumer recovers from.
   */
  async #call(listener: Listener, partitions: readonly TopicPartition[]): Promise<void> {
    const { signal } = this.#controller;
    const { settings, clock } = this.#context;
    if (settings[listener]) this.#running = { listener, sinceMs: clock.nowMs() };
    try {
      await settings[listener]?.(partitions, this.#hooks.consumer, { signal });
    } catch (cause) {
      if (!signal.aborted || listener === "onPartitionsLost") {
        this.#context.tasks.fail(cause);
        this.#isClosing = true;
        const problem = `the ${listener} listener has failed`;
        this.lose(new ClientError(problem, { reason: "LISTENER_FAILED", cause }));
      }
    }
    this.#running = undefined;
    this.#context.tasks.notify();
  }
}

function createRevokedError(): ClientError {
  return new ClientError("the partition was revoked", { reason: "NOT_ASSIGNED" });
}
