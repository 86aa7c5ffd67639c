import { inspect } from "node:util";
import { describe, expect, it } from "vitest";
import { connectBroker, connectCluster } from "kafka-wire";
import { FakeBroker, memoryDial } from "kafka-wire/testing";
import * as node from "../../../mod.ts";
import { catchRejection } from "../../support/promises.ts";

const PASSWORD = "correct-horse";

const CREDENTIALS = {
  "the sasl option": {
    sasl: { mechanism: "PLAIN", username: "alice", password: PASSWORD },
  },
  "a field of the authenticator": {
    sasl: {
      mechanism: "PLAIN",
      password: PASSWORD,
      start: () => ({
        respond: (challenge: Uint8Array | null) =>
          Promise.resolve({
            token: new TextEncoder().encode(challenge ? "" : `\0alice\0${PASSWORD}`),
            done: challenge !== null,
          }),
      }),
    },
  },
} as const;

function print(value: unknown): string {
  return inspect(value, { depth: Infinity, showHidden: true }) + JSON.stringify(value);
}

describe("a password", () => {
  for (const [place, credentials] of Object.entries(CREDENTIALS)) {
    it(`in ${place} appears in neither console.log nor JSON.stringify of a client`, async () => {
      const dial = memoryDial(new FakeBroker({ sasl: { users: { alice: PASSWORD } } }));
      const options = { tls: false, ...credentials } as const;
      const clients = [
        await connectBroker({ dialer: dial, host: "localhost", port: 9092, ...options }),
        await connectCluster({ dialer: dial, bootstrapServers: "localhost:9092", ...options }),
      ];
      const printed = clients.map(print).join();
      await Promise.all(clients.map((client) => client.close()));
      expect(printed).not.toContain(PASSWORD);
    });
  }

  const text = `alice:${PASSWORD}` as never;
  const address = { host: "localhost", port: 9092, tls: true } as const;
  const mistakes = {
    "the options of connectBroker": () => node.connectBroker(text),
    "the options of connectCluster": () => node.connectCluster(text),
    "the tls option": () => node.connectBroker({ ...address, tls: text }),
    "the sasl option": () => node.connectBroker({ ...address, sasl: text }),
    "the tls option of a portable client": () =>
      connectBroker({ dialer: memoryDial(new FakeBroker()), ...address, tls: text }),
    "a fake broker's sasl option": () => new FakeBroker({ sasl: text }),
    "a fake broker's users": () => new FakeBroker({ sasl: { users: text } }),
  };
  for (const [place, run] of Object.entries(mistakes)) {
    it(`that is passed as ${place} does not appear in the error`, async () => {
      const error = await catchRejection(Promise.resolve().then<unknown>(run));
      expect(error).toBeInstanceOf(node.OptionsError);
      expect(print(error)).not.toContain(PASSWORD);
    });
  }
});
