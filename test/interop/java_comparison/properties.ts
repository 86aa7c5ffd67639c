// Finds the properties of Java's clients that this project's clients ignore.

import { readFileSync } from "node:fs";
import { resolveClientOptions } from "../../../codec/client/cluster_client/options.ts";
import { CONSUMER_OPTIONS } from "../../../codec/client/consumer/options.ts";
import { PRODUCER_OPTIONS } from "../../../codec/client/producer/options.ts";
import { toClientOptions } from "../../../codec/client/properties/read.ts";
import { SHARE_CONSUMER_OPTIONS } from "../../../codec/client/share_consumer/options.ts";
import { OptionsError } from "../../../mod.ts";
import { LOGIN } from "./steps.ts";

/** Each client uses all that a property can depend on: TLS, a login, transactions or a pattern. */
const CLIENTS = {
  "producer": [PRODUCER_OPTIONS, { "transactional.id": "id" }, {}],
  "consumer": [CONSUMER_OPTIONS, { "group.id": "id" }, { topics: [/orders/] }],
  "share consumer": [SHARE_CONSUMER_OPTIONS, { "group.id": "id" }, { topics: [/orders/] }],
} as const;

/** Without a key, its password would be ignored. */
const KEY_STORE = {
  "ssl.keystore.key": readFileSync("test/fixtures/tls/key.pem", "utf8"),
  "ssl.keystore.certificate.chain": readFileSync("test/fixtures/tls/cert.pem", "utf8"),
};

const OAUTH_LOGIN = {
  "sasl.mechanism": "OAUTHBEARER",
  "sasl.oauthbearer.token.endpoint.url": "https://login.example.com/token",
  "sasl.oauthbearer.client.credentials.client.id": "id",
  "sasl.oauthbearer.client.credentials.client.secret": "secret",
};

export type ClientKind = keyof typeof CLIENTS;

/** Returns whether a client accepts a nonsensical value of a property, and keeps its settings. */
export function isIgnored(kind: ClientKind, name: string): boolean {
  return [LOGIN, OAUTH_LOGIN].every((login) => isIgnoredWith(login, kind, name));
}

function isIgnoredWith(login: object, kind: ClientKind, name: string): boolean {
  const [table, ownProperties, options] = CLIENTS[kind];
  const resolve = (extra: object) => {
    const common = {
      ...KEY_STORE,
      "bootstrap.servers": "kafka:9092",
      ...login,
      "security.protocol": "SASL_SSL",
    };
    const file = toClientOptions({ ...common, ...ownProperties, ...extra });
    return JSON.stringify(resolveClientOptions({ ...file, ...options, seed: 1 }, Object(table)));
  };
  const before = resolve({});
  try {
    return resolve({ [name]: "?" }) === before;
  } catch (error) {
    if (error instanceof OptionsError) return false;
    throw error;
  }
}
