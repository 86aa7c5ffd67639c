import { type FrameEvent, getClientSoftware, getRequestVersion } from "../event_fields.ts";
import type { Server, VersionRange } from "../traffic/evidence.ts";
import type { MemoryBudget } from "./counting.ts";
import { isRemovedVersion, TrafficStatistics } from "./traffic_statistics.ts";
import type { ClientApiUsage, ClientSummary } from "./types.ts";

const MAX_ADDRESSES = 20;
const MAX_SOFTWARE_VERSIONS = 10;
const MAX_RANGES = 10;

interface ApiUsage {
  readonly apiName: string | undefined;
  readonly versions: Set<number>;
  readonly unsupported: Set<number>;
  readonly brokerRanges: Map<number, VersionRange>;
}

/** Accumulates the traffic, addresses, software and API versions of one client ID. */
export class ClientStatistics extends TrafficStatistics {
  readonly #budget: MemoryBudget;
  readonly #addresses = new Set<string>();
  readonly #software = new Map<string, ClientSummary["software"][number]>();
  readonly #apis = new Map<number, ApiUsage>();
  #isBroker = false;

  constructor(budget: MemoryBudget, trafficBudget: MemoryBudget) {
    super(trafficBudget);
    this.#budget = budget;
  }

  /**
   * Records a request from `address` to a broker that supports `brokerVersions`. Both may be
   * unknown.
   */
  addRequest(request: FrameEvent, address?: string, brokerVersions?: Server["versions"]): void {
    const budget = this.#budget;
    if (address !== undefined) budget.add(this.#addresses, address, MAX_ADDRESSES);
    const software = getClientSoftware(request);
    if (software) {
      const key = JSON.stringify([software.name, software.version]);
      budget.getOrAdd(this.#software, key, () => software, MAX_SOFTWARE_VERSIONS);
    }

    const { apiKey, apiName } = request;
    const version = getRequestVersion(request);
    if (apiKey === undefined || version === undefined) return;
    const usage = budget.getOrAdd(this.#apis, apiKey, () => createUsage(apiName));
    if (usage === undefined) return;
    budget.add(usage.versions, version);
    if (brokerVersions === undefined) return;
    const range = brokerVersions.get(apiKey);
    this.#addRange(usage, range);
    const isSupported = range !== undefined && range[0] <= version && version <= range[1];
    if (!isSupported) budget.add(usage.unsupported, version);
  }

  /** Records a broker's ranges for the APIs that the client used before it got the response. */
  addBrokerVersions(brokerVersions: ReadonlyMap<number, VersionRange>): void {
    for (const [apiKey, usage] of this.#apis) this.#addRange(usage, brokerVersions.get(apiKey));
  }

  markAsBroker(): void {
    this.#isBroker = true;
  }

  #addRange(usage: ApiUsage, range: VersionRange | undefined): void {
    if (range === undefined) return;
    const key = range[0] * 65_536 + range[1];
    this.#budget.getOrAdd(usage.brokerRanges, key, () => range, MAX_RANGES);
  }

  override read(): Omit<ClientSummary, "clientId"> {
    const apis = [...this.#apis].sort(([a], [b]) => a - b);
    return {
      ...super.read(),
      ...(this.#isBroker && { isBroker: true }),
      addresses: [...this.#addresses],
      software: [...this.#software.values()],
      apis: apis.map(([apiKey, usage]) => summarizeUsage(apiKey, usage)),
    };
  }
}

function createUsage(apiName: string | undefined): ApiUsage {
  return { apiName, versions: new Set(), unsupported: new Set(), brokerRanges: new Map() };
}

function summarizeUsage(apiKey: number, usage: ApiUsage): ClientApiUsage {
  const versions = [...usage.versions].sort((a, b) => a - b);
  return {
    apiKey,
    ...(usage.apiName !== undefined && { apiName: usage.apiName }),
    versions,
    removed: versions.filter((version) => isRemovedVersion(apiKey, version)),
    offered: [...usage.brokerRanges.values()].sort((a, b) => a[0] - b[0] || a[1] - b[1]),
    outside: [...usage.unsupported].sort((a, b) => a - b),
  };
}
