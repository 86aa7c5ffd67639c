// The language of the scenarios. A scenario says what to do, and not what to expect.
//
// A `~` in any text stands for a prefix that is unique to one run on one side, so that all runs can
// share a broker. Unless a step says otherwise, its topic is `~orders` and its partition 0.

/** Kafka properties. `null` removes one that the interpreter would set. */
export type Properties = { readonly [name: string]: string | number | boolean | null };

export interface Place {
  readonly topic?: string;
  readonly partition?: number;
}

export interface RecordToSend extends Place {
  readonly key?: string | null;
  readonly value: string | null;
  readonly headers?: readonly (readonly [key: string, value: string | null])[];
  readonly timestamp?: number;
}

export type Outcome = "accept" | "release" | "reject";

/** The commands that each rebalance listener runs. Only the listeners that are named exist. */
export type Listeners = { readonly [name in "assigned" | "revoked" | "lost"]?: readonly Command[] };

/** What a driver does with a producer. Unless `by` names another, that is the client "producer". */
export type ProducerCommand =
  /** Also initializes the transactions, if there is a `transactional.id`. */
  | { readonly do: "openProducer"; readonly properties?: Properties }
  /** Starts to send records. Those without a partition are left to the partitioner. */
  | { readonly do: "startSending"; readonly records: readonly RecordToSend[] }
  /** Waits for the records that were started, and shows the result of each. */
  | { readonly do: "awaitSent" }
  | { readonly do: "flush" }
  /** `input` names a consumer, whose records in progress are committed with the transaction. */
  | { readonly do: "beginTransaction"; readonly input?: string }
  | { readonly do: "commitTransaction" }
  | { readonly do: "abortTransaction" };

/** What a driver does with a consumer. Unless `by` names another, that is the client "consumer". */
export type ConsumerCommand =
  /** Subscribes to `topics` or `pattern`, or assigns `partitions`. */
  | {
    readonly do: "openConsumer";
    readonly properties?: Properties;
    readonly topics?: readonly string[];
    readonly pattern?: string;
    readonly partitions?: readonly number[];
    readonly listeners?: Listeners;
    /** Makes it one of our consumers in Java's run, and one of Java's in ours. */
    readonly isFromOtherSide?: true;
  }
  | { readonly do: "openShareConsumer"; readonly properties?: Properties }
  /** Replaces the subscription of either kind of consumer with `topics` or `pattern`. */
  | {
    readonly do: "subscribe";
    readonly topics?: readonly string[];
    readonly pattern?: string;
    /** Java's consumer needs this to change between names and a pattern. Ours ignores it. */
    readonly unsubscribesFirst?: true;
  }
  /** Finishes the records in progress, and returns the next ones, if any arrive in time. */
  | { readonly do: "poll"; readonly timeoutMs: number }
  /** Takes part in rebalances for a moment, without receiving records. */
  | { readonly do: "idle" }
  /** Ends the work on the records in progress. Java's consumer does not notice that. */
  | { readonly do: "finish" }
  /** Ends the work on the records in progress with an exception. */
  | { readonly do: "fail" }
  | { readonly do: "seek"; readonly to: number | "start" | "end" | { readonly time: number } }
  /** Returns `null` if the position is not known in time. We ask repeatedly, unless `isSingleCall`. */
  | { readonly do: "position"; readonly timeoutMs?: number; readonly isSingleCall?: true }
  /** The committed offset, as the client reports it. */
  | { readonly do: "committed" }
  /** The metadata of that offset. */
  | { readonly do: "metadata" }
  | { readonly do: "lag" }
  /** The assigned partitions, and whether each is paused. */
  | { readonly do: "assignment" }
  | { readonly do: "pause" }
  | { readonly do: "resume" }
  /** `commitSync()` and `commit()`. */
  | { readonly do: "commit" }
  /** Commits the records in progress. */
  | { readonly do: "commitRecords" }
  /** Commits only the first of the records in progress. */
  | { readonly do: "commitFirstRecord" }
  | { readonly do: "commitOffset"; readonly offset: number; readonly metadata?: string }
  /** Waits for the event of an automatic commit that has failed, and throws its error. Java has none. */
  | { readonly do: "awaitCommitFailure" }
  /** Acknowledges a share consumer's record in progress. */
  | { readonly do: "acknowledge"; readonly offset: number; readonly outcome: Outcome }
  /** The listener calls since the last time. Those without partitions need `includeEmpty`. */
  | { readonly do: "listenerCalls"; readonly includeEmpty?: true }
  /** Throws an error of the application, for use in a listener. */
  | { readonly do: "throw" }
  /** Closes a client of any kind. Our handler then returns, which finishes its records. */
  | { readonly do: "close"; readonly timeoutMs?: number };

