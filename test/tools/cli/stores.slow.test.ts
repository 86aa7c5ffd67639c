// Tests the JKS and PKCS12 stores of --command-config. test/fixtures/stores/make.sh describes the files.

import { createPrivateKey, X509Certificate } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import type { TlsOptions } from "kafka-wire";
import { readPropertiesFile, toClientOptions } from "../../../codec/client/properties/read.ts";
import { convertStore } from "../../../codec/tools/cli/client/stores/convert.ts";
import { runCli } from "./run_cli.ts";

const PASSWORD = "store-secret";
const folder = "build/stores";
mkdirSync(folder, { recursive: true });

const locate = (name: string) => `test/fixtures/stores/${name.replace(/^[^.]*$/, "$&.p12")}`;

function write(name: string, contents: string | Uint8Array): string {
  writeFileSync(`${folder}/${name}`, contents);
  return `${folder}/${name}`;
}

function readTls(properties: Record<string, string>): TlsOptions {
  const all = { "security.protocol": "SSL", ...properties };
  return toClientOptions(all, { convertStore }).tls as TlsOptions;
}

function listSubjects(pem: unknown): string[] {
  return `${pem}`.split(/(?=-----BEGIN)/).map((text) => new X509Certificate(text).subject.slice(3));
}

describe("a key store", () => {
  const STORES: [name: string, type: string, password?: string, keyPassword?: string][] = [
    ["keytool", "ec", PASSWORD],
    ["keytool-legacy", "rsa", PASSWORD, PASSWORD],
    ["keytool-mixed", "ec", PASSWORD],
    ["java-key-password", "rsa", PASSWORD, "key-secret"],
    ["keytool.jks", "ec", PASSWORD],
    ["keytool-legacy.jks", "rsa", PASSWORD, "key-secret"],
    ["openssl", "rsa", PASSWORD],
    ["openssl-unicode", "ec", "pä€🔑"],
    ["openssl-unicode-legacy", "ec", "pä€🔑"],
    ["openssl-empty-password", "ec", ""],
    ["openssl-unencrypted", "ec"],
  ];
  for (const [name, type, password, keyPassword] of STORES) {
    it(`is converted to a key and an ordered chain: ${name}`, () => {
      const { key, cert } = readTls({
        "ssl.keystore.location": locate(name),
        ...(password !== undefined && { "ssl.keystore.password": password }),
        ...(keyPassword !== undefined && { "ssl.key.password": keyPassword }),
      });
      expect(listSubjects(cert)).toEqual([type, "intermediate", "root"]);
      expect(new X509Certificate(cert!).checkPrivateKey(createPrivateKey(`${key}`))).toBe(true);
    });
  }

  it("may have its certificate after the issuers", () => {
    // The bags of this store are neither encrypted nor signed, so they can be reordered. Each has a
    // header of 4 bytes, and then the OID of its type.
    const bytes = readFileSync(locate("openssl-unencrypted"));
    const start = bytes.indexOf("060b2a864886f70d010c0a0103", 0, "hex") - 4;
    const next = start + 4 + bytes.readUint16BE(start + 2);
    const end = start + bytes.readUint16BE(start - 2);
    bytes.set(Buffer.concat([bytes.subarray(next, end), bytes.subarray(start, next)]), start);
    const path = write("leaf-last.p12", bytes);
    const { ca, cert } = readTls({
      "ssl.keystore.location": path,
      "ssl.truststore.location": path,
    });
    expect(listSubjects(ca)).toEqual(["root", "other", "intermediate", "ec"]);
    expect(listSubjects(cert)).toEqual(["ec", "intermediate", "root"]);
  });
});

