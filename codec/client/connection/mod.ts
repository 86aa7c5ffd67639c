/**
 * The state machine for a connection to one broker, and the helpers and types needed to drive it.
 *
 * @module
 */
export type { FailureReason } from "../machine/failure.ts";
export { type CommandResult, type Machine, timerDelayMs } from "../machine/machine.ts";
export { createSendCommand, readResponse } from "./calls.ts";
export { Connection } from "./connection.ts";
export type {
  ConnectionAction,
  ConnectionEffect,
  ConnectionEvent,
  ConnectionState,
  RequestFailureReason,
  VersionTable,
} from "./effects.ts";
export { isRetriable } from "./failure.ts";
export type {
  ConnectionCommand,
  ConnectionInput,
  ConnectionReport,
  SendCommand,
} from "./inputs.ts";
export type { ConnectionOptions } from "./options.ts";
