// Addresses, logins, and what a runtime may lack.

import {
  type Client,
  CONNECTED,
  type Difference,
  NO_CODES,
  type Scenario,
  type Scenarios,
  type Trait,
} from "./scenario.ts";
import { PASSWORD, TOKEN } from "./servers.ts";
import { forged, honest, root } from "./tls_scenarios.ts";

const WITH_SOCKETS: readonly Trait[] = ["Node", "Deno", "list of hosts", "Bun"];
/** The oldest Bun has a resolver of its own, which ignores `HOSTS`. */
const WITH_HOSTS: readonly Trait[] = ["node:tls", "Deno", "list of hosts"];
const EVERYWHERE: readonly Trait[] = [...WITH_SOCKETS, "workerd", "Chromium"];

/**
 * The hosts file of the runtimes. The server is at 127.0.0.1. Deno can reverse the order of the
 * addresses, so no scenario depends on the direction in which they are tried.
 */
export const HOSTS = `
127.0.0.1 localhost
127.0.0.2 middle.test
127.0.0.1 middle.test
127.0.0.3 middle.test
127.0.0.1 dual.test
::1 dual.test
127.0.0.1 unlisted.test
`;

const ADDRESSES_HIDDEN: Difference = {
  on: "list of hosts",
  outcome: CONNECTED,
  reason: "With a list of hosts in `--allow-net`, Deno chooses the address.",
};

export const ADDRESSES: Scenarios = {
  "connects to a host name": { on: EVERYWHERE, outcome: CONNECTED },
  "connects to an IP address": {
    on: EVERYWHERE.filter((trait) => trait !== "list of hosts"),
    client: { host: "127.0.0.1" },
    outcome: CONNECTED,
  },
  "reports a closed port": {
    on: EVERYWHERE,
    server: { port: "closed" },
    outcome: /^CONNECT_REFUSED.* Check that the broker is running/,
    differences: [
      { on: "workerd", outcome: /^UNREACHABLE/, reason: NO_CODES },
      { on: "Chromium", outcome: /^UNREACHABLE/, reason: NO_CODES },
    ],
  },
  "reports a connect timeout": {
    on: EVERYWHERE,
    server: { port: "silent" },
    client: { connectTimeoutMs: 400 },
    outcome: /^CONNECT_TIMEOUT.* after 400 ms.* increase connectTimeoutMs/,
  },
  "waits for a slow address, although the name has another": {
    on: WITH_HOSTS,
    server: { port: "slow" },
    client: { host: "dual.test" },
    outcome: CONNECTED,
  },
  "gets past a closed address of a name": {
    on: WITH_HOSTS,
    client: { host: "middle.test" },
    outcome: CONNECTED,
  },
  "gets past a silent address of a name": {
    on: WITH_HOSTS,
    server: { hasSilentNeighbours: true },
    client: { host: "middle.test", connectTimeoutMs: 3_000 },
    outcome: CONNECTED,
  },
  "starts TLS on the second address of a name": {
    on: ["node:tls", "list of hosts"],
    server: { chain: [honest] },
    client: { host: "middle.test", tls: { ca: root.pem, servername: "localhost" } },
    outcome: CONNECTED,
  },
  "keeps to addressFamily": {
    on: WITH_SOCKETS,
    client: { addressFamily: 6 },
    outcome: /^DNS_FAILED.*address\.family=6 excluded/,
    differences: [ADDRESSES_HIDDEN],
  },
  "follows a redirect": {
    on: EVERYWHERE,
    client: { host: "broker.test", redirector: "broker.test => localhost" },
    outcome: CONNECTED,
  },
  "tries the second target of a redirect": {
    on: EVERYWHERE,
    client: { host: "broker.test", redirector: "broker.test => localhost:1 | localhost" },
    outcome: CONNECTED,
  },
  "obeys a rule that rejects a host": {
    on: EVERYWHERE,
    client: { redirector: "localhost => reject" },
    outcome: /^REDIRECT_REJECTED/,
  },
  "obeys a rule that rejects the addresses of a host": {
    on: WITH_SOCKETS,
    client: { redirector: "127.0.0.0/8 & stage:address => reject" },
    outcome: /^REDIRECT_REJECTED/,
    differences: [ADDRESSES_HIDDEN],
  },
};

const NO_WEB_CRYPTO: Difference = {
  on: "insecure page",
  outcome: /^OptionsError.* SCRAM needs Web Crypto .* serve the page over HTTPS/,
  reason: "SCRAM needs a secure page.",
};

