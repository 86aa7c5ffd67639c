import type { ResponsesByVersion } from "./probe.ts";

/**
 * Compares the responses of consecutive versions in the fields that both have, and describes each
 * mismatch. The lower version must have been requested first.
 */
export function findVersionMismatches(responses: ResponsesByVersion): string[] {
  const versions = Object.keys(responses).map(Number);
  return versions.slice(1).flatMap((version, i) =>
    compare(responses[versions[i]!], responses[version], `v${versions[i]} and v${version}: `)
  );
}

function compare(a: unknown, b: unknown, path: string): string[] {
  if (Array.isArray(a) && Array.isArray(b)) {
    if (a.length !== b.length) return [`${path}: ${a.length} and ${b.length} elements`];
    const sortedB = sortByKey(b);
    return sortByKey(a).flatMap((element, i) => compare(element, sortedB[i], `${path}[${i}]`));
  }
  if (isObject(a) && isObject(b)) {
    return Object.keys(a).filter((field) => field in b && !mayDiffer(field, a[field], b[field]))
      .flatMap((field) => compare(a[field], b[field], `${path}.${field}`));
  }
  return a === b ? [] : [`${path}: ${a} and ${b}`];
}

function mayDiffer(field: string, earlier: unknown, later: unknown): boolean {
  // This is the broker's metadata log offset. An idle controller writes a NoOpRecord every 500 ms.
  if (field === "finalizedFeaturesEpoch") return Number(earlier) < Number(later);
  // ApiVersions v3 omits features whose minimum version is 0 (KIP-1022).
  return field === "supportedFeatures" || field === "throttleTimeMs";
}

/** Sorts elements by name or ID, because brokers return them in no particular order. */
function sortByKey(elements: unknown[]): unknown[] {
  return elements.toSorted((a, b) => getKey(a) < getKey(b) ? -1 : 1);
}

function getKey(element: unknown): string {
  if (!isObject(element)) return JSON.stringify(element);
  const { name, nodeId, brokerId, apiKey, partitionIndex, resourceName } = element;
  return JSON.stringify(name ?? resourceName ?? nodeId ?? brokerId ?? apiKey ?? partitionIndex);
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
