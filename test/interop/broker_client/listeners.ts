import type { BrokerOptions } from "../../../mod.ts";

/** The listeners of a `Broker`, as JSON that can be passed to a Deno process. */
export interface BrokerListeners {
  readonly ports: Readonly<Record<"plaintext" | "ssl" | "saslPlaintext" | "saslSsl", number>>;
  readonly ca: string;
}

/** Returns connection options for every combination of security protocol and SASL mechanism. */
export function listSecuritySetups(
  { ports, ca }: BrokerListeners,
  password = "alice-secret",
): { name: string; usesSasl: boolean; options: BrokerOptions }[] {
  const mechanisms = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"] as const;
  const listeners = {
    PLAINTEXT: { port: ports.plaintext },
    SSL: { port: ports.ssl, tls: { ca } },
    SASL_PLAINTEXT: { port: ports.saslPlaintext, tls: false },
    SASL_SSL: { port: ports.saslSsl, tls: { ca } },
  };
  return Object.entries(listeners).flatMap(
    ([name, listener]): ReturnType<typeof listSecuritySetups> => {
      const options = { host: "localhost", clientId: "kafka-wire-test", ...listener };
      if (!name.startsWith("SASL")) return [{ name, usesSasl: false, options }];
      return mechanisms.map((mechanism) => ({
        name: `${name} with ${mechanism}`,
        usesSasl: true,
        options: { ...options, sasl: { mechanism, username: "alice", password } },
      }));
    },
  );
}
