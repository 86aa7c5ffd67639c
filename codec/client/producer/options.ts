import type { OptionIssue } from "../../protocol/options/options_error.ts";
import {
  aBoolean,
  aFunction,
  anInteger,
  invalidOption,
  oneOf,
} from "../../protocol/options/validate.ts";
import type { Compress, CompressionCodec } from "../../protocol/records/batch.ts";
import { codecFunctions } from "../../protocol/records/options.ts";
import type { Context } from "../context/context.ts";
import { COMMON_OPTIONS, type CommonOptions, type CommonSettings } from "../context/options.ts";
import { anId, type OptionTable, property, type Resolved } from "../machine/options.ts";
import type { Partitioner } from "./partitioner.ts";

/** The options of `connectProducer`: the Java producer's properties in camel case. */
export interface ProducerOptions extends CommonOptions {
  /**
   * When a record counts as written: `"all"` (or -1, the default) once all in-sync replicas have
   * it, 1 once the leader has it, and 0 once the socket has it. The last two can lose records, and
   * turn idempotence off.
   */
  readonly acks?: "all" | -1 | 0 | 1 | undefined;
  /**
   * Keeps retries from duplicating records. Default `true`, unless `acks` is 0 or 1, or `retries`
   * is 0.
   */
  readonly enableIdempotence?: boolean | undefined;
  /**
   * How long a batch waits for more records, in milliseconds. By default it waits only while its
   * broker has not responded to an earlier request, and for at most 5 ms. With `acks: 0` there are
   * no responses, and the default is a fixed 5 ms.
   */
  readonly lingerMs?: number | undefined;
  /**
   * The size at which a batch is full, in bytes before compression. By default it is 16 KiB, but
   * batches grow to as much as 1 MB while a partition has a backlog that small batches would be too
   * slow to send. With `acks: 0` batches do not grow.
   */
  readonly batchSize?: number | undefined;
  /** How batches are compressed. Default `"none"`. */
  readonly compressionType?: CompressionCodec | "none" | undefined;
  /**
   * Compression functions that add to or replace the built-in ones. There is a built-in function
   * for zstd only if the runtime supports zstd.
   */
  readonly compressors?: { readonly [codec in CompressionCodec]?: Compress } | undefined;
  /**
   * The time from `send` until a record fails, including retries, in milliseconds. Default 120000.
   * To leave time for a retry, an idempotent producer lowers its request timeout to half of this
   * time, but not below one second. A `requestTimeoutMs` that you set is kept if it is less than
   * this time. A transactional producer uses the shorter of this time and `transactionTimeoutMs`
   * for both rules.
   */
  readonly deliveryTimeoutMs?: number | undefined;
  /** How often a batch is sent again within `deliveryTimeoutMs`. Default 2147483647. */
  readonly retries?: number | undefined;
  /**
   * The size of the buffer for unacknowledged records, in bytes. While it is full, `send` fails and
   * `ready` waits. One call of `sendAll` uses up to a quarter of it, and all calls together up to
   * half. Default 32 MiB.
   */
  readonly bufferMemory?: number | undefined;
  /**
   * The limit for the records of one request, and so for one record, in bytes before compression.
   * Default 1 MiB.
   */
  readonly maxRequestSize?: number | undefined;
  /** How long to wait for a topic or a transaction coordinator, in milliseconds. Default 60000. */
  readonly maxBlockMs?: number | undefined;
  /**
   * Whether sending to a missing topic creates it, if the broker's configuration allows that. With
   * `false`, its records fail after about 10 seconds. Default `true`.
   */
  readonly allowAutoCreateTopics?: boolean | undefined;
  /** Chooses the partition of records that do not specify one. By default it depends on the key. */
  readonly partitioner?: Partitioner | undefined;
  /** Enables transactions. Connecting fences any other producer that has the same ID. */
  readonly transactionalId?: string | undefined;
  /** The time after which an open transaction is aborted, in milliseconds. Default 60000. */
  readonly transactionTimeoutMs?: number | undefined;
}

export type ProducerSettings =
  & CommonSettings
  & Resolved<
    Omit<ProducerOptions, keyof CommonOptions>,
    "batchSize" | "compressors" | "lingerMs" | "partitioner" | "transactionalId"
  >;

