// test/interop/security/oauth.ts repeats the main cases with a real endpoint and a real broker.

import { Buffer } from "node:buffer";
import { inspect } from "node:util";
import { describe, expect } from "vitest";
import { type ClusterClient, OptionsError } from "kafka-wire";
import { checkCluster } from "kafka-wire/check";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { memoryDial } from "kafka-wire/testing";
import { shareToken } from "../../../codec/client/driver/token_cache.ts";
import type { SaslAuthenticator } from "../../../mod.ts";
import { catchClientError, hang } from "../../support/promises.ts";
import { listStrings } from "../deployment/fixtures.ts";
import {
  json,
  LIFETIME_MS,
  LOGIN,
  type OAuthDeployment,
  oauthScenario as scenario,
  SASL,
  SECRET,
} from "./endpoint.ts";

const SETUP_TIMEOUT_MS = 10_000;
const SECRETS = new RegExp(`s3cret|t0ken|${btoa(`orders:${SECRET}`).slice(0, 16)}`);

function callAllNodes(client: ClusterClient, timeoutMs = 60_000): Promise<unknown> {
  return Promise.all(
    [1, 2, 3].map((node) => client.call(ListGroups, {}, { route: { node }, timeoutMs })),
  );
}

/** Keeps calling each node. A call must succeed within two seconds. */
async function keepBusy(t: OAuthDeployment, client: ClusterClient, untilMs: number): Promise<void> {
  while (t.clock.nowMs() < untilMs) {
    await callAllNodes(client, 2_000);
    await t.sleep(2_000);
  }
}

/** Returns the message with which a new connection would log in. */
async function logIn(cache: object): Promise<string> {
  const exchange = (cache as SaslAuthenticator).start(new AbortController().signal);
  return new TextDecoder().decode((await exchange.respond(null)).token);
}

/** Returns a JWT whose claims, in base64url, have several of both "-" and "_". */
function createJwt(remainingSeconds: number): string {
  const claims = { n: "??????>>>>>>", exp: Math.floor(Date.now() / 1000) + remainingSeconds };
  return `e30.${Buffer.from(JSON.stringify(claims)).toString("base64url")}.x`;
}

function listWarnings(t: OAuthDeployment): string[] {
  return t.listEvents().filter(({ level }) => level === "warn").map(({ message }) => message);
}

function listFailedConnections(t: OAuthDeployment): unknown[] {
  return t.listEvents().filter((event) =>
    event.type === "disconnected" && event.reason !== "LOCAL_CLOSE"
  );
}

