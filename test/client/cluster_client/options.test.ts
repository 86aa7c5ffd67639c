import { describe, expect, it } from "vitest";
import {
  connectBroker,
  connectCluster,
  connectConsumer,
  connectProducer,
  OptionsError,
} from "kafka-wire";
import { catchRejection, hang } from "../../support/promises.ts";
import { ClusterWorld } from "./worlds.ts";

const authenticator = { mechanism: "SCRAM-SHA-512", start: () => ({ respond: hang }) };
const plain = { mechanism: "PLAIN", username: "alice", password: "alice-secret" };

for (
  const [connect, address] of [
    [connectBroker, { host: "b1", port: 9091 }],
    [connectCluster, { bootstrapServers: "b1:9091" }],
    [connectProducer, { bootstrapServers: "b1:9091" }],
    [connectConsumer, { bootstrapServers: "b1:9091", topics: ["orders"] }],
  ] as const
) {
  /** Returns the error for invalid options, after checking that nothing was started. */
  const getError = async (options: object): Promise<OptionsError> => {
    const world = new ClusterWorld();
    const all = { ...address, dialer: world.network.dial, clock: world.clock, ...options };
    const error = await catchRejection(connect(all as never));
    expect(error).toBeInstanceOf(OptionsError);
    expect([world.dialled, world.clock.pending]).toEqual([[], 0]);
    return error as OptionsError;
  };
  const getSettings = async (options: object) =>
    (await getError(options)).issues.map(({ setting }) => setting);

  describe(`the arguments of ${connect.name}`, () => {
    it("must include an options object", async () => {
      for (const options of [undefined, null, "b1:9091"]) {
        await expect(connect(options as never))
          .rejects.toThrow("Invalid options: expected an object");
      }
    });

    it("are reported all at once, with their conflicts and the problems of redirect rules", async () => {
      const options = { requestTimeoutMs: -1, retryConnect: "no", seed: 0.5, typo: 1 };
      const settings = await getSettings({ ...options, sasl: plain, redirector: "nonsense" });
      expect(settings.sort()).toEqual([...Object.keys(options), "broker.redirector", "tls"].sort());
    });

    it("include inherited options and getters", async () => {
      class Options {
        get sasl() {
          return plain;
        }
      }
      for (const inherited of [new Options(), Object.create({ sasl: plain })]) {
        await expect(connect(Object.assign(inherited, address))).rejects.toThrow(
          "Missing tls: it is required",
        );
      }
    });

    it("get a suggestion if their name is misspelled", async () => {
      expect((await getError({ conectTimeoutMs: 1, ssl: 1 })).message).toBe(
        'Unknown option "conectTimeoutMs". Did you mean "connectTimeoutMs"?\n' +
          'Unknown option "ssl". Did you mean "tls"?',
      );
    });

    it("are rejected if they have the wrong type", async () => {
      const invalid = {
        signal: [new AbortController(), {}],
        clock: [null, {}, { nowMs: () => 0 }],
        sasl: ["PLAIN", null, () => authenticator],
        tls: ["true", null, { ca: "" }],
        dialer: [address, "node"],
        redirector: [5],
        transport: [{}],
        topics: ["orders", [""], ["\ud800"]],
      };
      for (const [setting, values] of Object.entries(invalid)) {
        for (const value of values) {
          const [reported] = await getSettings({ [setting]: value });
          expect(reported?.replace(/\[\d+\]$/, "")).toBe(setting);
        }
      }
    });

    it("are rejected if sasl is set and tls is missing or undefined", async () => {
      for (const sasl of [plain, authenticator]) {
        expect(await getSettings({ sasl })).toEqual(["tls"]);
        expect(await getSettings({ sasl, tls: undefined })).toEqual(["tls"]);
      }
    });

    it("are rejected if sasl does not fit its mechanism", async () => {
      const oauth = { mechanism: "OAUTHBEARER", token: () => "t" };
      const cases: [sasl: object, ...settings: string[]][] = [
        [{}, "mechanism"],
        [{ mechanism: "GSSAPI" }, "mechanism"],
        [{ ...plain, mechanism: "plain" }, "mechanism"],
        [{ mechanism: "SCRAM-SHA-256" }, "username", "password"],
        [{ ...plain, password: "" }, "password"],
        [{ ...plain, delegationToken: true }, "delegationToken"],
        [{ ...oauth, token: "alice-secret" }, "token"],
        [{ ...oauth, extensions: { auth: "x" } }, "extensions"],
        [{ ...oauth, extensions: { a: "alice-secret\x01b=c" } }, "extensions"],
        [{ ...oauth, extensions: new Map([["a", "b"]]) }, "extensions"],
      ];
      for (const [sasl, ...settings] of cases) {
        const { issues, message } = await getError({ tls: true, sasl });
        expect(issues.map(({ setting }) => setting)).toEqual(
          settings.map((name) => `sasl.${name}`),
        );
        expect(message).not.toContain("secret");
      }
    });

    it("do not leak an invalid password into the error", async () => {
      const sasl = { ...plain, password: "alice\0secret" };
      const error = await getError({ tls: true, sasl });
      expect(error.message + JSON.stringify(error)).not.toContain("secret");
    });

    it("are not modified", async () => {
      const { clock, dial: dialer } = new ClusterWorld().network;
      const options = Object.freeze({ ...address, dialer, clock });
      const client = await clock.run<{ close(): Promise<void> }>(connect(options as never));
      await clock.run(client.close());
      expect(options).toEqual({ ...address, dialer, clock });
    });
  });
}

it("connectConsumer does not ask for topics if partitions is set but invalid", async () => {
  const options = { bootstrapServers: "b1:9091", partitions: [{ topic: "orders", partition: -1 }] };
  await expect(connectConsumer(options)).rejects.toThrow(/^Invalid partitions\[0\][^\n]*$/);
});
