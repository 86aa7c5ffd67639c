/**
 * Kafka clients, and the state machines, SASL mechanisms and dialers that they are built from.
 *
 * @module
 */
export * from "./cluster/mod.ts";
export * from "./connection/mod.ts";
export * from "./promises/mod.ts";
export * from "./redirect/mod.ts";
export {
  type Assignment,
  decodeAssignment,
  decodeSubscription,
  encodeAssignment,
  encodeSubscription,
  type Subscription,
} from "../protocol/consumer/consumer_protocol.ts";
export { findErrors, type ResponseError } from "../protocol/response/find_errors.ts";
