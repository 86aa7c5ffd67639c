// The cases that the page, the chart and the README show. The lists are fixed, so that a run cannot
// choose its own wins. Keep the weak spots in them.

import { type Group, MAIN_GROUPS, type Metric } from "./measure.ts";

interface Highlight {
  /** It must make sense on its own, and name the metric unless that is CPU time. */
  readonly title: string;
  /** The name of a row on Node. */
  readonly name: string;
  readonly metric?: Metric;
  readonly group?: Group;
}

/** The page's first table, and the chart, which has room for 15 cases. */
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
    title: "Print a capture, vs. similar tshark fields",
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

/** The table that the README repeats. It has a column for each well-known client. */
export const HEADLINES: readonly Omit<Highlight, "group">[] = [
  { title: "Decode large Metadata: CPU", name: "decode Metadata v6, medium" },
  { title: "Encode a tiny frame: CPU", name: "encode a Heartbeat v3 frame" },
  { title: "Send in bulk: CPU", name: "send in bulk, 100 B" },
  { title: "Consume: CPU", name: "consume, 100 B" },
  {
    title: "Send, 80 ms away, acks=all: time",
    name: "send, acks=all, 1 partition, 80 ms",
    metric: "wallMicros",
  },
  {
    title: "Send, 80 ms away, acks=1: time",
    name: "send, acks=1, 1 partition, 80 ms",
    metric: "wallMicros",
  },
];

/** Returns the groups that need several rounds of a case, because a table shows their ratios. */
export function listGroups(name: string): readonly Group[] {
  return HEADLINES.some((it) => it.name === name) ? [...MAIN_GROUPS, "kafkajs"] : MAIN_GROUPS;
}
