// Selects the entries of a JKS or PKCS12 store, and converts them to PEM. That gives
// the dialers one format on all runtimes. node-forge is too large for the library, so only the CLI
// does this.

import type { X509Certificate } from "node:crypto";
import type { BinaryStore } from "../../../../client/properties/security_properties.ts";
import { describeMissingPackage } from "../../errors.ts";
import { readJks } from "./jks.ts";
import { passwordError, Pkcs12Store, type Store, StoreError } from "./pkcs12.ts";

/**
 * Returns the trusted certificates of a trust store, or the private key and the certificate chain
 * of a key store, as PEM.
 *
 * @throws {StoreError} If the store cannot be read, or lacks those entries.
 */
export function convertStore({ kind, contents, password, keyPassword }: BinaryStore): string {
  try {
    const secret = { property: `ssl.${kind}.password`, text: password };
    const isJks = contents.startsWith("\xFE\xED\xFE\xED");
    const store = isJks ? readJks(contents, secret) : new Pkcs12Store(contents, secret);
    if (kind === "truststore") return exportTrusted(store);
    return exportKeyAndChain(store, password, keyPassword);
  } catch (error) {
    if (error instanceof StoreError) throw error;
    if (Object(error).code === "ERR_NOT_IMPLEMENTED") {
      throw new StoreError("this runtime is too old to read it. Deno needs version 2.8 or later");
    }
    throw new StoreError(
      describeMissingPackage(error) ??
        "it is damaged, or is neither a PEM file nor a JKS or PKCS12 store",
    );
  }
}

/**
 * Java trusts the certificates that are marked as trusted, and those of the private keys, but not
 * the rest of their chains. OpenSSL marks none by default, and then all are trusted, as in PEM.
 */
function exportTrusted({ certificates }: Store): string {
  if (certificates.length === 0) throw new StoreError("it contains no certificate");
  const trusted = certificates.some(({ isTrusted }) => isTrusted)
    ? certificates.filter(({ isTrusted, hasKey }) => isTrusted || hasKey)
    : certificates;
  return trusted.map(({ certificate }) => certificate.toString()).join("\n");
}

function exportKeyAndChain(
  { keys, certificates }: Store,
  password: string | undefined,
  keyPassword: string | undefined,
): string {
  if (keys.length === 0) throw new StoreError("it contains no private key");
  // Java selects a key during the handshake. A guess could log in as another principal.
  if (keys.length > 1) {
    const aliases = keys.map(({ alias }) => JSON.stringify(alias)).join(", ");
    throw new StoreError(
      `it contains several private keys (${aliases}). Copy one to a new store with \`keytool ` +
        "-importkeystore -srckeystore FILE -srcalias ALIAS -destkeystore NEW_FILE`",
    );
  }
  const key = keys[0]!.decrypt(keyPassword ?? password);
  if (key === undefined) throw passwordError({ property: "ssl.key.password", text: keyPassword });
  const matches = certificates.filter(({ certificate }) => certificate.checkPrivateKey(key));
  const leaf = matches.find(({ hasKey }) => hasKey) ?? matches[0];
  if (leaf === undefined) throw new StoreError("it contains no certificate for its private key");
  const chain = buildChain(leaf.certificate, certificates.map(({ certificate }) => certificate));
  return [key.export({ type: "pkcs8", format: "pem" }), ...chain].join("\n");
}

/** Returns a certificate followed by its issuers, because a store has no defined order. */
function buildChain(leaf: X509Certificate, all: readonly X509Certificate[]): X509Certificate[] {
  const chain = [leaf];
  for (const last of chain) {
    if (last.subject === last.issuer) break;
    const issuer = all.find((other) =>
      !chain.includes(other) && last.checkIssued(other) && last.verify(other.publicKey)
    );
    if (issuer) chain.push(issuer);
  }
  return chain;
}
