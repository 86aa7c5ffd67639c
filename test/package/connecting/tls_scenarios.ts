// The servers that a client must accept, and those to which it must send nothing.

import { generateKeyPairSync } from "node:crypto";
import type { TlsOptions } from "../../../mod.ts";
import {
  bitString,
  createKeys,
  Extension,
  formatKey,
  type Identity,
  issue,
  issueAuthority,
  sequence,
} from "../../support/certificates.ts";
import {
  type Client,
  CONNECTED,
  type Difference,
  NO_CODES,
  type Scenario,
  type Scenarios,
  type Server,
} from "./scenario.ts";

/** The authority in `tls.ca`. Every runtime also trusts it by itself, like a public authority. */
export const root: Identity = issueAuthority(null, "root");
export const honest: Identity = issue(root);
const namesake = issueAuthority(null, "root");
/** A certificate that anybody can make, and that Deno's `node:tls` accepts. */
export const forged: Identity = issue(namesake, { version: 1 });
/** A certificate for another host, which Deno's `node:tls` takes for one of localhost. */
export const misnamed: Identity = issue(root, {
  name: "other",
  extensions: [Extension.uri("spiffe://other, DNS:localhost")],
});

const stranger = issueAuthority(null, "stranger");
const alice = issue(root, { name: "alice", extensions: [Extension.forClients] });
const version1 = issue(root, { version: 1 });
const LOCALHOST = Extension.host("localhost");
const EXPIRED = { days: [-9, -2] } as const;
const MALFORMED = { extensions: [LOCALHOST, Extension.malformed()] };

const limited = (...limits: Buffer[]) => ({ extensions: [Extension.authority, ...limits] });
const expired = issueAuthority(root, "expired", EXPIRED);
const forClients = issueAuthority(root, "clients", limited(Extension.forClients));
const forOtherHost = issueAuthority(root, "other", limited(Extension.onlyForHost("other.test")));
const last = issueAuthority(root, "last", { extensions: [Extension.lastAuthority] });
const bob = issue(root, { name: "bob", extensions: [Extension.noAuthority] });

/** Returns a well-formed certificate for localhost, followed by its issuer and any others. */
const under = (issuer: Identity, ...others: Identity[]) => [issue(issuer), issuer, ...others];

/** Deno's verifier cannot parse the wrapper, and `checkServerIdentity` sees only what is inside. */
function underWrapped(issuer: Identity): Identity[] {
  const wrapper = limited(Extension.malformed(`\n${issuer.pem}`));
  return [issue(issuer), issueAuthority(namesake, issuer.name, wrapper)];
}

const FALSE_CHAINS: Record<string, Identity[]> = {
  "an unknown authority": [issue(stranger)],
  "an unknown authority that is sent along": under(stranger),
  "a self-signed certificate": [issue(null)],
  "a forged certificate": [issue(namesake)],
  "a forged version 1 certificate": [forged],
  "a forged malformed certificate": [issue(namesake, MALFORMED)],
  "a forged certificate that is followed by an honest one": [issue(namesake, MALFORMED), honest],
  "a forged certificate that contains an honest one": [
    issue(namesake, { extensions: [LOCALHOST, Extension.malformed(`\n${honest.pem}`)] }),
  ],
  "a forged version 1 intermediate": under(issueAuthority(namesake, "old", { version: 1 })),
  "a forged malformed intermediate": under(
    issueAuthority(namesake, "odd", limited(Extension.malformed())),
  ),
  "a forged chain with junk that looks like PEM": underWrapped({
    ...stranger,
    pem: "-----BEGIN CERTIFICATE-----\nanVuaw==\n-----END CERTIFICATE-----\n",
  }),
  "an issuer that is no authority": under(bob),
  "a wrapped issuer that is no authority": underWrapped(bob),
  "an issuer whose key may not sign certificates": underWrapped(
    issueAuthority(root, "signer", limited(Extension.onlyForHandshakes)),
  ),
  "a version 1 issuer": under(issue(root, { name: "carol", version: 1 })),
  "a malformed certificate from an issuer that is no authority": [issue(bob, MALFORMED), bob],
  "an issuer that has signed under another name": [
    issue(last, { issuerName: "alias" }),
    issueAuthority(namesake, "alias", { version: 1 }),
    last,
  ],
  "an issuer for other hosts": under(forOtherHost, version1),
  "a wrapped issuer for other hosts": underWrapped(forOtherHost),
  "a wrapped issuer for clients": underWrapped(forClients),
  "an expired issuer": under(expired),
  "a wrapped expired issuer": underWrapped(expired),
  "a wrapped issuer that is not valid yet": underWrapped(
    issueAuthority(root, "new", { days: [2, 9] }),
  ),
  "a longer chain than an issuer allows": under(issueAuthority(last, "extra"), last, version1),
  "an expired version 1 certificate": [issue(root, { ...EXPIRED, version: 1 })],
  "a certificate for clients": [issue(root, { extensions: [LOCALHOST, Extension.forClients] })],
};

