import { createSharedController } from "../../../platform/signals.ts";
import { formatPartition, type TopicPartition } from "../../cluster/partitions.ts";
import { ClientError } from "../../errors/client_error.ts";
import { type Assignment, listPartitions } from "../assignment.ts";
import type { Delivery } from "../delivery/delivery.ts";
import type { ConsumerContext } from "../options.ts";
import type { AssignedPartition } from "../partition.ts";
import type { CommittingPartition, ReadonlyPartition } from "../partition_access.ts";
import type { Consumer } from "../types.ts";

/** What the other components of a consumer do when its assignment changes. */
interface RebalanceHooks {
  readonly consumer: Consumer;
  isSubscribed(topic: string): boolean;
  onAdded(partitions: readonly AssignedPartition[]): void;
  /** Is called when there are no more partitions to release or add. */
  onSettled(): void;
  /** Reads the offsets of provisional partitions again, and calls `markOutdated` as needed. */
  checkProvisional(): Promise<void>;
  /** Makes the last commit before partitions are released. It does not throw if that fails. */
  commit(): Promise<void>;
}

type Listener = "onPartitionsAssigned" | "onPartitionsRevoked" | "onPartitionsLost";

/**
 * Adds and releases partitions, and calls the application's rebalance listeners.
 *
 * The group protocol sets a target: the partitions that the consumer should own. `Rebalancer` works
 * towards the target one step at a time, so that two listeners never run at once, and it releases
 * partitions before it adds any.
 *
 * An added partition is "announced" when it is passed to `onPartitionsAssigned`. That happens only
 * once its committed offset is known, for two reasons:
 *
 * - The listener may want to seek only if the group has no offset.
 * - If the listener seeks, the consumer has to know which records the commit lists as finished,
 *   because that list must be withdrawn before they are delivered again (see `CommitState`).
 *
 * An open transaction can delay the offset for a minute, so other steps go ahead during that wait.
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
  /** The partitions whose provisional position has changed since they were announced. */
  readonly #outdated = new Set<AssignedPartition>();
  /** The partitions that have been passed to `onPartitionsRevoked`, and are not removed yet. */
  #releasing: readonly AssignedPartition[] = [];
  /**
   * Controls the `signal` that the listeners receive, which aborts when the partitions are lost.
   * One controller is enough, because a member always loses all its partitions together.
   */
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

  /**
   * Returns whether the application has been told that a partition is assigned. That is so as soon
   * as `onPartitionsAssigned` is called with it.
   */
  isAnnounced(partition: ReadonlyPartition): boolean {
    return !this.#unannounced.has(partition as AssignedPartition);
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
   * Sets the partitions that the consumer should own, and starts to work towards them. Topics
   * outside the subscription are left out, because the group can still assign a topic for a while
   * after `subscribe` has removed it.
   */
  setTarget(partitions: readonly TopicPartition[]): void {
    if (this.#isClosing) return;
    const subscribed = partitions.filter(({ topic }) => this.#hooks.isSubscribed(topic));
    this.#target = new Map(subscribed.map((partition) => [formatPartition(partition), partition]));
    this.#removeUnwantedUnannounced();
    // Immediately stop delivering records of the partitions that we should no longer own. Releasing
    // them may have to wait for a slow listener, and they could have another owner by then: if a
    // topic was recreated, the coordinator assigns its partitions without waiting for this member.
    const unwanted = this.#listUnwanted();
    for (const partition of unwanted) {
      if (partition.status === "active") partition.revoke();
    }
    this.#assignment.markChanged(unwanted);
    this.#start();
  }

  /**
   * Schedules another call of `onPartitionsAssigned` for a partition whose provisional position has
   * changed. The application may have loaded state that belongs to the old position.
   */
  markOutdated(partition: CommittingPartition): void {
    partition.deactivate();
    // Every partition is an `AssignedPartition` that this class has added, and may activate again.
    this.#outdated.add(partition as AssignedPartition);
  }

  /** Drops all partitions at once, without a commit. Other members may own them already. */
  lose(error: ClientError): void {
    this.#target = new Map();
    this.#removeUnwantedUnannounced();
    const owned = [...this.#assignment];
    if (owned.length === 0) return;
    const partitions = listPartitions(owned);
    // If the application has no `onPartitionsLost`, `onPartitionsRevoked` is called instead. Leave
    // out the partitions that it has just been called with, or it would receive them twice.
    const reported = new Set(this.#context.settings.onPartitionsLost ? [] : this.#releasing);
    for (const lost of listPartitions(owned.filter((it) => !reported.has(it)))) {
      this.#lost.push(lost);
    }
    this.#context.emit({ type: "lost", level: "warn", partitions, error });
    for (const partition of owned) this.#assignment.remove(partition, error);
    this.#controller.abort(error);
    this.#context.tasks.notify();
    this.#start();
  }

  /** Loses all partitions for good, and closes the consumer. Its loops throw `thrown`. */
  fail(error: ClientError, thrown: unknown): void {
    this.#context.tasks.fail(thrown);
    this.#isClosing = true;
    this.lose(error);
  }

  /**
   * Releases all partitions for good, without waiting for the records in progress.
   *
   * @param waitUntil Waits for a condition, and returns false if the time for closing runs out
   * first. The partitions are then dropped without a commit.
   */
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
    // Partitions are fetched and delivered in the order in which they are added, so a member starts
    // with a random partition. Otherwise a job that processes a few records and then closes would
    // start with the same partition on every run, and might never reach the others.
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
   * Returns the partitions to pass to `onPartitionsAssigned` now, which are those whose committed
   * offset is known. If the application has that listener, this returns none until all offsets are
   * known, so that the listener is called only once. A partition whose offset cannot be read
   * because of an error does not hold up the others.
   */
  #listAnnounceable(): AssignedPartition[] {
    const all = [...this.#unannounced, ...this.#outdated].filter((it) => it.status === "starting");
    const hasListener = this.#context.settings.onPartitionsAssigned !== undefined;
    if (hasListener && all.some(({ awaitsOffset, error }) => awaitsOffset && !error)) return [];
    return all.filter(({ awaitsOffset }) => !awaitsOffset);
  }

  async #announceWhenKnown(): Promise<never> {
    const isDue = () =>
      this.#unannounced.size + this.#outdated.size > 0 && !this.#isRunning &&
      this.#listAnnounceable().length > 0;
    for (;;) {
      await this.#context.tasks.waitUntil(isDue);
      this.#start();
    }
  }

  /**
   * Removes the partitions that have left the target before `onPartitionsAssigned` was called with
   * them. They have delivered nothing, so they need neither a listener nor a commit.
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
    for (const partition of added) {
      this.#unannounced.delete(partition);
      this.#outdated.delete(partition);
    }
    const partitions = listPartitions(added);
    const message = `Assigned ${partitions.map(formatPartition).join(", ")}.`;
    this.#context.emit({ type: "assigned", level: "info", message, partitions });
    await this.#call("onPartitionsAssigned", partitions);
    for (const partition of added) if (!this.#outdated.has(partition)) partition.activate();
    this.#assignment.markChanged();
  }

  async #revoke(revoked: readonly AssignedPartition[]): Promise<void> {
    const partitions = listPartitions(revoked);
    const isLost = () => revoked[0]!.status === "removed";
    for (const partition of revoked) partition.revoke();
    await this.#delivery.waitForRecords(revoked, () => this.#isClosing || isLost());
    // A standby must not save its old state over that of the instance which has read the partition
    // meanwhile. So the listeners see such a partition as lost.
    if (this.#context.settings.onPartitionsRevoked) await this.#hooks.checkProvisional();
    const outdated = revoked.filter((it) => this.#outdated.has(it));
    this.#releasing = revoked.filter((it) => !this.#outdated.has(it));
    // Call the listener before the commit, because it may still have to store the results of the
    // records that the commit covers.
    if (!isLost() && this.#releasing.length > 0) {
      await this.#call("onPartitionsRevoked", listPartitions(this.#releasing));
    }
    if (!isLost()) await this.#hooks.commit();
    this.#releasing = [];
    if (isLost()) return;
    this.#reportAbandoned(revoked);
    const reason = createRevokedError();
    for (const partition of revoked) this.#assignment.remove(partition, reason);
    if (outdated.length > 0) {
      for (const lost of listPartitions(outdated)) this.#lost.push(lost);
      this.#controller.abort(reason);
    }
    const message = `Revoked ${partitions.map(formatPartition).join(", ")}.`;
    this.#context.emit({ type: "revoked", level: "info", message, partitions });
  }

  #reportAbandoned(revoked: readonly AssignedPartition[]): void {
    const busy = revoked.filter((it) => it.unfinished.findStarted());
    if (!busy[0]) return;
    const hasGroup = this.#context.settings.groupId !== undefined;
    const missing = this.#delivery.isExplicit ? "acknowledged" : "finished";
    const message =
      `Offset ${busy[0].unfinished.findStarted()!.offset} of ${busy[0].key} was not ${missing} ` +
      `in time.${hasGroup ? " The partition's next owner repeats it." : ""}`;
    const partitions = listPartitions(busy);
    this.#context.emit({ type: "abandoned", level: "warn", message, partitions });
  }

  /**
   * Calls a listener. If it throws, the consumer fails and commits nothing more.
   *
   * The error is ignored if the partitions were lost before `onPartitionsAssigned` or
   * `onPartitionsRevoked` threw it. The loss has probably caused the error, for example by making a
   * commit fail, and the consumer recovers from a loss by joining again.
   */
  async #call(listener: Listener, partitions: readonly TopicPartition[]): Promise<void> {
    const { signal } = this.#controller;
    const { settings, clock } = this.#context;
    if (settings[listener]) this.#running = { listener, sinceMs: clock.nowMs() };
    try {
      await settings[listener]?.(partitions, this.#hooks.consumer, { signal });
    } catch (cause) {
      if (!signal.aborted || listener === "onPartitionsLost") {
        const problem = `the ${listener} listener has failed`;
        this.fail(new ClientError(problem, { reason: "LISTENER_FAILED", cause }), cause);
      }
    }
    this.#running = undefined;
    this.#context.tasks.notify();
  }
}

function createRevokedError(): ClientError {
  return new ClientError("the partition was revoked", { reason: "NOT_ASSIGNED" });
}
