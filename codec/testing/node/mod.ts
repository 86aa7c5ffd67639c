/**
 * A fake Kafka cluster on real ports, for Node, Bun and Deno. Any Kafka client can connect to it,
 * in this process or in another one.
 *
 * @module
 */
export { type RunningCluster, startCluster, type StartClusterOptions } from "./start_cluster.ts";
