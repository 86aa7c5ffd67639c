// The texts that describe TLS connections.

import type { TlsAlert, TlsFailure, TlsInfo } from "../event.ts";
import type { Warning } from "../kafka/event_queue.ts";

const VERSION_NAMES = ["SSL 3.0", "1.0", "1.1", "1.2", "1.3"];

const FAILURES: Readonly<Record<TlsFailure, { summary: string; advice?: string }>> = {
  "no-key-log": {
    summary: "no key log",
    advice: "To decrypt TLS, have the client write a key log (SSLKEYLOGFILE) while you capture. " +
      "Pass it with --keylog FILE, or drop it on the inspector. docs/guide/captures.md explains " +
      "how to get one from Java, librdkafka, Go, Python and Node clients.",
  },
  "no-crypto": {
    summary: "the cipher is not available",
    advice:
      "This runtime lacks the connection's cipher. Node.js, Deno and the inspector have all of " +
      "them. In a program, you can also supply them with the tlsCrypto option.",
  },
  "no-key": {
    summary: "not in the key log",
    advice: "The key log has no secrets for this connection. Check that it comes from this " +
      "client, and that the client was writing it when the connection was opened.",
  },
  "key-log-full": {
    summary: "the key log is too large",
    advice: "Only the last 1,000,000 secrets of a key log are used. Split the key log, and use " +
      "the part that was written during the capture.",
  },
  "wrong-key": {
    summary: "wrong key",
    advice: "The secrets for this connection do not decrypt it, so the key log or the capture " +
      "has been altered. This does not indicate a problem with the client or the broker.",
  },
  "unsupported": {
    summary: "unsupported version or cipher",
    advice: "Only TLS 1.2 and 1.3 with AES-GCM or ChaCha20-Poly1305 can be decrypted. Enable one " +
      "of those in the client (ssl.enabled.protocols and ssl.cipher.suites) and capture again.",
  },
  "no-handshake": {
    summary: "the handshake was not captured",
    advice: "A TLS connection cannot be decrypted without its handshake. Start the capture " +
      "before the client connects, and capture whole packets in both directions. That does not " +
      "help if the decoder has skipped IP fragments, or has reached limits.connections.",
  },
  "no-server-hello": {
    summary: "the server closed the connection without a ServerHello",
    advice: "The port is probably a plaintext listener. Check the port and the client's " +
      "security.protocol.",
  },
  "other-protocol": { summary: "the server does not use TLS" },
  "handshake-failed": { summary: "the handshake failed" },
  "no-data": { summary: "no application data" },
};

/** Returns a protocol version such as `1.3`, or `undefined` if it is unknown. */
export function formatVersion(version: number): string | undefined {
  return VERSION_NAMES[version - 0x0300];
}

/** Returns the `detail` of a connection event. */
export function describeTls({ version, cipherSuite, serverName, reason }: TlsInfo): string {
  const outcome = reason ? `not decrypted (${FAILURES[reason].summary})` : "decrypted";
  return [version, cipherSuite, serverName && `SNI ${serverName}`, outcome].filter(Boolean)
    .join(", ");
}

/** Returns the `advice` of a connection event. It is the same for all connections with a reason. */
export function findTlsAdvice({ reason }: TlsInfo): string | undefined {
  return reason && FAILURES[reason].advice;
}

/** Returns the warning for an alert. */
export function createAlertWarning(alert: TlsAlert): Warning {
  const { sender, name, fatal } = alert;
  const text = name === "encrypted"
    ? `The ${sender} ended the TLS handshake with an encrypted alert`
    : `The ${sender} sent the ${fatal ? "fatal " : ""}TLS alert ${name}`;
  return { code: "tls-alert", text, alert };
}