/** What a driver does with an admin client. Unless `by` names another, that is the client "admin". */
export type AdminCommand =
  | { readonly do: "openAdmin"; readonly properties?: Properties }
  /** The offset of a time, from `listOffsets`. */
  | { readonly do: "listOffset"; readonly time: number }
  /** Sets the offset of `~group`, with `alterConsumerGroupOffsets` and `resetOffsets`. */
  | { readonly do: "resetOffset"; readonly offset: number; readonly group?: string }
  /** The offset of `~group` with its metadata, from `listConsumerGroupOffsets` and `describeGroup`. */
  | { readonly do: "describeOffset"; readonly group?: string };

export type Command = (ProducerCommand | ConsumerCommand | AdminCommand) & Place;

/** What the interpreter composes of several commands. */
type Routine =
  /** `startSending` and `awaitSent`. */
  | { readonly do: "send"; readonly records: readonly RecordToSend[] }
  /** Polls once or more, until there are records, and leaves them in progress. */
  | { readonly do: "take" }
  /**
   * Polls and finishes `count` records, or all up to the end of the partitions that are not paused.
   * It shows their offsets, or with `contents` all their fields.
   */
  | { readonly do: "read"; readonly count?: number; readonly contents?: true }
  /**
   * Polls a share consumer until its group has no lag in `topic`. `outcomes` lists, for an offset, how to
   * acknowledge each of its deliveries. The others are accepted, or left to the implicit mode.
   */
  | {
    readonly do: "drain";
    readonly outcomes?: { readonly [offset: number]: readonly Outcome[] };
    readonly contents?: true;
  }
  /** Lets a new member poll until it has joined. A record in progress must hold up the rebalance. */
  | { readonly do: "beginRebalance" }
  /** Lets the open members poll until they own all partitions of their current topics and of `topic`. */
  | { readonly do: "rebalance" };

/** What the interpreter does or reads at the broker, in the same way for both sides. */
export type BrokerStep =
  | {
    readonly do: "createTopic";
    readonly partitions?: number;
    readonly configs?: { readonly [name: string]: string };
  }
  | { readonly do: "deleteTopic" }
  | { readonly do: "addPartition" }
  /** Appends one batch. The timestamp of each record is `START_TIME` plus 1000 times its offset. */
  | { readonly do: "write"; readonly count: number }
  | { readonly do: "deleteRecords"; readonly before: number }
  | { readonly do: "configureGroup"; readonly configs: { readonly [name: string]: string } }
  /** Denies everything on a topic or on the group to the clients that have `LOGIN`. */
  | { readonly do: "deny"; readonly resource: "TOPIC" | "GROUP" }
  /** Removes the member `by` from its group without telling it. */
  | { readonly do: "removeMember" }
  /** Waits until the group has no member. */
  | { readonly do: "awaitEmptyGroup" }
  /** Lets a time limit expire. Nothing else may depend on it. */
  | { readonly do: "sleep"; readonly ms: number }
  /** Shows the records and transaction markers of a partition. */
  | { readonly do: "log" }
  /** Shows the group's offsets and their metadata, and with `epochs` their leader epochs. */
  | { readonly do: "groupOffsets"; readonly epochs?: true }
  /** Shows the group's state, such as `Stable`. */
  | { readonly do: "groupState" }
  /** Shows the client IDs of the group's members. */
  | { readonly do: "members" };

/** A difference that is allowed, with exactly what the step shows on each side. */
export interface Difference {
  /** How its row in docs/reference/java_clients.md starts. */
  readonly row: string;
  readonly java: string;
  readonly ours: string;
}

export type Step = (Command | Routine | BrokerStep) & Place & {
  /** The name of the client, which is also its `client.id`. */
  readonly by?: string;
  /** Allows an error. Without it, a mistake in a scenario would fail alike on both sides, and pass. */
  readonly mayFail?: true;
  readonly differs?: Difference | undefined;
};

export interface Scenario {
  readonly name: string;
  /** How many records each partition of `~orders` has at the start. The default is `[0]`. */
  readonly records?: readonly number[];
  /** Leaves it out of the short round, because it waits for a time limit or repeats another. */
  readonly isDeep?: boolean;
  readonly steps: readonly Step[];
}

export const START_TIME = 1_700_000_000_000;

/** The properties of a client to which ACLs apply. */
export const LOGIN: Properties = {
  "security.protocol": "SASL_PLAINTEXT",
  "sasl.mechanism": "PLAIN",
  "sasl.jaas.config": "org.apache.kafka.common.security.plain.PlainLoginModule required " +
    'username="alice" password="alice-secret";',
};
