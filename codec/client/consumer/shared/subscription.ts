import { isInternalTopic } from "../../../protocol/internal_topics.ts";
import { required, validateOptions } from "../../../protocol/options/validate.ts";
import { isFatalLookupError } from "../../cluster/error_codes.ts";
import { describePartition, type TopicPartition } from "../../cluster/partitions.ts";
import type { ClusterClientImpl } from "../../cluster_client/cluster_client.ts";
import type { Context } from "../../context/context.ts";
import type { ContextSettings } from "../../context/options.ts";
import type { BrokerTask, Wait } from "../../context/status.ts";
import { ADVICE } from "../../errors/advice.ts";
import { addContext, toClientError } from "../../errors/causes.ts";
import { ClientError, type ErrorDetails } from "../../errors/client_error.ts";
import { createNotListedError } from "../../errors/response_errors.ts";
import { aSubscription, type ConsumerSettings } from "../options.ts";

type SubscriberSettings = Pick<ConsumerSettings, "groupId" | "topics" | "partitions" | "until">;
type SubscriberContext = Context<ContextSettings & SubscriberSettings>;
/** Is called with the partitions of added topics, before those topics join the subscription. */
type Prepare = (added: readonly TopicPartition[]) => Promise<void>;

/**
 * How long to wait for a topic that the metadata reports as unknown. A topic that has just been
 * created can take a moment to reach every broker. A longer wait delays the error for a typo.
 */
const MISSING_TOPIC_WAIT_MS = 2_000;

/**
 * Makes the client's first Metadata request name the consumer's topics, and starts to look for the
 * group's coordinator at the same time. That saves round trips while connecting.
 */
export function prepareConsumer(client: ClusterClientImpl, settings: SubscriberSettings): void {
  const { groupId } = settings;
  // Request only the named topics at first, even if there are patterns too. A pattern needs a
  // Metadata request for all topics, whose response silently leaves out denied topics. A named
  // topic that is denied would then seem not to exist.
  client.useTopics(new TopicFilter(settings).names);
  if (groupId !== undefined) client.connectAhead({ coordinator: "group", key: groupId });
}

/** The names and patterns that the application has given. */
class TopicFilter {
  readonly names: readonly string[];
  readonly hasPatterns: boolean;
  readonly #names: ReadonlySet<string>;
  readonly #patterns: readonly RegExp[];

  constructor(
    { topics, partitions = [] }: Pick<SubscriberSettings, "topics"> & Partial<SubscriberSettings>,
  ) {
    const names = topics.filter((topic) => typeof topic === "string");
    this.#names = new Set([...names, ...partitions.map(({ topic }) => topic)]);
    this.#patterns = topics.filter((topic) => typeof topic !== "string");
    this.names = [...this.#names];
    this.hasPatterns = this.#patterns.length > 0;
  }

  includes(topic: string): boolean {
    // `RegExp.test` would start at the `lastIndex` that a pattern with the `g` flag keeps from its
    // previous match. `search` always starts at the beginning.
    // As in the Java consumer, patterns do not match internal topics.
    return this.#names.has(topic) ||
      !isInternalTopic(topic) && this.#patterns.some((it) => topic.search(it) >= 0);
  }

  /** Returns the names, and the existing topics that match a pattern, sorted. */
  select(existing: readonly string[]): string[] {
    return [...new Set([...this.names, ...existing.filter((it) => this.includes(it))])].sort();
  }
}

/**
 * Tracks which topics a consumer reads, by matching its names and patterns against the metadata. It
 * also tells the cluster client which topics to request metadata for, and fails the consumer if a
 * named topic is denied or all its topics are gone.
 */
export class Subscription {
  readonly #context: SubscriberContext;
  #filter: TopicFilter;
  #topics: readonly string[] = [];
  /** The topics that the application has named and the metadata lacks, and since when. */
  #missing: ReadonlyMap<string, number> = new Map();
  readonly #watched: Record<"group" | "assignment", readonly string[]> = {
    group: [],
    assignment: [],
  };
  /**
   * While `replace` is running, the new topics whose metadata it needs, or `null` for all topics.
   */
  #candidates: readonly string[] | null | undefined;
  #lastReplacement: Promise<unknown> = Promise.resolve();
  #isClosed = false;
  #onChange = () => {};

