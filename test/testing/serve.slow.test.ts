// The outcome of these tests depends on real time.

import { describe, expect, it } from "vitest";
import { Metadata } from "kafka-wire/messages";
import { withListeningBroker } from "./listening_broker.ts";

describe("serve() on a Node socket", () => {
  it("delays a response in real time", () =>
    withListeningBroker(async (broker, connect) => {
      const client = await connect();
      broker.injectFault({ kind: "slow", delayMs: 100 });
      const startMs = performance.now();
      await client.call(Metadata, { topics: [] });
      expect(performance.now() - startMs).toBeGreaterThan(95);
      await client.close();
    }));
});
