// Makes certificates, including the malformed ones that no tool will write.

import { Buffer } from "node:buffer";
import { generateKeyPairSync, type KeyObject, sign } from "node:crypto";

type Part = Uint8Array | readonly number[] | string;

/** A certificate with its key. */
export interface Identity {
  readonly name: string;
  readonly keys: { readonly publicKey: KeyObject; readonly privateKey: KeyObject };
  readonly pem: string;
}

export interface Template {
  readonly name?: string;
  /** Replaces the issuer's real name. */
  readonly issuerName?: string;
  readonly keys?: Identity["keys"];
  readonly version?: 1 | 3;
  /** Needs an issuer with an RSA key. */
  readonly usesSha1?: boolean;
  /** The first and the last day of validity, counted from today. */
  readonly days?: readonly [number, number];
  readonly extensions?: readonly Buffer[];
  /** Puts the certificate together. It can do what anybody can do to a copy. */
  readonly assemble?: (signed: Buffer, algorithm: Buffer, signature: Buffer) => Buffer;
}

/** Returns an element of DER. */
export function element(tag: number, ...parts: readonly Part[]): Buffer {
  const contents = Buffer.concat(parts.map((part) => Buffer.from(part as string)));
  const { length } = contents;
  const header = length > 0xff ? [0x82, length >> 8] : length > 0x7f ? [0x81] : [];
  return Buffer.from([tag, ...header, length & 0xff, ...contents]);
}

export const sequence = (...parts: readonly Part[]): Buffer => element(0x30, ...parts);
export const bitString = (bytes: Part, unused = 0): Buffer => element(0x03, [unused], bytes);
const oid = (hex: string) => element(0x06, Buffer.from(hex, "hex"));
const integer = (...bytes: number[]) => element(0x02, bytes);
const TRUE = element(0x01, [0xff]);
export const NULL: Buffer = element(0x05);

const extension = (id: string, value: Part, critical: Part = []) =>
  sequence(oid(id), critical, element(0x04, value));

/** The extensions of RFC 5280, section 4.2.1. */
export const Extension = {
  host: (name: Part) => extension("551d11", sequence(element(0x82, name))),
  uri: (text: string) => extension("551d11", sequence(element(0x86, text))),
  address: (hex: string) => extension("551d11", sequence(element(0x87, Buffer.from(hex, "hex")))),
  issuerKeyId: extension("551d23", sequence(element(0x80, "an ID"))),
  onlyForHandshakes: extension("551d0f", bitString([0x80], 7), TRUE),
  alsoForCertificates: extension("551d0f", bitString([0x84], 2), TRUE),
  authority: extension("551d13", sequence(TRUE), TRUE),
  lastAuthority: extension("551d13", sequence(TRUE, integer(0)), TRUE),
  noAuthority: extension("551d13", sequence()),
  forServers: extension("551d25", sequence(oid("2b06010505070301"))),
  forClients: extension("551d25", sequence(oid("2b06010505070302"))),
  onlyForHost: (name: string) =>
    extension("551d1e", sequence(element(0xa0, sequence(element(0x82, name)))), TRUE),
  /** The length of its "critical" flag has a needless byte, so Deno's verifier cannot parse it. */
  malformed: (text = "") => extension("2a03", text, [0x01, 0x81, 1, 0]),
};

export const ECDSA_WITH_SHA256: Buffer = oid("2a8648ce3d040302");

/** Returns the algorithm with which a key signs, and its hash. */
function chooseAlgorithm(key: KeyObject): [Buffer, string | null] {
  if (key.asymmetricKeyType === "rsa") return [sequence(oid("2a864886f70d01010b"), NULL), "sha256"];
  const curve = key.asymmetricKeyDetails?.namedCurve;
  if (curve === "secp384r1") return [sequence(oid("2a8648ce3d040303")), "sha384"];
  if (curve === "secp521r1") return [sequence(oid("2a8648ce3d040304")), "sha512"];
  return curve ? [sequence(ECDSA_WITH_SHA256), "sha256"] : [sequence(oid("2b6570")), null];
}

export function createKeys(namedCurve = "P-256"): Identity["keys"] {
  return generateKeyPairSync("ec", { namedCurve });
}

let serialNumber = 0x100;

/** Returns a certificate, by default for localhost. Without an issuer, it is self-signed. */
export function issue(issuer: Identity | null, template: Template = {}): Identity {
  const {
    name = "localhost",
    issuerName = issuer?.name ?? name,
    keys = createKeys(),
    version = 3,
    days = [-1, 1],
    extensions = [Extension.host(name)],
    assemble = (signed, algorithm, signature) => sequence(signed, algorithm, bitString(signature)),
  } = template;
  const { privateKey } = issuer?.keys ?? keys;
  const [algorithm, hash] = template.usesSha1
    ? [sequence(oid("2a864886f70d010105"), NULL), "sha1"]
    : chooseAlgorithm(privateKey);
  serialNumber++;
  const fields = [
    integer(serialNumber >> 8, serialNumber & 0xff),
    algorithm,
    encodeName(issuerName),
    sequence(...days.map(encodeDay)),
    encodeName(name),
    keys.publicKey.export({ type: "spki", format: "der" }),
  ];
  const signed = version === 1
    ? sequence(...fields)
    : sequence(element(0xa0, integer(2)), ...fields, element(0xa3, sequence(...extensions)));
  const signature = sign(hash, signed, privateKey);
  // Only a last bit of 0 can be declared unused without changing the signature.
  if (signature.at(-1)! % 2 === 1) return issue(issuer, { ...template, keys });
  const base64 = assemble(signed, algorithm, signature).toString("base64");
  const lines = base64.replace(/.{1,64}/g, "$&\n");
  return { name, keys, pem: `-----BEGIN CERTIFICATE-----\n${lines}-----END CERTIFICATE-----\n` };
}

export function issueAuthority(issuer: Identity | null, name: string, rest?: Template): Identity {
  return issue(issuer, { name, extensions: [Extension.authority], ...rest });
}

export function formatKey({ keys }: Identity): string {
  return keys.privateKey.export({ type: "pkcs8", format: "pem" }).toString();
}

function encodeName(commonName: string): Buffer {
  // Old authorities have a T61String in Latin-1, where new ones have a UTF8String.
  const tag = /^[ -~]*$/.test(commonName) ? 0x0c : 0x14;
  const text = element(tag, Buffer.from(commonName, "latin1"));
  return sequence(element(0x31, sequence(oid("550403"), text)));
}

function encodeDay(days: number): Buffer {
  const time = new Date(Date.now() + days * 86_400_000).toISOString();
  return element(0x17, `${time.replace(/\D/g, "").slice(2, 14)}Z`);
}
