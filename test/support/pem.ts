import { readFileSync } from "node:fs";

/** Returns a certificate or a key from test/fixtures/tls. */
export function readPem(name: string): string {
  return readFileSync(`test/fixtures/tls/${name}.pem`, "utf8");
}
