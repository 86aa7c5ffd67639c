/**
 * Kafka clients, the state machines, SASL mechanisms and dialers that they are built from, and
 * building blocks for producers and consumers.
 *
 * @module
 */
export * from "./cluster/mod.ts";
export * from "./connection/mod.ts";
export * from "./promises/mod.ts";
export * from "./redirect/mod.ts";
export * from "./toolkit/mod.ts";
