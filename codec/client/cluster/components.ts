import type { ConnectionPool } from "./connection_pool.ts";
import type { DropMonitor } from "./drop_monitor.ts";
import type { ClusterEngine } from "./engine.ts";
import type { FailureLog } from "./failure_log.ts";
import type { MetadataCache } from "./metadata_cache.ts";
import type { NodeHealth } from "./node_health.ts";
import type { NodeSelector } from "./node_selector.ts";
import type { ClusterSettings } from "./options.ts";
import type { RefreshSchedule } from "./refresh_schedule.ts";
import type { RequestQueue } from "./request_queue.ts";

/**
 * The base class of `Dispatcher` and `MetadataUpdater`. Both use nearly every other component of a
 * `Cluster`, so the fields that refer to those components are declared once, here.
 */
export abstract class ClusterComponents {
  declare readonly settings: ClusterSettings;
  declare readonly engine: ClusterEngine;
  declare readonly cache: MetadataCache;
  declare readonly schedule: RefreshSchedule;
  declare readonly pool: ConnectionPool;
  declare readonly health: NodeHealth;
  declare readonly failures: FailureLog;
  declare readonly selector: NodeSelector;
  declare readonly drops: DropMonitor;
  declare readonly queue: RequestQueue;

  constructor(components: ClusterComponents) {
    Object.assign(this, components);
  }
}
