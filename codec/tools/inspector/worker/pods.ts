// The Pods tab, which shows the report of `kafka-wire pods`.

import { formatOmitted } from "../../../analysis/text/strings.ts";
import { Unread } from "../../../analysis/traffic/unread.ts";
import type { CaptureEvent } from "../../../capture/event.ts";
import { METADATA_TOPIC } from "../../../capture/kafka/topic_names.ts";
import { describePods } from "../../../proposals/pods/describe.ts";
import type { SegmentEvent } from "../../../protocol/records/mod.ts";
import {
  ClusterCollector,
  describesCluster,
  type KnownCluster,
} from "../../cli/pods/cluster_collector.ts";
import { formatClusterHeading, formatPodTable } from "../../cli/pods/format.ts";
import { readClusterFromLog } from "../../cli/pods/metadata_log.ts";
import type { ReadOptions } from "../protocol.ts";
import { decodeSource, type ReadListener, type Source, Stopped } from "./source.ts";

const MAX_NOTES = 10;
const INCOMPLETE = "The result may be incomplete.";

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
    // Nothing but brokers and partitions is shown, so nothing needs a mask.
    const events = decodeSource(
      source,
      { ...options, topic: METADATA_TOPIC, redact: false },
      onRead,
    );
    const notes: string[] = [];
    const { brokers, topics } = await readClusterFromLog(
      skipDamage(readUntilStopped(events), (problem) => notes.push(`${INCOMPLETE}\n${problem}.`)),
      (_, text) => notes.push(`${text}.`),
    );
    return formatClusters(
      [{ clusterId: null, brokers, topics }],
      [...notes.slice(0, MAX_NOTES), ...formatOmitted(notes.length - MAX_NOTES, "warning")],
    );
  }
  const collector = new ClusterCollector();
  const scanOptions = { ...options, decode: describesCluster, keepRaw: "never" } as const;
  const events = decodeSource(source, scanOptions, onRead);
  for await (const event of readUntilStopped(events)) collector.addEvent(event);
  const notes = [...collector.explainRegistrations(), ...collector.explain(events.statistics)];
  return formatClusters(collector.read(), notes);
}

async function* readUntilStopped(
  events: AsyncIterable<CaptureEvent>,
): AsyncGenerator<CaptureEvent> {
  try {
    yield* events;
  } catch (error) {
    if (!(error instanceof Stopped)) throw error;
  }
}

/** Yields the intact batches and records of an unmasked log, and reports the rest. */
async function* skipDamage(
  events: AsyncIterable<CaptureEvent>,
  report: (problem: string) => void,
): AsyncGenerator<SegmentEvent> {
  const unread = new Unread();
  for await (const event of events) {
    if (event.kind === "warning" && unread.add(event)) report(event.text);
    if (event.kind !== "batch" && event.kind !== "record") continue;
    if (event.issues.length === 0) yield event as SegmentEvent;
    else if (event.kind === "batch") report(event.issues[0]!.what);
    else report(`The record at offset ${event.offset} cannot be decoded`);
  }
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