describe("the token of a client", () => {
  scenario("is shared by its connections, and renewed once for all of them", async (t) => {
    await keepBusy(t, await t.connectCluster(LOGIN), 2.2 * LIFETIME_MS);
    expect(t.requests.length).toBe(3);
    // No connection logs in twice with the same token.
    expect(t.logins.filter((token) => token === "t0ken-2").length).toBe(3);
    expect([listFailedConnections(t), listWarnings(t)]).toEqual([[], []]);
  });

  scenario("is replaced with one request when the brokers reject it", async (t) => {
    const client = await t.connectCluster(LOGIN);
    t.respond = () => t.sleep(3_000).then(() => t.issue());
    t.expiries.clear();
    await callAllNodes(client);
    expect(t.requests.length).toBe(2);
    expect(t.logins.at(-1)).not.toBe("t0ken-1");
  });

  const LIFETIMES: [name: string, getFields: () => object, lifetimeMs: number][] = [
    ["expires_in as a string", () => ({ expires_in: "400" }), 400_000],
    [
      "exp if expires_in is missing",
      () => ({ expires_in: null, access_token: createJwt(400) }),
      400_000,
    ],
    ["exp if that is shorter", () => ({ expires_in: 3600, access_token: createJwt(400) }), 400_000],
    [
      "expires_in if that is shorter",
      () => ({ expires_in: 400, access_token: createJwt(3600) }),
      400_000,
    ],
    ["a minute if expires_in is empty", () => ({ expires_in: "" }), 60_000],
    ["a minute if nothing states it", () => ({ expires_in: undefined }), 60_000],
  ];
  for (const [name, getFields, lifetimeMs] of LIFETIMES) {
    scenario(`has the lifetime of ${name}`, async (t) => {
      t.respond = () => t.issue(getFields());
      const cache = shareToken(SASL, t.clock, SETUP_TIMEOUT_MS);
      const counts: number[] = [];
      for (const part of [0.01, 0.4, 0.2]) {
        await t.sleep(part * lifetimeMs);
        await logIn(cache);
        counts.push(t.requests.length);
      }
      expect(counts).toEqual([1, 1, 2]);
    });
  }

  const EXPIRED = {
    "expires_in is 0": () => ({ expires_in: 0 }),
    "exp has passed": () => ({ expires_in: 3600, access_token: createJwt(-5) }),
  };
  for (const [name, getFields] of Object.entries(EXPIRED)) {
    scenario(`is used for only one login if ${name}`, async (t) => {
      const cache = shareToken(SASL, t.clock, SETUP_TIMEOUT_MS);
      t.respond = () => t.issue(getFields());
      expect(await logIn(cache)).toContain(`Bearer ${[...t.expiries.keys()][0]}`);
      t.respond = undefined;
      expect(await logIn(cache)).toContain("Bearer t0ken-2");
    });
  }

  scenario("is not used after its host was suspended for longer than it lives", async (t) => {
    const client = await t.connectCluster(LOGIN);
    const { now } = Date;
    Date.now = () => now() + 2 * LIFETIME_MS;
    t.logins.length = 0;
    await callAllNodes(client).finally(() => Date.now = now);
    expect(new Set(t.logins)).toEqual(new Set(["t0ken-2"]));
  });

  scenario("is in no property of the client, and neither is the secret", async (t) => {
    const producer = await t.connectProducer(LOGIN);
    await producer.send({ topic: "orders", value: "a" });
    const clients = [producer, await t.connectCluster(LOGIN), await t.connectBroker(LOGIN)];
    expect(listStrings([clients, t.listEvents()]).join()).not.toMatch(SECRETS);
  });
});

