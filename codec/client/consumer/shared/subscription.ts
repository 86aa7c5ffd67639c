import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import { isFatalLookupError } from "../../cluster/error_codes.ts";
import { describePartition, type TopicPartition } from "../../cluster/partitions.ts";
import type { ClusterClientImpl } from "../../cluster_client/cluster_client.ts";
import type { Context } from "../../context/context.ts";
import type { ContextSettings } from "../../context/options.ts";
import type { Wait, Work } from "../../context/status.ts";
import { ADVICE } from "../../errors/advice.ts";
import { addContext, addLastFailure } from "../../errors/causes.ts";
import { ClientError } from "../../errors/client_error.ts";
import { createResponseError } from "../../errors/response_errors.ts";
import type { ConsumerSettings } from "../options.ts";

type SubscriberSettings = Pick<ConsumerSettings, "groupId" | "topics" | "partitions" | "until">;
type SubscriberContext = Context<ContextSettings & SubscriberSettings>;

/** As in the Java consumer, patterns do not match these. */
const INTERNAL_TOPICS = ["__consumer_offsets", "__transaction_state", "__share_group_state"];
/** A topic that has just been created can take a moment to reach the metadata of every broker. */
const MISSING_TOPIC_WAIT_MS = 2_000;

/** Requests a consumer's topics and its coordinator together with the first metadata. */
export function prepareConsumer(client: ClusterClientImpl, settings: SubscriberSettings): void {
  const { groupId } = settings;
  // A request for all topics leaves out those that are denied, so the names come first.
  client.useTopics(listNames(settings));
  if (groupId !== undefined) client.connectAhead({ coordinator: "group", key: groupId });
}

function listNames({ topics, partitions = [] }: SubscriberSettings): string[] {
  const names = topics.filter((topic) => typeof topic === "string");
  return [...new Set([...names, ...partitions.map(({ topic }) => topic)])];
}

/** The topics that a consumer reads, and those whose metadata it needs. */
export class Subscription {
  readonly #context: SubscriberContext;
  readonly #names: readonly string[];
  readonly #patterns: readonly RegExp[];
  #topics: readonly string[] = [];
  /** The named topics that were missing at the last update, and since when. */
  #missing: ReadonlyMap<string, number> = new Map();

  constructor(context: SubscriberContext) {
    this.#context = context;
    this.#names = listNames(context.settings);
    this.#patterns = context.settings.topics.filter((topic) => typeof topic !== "string");
  }

  /** The sorted names of the topics. It is the same array as long as they do not change. */
  get topics(): readonly string[] {
    return this.#topics;
  }

