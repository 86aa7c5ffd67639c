/**
 * The parts for building your own Kafka client: the state machines, the dialer for the runtime's
 * sockets, and building blocks for producers and consumers. The ready-made clients are in
 * `kafka-wire`.
 *
 * @module
 */
export * from "./cluster/mod.ts";
export * from "./connection/mod.ts";
export { socketDialer } from "./dialers/socket_dialer.ts";
export * from "./toolkit/mod.ts";
