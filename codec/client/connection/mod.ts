/**
 * One peer: a connection machine without clock and socket.
 *
 * @module
 */
export { createSendCommand, readResponse } from "./calls.ts";
export { Connection, restoreConnection } from "./connection.ts";
export type {
  AddressFamily,
  ConnectionAction,
  ConnectionEffect,
  ConnectionEvent,
  ConnectionPhase,
  ConnectionState,
  FailureDetail,
  Identity,
  RequestFailureReason,
  ResponseEvent,
  TlsNames,
  VersionTable,
} from "./effects.ts";
export type {
  ConnectionCommand,
  ConnectionInput,
  ConnectionReport,
  SendCommand,
} from "./inputs.ts";
export type {
  ConnectionOptions,
  ConnectionSettings,
  SaslOptions,
  TransportCapabilities,
} from "./options.ts";
export { isRetriable } from "./failure.ts";
export { parseConnectionProperties } from "./properties.ts";
export type { FailureReason } from "../machine/failure.ts";
export { explainWait, type Wait } from "../machine/inside.ts";
export {
  type CommandResult,
  type Json,
  type Machine,
  type RejectionReason,
  type Tick,
  timerDelayMs,
} from "../machine/machine.ts";
export { type OptionIssue, OptionsError } from "../../protocol/options/options_error.ts";