describe("an outage of the token endpoint", () => {
  const OUTAGES = {
    "responds with 503": () => json(503, {}),
    "rejects the secret": () => json(401, { error: "invalid_client" }),
    "hangs": () => hang(),
  };
  for (const [name, respond] of Object.entries(OUTAGES)) {
    scenario(`is only a warning if it ${name} while the token is valid`, async (t) => {
      t.lifetimeMs = 400_000;
      const client = await t.connectCluster(LOGIN);
      await callAllNodes(client);
      t.respond = respond;
      await t.sleep(330_000);
      await keepBusy(t, client, 385_000);
      t.respond = undefined;
      await keepBusy(t, client, 420_000);
      expect(listFailedConnections(t)).toEqual([]);
      expect(listWarnings(t)[0]).toMatch(/^Cannot renew the token .* used until it expires/);
    });
  }

  scenario("fails no login in the pause after a request while the token is valid", async (t) => {
    const cache = shareToken(SASL, t.clock, SETUP_TIMEOUT_MS);
    const first = await logIn(cache);
    t.respond = OUTAGES["responds with 503"];
    await t.sleep(0.6 * LIFETIME_MS);
    expect([await logIn(cache), await logIn(cache)]).toEqual([first, first]);
    expect(t.requests.length).toBe(2);
  });

  scenario(
    "has pauses of at most five seconds, which start short again the next time",
    async (t) => {
      const cache = shareToken(SASL, t.clock, SETUP_TIMEOUT_MS);
      for (const [failures, pauseMs] of [[10, 5_000], [1, 100]] as const) {
        t.respond = OUTAGES["responds with 503"];
        for (let i = 0; i < failures; i++) {
          await expect(logIn(cache)).rejects.toThrow("503");
          await t.sleep(pauseMs);
        }
        t.respond = undefined;
        expect(await logIn(cache)).toContain("Bearer t0ken");
        await t.sleep(LIFETIME_MS);
      }
    },
  );

  scenario("delays records once the token has expired, with few requests", async (t) => {
    const producer = await t.connectProducer(LOGIN);
    t.respond = () => json(503, { error: "temporarily_unavailable" });
    await t.sleep(LIFETIME_MS);
    const sending = [0, 1].map((partition) =>
      producer.send({ topic: "orders", partition, value: "a" })
    );
    await t.sleep(40_000);
    expect(t.requests.length).toBeLessThan(20);
    expect(t.listEvents().find(({ type }) => type === "stalled")?.message)
      .toContain("HTTP status 503 (temporarily_unavailable)");
    t.respond = undefined;
    expect((await Promise.all(sending)).map(({ offset }) => offset)).toEqual([0n, 0n]);
  });

  scenario("fails calls with the endpoint's error once a secret is revoked", async (t) => {
    const client = await t.connectCluster(LOGIN);
    t.respond = OUTAGES["rejects the secret"];
    await t.sleep(LIFETIME_MS);
    const error = await catchClientError(client.call(ListGroups, {}, { route: { node: 1 } }));
    expect(error.reason).toBe("AUTH_FAILED");
    expect(error.message).toContain("HTTP status 401 (invalid_client)");
  });

  scenario("does not block a later login with a request that hangs", async (t) => {
    t.respond = () => t.requests.length === 1 ? hang() : t.issue();
    await t.connectCluster({
      ...LOGIN,
      socketConnectionSetupTimeoutMs: 30_000,
      retryConnect: true,
    });
    expect(t.requests[0]!.signal.aborted).toBe(true);
    expect(t.listEvents().map(({ message }) => message).join()).toContain(
      "has not responded within 7000 ms",
    );
  });

  scenario("leaves no request behind when the client closes", async (t) => {
    const client = await t.connectBroker(LOGIN);
    t.respond = () => hang();
    await t.until(() => t.requests.length === 2, LIFETIME_MS);
    expect(t.requests[1]!.signal.aborted).toBe(false);
    await client.close();
    expect(t.requests[1]!.signal.aborted).toBe(true);
  });

  scenario("requests a token again after all connections of a request have ended", async (t) => {
    t.respond = () => t.requests.length === 1 ? hang() : t.issue();
    const cache = shareToken(SASL, t.clock, SETUP_TIMEOUT_MS) as SaslAuthenticator;
    const connection = new AbortController();
    const login = cache.start(connection.signal).respond(null);
    connection.abort(new Error("disconnected"));
    await expect(login).rejects.toThrow("disconnected");
    expect(await logIn(cache)).toContain("Bearer t0ken-2");
  });

  scenario("continues a request when only one of its connections ends", async (t) => {
    t.respond = () => t.sleep(3_000).then(() => t.issue());
    const cache = shareToken(SASL, t.clock, SETUP_TIMEOUT_MS) as SaslAuthenticator;
    const [first, second] = [new AbortController(), new AbortController()];
    const logins = [first, second].map(({ signal }) => cache.start(signal).respond(null));
    first.abort();
    expect(new TextDecoder().decode((await logins[1]!).token)).toContain("Bearer t0ken-1");
    expect(t.requests.length).toBe(1);
  });
});

