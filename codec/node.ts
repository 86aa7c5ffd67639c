/**
 * The Kafka clients for Node.
 *
 * @module
 */
export * from "./client/mod.ts";
