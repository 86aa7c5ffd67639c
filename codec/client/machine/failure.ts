/**
 * Why a connection attempt failed or an established connection ended.
 *
 * | Reason | Meaning |
 * | --- | --- |
 * | `REDIRECT_REJECTED` | The redirector rejected the address. |
 * | `REDIRECT_INVALID` | The redirector threw or returned an invalid decision. |
 * | `REDIRECT_FAILED` | The promise of an asynchronous redirector was rejected. |
 * | `DIALER_UNSUPPORTED` | The dialer cannot or may not make this kind of connection. |
 * | `DNS_FAILED` | The host name did not resolve to a usable address. |
 * | `CONNECT_REFUSED`, `UNREACHABLE` | The TCP connection could not be opened. |
 * | `CONNECT_TIMEOUT` | The TCP connection did not open within `connectTimeoutMs`. |
 * | `SETUP_TIMEOUT` | Setup did not finish within `socketConnectionSetupTimeoutMs`. |
 * | `TLS_HANDSHAKE` | The TLS handshake failed. |
 * | `TLS_IDENTITY` | The broker's certificate is untrusted or is for another host. |
 * | `SASL_UNSUPPORTED` | The broker has not enabled the SASL mechanism. |
 * | `TOKEN_UNAVAILABLE` | The token endpoint, token provider or SASL mechanism failed before anything was sent. |
 * | `AUTH_FAILED` | The broker rejected the login or the client certificate, or denied access to the cluster, or the OAuth token endpoint rejected the request. |
 * | `NEGOTIATION_FAILED` | The broker returned an error for ApiVersions. |
 * | `CLUSTER_MISMATCH` | The address leads to another cluster or node (KIP-1242). |
 * | `REQUEST_TIMEOUT` | A request received no response in time. |
 * | `PEER_CLOSED`, `PEER_RESET` | The broker closed or reset the connection. |
 * | `PEER_IDLE_CLOSE` | The broker or the network dropped the connection while it was idle. |
 * | `PROTOCOL_ERROR` | The broker sent invalid data, or the driver sent an unexpected report. |
 * | `IDLE_EXPIRED` | The connection was idle for `connectionsMaxIdleMs`. |
 * | `DRAIN_TIMEOUT` | Requests were still in flight when the drain timed out. |
 * | `LOCAL_CLOSE` | The application closed the connection. |
 * | `INVALIDATED` | The application reset the connection, or its SASL session could not be renewed. |
 */
export type FailureReason =
  | "REDIRECT_REJECTED"
  | "REDIRECT_INVALID"
  | "REDIRECT_FAILED"
  | "DIALER_UNSUPPORTED"
  | "DNS_FAILED"
  | "CONNECT_REFUSED"
  | "UNREACHABLE"
  | "CONNECT_TIMEOUT"
  | "SETUP_TIMEOUT"
  | "TLS_HANDSHAKE"
  | "TLS_IDENTITY"
  | "SASL_UNSUPPORTED"
  | "TOKEN_UNAVAILABLE"
  | "AUTH_FAILED"
  | "NEGOTIATION_FAILED"
  | "CLUSTER_MISMATCH"
  | "REQUEST_TIMEOUT"
  | "PEER_CLOSED"
  | "PEER_RESET"
  | "PEER_IDLE_CLOSE"
  | "PROTOCOL_ERROR"
  | "IDLE_EXPIRED"
  | "DRAIN_TIMEOUT"
  | "LOCAL_CLOSE"
  | "INVALIDATED";

/**
 * The failures that usually only a change of configuration can resolve, so a client does not retry
 * them. The exception is a login or a certificate that has worked for this client before: if that
 * is rejected later, the client tries a few more times.
 */
export type FatalReason = Extract<
  FailureReason,
  "REDIRECT_INVALID" | "DIALER_UNSUPPORTED" | "TLS_IDENTITY" | "SASL_UNSUPPORTED" | "AUTH_FAILED"
>;

/** Returns the message of any thrown value without throwing itself. */
export function getMessage(error: unknown): string {
  try {
    return error instanceof Error ? `${error.message}` : String(error);
  } catch {
    return "unknown error";
  }
}
