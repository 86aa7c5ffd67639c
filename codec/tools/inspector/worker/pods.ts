// The Pods tab, which shows the report of `kafka-wire pods`.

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
} from "./source.ts";

interface Broker {
  readonly pod?: unknown;
}

/** Returns whether an event shows a broker that has a pod (KIP-1095). */
export function hasPod(event: CaptureEvent): boolean {
  if (event.kind === "record" && event.metadata && "data" in event.metadata) {
    return Boolean((event.metadata.data as Broker | undefined)?.pod);
  }
  if (event.kind !== "message" || !describesCluster(event)) return false;
  const { brokers = [] } = (event.message ?? {}) as { brokers?: Broker[] };
  return brokers.some(({ pod }) => pod);
}

/** Reads a capture or a metadata log again, and returns the last known state of each cluster. */
export async function readClusters(
  source: Source,
  isMetadataLog: boolean,
  options: ReadOptions,
  onRead: ReadListener,
): Promise<KnownCluster[]> {
  if (isMetadataLog) {
    const chunks = readChunks(new Blob([source]), onRead);
    const events = readSegment(chunks, { decompressors, registry, topic: METADATA_TOPIC });
    return [{ clusterId: null, ...await readClusterFromLog(events) }];
  }
  const collector = new ClusterCollector();
  const scanOptions = { ...options, decode: describesCluster, keepRaw: "never" } as const;
  for await (const event of decodeSource(source, scanOptions, onRead)) collector.addEvent(event);
  return collector.read();
}

/** Returns the lines of the report. */
export function formatClusters(clusters: readonly KnownCluster[]): string[] {
  const lines = clusters.flatMap((cluster) => {
    const pods = describePods(cluster);
    const heading = formatClusterHeading(cluster, pods, clusters.length > 1);
    return [heading, "", ...formatPodTable(pods), ""];
  });
  return [...lines, "To audit canary placement, run kafka-wire pods --canary-interval N FILE."];
}