/** Node's server undoes most other changes to the encoding. deno_certificates.test.ts has those. */
const COPIES: Record<string, Identity> = {
  "a copied certificate": honest,
  "a copied version 1 certificate": version1,
  "a copied certificate with another encoding": issue(root, {
    assemble: (signed, algorithm, signature) =>
      sequence(signed, algorithm, bitString(signature, 1)),
  }),
};

/** What differs from a client that has the root in `tls.ca`, and from an ordinary server. */
interface Setting extends Partial<Pick<Scenario, "on" | "differences">> {
  readonly server?: Server;
  readonly client?: Client;
  readonly tls?: TlsOptions;
}

const MUTUAL: Setting = {
  server: { clientAuthority: root },
  tls: { cert: alice.pem, key: formatKey(alice) },
};
const OWN_STREAMS: Setting = { client: { dialer: "own streams" } };
const PUBLIC: Setting = { on: ["node:tls", "workerd"], client: { tls: true } };
const BY_ADDRESS: Setting = { client: { host: "127.0.0.1" } };
const REDIRECTED: Setting = { client: { host: "broker.test", redirector: "* => 127.0.0.1" } };

const SETTINGS: Record<string, Setting> = {
  "with tls.ca": {},
  "with the runtime's authorities": PUBLIC,
  "with verifyHostname off": { tls: { verifyHostname: false } },
  "with a client certificate and TLS 1.2": {
    ...MUTUAL,
    server: { ...MUTUAL.server, maxVersion: "TLSv1.2" },
  },
  "over a dialer's own streams": OWN_STREAMS,
};

function meet(chain: readonly Identity[], outcome: RegExp, setting: Setting = {}): Scenario {
  const { on = ["node:tls"], server, client, tls, differences = [] } = setting;
  return {
    on,
    server: { chain, ...server },
    client: { tls: { ca: root.pem, ...tls }, ...client },
    outcome,
    differences,
  };
}

const UNTRUSTED = /^TLS_IDENTITY/;
const WRONG_HOST = /^TLS_IDENTITY.* is not valid for .*subject alternative names/;
const WRONG_DATES = /^TLS_IDENTITY.* Renew the certificate/;
const NEEDS_ROOT = /^TLS_IDENTITY.* \(tls\.ca\) needs the root authority .* any intermediate/;

const VAGUE_REJECTIONS: Difference[] = [
  { on: "workerd", outcome: /^TLS_HANDSHAKE.* from a public authority/, reason: NO_CODES },
  {
    on: "Bun",
    outcome: /^TLS_IDENTITY|^TLS_HANDSHAKE.* ERR_SSL_(DECODE_ERROR|CANNOT_PARSE_LEAF_CERT)/,
    reason: "Bun reports a malformed certificate as `TLS_HANDSHAKE`.",
  },
];
const DENO_HIDES_DATES: Difference = {
  on: "Deno",
  outcome: /^TLS_IDENTITY.* check that no certificate has expired/,
  reason: "Deno reports an expired certificate like one from an unknown authority.",
};

