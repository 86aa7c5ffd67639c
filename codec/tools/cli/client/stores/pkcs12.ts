// Reads the entries of a PKCS12 file (RFC 7292). The runtimes cannot do that: Node does not expose
// the contents of a store and lacks the RC2 cipher that Java 8 uses, and Deno ignores `pfx`.
//
// node-forge parses ASN.1, derives keys and decrypts. Its own PKCS12 reader is not used, because it
// fails for a separate key password, a non-ASCII password and a store with a secret key.
// As in that library, bytes are strings with one character per byte.

import { Buffer } from "node:buffer";
import { createHmac, createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import loadForge from "./forge.cjs";

/** The limit for a whole file, which takes about ten seconds. keytool uses 10,000 per step. */
const MAX_ITERATIONS = 1_000_000;

const ENCRYPTED_DATA = "1.2.840.113549.1.7.6";
const PBES2 = "1.2.840.113549.1.5.13";
const KEY_BAG = "1.2.840.113549.1.12.10.1.1";
const SHROUDED_KEY_BAG = "1.2.840.113549.1.12.10.1.2";
const CERT_BAG = "1.2.840.113549.1.12.10.1.3";
const FRIENDLY_NAME = "1.2.840.113549.1.9.20";
const LOCAL_KEY_ID = "1.2.840.113549.1.9.21";
const JAVA_TRUSTED_KEY_USAGE = "2.16.840.1.113894.746875.1.1";
const MAC_DIGESTS: { readonly [oid: string]: string } = {
  "1.3.14.3.2.26": "sha1",
  "2.16.840.1.101.3.4.2.1": "sha256",
  "2.16.840.1.101.3.4.2.2": "sha384",
  "2.16.840.1.101.3.4.2.3": "sha512",
};

const CONVERT = "Convert it to PEM with `openssl pkcs12`";

/** An ASN.1 value: its bytes or its elements. */
interface Asn1 {
  readonly value: string | readonly Asn1[];
}

interface ForgeBuffer {
  getBytes(): string;
}

/** The parts of node-forge that are used. Its published type declarations lack `pbe`. */
interface Forge {
  readonly asn1: {
    fromDer(bytes: string, options: { decodeBitStrings: boolean }): Asn1;
    toDer(node: Asn1): ForgeBuffer;
    derToOid(bytes: string): string;
  };
  readonly md: { readonly [name: string]: { create(): { digestLength: number } } };
  readonly pbe: {
    generatePkcs12Key(
      password: string,
      salt: ForgeBuffer,
      id: number,
      iterations: number,
      length: number,
      hash: object,
    ): ForgeBuffer;
    getCipher(
      oid: string,
      parameters: Asn1,
      password: string,
    ): { update(data: ForgeBuffer): void; finish(): boolean; output: ForgeBuffer };
  };
  readonly util: { createBuffer(bytes: string): ForgeBuffer };
}

/** A problem with a store. The message never contains a password. */
export class StoreError extends Error {}

/** A password and the property that sets it. */
export interface Password {
  readonly property: string;
  readonly text: string | undefined;
}

/** A certificate in a store. */
interface StoredCertificate {
  readonly certificate: X509Certificate;
  /** Whether it is marked as the certificate of a private key in the store. */
  readonly hasKey: boolean;
  /** Whether keytool lists it as a `trustedCertEntry`. */
  readonly isTrusted: boolean;
}

/** A private key in a store. */
export interface StoredKey {
  readonly alias: string;
  /** Returns nothing if the password is wrong. */
  decrypt(password: string | undefined): KeyObject | undefined;
}

/** The entries of a key store or a trust store. */
export interface Store {
  readonly certificates: StoredCertificate[];
  readonly keys: StoredKey[];
}

/** The contents of a PKCS12 file. A damaged file can cause errors other than `StoreError`. */
export class Pkcs12Store implements Store {
  readonly certificates: StoredCertificate[] = [];
  readonly keys: StoredKey[] = [];
  readonly #forge = loadForge() as Forge;
  #iterations = 0;

  constructor(contents: string, password: Password) {
    const pfx = this.#parse(contents);
    const authenticatedSafe = getBytes(at(pfx, 1, 1, 0));
    const macData = getElements(pfx)[2];
    // As in Java, the integrity of a store is checked only if there is a password.
    if (macData && password.text !== undefined) {
      if (!this.#isMacValid(macData, authenticatedSafe, password.text)) {
        throw passwordError(password);
      }
    }
    for (const contentInfo of getElements(this.#parse(authenticatedSafe))) {
      const content = at(contentInfo, 1, 0);
      const bags = this.#getOid(at(contentInfo, 0)) === ENCRYPTED_DATA
        ? this.#decrypt(at(content, 1, 1), at(content, 1, 2), password.text)
        : this.#parse(getBytes(content));
      if (bags === undefined) throw passwordError(password);
      for (const bag of getElements(bags)) this.#addBag(bag);
    }
  }

  /** Adds a certificate or a private key. Secret keys and revocation lists are ignored. */
  #addBag(bag: Asn1): void {
    const type = this.#getOid(at(bag, 0));
    const value = at(bag, 1, 0);
    const attributes = new Map(
      getElements(getElements(bag)[2] ?? { value: [] })
        .map((attribute) => [this.#getOid(at(attribute, 0)), at(attribute, 1)]),
    );
    if (type === CERT_BAG) {
      this.certificates.push({
        certificate: new X509Certificate(toBuffer(getBytes(at(value, 1, 0)))),
        hasKey: attributes.has(LOCAL_KEY_ID),
        isTrusted: attributes.has(JAVA_TRUSTED_KEY_USAGE),
      });
    } else if (type === KEY_BAG || type === SHROUDED_KEY_BAG) {
      this.keys.push({
        alias: getBytes(attributes.get(FRIENDLY_NAME) ?? { value: "" }),
        decrypt: (password) => {
          const info = type === KEY_BAG
            ? value
            : this.#decrypt(at(value, 0), at(value, 1), password);
          if (info === undefined) return undefined;
          const key = toBuffer(this.#forge.asn1.toDer(info).getBytes());
          return createPrivateKey({ key, format: "der", type: "pkcs8" });
        },
      });
    }
  }

  #isMacValid(macData: Asn1, data: string, password: string): boolean {
    const { md, pbe, util } = this.#forge;
    const oid = this.#getOid(at(macData, 0, 0, 0));
    const digest = MAC_DIGESTS[oid];
    if (digest === undefined) {
      throw new StoreError(`its MAC algorithm is not supported. ${CONVERT}`);
    }
    const hash = md[digest]!.create();
    const salt = util.createBuffer(getBytes(at(macData, 1)));
    const count = this.#countIterations(getElements(macData)[2] ?? { value: "\x01" });
    const macKeyId = 3; // RFC 7292, appendix B.3
    const key = pbe.generatePkcs12Key(password, salt, macKeyId, count, hash.digestLength, hash);
    const mac = createHmac(digest, toBuffer(key.getBytes())).update(toBuffer(data)).digest();
    return mac.equals(toBuffer(getBytes(at(macData, 0, 1))));
  }

  /** Returns nothing if the password is wrong. */
  #decrypt(algorithm: Asn1, data: Asn1, password = ""): Asn1 | undefined {
    const { pbe, util } = this.#forge;
    const oid = this.#getOid(at(algorithm, 0));
    const parameters = at(algorithm, 1);
    this.#countIterations(oid === PBES2 ? at(parameters, 0, 1, 1) : at(parameters, 1));
    // PBES2 takes the password as UTF-8, and the older algorithms take it as UTF-16.
    const secret = oid === PBES2 ? Buffer.from(password).toString("latin1") : password;
    let cipher;
    try {
      cipher = pbe.getCipher(oid, parameters, secret);
    } catch {
      throw new StoreError(`its encryption algorithm is not supported. ${CONVERT}`);
    }
    try {
      cipher.update(util.createBuffer(getBytes(data)));
      return cipher.finish() ? this.#parse(cipher.output.getBytes()) : undefined;
    } catch {
      return undefined; // A wrong password sometimes results in valid padding.
    }
  }

  /** Returns an iteration count, and adds it to the total for the file. */
  #countIterations(integer: Asn1): number {
    const count = Number(`0x${toBuffer(getBytes(integer)).toString("hex")}`);
    if (!(count > 0)) throw new RangeError("Invalid iteration count");
    this.#iterations += count;
    if (this.#iterations <= MAX_ITERATIONS) return count;
    throw new StoreError(
      `its key derivation takes more than ${MAX_ITERATIONS} iterations. ${CONVERT}`,
    );
  }

  #parse(bytes: string): Asn1 {
    return this.#forge.asn1.fromDer(bytes, { decodeBitStrings: false });
  }

  #getOid(node: Asn1): string {
    return this.#forge.asn1.derToOid(getBytes(node));
  }
}

/** Returns the error for a password that is missing or does not decrypt the store. */
export function passwordError({ property, text }: Password): StoreError {
  if (text === undefined) return new StoreError(`it is encrypted. Set ${property}`);
  return new StoreError(`${property} is wrong, or the file is damaged`);
}

/** Returns the nested element at these indexes. */
function at(node: Asn1, ...indexes: readonly number[]): Asn1 {
  for (const index of indexes) {
    const element = getElements(node)[index];
    if (element === undefined) throw new RangeError("Missing ASN.1 element");
    node = element;
  }
  return node;
}

function getElements({ value }: Asn1): readonly Asn1[] {
  if (typeof value === "string") throw new TypeError("Expected a constructed ASN.1 value");
  return value;
}

/** Returns the bytes of a value, which BER may split into several elements. */
function getBytes({ value }: Asn1): string {
  return typeof value === "string" ? value : value.map(getBytes).join("");
}

function toBuffer(bytes: string): Buffer {
  return Buffer.from(bytes, "latin1");
}
