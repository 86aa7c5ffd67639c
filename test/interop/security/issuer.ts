// An OAuth server, oidc-provider, which checks secrets and signs its tokens.

import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import Provider from "oidc-provider";

/** The server decodes the credentials as RFC 6749 says, so those of `billing` must be URL-encoded. */
export const SECRETS = { orders: "s3cret~8Q/x.=", billing: "s3cret+%41 ~*:/=" };

export class Issuer {
  /** The lifetime of the tokens that it issues from now on. */
  lifetimeSeconds = 600;
  /** Takes the requests for tokens instead of the server. */
  intercept: ((request: IncomingMessage, response: ServerResponse) => void) | undefined;
  /** What each request for a token has sent. */
  readonly requests: { authorization: unknown; type: unknown; body: string }[] = [];
  readonly #server = createServer();

  static async start(): Promise<Issuer> {
    const issuer = new Issuer();
    await once(issuer.#server.listen(0, "127.0.0.1"), "listening");
    issuer.#serve();
    return issuer;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Makes the SASL_PLAINTEXT listener accept only this server's tokens. */
  get brokerEnvironment(): Record<"KAFKA_EXTRA" | "KAFKA_JVM_ARGS" | "KAFKA_TOOL_ARGS", string> {
    const handler =
      "org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler";
    const allowed = `-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${this.url}`;
    return {
      KAFKA_EXTRA: [
        `listener.name.sasl_plaintext.oauthbearer.sasl.server.callback.handler.class=${handler}`,
        `sasl.oauthbearer.jwks.endpoint.url=${this.url}/jwks`,
        `sasl.oauthbearer.expected.issuer=${this.url}`,
        "sasl.oauthbearer.expected.audience=kafka",
      ].join("\n"),
      KAFKA_JVM_ARGS: `${allowed}/jwks`,
      KAFKA_TOOL_ARGS: `${allowed}/token`,
    };
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections();
    await once(this.#server.close(), "close");
  }

  #serve(): void {
    const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
    const provider = new Provider(this.url, {
      clients: Object.entries(SECRETS).map(([id, secret]) => ({
        client_id: id,
        client_secret: secret,
        grant_types: ["client_credentials"],
        response_types: [],
      })),
      jwks: { keys: [privateKey.export({ format: "jwk" })] },
      ttl: { ClientCredentials: () => this.lifetimeSeconds },
      features: {
        devInteractions: { enabled: false },
        clientCredentials: { enabled: true },
        resourceIndicators: {
          defaultResource: () => "urn:kafka",
          getResourceServerInfo: () => ({
            audience: "kafka",
            scope: "read write",
            accessTokenFormat: "jwt",
          }),
        },
      },
    });
    const handle = provider.callback();
    this.#server.on("request", async (request, response) => {
      if (request.url !== "/token") return handle(request, response);
      const { authorization, "content-type": type } = request.headers;
      const body = await text(request);
      this.requests.push({ authorization, type, body });
      (this.intercept ?? handle)(Object.assign(request, { body }), response);
    });
  }
}