function listForEachSetting(): [string, Scenario][] {
  return Object.entries(SETTINGS).flatMap(([how, setting]): [string, Scenario][] => [
    [`accepts an honest certificate, ${how}`, meet([honest], CONNECTED, setting)],
    ...Object.entries(FALSE_CHAINS).map(([what, chain]): [string, Scenario] => [
      `rejects ${what}, ${how}`,
      meet(chain, UNTRUSTED, { ...setting, differences: VAGUE_REJECTIONS }),
    ]),
    ...Object.entries(COPIES).map(([what, copy]): [string, Scenario] => [
      `rejects ${what} without its key, ${how}`,
      meet([copy], /^TLS_(HANDSHAKE|IDENTITY)/, {
        ...setting,
        server: { ...setting.server, lacksKey: true },
      }),
    ]),
  ]);
}

const keyStore = `Bag Attributes\n${formatKey(alice)}subject=CN = alice\n${alice.pem}`;
const named = issue(root, { name: "broker.test" });
const numbered = issue(root, { name: "broker", extensions: [Extension.address("7f000001")] });

const TOO_OLD: Difference = {
  on: "too old for TLS",
  outcome: /(Deno|Bun) [\d.]+ does not verify TLS connections reliably\. Upgrade to \1 \d/,
  reason: "Older releases of Deno and Bun get no TLS.",
};
const WEAK = "Bun accepts weak certificates, and Deno does not say why it rejects them.";
const ANY_RELEASE: Setting = { on: ["Node", "Deno", "Bun"], differences: [TOO_OLD] };

