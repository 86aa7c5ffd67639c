// Reports the metrics of a producer and a consumer to Prometheus. They are read at each scrape.

import type { Consumer, Producer } from "kafka-wire";
import { Counter, Gauge } from "prom-client";

/** Registers each of a client's metrics, such as `kafka_producer_records_sent_total`. */
export function registerMetrics(role: "producer" | "consumer", client: Producer | Consumer): void {
  for (const key of Object.keys(client.metrics())) {
    const isGauge = key === "bufferedBytes";
    const words = key.replace(/TimeMs$/, "Seconds").replace(/[A-Z]/g, "_$&").toLowerCase();
    new (isGauge ? Gauge : Counter)({
      name: `kafka_${role}_${words}${isGauge ? "" : "_total"}`,
      help: `${key} of ${role}.metrics()`,
      collect(this: Counter | Gauge) {
        this.reset();
        this.inc(Reflect.get(client.metrics(), key) / (key.endsWith("Ms") ? 1000 : 1));
      },
    });
  }
}

/** Registers `kafka_consumer_lag`, for the assigned partitions whose lag is known. */
export function registerLag(consumer: Consumer): void {
  new Gauge({
    name: "kafka_consumer_lag",
    help:
      "The offsets from the oldest record that is still to be delivered to the end of the partition",
    labelNames: ["topic", "partition"],
    collect() {
      this.reset();
      for (const { topic, partition, lag } of consumer.assignment()) {
        if (lag !== undefined) this.set({ topic, partition }, Number(lag));
      }
    },
  });
}
