// The Pods tab, which shows the report of `kafka-wire pods`.

import { formatOmitted } from "../../../analysis/text/strings.ts";
import type { CaptureEvent } from "../../../capture/event.ts";
import { METADATA_TOPIC } from "../../../capture/kafka/topic_names.ts";
import { describePods } from "../../../proposals/pods/describe.ts";
import { registry } from "../../../protocol/catalog/registry.ts";
import { readSegment } from "../../../protocol/records/mod.ts";
import {
  ClusterCollector,
  describesCluster,
  type KnownCluster,
} from "../../cli/pods/cluster_collector.ts";
import { formatClusterHeading, formatPodTable } from "../../cli/pods/format.ts";
import { readClusterFromLog } from "../../cli/pods/metadata_log.ts";
import type { ReadOptions } from "../protocol.ts";
import {
  decodeSource,
  decompressors,
  readChunks,
  type ReadListener,
  type Source,
  Stopped,
} from "./source.ts";

const MAX_NOTES = 10;

interface Broker {
  readonly pod?: unknown;
}

/** Returns whether an event shows a broker that has a pod (KIP-1095). */
export function hasPod(event: CaptureEvent): boolean {
  if (event.kind === "record" && event.metadata && "data" in event.metadata) {
    return Boolean((event.metadata.data as Broker | undefined)?.pod);
  }
  if (event.kind !== "message" || !describesCluster(event)) return false;
  const { pod, brokers = [] } = (event.message ?? {}) as Broker & { brokers?: Broker[] };
  return Boolean(pod) || brokers.some(({ pod }) => pod);
}

/** Reads a capture or a metadata log again, and returns the report on its last known state. */
export async function readPodsReport(
  source: Source,
  isMetadataLog: boolean,
  options: ReadOptions,
  onRead: ReadListener,
): Promise<string[]> {
  if (isMetadataLog) {
    const chunks = readChunks(new Blob([source]), onRead);
    const events = readSegment(chunks, { decompressors, registry, topic: METADATA_TOPIC });
    const notes: string[] = [];
    const { brokers, topics } = await readClusterFromLog(events, (_, it) => notes.push(`${it}.`));
    return formatClusters([{ clusterId: null, brokers, topics }], [
      ...notes.slice(0, MAX_NOTES),
      ...formatOmitted(notes.length - MAX_NOTES, "warning"),
    ]);
  }
  const collector = new ClusterCollector();
  const scanOptions = { ...options, decode: describesCluster, keepRaw: "never" } as const;
  const events = decodeSource(source, scanOptions, onRead);
  try {
    for await (const event of events) collector.addEvent(event);
  } catch (error) {
    if (!(error instanceof Stopped)) throw error;
  }
  const notes = [...collector.explainRegistrations(), ...collector.explain(events.statistics)];
  return formatClusters(collector.read(), notes);
}

function formatClusters(clusters: readonly KnownCluster[], notes: readonly string[]): string[] {
  const lines = clusters.flatMap((cluster) => {
    const pods = describePods(cluster);
    const heading = formatClusterHeading(cluster, pods, clusters.length > 1);
    return [heading, "", ...formatPodTable(pods), ""];
  });
  return [
    ...lines,
    ...notes.flatMap((note) => [note, ""]),
    "To audit canary placement, run kafka-wire pods --canary-interval N FILE.",
  ];
}
