import { aTopicName } from "../client/cluster/validate_input.ts";
import { CONSUMER_OPTIONS, type ConsumerOptions } from "../client/consumer/options.ts";
import {
  type CommonOptions,
  CONTEXT_OPTIONS,
  type ContextSettings,
} from "../client/context/options.ts";
import { type Option, type OptionTable, property, withDefault } from "../client/machine/options.ts";
import { PRODUCER_OPTIONS, type ProducerOptions } from "../client/producer/options.ts";
import { aFunction, anArrayOf, anInteger, type Defined } from "../protocol/options/validate.ts";
import type { CheckStep } from "./types.ts";

/**
 * The options of `checkCluster`. They are those of the client whose problem is to be found, so the
 * result of `readClientProperties` can be spread into them. Only `bootstrapServers` is required.
 *
 * @experimental
 */
export interface CheckOptions
  extends
    Omit<CommonOptions, "enableDynamicConfig" | "retryConnect" | "signal">,
    Pick<
      ConsumerOptions,
      "groupId" | "groupProtocol" | "sessionTimeoutMs" | "enableAutoCommit" | "autoCommitIntervalMs"
    >,
    Pick<ProducerOptions, "acks" | "enableIdempotence" | "transactionalId" | "maxRequestSize"> {
  /** The topics to check in full, besides the group's. Without any, it checks all replicas. */
  readonly topics?: readonly string[] | undefined;
  /**
   * The time limit for all steps in milliseconds. It replaces other timeouts. By default, it is
   * 15000 plus the time that the check waits for the commits of a group with a lag. That is up to
   * about twice `autoCommitIntervalMs`, which it takes to be 60000 unless it is set.
   */
  readonly timeoutMs?: number | undefined;
  /** Receives each step as soon as it has a result. */
  readonly onStep?: ((step: CheckStep) => unknown) | undefined;
  /** Receives a line for the user when the check starts to wait longer for a commit. */
  readonly onWait?: ((message: string) => unknown) | undefined;
}

export type CheckSettings =
  & ContextSettings
  & Defined<Pick<CheckOptions, "topics">>
  & Omit<CheckOptions, keyof ContextSettings>;

export const CHECK_OPTIONS: OptionTable<CheckSettings> = /* @__PURE__ */ (() => {
  // Clients have different defaults, so only a value that is set can be checked.
  const withoutDefault = (option: Option) => property(option.property!, option);
  return {
    ...CONTEXT_OPTIONS,
    groupId: CONSUMER_OPTIONS.groupId,
    groupProtocol: withoutDefault(CONSUMER_OPTIONS.groupProtocol),
    sessionTimeoutMs: withoutDefault(CONSUMER_OPTIONS.sessionTimeoutMs),
    enableAutoCommit: withoutDefault(CONSUMER_OPTIONS.enableAutoCommit),
    autoCommitIntervalMs: withoutDefault(CONSUMER_OPTIONS.autoCommitIntervalMs),
    acks: withoutDefault(PRODUCER_OPTIONS.acks),
    enableIdempotence: withoutDefault(PRODUCER_OPTIONS.enableIdempotence),
    transactionalId: PRODUCER_OPTIONS.transactionalId,
    maxRequestSize: withoutDefault(PRODUCER_OPTIONS.maxRequestSize),
    topics: withDefault(anArrayOf(aTopicName), []),
    timeoutMs: anInteger(100),
    onStep: aFunction,
    onWait: aFunction,
  };
})();
