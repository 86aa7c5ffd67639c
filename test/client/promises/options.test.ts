import { describe, expect, it } from "vitest";
import { connectBroker, connectCluster, type Dialer } from "../../../codec/client/promises/mod.ts";
import { OptionsError } from "../../../codec/protocol/options/options_error.ts";
import { ClusterWorld } from "./cluster_kit.ts";
import { connected, getRejection, never, TestBroker, threeStepDialer } from "./kit.ts";

const authenticator = { mechanism: "SCRAM-SHA-512", start: () => ({ respond: never }) };
const plain = { mechanism: "PLAIN", username: "alice", password: "alice-secret" };

for (
  const [connect, address] of [
    [connectBroker, { host: "b1", port: 9091 }],
    [connectCluster, { bootstrapServers: "b1:9091" }],
  ] as const
) {
  /** Returns the error for invalid options, after checking that nothing was started. */
  const getError = async (options: object): Promise<OptionsError> => {
    const world = new ClusterWorld();
    const all = { ...address, clock: world.clock, ...options };
    const error = await getRejection(connect(world.dial, all as never));
    expect(error).toBeInstanceOf(OptionsError);
    expect([world.dialled, world.clock.pending]).toEqual([[], 0]);
    return error as OptionsError;
  };
  const getSettings = async (options: object) =>
    (await getError(options)).issues.map(({ setting }) => setting);

  describe(`the arguments of ${connect.name}`, () => {
    it("must start with a dialer, and the error points to the platform entries", async () => {
      for (const dialer of [undefined, address, "node"]) {
        await expect(connect(dialer as never, address as never))
          .rejects.toThrow(/first argument must be a dialer.*kafka-wire\/node/);
      }
    });

    it("must include an options object", async () => {
      for (const options of [undefined, null, "b1:9091"]) {
        await expect(connect(never, options as never))
          .rejects.toThrow("Invalid options: expected an object");
      }
    });

    it("are reported all at once, for both the client and its state machine", async () => {
      const options = { requestTimeoutMs: -1, retry: "no", seed: 0.5, redirector: "ask-driver" };
      expect(await getSettings(options)).toEqual([
        "seed",
        "retry",
        "redirector",
        "requestTimeoutMs",
      ]);
    });

    it("get a suggestion if their name is misspelled", async () => {
      expect((await getError({ conectTimeoutMs: 1, ssl: 1 })).message).toBe(
        'Unknown option "conectTimeoutMs". Did you mean "connectTimeoutMs"?\n' +
          'Unknown option "ssl". Did you mean "tls"?',
      );
    });

    it("are rejected if the signal, clock, sasl, tls or transport is invalid", async () => {
      const invalid = {
        signal: [new AbortController(), {}],
        clock: [null, {}, { nowMs: () => 0 }],
        sasl: ["PLAIN", null, () => authenticator],
        tls: ["true", null, { ca: "" }],
        decide: [5],
        transport: [{}],
        topics: ["orders", [""]],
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

    it("are rejected if decide is set but would never be called", async () => {
      expect(await getSettings({ decide: never })).toEqual(["redirector"]);
    });

    it("do not leak an invalid password into the error", async () => {
      const sasl = { ...plain, password: "alice\0secret" };
      const error = await getError({ tls: true, sasl });
      expect(error.message + JSON.stringify(error)).not.toContain("secret");
    });

    it("are not modified", async () => {
      const { clock, dial } = new ClusterWorld();
      const options = Object.freeze({ ...address, clock });
      const client = await clock.run<{ close(): Promise<void> }>(connect(dial, options as never));
      await clock.run(client.close());
      expect(options).toEqual({ ...address, clock });
    });
  });
}

describe("the capabilities of a dialer", () => {
  const getUsage = async (createDialer: (broker: TestBroker) => Dialer) => {
    const broker = new TestBroker();
    const { client } = await connected({ tls: true }, broker, createDialer(broker));
    await client.close();
    const { address, tls } = broker.targets[0]!;
    return { resolves: address !== null, upgrades: tls === undefined };
  };
  const NEITHER = { resolves: false, upgrades: false };

  it("follow from its resolve and secure methods", async () => {
    expect(await getUsage(threeStepDialer)).toEqual({ resolves: true, upgrades: true });
    expect(await getUsage(({ dial }) => ({ open: dial }))).toEqual(NEITHER);
  });

  it("can be restricted by its capabilities field, but not extended", async () => {
    const none = { resolve: false, tls: "with-open" } as const;
    const all = { resolve: true, tls: "upgrade" } as const;
    expect(await getUsage((broker) => threeStepDialer(broker, { capabilities: none }))).toEqual(
      NEITHER,
    );
    expect(await getUsage(({ dial }) => ({ capabilities: all, open: dial }))).toEqual(NEITHER);
  });
});