export const CERTIFICATES: Scenarios = {
  ...Object.fromEntries(listForEachSetting()),
  "rejects an expired certificate": meet([issue(root, EXPIRED)], WRONG_DATES, {
    differences: [DENO_HIDES_DATES],
  }),
  "rejects a certificate that is not valid yet": meet(
    [issue(root, { days: [2, 9] })],
    WRONG_DATES,
    { differences: [DENO_HIDES_DATES] },
  ),
  "rejects an RSA key of 1,024 bits": meet(
    [issue(root, { keys: generateKeyPairSync("rsa", { modulusLength: 1_024 }) })],
    /^TLS_IDENTITY.*EE_CERTIFICATE_KEY_TOO_WEAK.* 2,048 bits/,
    {
      differences: [
        { on: "Bun", outcome: CONNECTED, reason: WEAK },
        { on: "Deno", outcome: UNTRUSTED, reason: WEAK },
      ],
    },
  ),
  "rejects an authority that only the runtime trusts": meet([honest], NEEDS_ROOT, {
    ...ANY_RELEASE,
    tls: { ca: stranger.pem },
  }),
  "rejects an older protocol than tls.minVersion": meet(
    [honest],
    /none of the client's TLS versions/,
    {
      ...ANY_RELEASE,
      server: { maxVersion: "TLSv1.2" },
      tls: { minVersion: "TLSv1.3" },
    },
  ),
  "reads a key and its certificate from one file": meet([honest], CONNECTED, {
    ...MUTUAL,
    tls: { cert: keyStore, key: keyStore },
  }),
  // The error for such an authority in `tls.ca` advises this.
  "accepts a rare kind of authority under DENO_CERT": meet(
    under(
      issueAuthority(root, "rare", {
        keys: createKeys("P-521"),
        ...limited(Extension.onlyForHost("localhost")),
      }),
    ),
    CONNECTED,
    PUBLIC,
  ),
  "waits for a dialer's own streams to take a write, and closes them": meet([honest], CONNECTED, {
    client: { program: "slow streams" },
  }),
  "presents a client certificate": meet([honest], CONNECTED, { ...ANY_RELEASE, ...MUTUAL }),

  "accepts an IP address": meet([numbered], CONNECTED, BY_ADDRESS),
  "accepts an IPv6 address": meet(
    [issue(root, { extensions: [Extension.address("20010db8".padEnd(31, "0") + "a")] })],
    CONNECTED,
    { client: { ...REDIRECTED.client, host: "[2001:db8::a]" } },
  ),
  "accepts a wildcard": meet([issue(root, { name: "*.my-kafka.test" })], CONNECTED, {
    tls: { servername: "b1.my-kafka.test" },
  }),
  "accepts a common name alone": meet(
    [issue(root, { extensions: [Extension.forServers] })],
    CONNECTED,
  ),
  "accepts the name in tls.servername": meet([named], CONNECTED, {
    tls: { servername: "broker.test" },
  }),
  "accepts another name with verifyHostname off": meet([named], CONNECTED, {
    tls: { verifyHostname: false },
  }),
  "accepts the original name after a redirect": meet([named], CONNECTED, REDIRECTED),
  "rejects the name of a redirect's target": meet([numbered], WRONG_HOST, REDIRECTED),
  "rejects another name": meet([named], WRONG_HOST),
  "rejects another name, with a client certificate": meet([named], WRONG_HOST, MUTUAL),
  "rejects another name, over a dialer's own streams": meet([named], WRONG_HOST, OWN_STREAMS),
  "rejects another name, with the runtime's authorities": meet([named], WRONG_HOST, {
    ...PUBLIC,
    differences: VAGUE_REJECTIONS,
  }),
  "rejects another name than tls.servername": meet([honest], WRONG_HOST, {
    tls: { servername: "broker.test" },
  }),
  "rejects another name beside the right common name": meet([
    issue(root, { extensions: [Extension.host("broker.test")] }),
  ], WRONG_HOST),
  "rejects a name inside a URI": meet([misnamed], WRONG_HOST),
  "rejects a name inside a URI, without tls.ca": meet([misnamed], WRONG_HOST, {
    client: { tls: true },
  }),
  "rejects a name inside another name": meet(
    [issue(root, { name: "a, DNS:localhost" })],
    WRONG_HOST,
  ),
  "rejects a name with a quotation mark": meet([issue(root, { name: '"localhost' })], WRONG_HOST),
  "rejects an unreadable name beside the right common name": meet([
    issue(root, { extensions: [Extension.host([0xff])] }),
  ], WRONG_HOST),
  "rejects an IP address for a host name": meet([numbered], WRONG_HOST),
  "rejects a host name for an IP address": meet([honest], WRONG_HOST, {
    ...ANY_RELEASE,
    client: { host: "127.0.0.1", tls: true },
  }),
  "rejects an IP address that is listed as a host name": meet(
    [issue(root, { name: "127.0.0.1" })],
    WRONG_HOST,
    BY_ADDRESS,
  ),

  "accepts an honest certificate with Deno.startTls": meet([honest], CONNECTED, {
    on: ["Deno"],
    client: { tls: true, dialer: "Deno.startTls" },
  }),
  "rejects a forged certificate with Deno.startTls": meet([forged], /^TLS_HANDSHAKE/, {
    on: ["Deno"],
    client: { tls: true, dialer: "Deno.startTls" },
  }),
  "rejects a forged certificate in a check": meet(
    [forged],
    /^The certificate of .* is not trusted/,
    { ...ANY_RELEASE, client: { program: "check" } },
  ),
  "rejects a forged certificate in a proxy": meet([forged], UNTRUSTED, {
    ...ANY_RELEASE,
    client: { program: "proxy" },
  }),
};

// Trust stores. Java plays these too, and no runtime trusts their authorities by itself.