export type ProducerContext = Context<ProducerSettings & { readonly hasDefaultDialer: boolean }>;

/** A broker remembers this many batches of each producer and partition, to detect duplicates. */
export const MAX_IN_FLIGHT_BATCHES = 5;

/**
 * The upload speed that a producer assumes until acknowledgements have shown the real speed, in
 * kbit/s. With a higher value, the first requests and the first buffered records could time out on
 * a slow link. With a lower value, the producer needs more round trips to reach full speed.
 */
export const ASSUMED_UPLOAD_KBPS = 128;

export const PRODUCER_OPTIONS: OptionTable<ProducerSettings> = /* @__PURE__ */ (() => ({
  ...COMMON_OPTIONS,
  acks: property("acks", oneOf("all", -1, 0, 1), "all"),
  retries: property("retries", anInteger(0), 2_147_483_647),
  enableIdempotence: property(
    "enable.idempotence",
    aBoolean,
    ({ acks, retries }: ProducerSettings) => (acks === "all" || acks === -1) && retries > 0,
  ),
  lingerMs: property("linger.ms", anInteger(0)),
  batchSize: property("batch.size", anInteger(0)),
  compressionType: property(
    "compression.type",
    oneOf("none", "gzip", "snappy", "lz4", "zstd"),
    "none",
  ),
  compressors: codecFunctions,
  deliveryTimeoutMs: property("delivery.timeout.ms", anInteger(1), 120_000),
  bufferMemory: property("buffer.memory", anInteger(1, Number.MAX_SAFE_INTEGER), 32 << 20),
  maxRequestSize: property("max.request.size", anInteger(1), 1 << 20),
  maxBlockMs: property("max.block.ms", anInteger(1), 60_000),
  allowAutoCreateTopics: property("allow.auto.create.topics", aBoolean, true),
  partitioner: aFunction,
  transactionalId: property("transactional.id", anId),
  transactionTimeoutMs: property("transaction.timeout.ms", anInteger(1), 60_000),
}))();

/**
 * The lowest request timeout that `fitRequestTimeout` sets. A shorter timeout could keep the
 * producer from connecting to a distant cluster.
 */
const MIN_REQUEST_TIMEOUT_MS = 1_000;

/**
 * Shortens the request timeout of an idempotent producer to half of the delivery timeout, or of the
 * transaction timeout if that is shorter. A frozen leader is noticed only when a request times out,
 * and there must be time left then to retry at a new leader.
 *
 * Without idempotence the timeout is left alone, because the retry would duplicate the records if
 * the leader was only slow.
 */
export function fitRequestTimeout(
  settings: ProducerSettings,
  options: ProducerOptions,
): ProducerSettings {
  if (!settings.enableIdempotence) return settings;
  const { deliveryTimeoutMs, transactionalId, transactionTimeoutMs } = settings;
  const limitMs = Math.min(deliveryTimeoutMs, transactionalId ? transactionTimeoutMs : Infinity);
  const requestTimeoutMs = Math.max(limitMs >> 1, MIN_REQUEST_TIMEOUT_MS);
  // Keep a timeout that the application has set, as long as it ends before the limit.
  const toleratedMs = options.requestTimeoutMs === undefined ? 0 : limitMs - 1;
  const fits = settings.requestTimeoutMs <= Math.max(requestTimeoutMs, toleratedMs);
  return fits ? settings : { ...settings, requestTimeoutMs };
}

export function findProducerConflicts(settings: ProducerSettings): OptionIssue[] {
  const { acks, retries, enableIdempotence, transactionalId, lingerMs = 0 } = settings;
  const issues: OptionIssue[] = [];
  if (enableIdempotence || transactionalId !== undefined) {
    const why = `because ${
      enableIdempotence ? "idempotence is enabled" : "a transactional ID is set"
    }`;
    if (acks === 0 || acks === 1) issues.push(invalidOption("acks", `"all" ${why}`, acks));
    else if (retries === 0) issues.push(invalidOption("retries", `at least 1 ${why}`, retries));
    else if (!enableIdempotence) {
      issues.push(invalidOption("enableIdempotence", `true ${why}`, false));
    }
  }
  if (lingerMs >= settings.deliveryTimeoutMs) {
    issues.push(invalidOption("lingerMs", "less than the delivery timeout", lingerMs));
  }
  return issues;
}