  constructor(context: SubscriberContext) {
    this.#context = context;
    this.#filter = new TopicFilter(context.settings);
  }

  /**
   * The sorted names of the topics. The same array is returned until they change, so `===` detects
   * a change.
   */
  get topics(): readonly string[] {
    return this.#topics;
  }

  /** Returns whether a name or a pattern covers a topic, even if the topic does not exist. */
  includes(topic: string): boolean {
    return this.#filter.includes(topic);
  }

  /** Returns the partitions that the consumer reads, alone or with its group. */
  listPartitions(): readonly TopicPartition[] {
    return this.#context.settings.partitions ?? this.#listPartitionsOf(this.#topics);
  }

  /**
   * Keeps the metadata of `topics` up to date, even if the consumer does not subscribe to them.
   * `purpose` says which topics they are:
   *
   * - `"group"`: the topics of all members, which the leader of a classic group has to assign.
   * - `"assignment"`: the assigned topics. After `subscribe` has removed a topic, its offsets still
   *   have to be committed, and a commit leaves out any topic that is missing from the metadata.
   */
  watch(purpose: "group" | "assignment", topics: readonly string[]): void {
    this.#watched[purpose] = topics;
    this.#useTopics();
  }

  /**
   * Calls `onChange` now, and whenever the metadata or the subscription has changed. If a named
   * topic is denied, the consumer fails instead.
   */
  follow(onChange: () => void): void {
    this.#onChange = onChange;
    this.#context.cluster.observe(() => this.#handleChange());
    this.#handleChange();
  }

