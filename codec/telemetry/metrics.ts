// Reports the clients to `prom-client`. Nothing is updated for a record: each scrape reads the numbers.

import type { RequestMetrics } from "../client/cluster_client/client.ts";
import type { ConsumerMetrics } from "../client/consumer/types.ts";
import type { ClientKind } from "../client/context/open_clients.ts";
import type { ProducerMetrics } from "../client/producer/types.ts";
import type { ShareConsumerMetrics } from "../client/share_consumer/types.ts";
import { OptionsError } from "../protocol/options/options_error.ts";
import { validateOptions } from "../protocol/options/validate.ts";
import { withFunctions } from "./checks.ts";
import {
  ClientsByLabels,
  isConsumer,
  type LabelledClients,
  type Labels,
} from "./clients_by_labels.ts";

/**
 * The parts of a `Registry` of `prom-client` that kafka-wire uses.
 *
 * @experimental
 */
export interface MetricsRegistry {
  /** Returns the metric that has this name. */
  getSingleMetric(name: string): object | undefined;
  /** Adds a metric. */
  registerMetric(metric: object): void;
}

/**
 * The parts of the class `Counter` or `Gauge` of `prom-client` that kafka-wire uses.
 *
 * @experimental
 */
export type MetricClass = new (configuration: {
  name: string;
  help: string;
  labelNames: string[];
  registers: never[];
  aggregator: "sum" | "max";
  collect(): void;
}) => {
  /** Removes all series. */
  reset(): void;
  /** Adds to a series. */
  inc(labels: { [name: string]: string }, value: number): void;
};

/**
 * The parts of the package `prom-client`, version 15, that kafka-wire uses.
 *
 * @experimental
 */
export interface PromClient {
  /** The class of counters. */
  readonly Counter: MetricClass;
  /** The class of gauges. */
  readonly Gauge: MetricClass;
  /** The default registry. */
  readonly register: MetricsRegistry;
}

/**
 * The options of `registerMetrics`.
 *
 * @experimental
 */
export interface MetricsOptions {
  /** The `Registry` that gets the metrics. Default: the package's global `register`. */
  readonly registry?: MetricsRegistry | undefined;
}

interface Metric {
  /** What follows `kafka_<kind>_`. As Prometheus advises, that of a counter ends in `_total`. */
  readonly name: string;
  readonly help: string;
  /** Its labels besides those of the clients. */
  readonly labelNames?: readonly string[];
  /** How Node's cluster module combines the values of its workers. Default `"sum"`. */
  readonly aggregator?: "max";
  read(clients: LabelledClients): (readonly [value: number, labels?: Labels])[];
}

/** The help text of each counter in a client's `metrics()`. The compiler reports a missing one. */
type Counters<Metrics> = Record<Exclude<keyof Metrics, "bufferedBytes">, string>;

const REQUEST_COUNTERS: Counters<RequestMetrics> = {
  requests: "Requests that have received a response",
  requestTimeMs: "The time of the requests that have received a response",
  requestErrors: "Requests that have received no response",
  throttleTimeMs: "The time for which brokers have throttled the client",
};

const PRODUCER_COUNTERS: Counters<ProducerMetrics> = {
  ...REQUEST_COUNTERS,
  recordsSent: "Records that a broker has acknowledged",
  recordErrors: "Records that have failed",
  recordRetries: "Attempts to write a record that were repeated",
  bytesSent: "The size of the batches in Produce requests, after compression",
};

const FETCH_COUNTERS = {
  ...REQUEST_COUNTERS,
  recordsConsumed: "Deliveries to the application, including repeated ones",
  bytesReceived: "The size of the fetched batches, before decompression",
  rebalances: "Assignments that the group has given the member",
};

const CONSUMER_COUNTERS: Counters<ConsumerMetrics> = {
  ...FETCH_COUNTERS,
  recordRetries: "Records that the application has put off with retry()",
  commits: "OffsetCommit requests that have succeeded",
  commitErrors: "Commits that have failed after all retries",
};

const SHARE_CONSUMER_COUNTERS: Counters<ShareConsumerMetrics> = {
  ...FETCH_COUNTERS,
  recordsAccepted: "Records whose acceptance a broker has confirmed",
  recordsReleased: "Records whose release a broker has confirmed",
  recordsRejected: "Records whose rejection a broker has confirmed",
  locksLost: "Records whose lock was lost, or whose acknowledgement has failed",
};

const CLIENTS: Metric = {
  name: "clients",
  help: "The clients in each state. One that has closed or failed is in none.",
  labelNames: ["state"],
  read({ kind, open }) {
    const states = open.map((it) => it.status().state);
    return ["running", ...isConsumer(kind) ? ["joining"] : [], "stalled"]
      .map((state) => [states.filter((it) => it === state).length, { state }]);
  },
};

const BUFFERED_BYTES: Metric = {
  name: "buffered_bytes",
  help: "The memory of the buffered records",
  read: (clients) => clients.open.length > 0 ? [[sumOpen(clients, "bufferedBytes")]] : [],
};

const OLDEST_RECORD_AGE: Metric = {
  name: "oldest_record_age_seconds",
  help: "For how long the oldest record has been in progress, or unacknowledged",
  aggregator: "max",
  read({ open }) {
    const agesMs = open.map((it) => it.status().oldestRecordAgeMs);
    return agesMs.length > 0 ? [[Math.max(...agesMs) / 1000]] : [];
  },
};