const JAVA_TRUSTS_MORE: Difference = {
  on: "Java",
  outcome: CONNECTED,
  reason: "Java ignores the dates of the certificates in its trust store.",
};
const DENO_NEEDS_VERSION_3: Difference = {
  on: "Deno",
  outcome:
    /^TLS_IDENTITY.* version 1\. Issue the broker's certificate again, with a subjectAltName/,
  reason: "Deno rejects a broker's certificate of X.509 version 1.",
};
const DENO_CANNOT_VERIFY: Difference = {
  on: "Deno",
  outcome: /^TLS_IDENTITY.* upgrade Deno, .* DENO_CERT/,
  reason: "With `tls.ca`, Deno rejects some rare kinds of authority.",
};
const DENO_NEEDS_ISSUER: Difference = {
  on: "Deno",
  outcome: NEEDS_ROOT,
  reason: "Deno needs the issuer of a broker's certificate in the trust store.",
};
const DENO_IGNORES_DATES: Difference = {
  on: "Deno",
  outcome: CONNECTED,
  reason: "Deno accepts an expired authority in the trust store.",
};
const IGNORE_ROOT_CONSTRAINTS: Difference[] = (["Deno", "Java"] as const).map((on) => ({
  on,
  outcome: CONNECTED,
  reason: "Deno and Java trust an intermediate in the store despite its root's name constraints.",
}));

function trust(
  store: Identity[],
  chain: Identity[],
  outcome: RegExp,
  ...differences: Difference[]
): Scenario {
  const tls = { ca: store.map(({ pem }) => pem).join("") };
  return meet(chain, outcome, { on: ["node:tls", "Java"], tls, differences });
}

const trustIssuer = (issuer: Identity, outcome: RegExp, ...differences: Difference[]) =>
  trust([issuer], under(issuer), outcome, ...differences);
const trustItself = (own: Identity, outcome: RegExp, ...differences: Difference[]) =>
  trust([own], [own], outcome, ...differences);

const top = issueAuthority(null, "top");
const middle = issueAuthority(top, "middle");
const broker = issue(middle);
const reissueTop = (issuer: Identity | null, rest = {}) =>
  issueAuthority(issuer, "top", { keys: top.keys, ...rest });
const rootWith = (keys: Identity["keys"]) => issueAuthority(null, "top", { keys });
const constrained = issueAuthority(top, "constrained", limited(Extension.onlyForHost("localhost")));
const topForOtherHost = reissueTop(null, limited(Extension.onlyForHost("other.test")));
/** Without basic constraints, OpenSSL takes this for an authority if the chain ends with it. */
const signingBroker = issue(top, {
  name: "other.test",
  extensions: [Extension.host("other.test"), Extension.alsoForCertificates],
});

