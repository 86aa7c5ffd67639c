import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { SaslAuthenticateServer } from "kafka-wire/messages/sasl-authenticate";
import type { Deployment } from "../../support/kit.ts";
import { catchClientError } from "../../support/promises.ts";
import { BOTH_CLIENTS, createSite, listStrings } from "./fixtures.ts";

const PASSWORD = "hunter2-secret";
const users = { alice: PASSWORD };
const mechanisms = { OAUTHBEARER: () => () => ({ principal: "alice" }) };

function login(mechanism: "PLAIN" | "SCRAM-SHA-256", password: string = PASSWORD) {
  return { tls: false, sasl: { mechanism, username: "alice", password } };
}

for (const connect of BOTH_CLIENTS) {
  describe(connect, () => {
    it("retries a token provider that fails, with backoff, and reports its error", async () => {
      const site = createSite({ sasl: { mechanisms } });
      const attemptsMs: number[] = [];
      const token = () => {
        if (attemptsMs.push(site.clock.nowMs()) <= 2) throw new Error("HTTP 503");
        return "token";
      };
      const options = { tls: false, sasl: { mechanism: "OAUTHBEARER", token } } as const;
      const error = await catchClientError(site[connect](options));
      expect(error.lastFailure ?? error.reason).toBe("TOKEN_UNAVAILABLE");
      expect(error.cause).toHaveProperty("original.message", "HTTP 503");
      expect(error.message).not.toContain("HTTP 503");
      expect(error.message).not.toContain("credentials");

      await site[connect]({ ...options, retryConnect: true });
      expect(attemptsMs[2]).toBeGreaterThan(attemptsMs[1]!);
    });

    it("reports a wrong password with the broker's error code, and does not retry", async () => {
      const site = createSite({ sasl: { users } });
      const error = await catchClientError(
        site[connect]({ ...login("PLAIN", "wrong"), retryConnect: true }),
      );
      expect(error)
        .toMatchObject({ reason: "AUTH_FAILED", errorCode: ErrorCode.SASL_AUTHENTICATION_FAILED });
      expect(site.count("SaslAuthenticate")).toBe(1);
    });

    it("logs in again on a new connection if only the renewal is rejected", async () => {
      const site = createSite({
        sasl: { users },
        defaultConfigs: { "connections.max.reauth.ms": "5000" },
      });
      const client = await site[connect](login("PLAIN"));
      site.cluster.injectFault({ kind: "slow", api: "ListGroups", delayMs: 4_500 });
      const first = client.call(ListGroups, {});
      await site.clock.advance(4_200);
      site.cluster.injectFault({ kind: "error", api: "SaslAuthenticate", errorCode: 58 });
      const responses = await site.clock.run(Promise.all([first, client.call(ListGroups, {})]));
      expect(responses.map(({ errorCode }) => errorCode)).toEqual([0, 0]);
    });

    it("counts a session's lifetime from its login, also if the response is read late", async () => {
      const site = createSite({
        sasl: { users },
        defaultConfigs: { "connections.max.reauth.ms": "5000" },
      });
      const client = await site[connect](login("PLAIN"));
      await site.clock.run(client.call(ListGroups, {}));
      site.cluster.injectFault({ kind: "slow", api: "SaslAuthenticate", delayMs: 3_000 });
      const logins = site.count("SaslAuthenticate");
      await site.clock.advance(10_000); // The first renewal is at 4 s, so its session ends at 9 s.
      expect(site.count("SaslAuthenticate") - logins).toBe(2);
    });

    it("sends requests between logins that take longer than their session", async () => {
      // The broker starts the session at the end of the login, and the client at its beginning.
      const checkSlowly = () =>
        new Promise<{ principal: string }>((resolve) =>
          site.clock.schedule(1_200, () => resolve({ principal: "alice" }))
        );
      const site: Deployment = createSite({
        sasl: { mechanisms: { PLAIN: () => checkSlowly } },
        defaultConfigs: { "connections.max.reauth.ms": "1000" },
      });
      const client = await site[connect](login("PLAIN"));
      await site.clock.advance(5_000);
      expect((await site.clock.run(client.call(ListGroups, {}))).errorCode).toBe(0);
    });

    it("has no property that leads to the password", async () => {
      const client = await createSite({ sasl: { users } })[connect](login("PLAIN"));
      expect(listStrings(client)).not.toContain(PASSWORD);
    });

    const echoes: [
      mechanism: "PLAIN" | "SCRAM-SHA-256",
      echo: (token: string) => string | undefined,
    ][] = [
      ["SCRAM-SHA-256", (token) => token.includes(",p=") ? token : undefined],
      ["SCRAM-SHA-256", (token) => token.split(",p=")[1]],
      ["PLAIN", (token) => btoa(token)],
    ];
    for (const [i, [mechanism, echo]] of echoes.entries()) {
      it(`hides ${mechanism} credentials that the broker quotes, in form ${i + 1}`, async () => {
        const site = createSite({ sasl: { users } });
        site.cluster.broker(1).on(SaslAuthenticateServer, (request, context) => {
          const quoted = echo(new TextDecoder().decode(request.authBytes));
          if (quoted === undefined) return context.next(request);
          return {
            errorCode: 58,
            errorMessage: `Bad token ${quoted}`,
            authBytes: new Uint8Array(),
          };
        });
        const error = await catchClientError(site[connect](login(mechanism)));
        expect(error.message).toContain("Bad token [redacted] (error 58)");
      });
    }
  });
}