  /**
   * Waits for the metadata of the consumer's topics, and for a connection to a broker.
   *
   * @throws {ClientError} If a topic or partition that is listed by name is missing or denied, or
   *   the client can reach no broker at its advertised address.
   */
  async load(): Promise<void> {
    const context = this.#context;
    const { names, hasPatterns } = this.#filter;
    if (names.length > 0) {
      context.client.useTopics(names);
      await this.#waitForTopics(names);
    }
    this.#useTopics();
    if (hasPatterns) await context.cluster.refreshMetadata();
    this.#update();
    await this.#connect();
    this.#update(); // The metadata may have changed meanwhile.
    if (context.settings.until) return;
    context.watch(() => this.#listWaiting());
    context.tasks.spawn(() => this.#failIfAllDeleted());
  }

  /**
   * Implements `subscribe`. The old topics stay until the new ones have been found, so a call that
   * fails changes nothing. Calls take effect in the order in which they were made.
   */
  async replace(topics: SubscriberSettings["topics"], prepare?: Prepare): Promise<void> {
    validateOptions({ topics }, { topics: required(aSubscription) });
    this.#context.checkRequest("subscribe");
    const filter = new TopicFilter({ topics });
    const startMs = this.#context.clock.nowMs();
    const replacing = this.#lastReplacement.then(() => this.#replace(filter, startMs, prepare));
    this.#lastReplacement = replacing.catch(() => {});
    await replacing;
  }

  /** Makes `replace` fail, so that a consumer does not get new partitions while it closes. */
  close(): void {
    this.#isClosed = true;
  }

  async #replace(filter: TopicFilter, startMs: number, prepare?: Prepare): Promise<void> {
    const { cluster, tasks } = this.#context;
    const checkOpen = () => {
      if (!this.#isClosed) return;
      throw new ClientError("the consumer is closed", { reason: "CLOSED", action: "subscribe" });
    };
    checkOpen();
    try {
      // Request the named topics first. A pattern needs a Metadata request for all topics, whose
      // response silently leaves out denied topics. A named topic that is denied would then seem
      // not to exist.
      const current = new Set(this.#topics);
      const names = filter.names.filter((topic) => !current.has(topic));
      if (names.length > 0) await this.#refresh(names, startMs);
      await this.#waitForTopics(names);
      if (filter.hasPatterns) await this.#refresh(null, startMs);
      const added = filter.select(cluster.view.topics).filter((it) => !this.includes(it));
      await prepare?.(this.#listPartitionsOf(added));
      checkOpen();
      this.#filter = filter;
    } catch (error) {
      checkOpen();
      throw error;
    } finally {
      this.#candidates = undefined;
      if (!tasks.isClosed) this.#useTopics();
    }
    this.#handleChange();
    tasks.notify();
  }

  /**
   * Fetches fresh metadata for the topics that `subscribe` is adding, or with `null` for all
   * topics. The cached metadata may still have an old error for them.
   */
  async #refresh(candidates: readonly string[] | null, startMs: number): Promise<void> {
    const { cluster, settings, tasks } = this.#context;
    this.#candidates = candidates;
    this.#useTopics();
    const deadlineMs = startMs + settings.defaultApiTimeoutMs;
    const isRefreshed = await tasks.waitFor(cluster.refreshMetadata(), deadlineMs).catch(
      (error) => {
        throw addContext("subscribe", toClientError(error));
      },
    );
    if (!isRefreshed) throw this.#createTimeoutError(startMs, { action: "subscribe" });
  }

  #useTopics(): void {
    const { names, hasPatterns } = this.#filter;
    const { group, assignment } = this.#watched;
    const candidates = this.#candidates;
    const wanted = candidates === undefined
      ? hasPatterns ? null : names
      : candidates && [...this.#topics, ...candidates];
    const { client } = this.#context;
    if (wanted) return client.useTopics([...wanted, ...group, ...assignment]);
    const assigned = new Set(assignment);
    client.useAllTopics({
      names: new Set([...names, ...group]),
      // While `replace` is running, any topic may be about to join the subscription.
      matches: (topic) => candidates === null || assigned.has(topic) || this.includes(topic),
    });
  }

  /** Waits for the metadata of topics, and throws if one is missing or denied. */
  async #waitForTopics(names: readonly string[]): Promise<void> {
    const { clock, cluster, settings, tasks } = this.#context;
    const hasResult = (topic: string) =>
      cluster.view.errorCodeOf(topic) !== undefined || cluster.view.partitionsOf(topic).length > 0;
    const startMs = clock.nowMs();
    const deadlineMs = startMs + settings.defaultApiTimeoutMs;
    if (!await tasks.waitUntil(() => names.every(hasResult), deadlineMs)) {
      const topic = names.find((name) => !hasResult(name));
      const action = `read topic ${JSON.stringify(topic)}`;
      throw this.#createTimeoutError(startMs, { action, topic });
    }
    const isFinal = () => {
      const error = this.#findError(names);
      return !error || isFatalLookupError(error.errorCode!);
    };
    await tasks.waitUntil(isFinal, clock.nowMs() + MISSING_TOPIC_WAIT_MS);
    const error = this.#findError(names);
    if (error) throw error;
  }

  /** Waits until a broker can be reached, and starts to connect to the leaders meanwhile. */
  async #connect(): Promise<void> {
    const { cluster, random, settings } = this.#context;
    const connecting = this.#context.reachBroker();
    const leaders = cluster.listLeaders(this.listPartitions());
    if (settings.groupId === undefined || settings.partitions) cluster.connectAhead(leaders);
    else cluster.connectSpeculatively(leaders);
    // On a leader's connection, Metadata requests wait behind the long polls of Fetch. So if the
    // broker that we have reached is a leader, also connect to one that is not.
    if (!leaders.includes((await connecting).nodeId)) return;
    const others = cluster.view.nodes.filter(({ nodeId }) => !leaders.includes(nodeId));
    const other = others[Math.floor(random.draw() * others.length)];
    if (other) cluster.connectAhead([other.nodeId]);
  }

  /**
   * Fails the consumer when all its topics have been missing for `defaultApiTimeoutMs`. One missing
   * topic among several is not fatal, because the consumer can read the others, and the topic may
   * soon be created again.
   */
  async #failIfAllDeleted(): Promise<never> {
    const context = this.#context;
    const hasTopic = () =>
      this.#filter.hasPatterns || this.#missing.size < this.#filter.names.length;
    for (;;) {
      await context.tasks.waitUntil(() => !hasTopic());
      const deadlineMs = context.clock.nowMs() + context.settings.defaultApiTimeoutMs;
      if (await context.tasks.waitUntil(hasTopic, deadlineMs)) continue;
      // Fail only on fresh metadata. During an outage, the topics may have been created again
      // without the consumer seeing it.
      const isCurrent = await context.cluster.refreshMetadata().then(() => true, () => false);
      if (isCurrent && !hasTopic()) throw this.#createError(this.#filter.names[0]!);
    }
  }

