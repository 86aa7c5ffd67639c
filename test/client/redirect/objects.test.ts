import { describe, expect, it } from "vitest";
import { OptionsError, parseRedirector, type RedirectInput, type Redirector } from "kafka-wire";
import { Metadata } from "kafka-wire/messages/metadata";
import { ConnectionHarness, dial } from "../../support/connection_harness.ts";
import { scenario } from "../../support/kit.ts";
import { catchClientError } from "../../support/promises.ts";

const CLIENTS = ["Broker", "Cluster", "Admin", "Producer", "Consumer", "ShareConsumer"] as const;

class Gateway implements Redirector {
  readonly #host = "gateway";

  redirect({ port }: RedirectInput) {
    return { host: this.#host, port };
  }
}

describe("The redirector option", () => {
  const accepted = {
    "an instance with a redirect method": new Gateway(),
    "a plain object with a redirect method": { redirect: () => ({ host: "gateway" }) },
    "a map for a host named redirect": { redirect: "gateway" },
    "a map without a prototype": Object.assign(Object.create(null), { redirect: "gateway" }),
  };
  for (const [name, redirector] of Object.entries(accepted)) {
    it(`applies ${name}`, () => {
      const connection = dial(new ConnectionHarness({ host: "redirect", redirector }));
      expect(connection.last("open").host).toBe("gateway");
    });
  }

  const rejected = {
    "an instance with a misspelt method": new class {
      host = "gateway";
      Redirect() {}
    }(),
    "a plain object with a misspelt method": { Redirect() {} },
    "inherited rules": Object.create({ b1: "gateway" }),
    "incomplete parsed rules": { ...parseRedirector("* => gateway"), evaluateAddress: undefined },
    "a URL": new URL("kafka://gateway:9092"),
    "a Set": new Set(["* => gateway"]),
    "a regular expression": /gateway/,
    "a promise": Promise.resolve(new Gateway()),
    "an empty array": [],
    "false": false,
  };
  for (const [name, redirector] of Object.entries(rejected)) {
    it(`rejects ${name}, and so does parseRedirector`, () => {
      expect(() => new ConnectionHarness({ redirector })).toThrow(OptionsError);
      expect(() => parseRedirector(redirector)).toThrow(OptionsError);
    });
  }
});

describe("An object with an asynchronous redirect method", () => {
  const redirector = {
    redirect: () => Promise.resolve({ type: "reject", message: "no tunnel" } as const),
  };
  for (const client of CLIENTS) {
    scenario(`is applied by connect${client}`, async (t) => {
      const error = await catchClientError(t[`connect${client}`]({ redirector }));
      expect(error.message).toContain("no tunnel");
    });
  }

  scenario("is applied by setRedirector", async (t) => {
    const client = await t.connectCluster();
    client.setRedirector(redirector);
    const call = client.call(Metadata, { topics: [] }, { route: { node: 1 }, timeoutMs: 500 });
    expect((await catchClientError(call)).message).toContain("no tunnel");
  });
});

describe("A redirector with the configure method of Java's interface", () => {
  const redirector = new class extends Gateway {
    configure() {}
  }();
  const advice = /does not call configure\(\).*constructor/;

  it("is rejected by Connection", () => {
    expect(() => new ConnectionHarness({ redirector })).toThrow(advice);
  });

  scenario("is rejected by every client, and by setRedirector", async (t) => {
    for (const client of CLIENTS) {
      await expect(t[`connect${client}`]({ redirector })).rejects.toThrow(advice);
    }
    const client = await t.connectCluster();
    expect(() => client.setRedirector(redirector)).toThrow(advice);
  });
});