const LAG: Metric = {
  name: "lag",
  help: "The offsets from the oldest unfinished record to the end of an assigned partition",
  labelNames: ["topic", "partition"],
  aggregator: "max",
  read({ open }) {
    // Consumers without a group can read the same partition. The one that is furthest behind counts.
    const lags = new Map<string, [number, Labels]>();
    for (const { topic, partition, lag } of open.flatMap((it) => it.assignment!())) {
      if (lag === undefined) continue;
      const key = `${topic}-${partition}`;
      const value = Math.max(Number(lag), lags.get(key)?.[0] ?? 0);
      lags.set(key, [value, { topic, partition: `${partition}` }]);
    }
    return [...lags.values()];
  },
};

/** Marks the metrics of any copy of the library. */
const OWN_METRIC = /* @__PURE__ */ Symbol.for("kafka-wire.metric");

/** All registries share it, so that a new one starts no other listener. */
let sharedClients: ClientsByLabels | undefined;

/**
 * Reports the metrics, the state and the lag of all producers, consumers, share consumers and admin
 * clients to Prometheus, whether they have connected yet or not. A second call for the same registry
 * has no effect.
 *
 * The names are like `kafka_producer_records_sent_total`. The labels are `client_id`, and `group_id`
 * for a consumer. Clients with the same labels are added up, so give each its own `clientId` to tell
 * them apart. A client that closes stays in the counters, and leaves the gauges.
 *
 * @param prometheus The package, from `import * as prometheus from "prom-client"`.
 * @throws {OptionsError} If `prometheus` is not that package, an option is unknown or invalid, or the
 * registry has another metric with one of the names. Nothing is registered then.
 * @throws {Error} If the runtime has no `WeakRef`, like a Worker with an older compatibility date.
 * @experimental
 */
export function registerMetrics(prometheus: PromClient, options: MetricsOptions = {}): void {
  const functions = ["Counter", "Gauge", "register.registerMetric"];
  const aRegistry = withFunctions("a Registry", ["getSingleMetric", "registerMetric"]);
  validateOptions(
    { prometheus },
    { prometheus: withFunctions('the package "prom-client"', functions) },
  );
  validateOptions(options, { registry: { ...aRegistry, required: false } });
  const { registry = prometheus.register } = options;
  if (typeof WeakRef === "undefined") {
    throw new Error("Cannot register the metrics: this runtime has no WeakRef.");
  }

  const missing = listMetrics().filter(({ name }) => {
    const existing = registry.getSingleMetric(name);
    if (!existing || OWN_METRIC in existing) return !existing;
    const message = `it already has a metric named ${name}. Rename that, or pass another registry`;
    throw new OptionsError([{ level: "error", code: "CONFLICT", setting: "registry", message }]);
  });

  const allClients = sharedClients ??= new ClientsByLabels();
  for (const { kind, name, help, labelNames = [], aggregator = "sum", read } of missing) {
    const metric = new (name.endsWith("_total") ? prometheus.Counter : prometheus.Gauge)({
      name,
      help,
      labelNames: ["client_id", ...isConsumer(kind) ? ["group_id"] : [], ...labelNames],
      registers: [],
      aggregator,
      collect() {
        metric.reset();
        for (const clients of allClients.list(kind)) {
          for (const [value, labels] of read(clients)) {
            metric.inc({ ...clients.labels, ...labels }, value);
          }
        }
      },
    });
    registry.registerMetric(Object.assign(metric, { [OWN_METRIC]: true }));
  }
}

function listMetrics(): (Metric & { readonly kind: ClientKind })[] {
  const list = (kind: ClientKind, counters: { [key: string]: string }, gauges: Metric[]) =>
    [...Object.entries(counters).map(([key, help]) => createCounter(key, help)), ...gauges]
      .map((metric) => ({ ...metric, kind, name: `kafka_${kind}_${metric.name}` }));
  const gauges = [CLIENTS, BUFFERED_BYTES, OLDEST_RECORD_AGE];
  return [
    ...list("producer", PRODUCER_COUNTERS, gauges),
    ...list("consumer", CONSUMER_COUNTERS, [...gauges, LAG]),
    ...list("share_consumer", SHARE_CONSUMER_COUNTERS, gauges),
    ...list("admin", REQUEST_COUNTERS, [CLIENTS]),
  ];
}

/** Turns `recordsSent` into `records_sent_total`, and `requestTimeMs` into `request_seconds_total`. */
function createCounter(key: string, help: string): Metric {
  const words = key.replace(/TimeMs$/, "Seconds").replace(/[A-Z]/g, "_$&").toLowerCase();
  const divisor = key.endsWith("TimeMs") ? 1000 : 1;
  return {
    name: `${words}_total`,
    help,
    // Whole milliseconds, because a sum of fractions depends on its order, which a close changes.
    read: (clients) => [[Math.round((clients.closed[key] ?? 0) + sumOpen(clients, key)) / divisor]],
  };
}

function sumOpen({ open }: LabelledClients, key: string): number {
  // A client from another version of the library may lack the metric.
  return open.reduce((sum, it) => sum + (Reflect.get(it.metrics(), key) ?? 0), 0);
}