  /** Returns the partitions that the consumer reads, alone or with its group. */
  listPartitions(): readonly TopicPartition[] {
    const { cluster: { view }, settings } = this.#context;
    return settings.partitions ??
      this.#topics.flatMap((topic) =>
        view.partitionsOf(topic).map(({ partition }) => ({ topic, partition }))
      );
  }

  /** Also keeps the metadata of these topics up to date, as the leader of a group must. */
  watch(otherTopics: readonly string[]): void {
    const topics = this.#patterns.length > 0 ? null : [...this.#names, ...otherTopics];
    this.#context.client.useTopics(topics);
  }

  /**
   * Completes the first metadata, and connects to a broker.
   *
   * @throws {ClientError} If a topic or partition that is listed by name is missing or denied, or
   *   the client can reach no broker at its advertised address.
   */
  async load(): Promise<void> {
    const context = this.#context;
    const { clock, client, settings } = context;
    if (this.#names.length > 0) {
      client.useTopics(this.#names);
      const hasResult = (topic: string) =>
        context.cluster.view.errorCodeOf(topic) !== undefined ||
        context.cluster.view.partitionsOf(topic).length > 0;
      const startMs = clock.nowMs();
      const deadlineMs = startMs + settings.defaultApiTimeoutMs;
      if (!await context.tasks.waitUntil(() => this.#names.every(hasResult), deadlineMs)) {
        const topic = this.#names.find((name) => !hasResult(name));
        const error = new ClientError(
          `no broker has returned its metadata within ${settings.defaultApiTimeoutMs} ms`,
          {
            reason: "CALL_TIMEOUT",
            action: `read topic ${JSON.stringify(topic)}`,
            advice: ADVICE.apiTimeout,
            topic,
          },
        );
        throw addLastFailure(error, context.cluster.findConnectionFailure(startMs));
      }
      const isFinal = () => {
        const error = this.#findError();
        return !error || isFatalLookupError(error.errorCode!);
      };
      await context.tasks.waitUntil(isFinal, clock.nowMs() + MISSING_TOPIC_WAIT_MS);
      const error = this.#findError();
      if (error) throw error;
    }
    this.watch([]);
    if (this.#patterns.length > 0) await context.cluster.refreshMetadata();
    this.update();
    await this.#connect();
    this.update(); // The metadata may have changed meanwhile.
    if (!settings.until) context.watch(() => this.#listWaiting());
    if (this.#patterns.length === 0 && !settings.until) {
      context.tasks.spawn(() => this.#failIfAllDeleted());
    }
  }

  /** Waits until a broker can be reached, and starts to connect to the leaders meanwhile. */
  async #connect(): Promise<void> {
    const { client, clock, cluster, settings } = this.#context;
    const startMs = clock.nowMs();
    // If the leaders came first, metadata would always have to share a connection with long polls.
    const connecting = client.waitForReachableBroker(settings.defaultApiTimeoutMs);
    const leaders = cluster.listLeaders(this.listPartitions());
    if (settings.groupId === undefined) cluster.connectAhead(leaders);
    else cluster.connectSpeculatively(leaders);
    await connecting.catch((error) => {
      // After a rebootstrap, the cluster client no longer knows why it could not reach the brokers.
      const hasNoCause = error.reason === "CALL_TIMEOUT" && !error.lastFailure;
      throw addLastFailure(error, hasNoCause ? cluster.findConnectionFailure(startMs) : undefined);
    });
  }

  /**
   * Fails the consumer when all its topics have been missing for `defaultApiTimeoutMs`. While one
   * topic is left the consumer has work, and a deleted topic may soon be created again.
   */
  async #failIfAllDeleted(): Promise<never> {
    const context = this.#context;
    const hasTopic = () => this.#missing.size < this.#names.length;
    for (;;) {
      await context.tasks.waitUntil(() => !hasTopic());
      const deadlineMs = context.clock.nowMs() + context.settings.defaultApiTimeoutMs;
      if (await context.tasks.waitUntil(hasTopic, deadlineMs)) continue;
      // During an outage, the metadata is too old to tell.
      const isCurrent = await context.cluster.refreshMetadata().then(() => true, () => false);
      if (isCurrent && !hasTopic()) throw this.#createError(this.#names[0]!);
    }
  }

  /**
   * Applies new metadata, and returns the error of a named topic that is denied. A deleted topic is
   * only reported, because it may be created again.
   */
  update(): ClientError | undefined {
    const { view } = this.#context.cluster;
    const missing = this.#names.filter((topic) => view.partitionsOf(topic).length === 0);
    for (const topic of missing) {
      const error = this.#createError(topic);
      if (isFatalLookupError(error.errorCode!)) return error;
      if (!this.#missing.has(topic)) {
        this.#context.emit({ type: "retrying", level: "debug", error });
      }
    }
    const nowMs = this.#context.clock.nowMs();
    this.#missing = new Map(missing.map((topic) => [topic, this.#missing.get(topic) ?? nowMs]));
    // Unlike `test`, `search` ignores the position that a global pattern remembers.
    const matches = view.topics.filter((topic) =>
      !INTERNAL_TOPICS.includes(topic) &&
      this.#patterns.some((pattern) => topic.search(pattern) >= 0)
    );
    const topics = [...new Set([...this.#names, ...matches])].sort();
    if (topics.join() !== this.#topics.join()) this.#topics = topics;
    return undefined;
  }

  *#listWaiting(): Iterable<Work & Wait> {
    for (const [topic, sinceMs] of this.#missing) {
      const error = this.#createError(topic);
      yield { action: error.action!, route: "any", sinceMs, error };
    }
  }

  #findError(): ClientError | undefined {
    const { cluster: { view }, settings: { partitions = [] } } = this.#context;
    const topic = this.#names.find((topic) => view.partitionsOf(topic).length === 0);
    if (topic !== undefined) return this.#createError(topic);
    const missing = partitions.find((it) => it.partition >= view.partitionsOf(it.topic).length);
    return missing && this.#createError(missing.topic, missing.partition);
  }

  #createError(topic: string, partition?: number): ClientError {
    const errorCode = this.#context.cluster.view.errorCodeOf(topic) ??
      ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    const action = `read ${describePartition({ topic, partition })}`;
    return addContext(action, createResponseError(errorCode), { topic, partition, sent: "no" });
  }
}
