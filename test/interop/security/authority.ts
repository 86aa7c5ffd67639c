// A private authority, set up as in Kafka's documentation. The broker's other listeners have a
// certificate from keytool and clients from openssl, so here it is the other way round.

import { execSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";

const KEYTOOL = "keytool -keystore client.p12 -storepass changeit -alias alice";
const SCRIPT = `set -e
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=authority -keyout ca.key -out ca.pem
  openssl req -newkey rsa:2048 -nodes -subj /CN=broker -addext subjectAltName=IP:127.0.0.1 -keyout broker.key |
    openssl x509 -req -CA ca.pem -CAkey ca.key -copy_extensions copy -out broker.pem
  openssl pkcs12 -export -in broker.pem -inkey broker.key -certfile ca.pem -passout pass:changeit -out broker.p12
  ${KEYTOOL} -genkeypair -keyalg EC -dname CN=alice
  openssl pkcs12 -in client.p12 -passin pass:changeit -nodes -out client.pem`;

const PROTOCOLS = "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT," +
  "SASL_SSL:SASL_SSL,MTLS:SSL,SSL:SASL_SSL";

/**
 * Writes the certificates to a folder. Returns the broker's properties with which the listener named
 * SSL requires both SCRAM and a client certificate, and the `tls` option for that listener.
 */
export function createAuthority(
  folder: string,
): { properties: string; tls: Record<"ca" | "cert" | "key", string> } {
  execSync(SCRIPT, { cwd: folder, stdio: "pipe" });
  const listener = [
    `ssl.keystore.location=${folder}/broker.p12`,
    "ssl.client.auth=required",
    "ssl.truststore.type=PEM",
    `ssl.truststore.location=${folder}/client.pem`,
    "sasl.enabled.mechanisms=SCRAM-SHA-512",
    "scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;",
  ].map((line) => `listener.name.ssl.${line}`);
  const read = (name: string) => readFileSync(join(folder, name), "utf8");
  return {
    properties: [`listener.security.protocol.map=${PROTOCOLS}`, ...listener].join("\n"),
    tls: { ca: read("ca.pem"), cert: read("client.pem"), key: read("client.pem") },
  };
}
