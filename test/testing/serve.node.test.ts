// Runs a fake broker on a real Node socket.

import { describe, expect, it, onTestFinished } from "vitest";
import { connectBroker } from "kafka-wire";
import { Metadata, MetadataServer } from "kafka-wire/messages";
import { FakeBroker, type Fault, memoryDial } from "kafka-wire/testing";
import { withListeningBroker } from "./listening_broker.ts";

describe("serve() on a Node socket", () => {
  it("responds to a client", () =>
    withListeningBroker(async (_, connect) => {
      const client = await connect();
      const { topics } = await client.call(Metadata, { topics: null });
      expect(topics.map(({ name }) => name)).toEqual(["orders"]);
      await client.close();
    }));
  const responseFaults: [kind: Fault["kind"], reason: string][] = [
    ["close", "PEER_CLOSED"],
    ["reset", "PEER_RESET"],
    ["truncate", "PEER_CLOSED"],
  ];
  for (const [kind, reason] of responseFaults) {
    it(`turns a ${kind} fault into ${reason} for a call`, () =>
      withListeningBroker(async (broker, connect) => {
        const client = await connect();
        broker.injectFault({ kind } as Fault);
        const error = await client.call(Metadata, { topics: [] }).catch((error) => error);
        expect(error.reason).toBe(reason);
        await client.close();
      }));
  }
  const connectFaults: [kind: Fault["kind"], reason: string][] = [
    ["hangUp", "PEER_CLOSED"],
    ["refuse", "PEER_RESET"],
  ];
  for (const [kind, reason] of connectFaults) {
    it(`turns a ${kind} fault into ${reason} while connecting`, () =>
      withListeningBroker(async (broker, connect) => {
        broker.injectFault({ kind } as Fault);
        const error = await connect().catch((error) => error);
        expect(error.reason).toBe(reason);
      }));
  }
});

describe("A handler error without an onError option", () => {
  it("is printed, and breaks the connection", async () => {
    const { error: print } = console;
    onTestFinished(() => void (console.error = print));
    const printed = new Promise((resolve) => console.error = resolve);
    const broker = new FakeBroker().on(MetadataServer, () => undefined as never);
    const client = await connectBroker({
      dialer: memoryDial(broker),
      host: "localhost",
      port: 9092,
    });
    const call = client.call(Metadata, { topics: [] }).catch((error) => error);
    expect(String(await printed)).toBe(
      `FakeBrokerError: The handler for Metadata v${Metadata.maxVersion} returned undefined. Return a response object, or null to send no response.`,
    );
    expect((await call).code).toBe("FakeBrokerError");
    await client.close();
  });
});