  #handleChange(): void {
    const error = this.#update();
    if (error) this.#context.tasks.fail(error);
    else this.#onChange();
  }

  /**
   * Applies new metadata. If a topic that the application has named is denied, it returns that
   * error. A deleted topic only causes an event, because it may be created again.
   */
  #update(): ClientError | undefined {
    const { view } = this.#context.cluster;
    const missing = this.#filter.names.filter((topic) => view.partitionsOf(topic).length === 0);
    for (const topic of missing) {
      const error = this.#createError(topic);
      if (isFatalLookupError(error.errorCode!)) return error;
      if (!this.#missing.has(topic)) {
        this.#context.emit({ type: "retrying", level: "debug", error });
      }
    }
    const nowMs = this.#context.clock.nowMs();
    this.#missing = new Map(missing.map((topic) => [topic, this.#missing.get(topic) ?? nowMs]));
    const topics = this.#filter.select(view.topics);
    if (topics.join() !== this.#topics.join()) this.#topics = topics;
    return undefined;
  }

  #listPartitionsOf(topics: readonly string[]): TopicPartition[] {
    const { view } = this.#context.cluster;
    return topics.flatMap((topic) =>
      view.partitionsOf(topic).map(({ partition }) => ({ topic, partition }))
    );
  }

  *#listWaiting(): Iterable<BrokerTask & Wait> {
    for (const [topic, sinceMs] of this.#missing) {
      const error = this.#createError(topic);
      yield { action: error.action!, route: "any", sinceMs, error };
    }
  }

  #findError(names: readonly string[]): ClientError | undefined {
    const { cluster: { view }, settings: { partitions = [] } } = this.#context;
    const topic = names.find((topic) => view.partitionsOf(topic).length === 0);
    if (topic !== undefined) return this.#createError(topic);
    const missing = partitions.find((it) => it.partition >= view.partitionsOf(it.topic).length);
    return missing && this.#createError(missing.topic, missing.partition);
  }

  #createTimeoutError(
    startMs: number,
    details: Pick<ErrorDetails, "action" | "topic">,
  ): ClientError {
    const { defaultApiTimeoutMs } = this.#context.settings;
    const problem = `no broker has returned the metadata within ${defaultApiTimeoutMs} ms`;
    const failure = { reason: "CALL_TIMEOUT", problem, advice: ADVICE.apiTimeout } as const;
    return this.#context.explain({ ...failure, ...details }, { route: "any", sinceMs: startMs });
  }

  #createError(topic: string, partition?: number): ClientError {
    const error = createNotListedError(this.#context.cluster.view, topic);
    const action = `read ${describePartition({ topic, partition })}`;
    return addContext(action, error, { topic, partition, sent: "no" });
  }
}