describe("a trust store", () => {
  const STORES: [name: string, password: string, subjects: string[]][] = [
    ["keytool-trust", PASSWORD, ["other", "root"]],
    ["keytool-trust.jks", PASSWORD, ["other", "root"]],
    ["keytool-trust.jks", "", ["other", "root"]],
    ["keytool-trust-unencrypted", "", ["root"]],
    ["keytool-trust-unencrypted", "unused", ["root"]],
    ["keytool-mixed", PASSWORD, ["ec", "other"]],
    ["java-key-password", PASSWORD, ["intermediate", "root", "rsa"]],
    ["openssl-trust", PASSWORD, ["intermediate", "other", "root"]],
  ];
  for (const [name, password, subjects] of STORES) {
    it(`is converted to its trusted certificates: ${name} with "${password}"`, () => {
      const { ca, ...rest } = readTls({
        "ssl.truststore.type": "PKCS12",
        "ssl.truststore.location": locate(name),
        "ssl.truststore.password": password,
      });
      expect([listSubjects(ca).sort(), rest]).toEqual([subjects, {}]);
    });
  }

  it("includes the certificate of a key in JKS, but not its issuers", () => {
    // A store has a header of 12 bytes that ends with the number of entries, and a digest of 20.
    const keys = readFileSync(locate("keytool.jks"));
    const trusted = readFileSync(locate("keytool-trust.jks"));
    const bytes = Buffer.concat([keys.subarray(0, -20), trusted.subarray(12)]);
    bytes.writeUint32BE(keys.readUint32BE(8) + trusted.readUint32BE(8), 8);
    const { ca } = readTls({ "ssl.truststore.location": write("mixed.jks", bytes) });
    expect(listSubjects(ca).sort()).toEqual(["ec", "other", "root"]);
  });
});

describe("--command-config", () => {
  const valid = readFileSync(locate("keytool"));
  const altered = Uint8Array.from(valid, (byte, index) => index === 200 ? byte ^ 1 : byte);
  const jks = write("a.jks", Uint8Array.of(0xfe, 0xed, 0xfe, 0xed, 0, 0, 0, 2));
  const keyStore = (path: string, password = PASSWORD) =>
    `ssl.keystore.location=${path}\nssl.keystore.password=${password}`;
  const trustStore = (path: string, password = PASSWORD) =>
    keyStore(path, password).replaceAll("ssl.keystore", "ssl.truststore");
  const FAILURES: Record<string, [lines: string, message: string]> = {
    "a wrong password": [
      keyStore(locate("keytool"), "wrong-secret"),
      "ssl.keystore.password is wrong",
    ],
    "a wrong trust store password": [
      trustStore(locate("keytool-trust"), "wrong-secret"),
      "ssl.truststore.password is wrong",
    ],
    "a wrong key password": [
      `${keyStore(locate("keytool"))}\nssl.key.password=wrong-secret`,
      "ssl.key.password is wrong",
    ],
    "a missing key password": [keyStore(locate("java-key-password")), "Set ssl.key.password"],
    "a missing password": [trustStore(locate("keytool-trust"), ""), "Set ssl.truststore.password"],
    "a password in ISO 8859-1": [
      keyStore(locate("openssl-unicode"), "pä"),
      "ssl.keystore.password: its value is not UTF-8",
    ],
    "an altered file": [trustStore(write("altered.p12", altered)), "the file is damaged"],
    "a truncated file": [keyStore(write("short.p12", valid.subarray(0, 900))), "it is damaged"],
    "too many MAC iterations": [keyStore(locate("openssl-slow-mac")), "1000000 iterations"],
    "too many cipher iterations": [keyStore(locate("openssl-slow-cipher")), "1000000 iterations"],
    "an unknown cipher": [keyStore(locate("openssl-camellia")), "is not supported. Convert"],
    "several keys": [keyStore(locate("keytool-two-keys")), 'private keys ("ec", "rsa")'],
    "no key": [keyStore(locate("keytool-trust")), "no private key"],
    "no certificate for the key": [keyStore(locate("openssl-key-only")), "no certificate for"],
    "no trusted certificate": [trustStore(locate("openssl-key-only")), "no certificate"],
    "a truncated JKS store": [keyStore(jks), "it is damaged"],
    "a wrong JKS password": [trustStore(locate("keytool-trust.jks"), "wrong-secret"), "is wrong"],
    "a missing JKS key password": [keyStore(locate("keytool-legacy.jks")), "Set ssl.key.password"],
  };
  for (const [name, [lines, message]] of Object.entries(FAILURES)) {
    it(`reports ${name}, without the password`, async () => {
      const path = write(
        "client.properties",
        Buffer.from(`security.protocol=SSL\n${lines}`, "latin1"),
      );
      const args = ["--bootstrap-server", "127.0.0.1:1", "--command-config", path];
      const { status, err } = await runCli(["call", ...args, "Metadata"]);
      expect(err).toContain(message);
      expect(err).not.toMatch(/-secret|pä|pÃ/);
      expect(status).toBe(2);
    });
  }

  it("opens a store with a password in UTF-8", () => {
    const path = write("client.properties", keyStore(locate("openssl-unicode"), "pä€🔑"));
    expect(listSubjects(readTls(readPropertiesFile(path)).cert)).toContain("ec");
  });
});
