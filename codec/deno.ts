/**
 * The Kafka clients for Deno.
 *
 * @module
 */
export * from "./client/mod.ts";
