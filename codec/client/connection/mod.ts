/**
 * The state machine for a connection to one broker, and the helpers and types needed to drive it.
 *
 * @module
 */
export type { FailureReason, FatalReason } from "../machine/failure.ts";
export {
  type CommandResult,
  type Machine,
  type RejectionReason,
  type Tick,
  timerDelayMs,
} from "../machine/machine.ts";
export type { OAuthBearerOptions, PasswordOptions, SaslOptions } from "./sasl_options.ts";
export type { SaslAuthenticator, SaslExchange } from "./sasl_authenticator.ts";
export { createSendCommand, readResponse } from "./calls.ts";
export { Connection } from "./connection.ts";
export type {
  AddressFamily,
  ConnectionAction,
  ConnectionEffect,
  ConnectionEvent,
  ConnectionPhase,
  ConnectionState,
  FailureDetail,
  RequestFailureReason,
  ResponseEvent,
  TlsNames,
  VersionTable,
} from "./effects.ts";
export { isRetriable } from "./failure.ts";
export type {
  ConnectionCommand,
  ConnectionInput,
  ConnectionReport,
  SendCommand,
} from "./inputs.ts";
export type { ConnectionOptions, ConnectionSettings, TransportCapabilities } from "./options.ts";
export { parseConnectionProperties } from "./properties.ts";
