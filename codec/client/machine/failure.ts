/**
 * Why a connection attempt failed or an established connection ended.
 *
 * | Reason | Meaning |
 * | --- | --- |
 * | `REDIRECT_REJECTED` | The redirector rejected the address. |
 * | `REDIRECT_INVALID` | The redirector threw or returned an invalid decision. |
 * | `DNS_FAILED` | The host name did not resolve to a usable address. |
 * | `CONNECT_REFUSED`, `UNREACHABLE` | The TCP connection could not be opened. |
 * | `CONNECT_TIMEOUT` | The TCP connection did not open within `connectTimeoutMs`. |
 * | `SETUP_TIMEOUT` | Setup did not finish within `socketConnectionSetupTimeoutMs`. |
 * | `TLS_HANDSHAKE` | The TLS handshake failed. |
 * | `TLS_IDENTITY` | The broker's certificate is untrusted or is for another host. |
 * | `SASL_UNSUPPORTED` | The broker has not enabled the SASL mechanism. |
 * | `AUTH_FAILED` | SASL authentication failed, or the broker rejected the client with a TLS alert. |
 * | `NEGOTIATION_FAILED` | The broker returned an error for ApiVersions. |
 * | `CLUSTER_MISMATCH` | The address leads to another cluster or node (KIP-1242). |
 * | `REQUEST_TIMEOUT` | A request received no response in time. |
 * | `PEER_CLOSED`, `PEER_RESET` | The broker closed or reset the connection. |
 * | `PEER_IDLE_CLOSE` | The broker closed the connection while no request was in flight. |
 * | `PROTOCOL_ERROR` | The broker sent invalid data, or the driver sent an unexpected report. |
 * | `IDLE_EXPIRED` | The connection was idle for `connectionsMaxIdleMs`. |
 * | `DRAIN_TIMEOUT` | Requests were still in flight when the drain timed out. |
 * | `LOCAL_CLOSE` | The application closed the connection. |
 * | `INVALIDATED` | The application reset the connection, or its SASL session expired. |
 */
export type FailureReason =
  | "REDIRECT_REJECTED"
  | "REDIRECT_INVALID"
  | "DNS_FAILED"
  | "CONNECT_REFUSED"
  | "UNREACHABLE"
  | "CONNECT_TIMEOUT"
  | "SETUP_TIMEOUT"
  | "TLS_HANDSHAKE"
  | "TLS_IDENTITY"
  | "SASL_UNSUPPORTED"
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
