/**
 * Traces for OpenTelemetry and metrics for Prometheus, from all clients of the process. The
 * application passes those packages in, so kafka-wire does not depend on them.
 *
 * @example
 * ```ts ignore
 * import * as otel from "@opentelemetry/api";
 * import * as prometheus from "prom-client";
 * import { enableTracing, registerMetrics } from "kafka-wire/telemetry";
 *
 * enableTracing(otel);
 * registerMetrics(prometheus);
 * ```
 *
 * @experimental
 * @module
 */

// Trace records
export {
  enableTracing,
  type OpenTelemetryApi,
  type OpenTelemetrySpan,
  type SpanAttributes,
  type TracingOptions,
} from "./tracing.ts";

// Report metrics
export {
  type MetricClass,
  type MetricsOptions,
  type MetricsRegistry,
  type PromClient,
  registerMetrics,
} from "./metrics.ts";
