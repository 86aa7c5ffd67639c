// The altered copies that Node's TLS server cannot send. The run on Deno is the one that counts,
// because its `X509Certificate` accepts much more than Node's.

import { Buffer } from "node:buffer";
import { describe, expect, it } from "vitest";
import { checkChain } from "../../../codec/client/dialers/deno_certificates.ts";
import { getSocketModule, type PeerCertificate } from "../../../codec/platform/sockets.ts";
import {
  bitString,
  ECDSA_WITH_SHA256,
  element,
  Extension,
  type Identity,
  issue,
  issueAuthority,
  NULL,
  sequence,
  type Template,
} from "../../support/certificates.ts";

const { X509Certificate } = getSocketModule("node:crypto");
const root = issueAuthority(null, "root");
const trusted = [new X509Certificate(root.pem)];

const toDer = ({ pem }: Identity) => Buffer.from(pem.replace(/-.*-|\n/g, ""), "base64");

function link([raw, ...rest]: readonly Uint8Array[]): PeerCertificate {
  return { raw: raw!, ...rest.length > 0 && { issuerCertificate: link(rest) } };
}

function verify(...chain: readonly Uint8Array[]): string {
  return Object(checkChain(link(chain), trusted)).code ?? "accepted";
}

/** Writes the length of an element with one more byte than it needs. */
function pad(der: Buffer): Buffer {
  const start = der[1]! < 0x80 ? [0x81, der[1]!] : [der[1]! + 1, 0];
  return Buffer.from([der[0]!, ...start, ...der.subarray(2)]);
}

const ALTERATIONS: Record<string, Required<Template>["assemble"]> = {
  "a long outer length": (signed, algorithm, bits) =>
    pad(sequence(signed, algorithm, bitString(bits))),
  "a long length of the algorithm": (signed, algorithm, bits) =>
    sequence(signed, pad(algorithm), bitString(bits)),
  "a two-byte length of the signature": (signed, algorithm, bits) =>
    sequence(signed, algorithm, pad(pad(bitString(bits)))),
  "unused bits": (signed, algorithm, bits) => sequence(signed, algorithm, bitString(bits, 1)),
  "a fourth member": (signed, algorithm, bits) =>
    sequence(signed, algorithm, bitString(bits), NULL),
  "trailing bytes": (signed, algorithm, bits) =>
    Buffer.concat([sequence(signed, algorithm, bitString(bits)), NULL]),
  "parameters for the algorithm": (signed, _, bits) =>
    sequence(signed, sequence(ECDSA_WITH_SHA256, NULL), bitString(bits)),
  "another class of tag": (signed, algorithm, bits) =>
    sequence(signed, algorithm, element(0x83, [0], bits)),
};

describe("the check of certificates on Deno", () => {
  for (const [alteration, assemble] of Object.entries(ALTERATIONS)) {
    it(`rejects a copy with ${alteration}`, () => {
      expect(verify(toDer(issue(root, { assemble })))).toBe("CERT_UNVERIFIABLE");
    });
  }

  it("accepts a certificate, but no copy in which one byte has changed", () => {
    const der = toDer(issue(root));
    expect(verify(der)).toBe("accepted");
    const change = (at: number) => der.map((byte, i) => i === at ? byte ^ 0x80 : byte);
    expect([...der.keys()].filter((at) => verify(change(at)) === "accepted")).toEqual([]);
  });

  it("rejects a server without a readable certificate", () => {
    expect(checkChain({}, trusted)).toMatchObject({ code: "CERT_UNVERIFIABLE" });
  });

  it("follows a chain of ten certificates, but not of eleven", () => {
    const verifyLength = (length: number) => {
      const issuers: Identity[] = [];
      for (let i = 1; i < length; i++) issuers.unshift(issueAuthority(issuers[0] ?? root, `${i}`));
      return verify(...[issue(issuers[0]!), ...issuers].map(toDer));
    };
    expect([verifyLength(10), verifyLength(11)]).toEqual(["accepted", "CERT_UNVERIFIABLE"]);
  });

  it("rejects an intermediate whose key may not sign certificates", () => {
    const extensions = [Extension.authority, Extension.onlyForHandshakes];
    const issuer = issueAuthority(root, "issuer", { extensions });
    expect(verify(toDer(issue(issuer)), toDer(issuer))).toBe("CERT_UNVERIFIABLE");
  });
});