export const TRUST_STORES: Scenarios = {
  "has the root": trust([top], [broker, middle], CONNECTED),
  "has the root, which the broker sends too": trust([top], [broker, middle, top], CONNECTED),
  "has the root among others": trust(
    [issueAuthority(null, "Müller"), top, namesake],
    [broker, middle],
    CONNECTED,
  ),
  "has the root of a chain in disorder": trust([top], [broker, top, stranger, middle], CONNECTED),
  "has the intermediate that the broker omits": trust([top, middle], [broker], CONNECTED),
  "lacks the intermediate that the broker omits": trust([top], [broker], NEEDS_ROOT),
  "has only the intermediate": trust([middle], [broker], CONNECTED),
  "has only the intermediate of a full chain": trust([middle], [broker, middle, top], CONNECTED),
  "has the intermediate and a namesake of its root": trust(
    [rootWith(createKeys()), middle],
    [broker],
    CONNECTED,
  ),
  "has the intermediate and a root for other hosts": trust(
    [middle, topForOtherHost],
    [broker, middle],
    UNTRUSTED,
    ...IGNORE_ROOT_CONSTRAINTS,
  ),
  "has the intermediate and an expired root": trust(
    [middle, reissueTop(null, EXPIRED)],
    [broker],
    WRONG_DATES,
    JAVA_TRUSTS_MORE,
    DENO_IGNORES_DATES,
  ),
  "has only another intermediate of the root": trust(
    [issueAuthority(top, "sibling")],
    [broker, middle, top],
    NEEDS_ROOT,
  ),
  "has only the broker's certificate": trustItself(broker, CONNECTED, DENO_NEEDS_ISSUER),
  "has only the broker's certificate of a full chain": trust(
    [broker],
    [broker, middle, top],
    CONNECTED,
    DENO_NEEDS_ISSUER,
  ),
  "has only another broker's certificate": trust([issue(middle)], [broker, middle], NEEDS_ROOT),
  "has the broker's self-signed certificate": trustItself(issue(null), CONNECTED),
  "has a self-signed certificate that is also an authority": trustItself(
    issue(null, limited(LOCALHOST)),
    CONNECTED,
  ),
  "has a self-signed certificate that has expired": trustItself(
    issue(null, EXPIRED),
    WRONG_DATES,
    JAVA_TRUSTS_MORE,
    DENO_HIDES_DATES,
  ),
  "has a self-signed version 1 certificate": trustItself(
    issue(null, { version: 1 }),
    CONNECTED,
    DENO_NEEDS_VERSION_3,
  ),
  "has the root of a version 1 certificate": trust(
    [top],
    [issue(top, { version: 1 })],
    CONNECTED,
    DENO_NEEDS_VERSION_3,
  ),
  "has a version 1 root": trustIssuer(issueAuthority(null, "old", { version: 1 }), CONNECTED),
  "has a root without the key ID that the broker names": trust(
    [top],
    [issue(top, { extensions: [LOCALHOST, Extension.issuerKeyId] })],
    CONNECTED,
  ),
  "has an issuer that is another broker": trustIssuer(
    issue(null, { name: "other.test" }),
    UNTRUSTED,
  ),
  "has an issuer that is another broker with keyCertSign, and its root": trust(
    [signingBroker, top],
    under(signingBroker),
    UNTRUSTED,
  ),
  "has a root that was renewed with the same key": trust(
    [reissueTop(null)],
    [broker, middle, top],
    CONNECTED,
  ),
  "has an expired root and its renewal": trust(
    [reissueTop(null, EXPIRED), top],
    [broker, middle],
    CONNECTED,
  ),
  "has only an expired root": trust(
    [reissueTop(null, EXPIRED)],
    [broker, middle],
    WRONG_DATES,
    JAVA_TRUSTS_MORE,
    DENO_IGNORES_DATES,
  ),
  "has the authority that has cross-signed the root": trust(
    [stranger],
    [broker, middle, reissueTop(stranger)],
    CONNECTED,
  ),
  "has two authorities that have signed each other": {
    ...trust(
      [reissueTop(stranger), issueAuthority(top, "stranger", { keys: stranger.keys })],
      [broker, middle],
      CONNECTED,
    ),
    on: ["Node", "Java"], // Deno hangs, as the reference says.
  },
  "has a root whose cross-signed copy has expired": trust(
    [top],
    [broker, middle, reissueTop(stranger, EXPIRED)],
    CONNECTED,
  ),
  "has the root of an intermediate with name constraints": trust(
    [top],
    under(constrained),
    CONNECTED,
    DENO_CANNOT_VERIFY,
  ),
  "has an RSA root": trustIssuer(
    rootWith(generateKeyPairSync("rsa", { modulusLength: 2048 })),
    CONNECTED,
  ),
  "has an Ed25519 root": trustIssuer(rootWith(generateKeyPairSync("ed25519")), CONNECTED),
  "has a P-384 root": trustIssuer(rootWith(createKeys("P-384")), CONNECTED),
  "has a P-521 root": trustIssuer(rootWith(createKeys("P-521")), CONNECTED, DENO_CANNOT_VERIFY),
};
