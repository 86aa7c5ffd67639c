import { type BrokerOptions, scram } from "../../../codec/client/promises/mod.ts";
import type { TlsOptions } from "../../../codec/client/dialers/tls.ts";

/** The listeners of a `Broker`, as JSON that can be passed to a Deno process. */
export interface BrokerListeners {
  readonly ports: Readonly<Record<"plaintext" | "ssl" | "saslPlaintext" | "saslSsl", number>>;
  readonly ca: string;
}

/** The options of `connectBroker` in `kafka-wire/node` and `kafka-wire/deno`. */
export type ConnectOptions = BrokerOptions & { readonly tls?: TlsOptions };

/** Returns connection options for every combination of security protocol and SASL mechanism. */
export function listSecuritySetups(
  { ports, ca }: BrokerListeners,
  password = "alice-secret",
): { name: string; usesSasl: boolean; options: ConnectOptions }[] {
  const user = { username: "alice", password };
  const mechanisms = {
    "PLAIN": { sasl: { mechanism: "PLAIN", plain: user } },
    "SCRAM-SHA-256": { authenticator: scram({ mechanism: "SCRAM-SHA-256", ...user }) },
    "SCRAM-SHA-512": { authenticator: scram({ mechanism: "SCRAM-SHA-512", ...user }) },
  } as const;
  const listeners = [
    { securityProtocol: "PLAINTEXT", port: ports.plaintext },
    { securityProtocol: "SSL", port: ports.ssl, tls: { ca } },
    { securityProtocol: "SASL_PLAINTEXT", port: ports.saslPlaintext },
    { securityProtocol: "SASL_SSL", port: ports.saslSsl, tls: { ca } },
  ] as const;
  return listeners.flatMap((listener): ReturnType<typeof listSecuritySetups> => {
    const name = listener.securityProtocol;
    const options = { host: "localhost", clientId: "kafka-wire-test", ...listener };
    if (!name.startsWith("SASL")) return [{ name, usesSasl: false, options }];
    return Object.entries(mechanisms).map(([mechanism, credentials]) => ({
      name: `${name} with ${mechanism}`,
      usesSasl: true,
      options: { ...options, ...credentials },
    }));
  });
}
