// The cases of the page's first table and of the chart. The list is fixed, so that a run cannot
// choose its own wins. Keep it to 15 cases, and keep the weak spots in it.

import type { Group, Metric } from "./measure.ts";

interface Highlight {
  /** It must make sense on its own, and name the metric unless that is CPU time. */
  readonly title: string;
  /** The name of a row on Node. */
  readonly name: string;
  readonly metric?: Metric;
  readonly group?: Group;
}

export const HIGHLIGHTS: readonly Highlight[] = [
  { title: "Encode a small request frame", name: "encode a Heartbeat v3 frame" },
  { title: "Decode Metadata, 2,400 partitions", name: "decode Metadata v12, medium" },
  { title: "Read a batch, 100 B records", name: "read 1,000 × 100 B, none, checksums on" },
  { title: "Write a batch with lz4, 1 kB records", name: "write 500 × 1 kB, lz4" },

  {
    title: "Print a capture, vs. tshark's Info column",
    name: "real traffic, against the Info column",
  },
  {
    title: "Print a capture, vs. like fields in tshark",
    name: "real traffic, against like fields",
  },
  { title: "Filter a capture by API", name: "real traffic, filter by API" },

  { title: "Send 100 B records in bulk", name: "send in bulk, 100 B" },
  { title: "Await each send, warm", name: "await each send, 100 B, warm" },
  { title: "Consume 100 B records", name: "consume, 100 B" },
  { title: "Consume, vs. Java's client", name: "consume, 100 B", group: "Java" },
  { title: "Consume: peak memory", name: "consume, 100 B", metric: "peakBytes" },
  {
    title: "Cold start, TLS, 10 ms away: time",
    name: "cold start with TLS, 10 ms",
    metric: "startMicros",
  },
  {
    title: "Send rate, 1 partition, 80 ms, acks=all",
    name: "send, acks=all, 1 partition, 80 ms",
    metric: "wallMicros",
  },
  {
    title: "Send rate, 1 partition, 80 ms, acks=1",
    name: "send, acks=1, 1 partition, 80 ms",
    metric: "wallMicros",
  },
];