describe("connecting", () => {
  const fail = (message: string, details: object) => () =>
    Promise.reject(Object.assign(new TypeError(message), details));
  const endless = () =>
    new ReadableStream({ pull: (stream) => stream.enqueue(new Uint8Array(1 << 19)) });
  const url = SASL.tokenEndpointUrl;
  const FAILURES: [reason: string, ending: string, respond: OAuthDeployment["respond"]][] = [
    [
      "AUTH_FAILED",
      "401 (invalid_client)",
      () => json(401, { error: "invalid_client", error_description: SECRET }),
    ],
    ["AUTH_FAILED", "400 (invalid_scope)", () => json(400, { errorCode: "invalid_scope" })],
    ["AUTH_FAILED", "status 403", () => json(403, { error: `bad ${SECRET}` })],
    ["AUTH_FAILED", "status 404", () => new Response(`<p>${SECRET}`, { status: 404 })],
    ["AUTH_FAILED", "Use the final URL", () => Response.redirect(url, 307)],
    ["AUTH_FAILED", "--allow-net=login.example.com", fail(url, { name: "NotCapable" })],
    ["TOKEN_UNAVAILABLE", "has not responded within 7000 ms", () => hang()],
    ["TOKEN_UNAVAILABLE", "status 408", () => json(408, null)],
    ["TOKEN_UNAVAILABLE", "status 429", () => json(429, [])],
    ["TOKEN_UNAVAILABLE", "status 500", () => json(500, {})],
    ["TOKEN_UNAVAILABLE", "status 502", () => new Response(endless(), { status: 502 })],
    ["TOKEN_UNAVAILABLE", "200, but without a valid token", () => new Response("t0ken")],
    [
      "TOKEN_UNAVAILABLE",
      "201, but without a valid token",
      () => json(201, { access_token: "t0ken\x01a=b" }),
    ],
    ["TOKEN_UNAVAILABLE", "reached: ENOTFOUND", fail(url, { cause: { code: "ENOTFOUND" } })],
    ["TOKEN_UNAVAILABLE", "reached: dns error", fail(`${url}: dns error: ${url}`, {})],
    ["TOKEN_UNAVAILABLE", "cannot be reached", fail(url, { cause: { code: url } })],
  ];
  for (const [reason, ending, respond] of FAILURES) {
    scenario(`fails with ${reason} and "${ending}", and shows no secret`, async (t) => {
      t.respond = respond;
      const events: unknown[] = [];
      const onEvent = (event: unknown) => events.push(event);
      const retryConnect = reason === "AUTH_FAILED";
      const error = await catchClientError(t.connectProducer({ ...LOGIN, retryConnect, onEvent }));
      expect(error.lastFailure ?? error.reason).toBe(reason);
      expect(error.problem).toContain("the token endpoint at login.example.com ");
      expect(error.problem.slice(-ending.length)).toBe(ending);
      expect(inspect([error, events], { depth: null })).not.toMatch(SECRETS);
      expect([t.requests.length, t.logins]).toEqual([1, []]);
      expect(events).not.toContainEqual(expect.objectContaining({ type: "stalled" }));
      expect(events).not.toContainEqual(expect.objectContaining({ type: "retrying" }));
    });
  }

  scenario("waits for a slow endpoint if the setup timeout allows it", async (t) => {
    t.respond = () => t.sleep(40_000).then(() => t.issue());
    await t.connectProducer({ ...LOGIN, socketConnectionSetupTimeoutMs: 60_000 });
    expect(t.requests.length).toBe(1);
    expect(listWarnings(t)[0]).toMatch(/login.example.com has not responded .* still waiting/);
  });

  scenario("names an endpoint that hangs before a longer setup timeout expires", async (t) => {
    t.respond = () => hang();
    const options = { ...LOGIN, socketConnectionSetupTimeoutMs: 20_000 };
    const error = await catchClientError(t.connectBroker(options));
    expect(error.problem).toContain("login.example.com has not responded within 14000 ms");
  });

  scenario("hides an error code that repeats the secret, or a part of it", async (t) => {
    for (const code of ["plain_words", "wrong_plain_words", "plain"]) {
      t.respond = () => json(401, { error: code });
      const sasl = { ...SASL, clientSecret: "Plain_Words" };
      const error = await catchClientError(t.connectBroker({ tls: false, sasl }));
      expect(error.message).not.toContain("plain");
    }
  });

  scenario("sends the extensions to the broker", async (t) => {
    const cache = shareToken({ ...SASL, extensions: { pool: "p" } }, t.clock, SETUP_TIMEOUT_MS);
    expect(await logIn(cache)).toBe("n,,\x01auth=Bearer t0ken-1\x01pool=p\x01\x01");
  });

  scenario(
    "sends trimmed credentials, URL-encoded on request, and follows no redirect",
    async (t) => {
      const sasl = { ...SASL, clientSecret: `${SECRET}\n`, scope: "a:b c" };
      await logIn(shareToken(sasl, t.clock, SETUP_TIMEOUT_MS));
      await logIn(shareToken({ ...sasl, headerUrlencode: true }, t.clock, SETUP_TIMEOUT_MS));
      const request = (secret: string, scope: string) => ({
        method: "POST",
        headers: {
          accept: "application/json",
          authorization: `Basic ${btoa(`orders:${secret}`)}`,
          "content-type": "application/x-www-form-urlencoded",
        },
        body: `grant_type=client_credentials&scope=${scope}`,
        redirect: "manual",
      });
      expect(t.requests).toMatchObject([
        request(SECRET, "a:b c"),
        request("s3cret%7E%2B%2F%3D", "a%3Ab+c"),
      ]);
    },
  );

  scenario("sends no scope unless one is set", async (t) => {
    await t.connectBroker(LOGIN);
    expect(t.requests[0]!.body).toBe("grant_type=client_credentials");
  });

  scenario("uses an ID token if there is no access token, as Java does", async (t) => {
    t.respond = () => json(200, { id_token: "t0ken" });
    expect(await logIn(shareToken(SASL, t.clock, SETUP_TIMEOUT_MS))).toContain("Bearer t0ken");
  });

  const INVALID: [change: object, setting: string][] = [
    [{ tokenEndpointUrl: "file:///s3cret" }, "tokenEndpointUrl"],
    [{ tokenEndpointUrl: "login.example.com/s3cret" }, "tokenEndpointUrl"],
    [{ tokenEndpointUrl: "https://orders:s3cret@login.example.com" }, "tokenEndpointUrl"],
    [{ tokenEndpointUrl: "https://s3cret@login.example.com" }, "tokenEndpointUrl"],
    [{ tokenEndpointUrl: "https://:s3cret@login.example.com" }, "tokenEndpointUrl"],
    [{ extensions: { pool: "p", auth: "s3cret" } }, "extensions"],
    [{ extensions: { pool: undefined } }, "extensions"],
    [{ clientSecret: undefined }, "clientSecret"],
    [{ token: () => "t0ken" }, "tokenEndpointUrl"],
  ];
  scenario("rejects invalid options without quoting them", async (t) => {
    for (const [change, setting] of INVALID) {
      const error = await t.connectBroker({ tls: false, sasl: { ...SASL, ...change } })
        .catch((error) => error);
      expect(error).toBeInstanceOf(OptionsError);
      expect(error.issues[0].setting).toBe(`sasl.${setting}`);
      expect(inspect(error)).not.toMatch(SECRETS);
    }
  });
});

