/**
 * Finds out why a client cannot use a cluster, by connecting with the client's settings. The
 * `kafka-wire check` command prints its result.
 *
 * @experimental
 * @module
 */

// Check a cluster
export { checkCluster } from "./check.ts";
export type { CheckOptions } from "./options.ts";
export type { CheckFinding, CheckStep } from "./types.ts";
