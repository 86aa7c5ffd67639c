// A token endpoint and a cluster that accepts its tokens, in virtual time.

import { it } from "vitest";
import type { ClientEvent, OAuthClientCredentialsOptions } from "kafka-wire";
import { SaslAuthenticateServer } from "kafka-wire/messages/sasl-authenticate";
import { Deployment } from "../../support/kit.ts";

export const SECRET = "s3cret~+/=";
export const SASL: OAuthClientCredentialsOptions = {
  mechanism: "OAUTHBEARER",
  tokenEndpointUrl: "https://login.example.com/token?key=url-s3cret",
  clientId: "orders",
  clientSecret: SECRET,
};
export const LOGIN = { tls: false, sasl: SASL };
export const LIFETIME_MS = 100_000;

interface TokenRequest extends RequestInit {
  readonly signal: AbortSignal;
}

/** Its brokers end a session when the token expires, as Kafka does. */
export class OAuthDeployment extends Deployment {
  readonly requests: TokenRequest[] = [];
  lifetimeMs = LIFETIME_MS;
  /** When each token that the brokers accept expires. */
  readonly expiries: Map<string, number>;
  /** The token of each login that a broker has seen. */
  readonly logins: string[] = [];
  /** Stands in for the endpoint, which otherwise issues a token. */
  respond: ((request: TokenRequest) => Response | Promise<Response>) | undefined;

  constructor() {
    const expiries = new Map<string, number>();
    const getRemainingMs = (login: Uint8Array) =>
      (expiries.get(readToken(login)) ?? 0) - this.clock.nowMs();
    const OAUTHBEARER = () => (login: Uint8Array) =>
      getRemainingMs(login) > 0 ? { principal: "orders" } : { error: "invalid_token" };
    const defaultConfigs = { "connections.max.reauth.ms": "3600000" };
    super({ sasl: { mechanisms: { OAUTHBEARER } }, defaultConfigs });
    this.expiries = expiries;
    this.limitMs = 10 * LIFETIME_MS;
    for (const broker of this.cluster.brokers) {
      broker.on(SaslAuthenticateServer, (request, context) => {
        this.logins.push(readToken(request.authBytes));
        const sessionLifetimeMs = BigInt(Math.ceil(getRemainingMs(request.authBytes)));
        const response = context.next(request);
        return response && { ...response, sessionLifetimeMs };
      });
    }
  }

  /** Returns the endpoint's usual response, with other fields if they are given. */
  issue(fields: { access_token?: string; expires_in?: unknown } = {}): Response {
    const body = {
      access_token: `t0ken-${this.requests.length}`,
      expires_in: this.lifetimeMs / 1000,
      ...fields,
    };
    this.expiries.set(body.access_token, this.clock.nowMs() + this.lifetimeMs);
    return json(200, body);
  }

  listEvents(): ClientEvent[] {
    return [...this.events.values()].flat();
  }
}

export function json(status: number, body: unknown): Response {
  return new Response(JSON.stringify(body), { status });
}

function readToken(login: Uint8Array): string {
  return /Bearer ([!-~]+)/.exec(new TextDecoder().decode(login))![1]!;
}

/** Like `scenario`, with a global `fetch` that leads to the deployment's endpoint. */
export function oauthScenario(name: string, body: (t: OAuthDeployment) => Promise<void>): void {
  it(name, async () => {
    const t = new OAuthDeployment();
    const { fetch } = globalThis;
    globalThis.fetch = async (_, init) => {
      const request = init as TokenRequest;
      t.requests.push(request);
      return await (t.respond ? t.respond(request) : t.issue());
    };
    try {
      await t.run(body);
    } finally {
      globalThis.fetch = fetch;
    }
  });
}
