// The data for the Pods tab. It is the same report that `kafka-wire pods` prints.

import { formatCount, formatNumber } from "../../../capture/format.ts";
import { detectSourceKind, SNIFF_BYTES } from "../../../capture/source.ts";
import { auditPlacement } from "../../../proposals/pods/audit.ts";
import { canaryRules } from "../../../proposals/pods/canary.ts";
import { planReassignment } from "../../../proposals/pods/reassignment.ts";
import {
  ClusterCollector,
  describesCluster,
  type KnownCluster,
} from "../../cli/pods/cluster_collector.ts";
import {
  formatAuditHeading,
  formatBrokerIds,
  formatClusterHeading,
  formatImpossibleMove,
  formatIssueHeading,
  formatIssueRow,
  formatPodRow,
  groupIssues,
} from "../../cli/pods/format.ts";
import { readClusterFromLog } from "../../cli/pods/metadata_log.ts";
import type {
  AuditReport,
  CanarySettings,
  ClusterReport,
  PodsReport,
  ReadOptions,
  TextTable,
} from "../protocol.ts";
import { describeError } from "./format.ts";
import {
  decodeSource,
  decompressors,
  readBytes,
  readChunks,
  type ReadListener,
  type Source,
} from "./source.ts";

/** The clusters in a source. */
export interface ClusterScan {
  readonly clusters: readonly KnownCluster[];
  /** Why the scan ended early. */
  readonly error?: string;
}

/** Limits each table of issues, and the list of partitions that cannot be moved. */
const MAX_LISTED = 100;

/** The headings for the cells of `formatPodRow`. */
const POD_COLUMNS = [
  "Pod",
  "Brokers",
  "Fenced",
  "Racks",
  "Leaders",
  "Leaders per broker",
  "Replicas",
  "Replicas per broker",
];

/**
 * Reads a source again and returns the last known state of each cluster. It uses the records of a
 * metadata log, or the Metadata and DescribeCluster responses of a capture.
 */
export async function scanClusters(
  source: Source,
  options: ReadOptions,
  onRead: ReadListener,
): Promise<ClusterScan> {
  const collector = new ClusterCollector();
  try {
    const isLog = typeof source !== "string" &&
      detectSourceKind(await readBytes(source, 0, SNIFF_BYTES)) === "log";
    if (isLog) return await scanMetadataLog(readChunks(source, onRead));
    const scanOptions = { ...options, decode: describesCluster, keepRaw: "never" } as const;
    for await (const event of decodeSource(source, scanOptions, onRead)) collector.addEvent(event);
    return { clusters: collector.read() };
  } catch (error) {
    return { clusters: collector.read(), error: describeError(error) };
  }
}

async function scanMetadataLog(chunks: AsyncIterable<Uint8Array>): Promise<ClusterScan> {
  try {
    const cluster = await readClusterFromLog(chunks, { decompressors });
    return { clusters: [{ clusterId: null, ...cluster }] };
  } catch (error) {
    return { clusters: [], error: `This is not a valid metadata log. ${describeError(error)}` };
  }
}

/** Lists each cluster's brokers by pod. With `canary`, it also audits the replica placement. */
export function buildPodsReport(scan: ClusterScan, canary: CanarySettings | null): PodsReport {
  const found = scan.clusters.filter(({ brokers, topics }) => brokers.length + topics.length > 0);
  const clusters = found.map((cluster): ClusterReport => {
    const { pods } = auditPlacement({ ...cluster, rules: new Map() });
    const rows = pods.map(formatPodRow);
    return {
      heading: formatClusterHeading(cluster, pods, found.length > 1),
      pods: rows.length > 0 ? buildCompactTable("Brokers by pod", POD_COLUMNS, rows) : undefined,
      audit: canary ? auditCluster(cluster, canary) : undefined,
    };
  });
  const noBrokers = "No brokers found. Open a metadata log, or a capture that contains a " +
    "Metadata or DescribeCluster response.";
  return { clusters, problem: scan.error ?? (clusters.length === 0 ? noBrokers : undefined) };
}

function auditCluster(cluster: KnownCluster, canary: CanarySettings): AuditReport {
  const request = { ...cluster, rules: canaryRules(canary) };
  const { findings: issues } = auditPlacement(request);
  const heading = formatAuditHeading(canary.interval, canary.pod, issues.length);
  const tables = groupIssues(issues).map((group) => {
    const { topic, partition } = group[0]!;
    const subject = topic === undefined ? "Pod" : partition === undefined ? "Topic" : "Partition";
    const rows = group.slice(0, MAX_LISTED).map((issue) => formatIssueRow(issue, formatBrokerIds));
    const omitted = group.length - rows.length;
    if (omitted > 0) rows.push([`… ${formatNumber(omitted)} more`, ""]);
    return buildCompactTable(formatIssueHeading(group), [subject, "Brokers"], rows);
  });
  try {
    const { reassignment, impossible } = planReassignment(request);
    const planNotes = impossible.slice(0, MAX_LISTED).map(formatImpossibleMove);
    const omitted = impossible.length - planNotes.length;
    if (omitted > 0) planNotes.push(`Cannot move ${formatCount(omitted, "more partition")}`);
    if (reassignment.partitions.length > 0) {
      return { heading, tables, planNotes, plan: JSON.stringify(reassignment) };
    }
    return { heading, tables, planNotes: [...planNotes, "There is nothing to reassign"] };
  } catch (error) {
    // The cluster is too large to plan for, but the audit is still useful.
    return { heading, tables, planNotes: [describeError(error)] };
  }
}

/** Returns a table without the columns that are empty in every row. */
function buildCompactTable(caption: string, columns: string[], rows: string[][]): TextTable {
  const isUsed = (_cell: string, i: number) => rows.some((row) => row[i] !== "");
  return { caption, columns: columns.filter(isUsed), rows: rows.map((row) => row.filter(isUsed)) };
}