function logIn(mechanism: "PLAIN" | `SCRAM-SHA-${256 | 512}` | "OAUTHBEARER"): Scenarios {
  const [right, wrong]: Client["sasl"][] = mechanism === "OAUTHBEARER"
    ? [TOKEN, "wrong-secret"].map((token) => ({ mechanism, token }))
    : [PASSWORD, "wrong-secret"].map((password) => ({ mechanism, username: "alice", password }));
  const differences = mechanism.startsWith("SCRAM") ? [NO_WEB_CRYPTO] : [];
  const plaintext = { on: EVERYWHERE, server: { hasSasl: true }, differences };
  return {
    [`logs in with ${mechanism}`]: {
      ...plaintext,
      client: { tls: false, sasl: right! },
      outcome: CONNECTED,
    },
    [`reports wrong credentials for ${mechanism}`]: {
      ...plaintext,
      client: { tls: false, sasl: wrong! },
      outcome: /^AUTH_FAILED.* Check the credentials/,
    },
    [`logs in with ${mechanism} over TLS`]: {
      on: ["node:tls", "workerd"],
      server: { hasSasl: true, chain: [honest] },
      client: { tls: true, sasl: right! },
      outcome: CONNECTED,
    },
  };
}

export const LOGINS: Scenarios = {
  ...logIn("PLAIN"),
  ...logIn("SCRAM-SHA-256"),
  ...logIn("SCRAM-SHA-512"),
  ...logIn("OAUTHBEARER"),
  "gets a token from an endpoint": {
    on: EVERYWHERE,
    server: { hasSasl: true, tokenEndpoint: {} },
    outcome: CONNECTED,
  },
  "gets a token over HTTPS": {
    on: [...WITH_SOCKETS, "workerd"],
    server: { hasSasl: true, tokenEndpoint: { certificate: honest } },
    outcome: CONNECTED,
  },
  "sends no secret to a token endpoint with a forged certificate": {
    on: EVERYWHERE,
    server: { hasSasl: true, tokenEndpoint: { certificate: forged } },
    outcome: /^TOKEN_UNAVAILABLE.* cannot be reached/,
  },
};

const withoutPermission = (host: string, flag: string): Scenario => ({
  on: ["list of hosts"],
  client: { host },
  outcome: new RegExp(`^DIALER_UNSUPPORTED.* Add --allow-net=${flag}:\\d+ to its flags\\.$`),
});

export const MISSING_FEATURES: Scenarios = {
  "names the permission for a host name": withoutPermission("unlisted.test", "unlisted.test"),
  "names the permission for an IPv4 address": withoutPermission("127.0.0.2", "127.0.0.2"),
  "names the permission for an IPv6 address": withoutPermission("[::1]", "\\[::1\\]"),
  "names the permission in a check": {
    on: ["list of hosts"],
    client: { host: "unlisted.test", program: "check" },
    outcome: /cannot be checked from this runtime.* --allow-net=unlisted\.test:\d+/,
  },
  "names the permission for the port of a proxy": {
    on: ["list of hosts"],
    client: { program: "proxy" },
    outcome: /^ListenError.* Add --allow-net=127\.0\.0\.1 to its flags/,
  },
  "names the permission for a token endpoint": {
    on: ["list of hosts"],
    server: { hasSasl: true },
    client: {
      tls: false,
      sasl: {
        mechanism: "OAUTHBEARER",
        tokenEndpointUrl: "https://unlisted.test/token",
        clientId: "orders",
        clientSecret: PASSWORD,
      },
    },
    outcome: /^AUTH_FAILED.* Run Deno with --allow-net=unlisted\.test/,
  },
  "names the dialer for a browser": {
    on: ["Chromium"],
    client: { dialer: "none" },
    outcome: /^OptionsError.* In a browser, pass webSocketDialer/,
  },
  "rejects TLS settings that it cannot apply": {
    on: ["workerd", "Chromium"],
    server: { chain: [honest] },
    client: { tls: { ca: root.pem } },
    outcome: /^OptionsError.* only the sockets of Node, Deno and Bun take TLS settings/,
  },
  "rejects an unencrypted tunnel if tls is set": {
    on: ["Chromium"],
    server: { chain: [honest] },
    client: { tls: true },
    outcome: /^DIALER_UNSUPPORTED.* Use a wss: URL/,
  },
};