describe("checkCluster", () => {
  const check = (
    { cluster: { brokers, bootstrapServers }, clock }: OAuthDeployment,
    options = {},
  ) =>
    checkCluster({
      ...LOGIN,
      ...options,
      bootstrapServers,
      clock,
      dialer: memoryDial(brokers, { clock }),
    });

  scenario("uses one token for all brokers", async (t) => {
    expect((await check(t)).findings.filter(({ severity }) => severity === "error")).toEqual([]);
    expect(t.logins.length).toBeGreaterThan(2);
    expect(t.requests.length).toBe(1);
  });

  scenario("waits for the endpoint as the client would, within its own timeout", async (t) => {
    t.respond = () => t.sleep(8_000).then(() => t.issue());
    const options = { socketConnectionSetupTimeoutMs: 30_000 };
    expect((await check(t, options)).findings[0]!.title).toContain("gets no OAuth token");
    const { findings } = await check(t, { ...options, timeoutMs: 60_000 });
    expect(findings.filter(({ severity }) => severity === "error")).toEqual([]);
  });

  const FINDINGS: [name: string, OAuthDeployment["respond"], title: string, advice: string][] = [
    ["a rejected secret", () => json(401, {}), "gets no OAuth token", "the secret"],
    ["an endpoint that is down", () => json(503, {}), "gets no OAuth token", "can reach"],
    ["an endpoint that hangs", () => hang(), "gets no OAuth token", "can reach"],
    ["a rejected token", () => json(200, { access_token: "t0ken" }), "has failed", "audience"],
  ];
  for (const [name, respond, title, advice] of FINDINGS) {
    scenario(`explains ${name}`, async (t) => {
      t.respond = respond;
      const [finding] = (await check(t)).findings;
      expect(finding!.title).toContain(title);
      expect(finding!.advice).toContain(advice);
    });
  }
});
