/**
 * Kafka clients, and the state machines, SASL mechanisms and dialers that they are built from.
 *
 * @module
 */
export * from "./cluster/mod.ts";
export * from "./connection/mod.ts";
export * from "./promises/mod.ts";
export * from "./redirect/mod.ts";
