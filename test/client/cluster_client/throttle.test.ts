import { describe, expect, it } from "vitest";
import type { BrokerClientOptions } from "kafka-wire";
import type { Api } from "kafka-wire/runtime";
import { nextTurn, track } from "../../support/promises.ts";
import { connected, Echo, end, recordMachineEvents } from "./worlds.ts";

/** An API whose response text is its throttle time, from version 3. */
const Throttled: Api<string, { text: string; throttleTimeMs: number }> = {
  ...Echo,
  name: "Throttled",
  throttlesFrom: 3,
  decodeResponse: (body, version) => {
    const text = Echo.decodeResponse(body, version);
    return { text, throttleTimeMs: Number(text) };
  },
};

function throttled(events: readonly { type: string }[]): unknown[] {
  return events.filter(({ type }) => type === "throttled");
}

describe("a throttled BrokerClient (KIP-219)", () => {
  const options: Partial<BrokerClientOptions> = { maxInFlightRequestsPerConnection: 3 };

  it("delays requests and then sends them in order", async () => {
    const world = await connected(options);
    const { client, clock } = world;
    const { socket } = world.network;
    const events = recordMachineEvents(client);
    const first = track(client.call(Throttled, "250"));
    await nextTurn();
    socket.release(1);
    await nextTurn();
    expect(first.value).toEqual({ text: "250", throttleTimeMs: 250 });
    expect(throttled(events)).toMatchObject([{ untilMs: clock.nowMs() + 250 }]);
    const calls = ["a", "b"].map((text) => track(client.call(Echo, text)));
    await clock.advance(249);
    expect(socket.bodies).toEqual(["250"]);
    await clock.advance(1); // Exactly when the throttle ends (tulios/kafkajs #1532)
    expect(socket.bodies).toEqual(["250", "a", "b"]);
    socket.release(1);
    socket.release(1);
    await nextTurn();
    expect(calls.map(({ value }) => value)).toEqual(["a", "b"]);
    await end(world);
  });

  it("sends none of the calls that one signal aborts just as the throttle ends", async () => {
    const { client, network } = await connected(options);
    network.held.clear();
    await client.call(Throttled, "250");
    const controller = new AbortController();
    const { signal } = controller;
    const calls = ["a", "b"].map((text) => track(client.call(Echo, text, { signal })));
    network.skewMs = 250; // The throttle has ended, but its timer has not fired yet.
    controller.abort();
    await nextTurn();
    expect(network.socket.bodies).toEqual(["250"]);
    const aborted = { reason: "ABORTED", sent: "no" };
    expect(calls.map(({ error }) => error)).toMatchObject([aborted, aborted]);
  });

  it("extends the request timeout by the throttle time, but not a call's timeoutMs", async () => {
    const { client, clock, network } = await connected({ ...options, requestTimeoutMs: 1000 });
    const first = client.call(Throttled, "5000");
    const inFlight = track(client.call(Echo, "in flight"));
    await nextTurn();
    network.socket.release(1);
    await first;
    const waiting = track(client.call(Echo, "waiting", { timeoutMs: 1000 }));
    await clock.advance(999);
    expect([inFlight.state, waiting.state]).toEqual(["pending", "pending"]);
    await clock.advance(1);
    expect([inFlight.state, waiting.state]).toEqual(["pending", "rejected"]);
    await clock.advance(4999);
    expect(inFlight.state).toBe("pending"); // KAFKA-16083
    network.socket.release(1);
    await nextTurn();
    expect(inFlight.value).toBe("in flight");
    await client.close();
  });

  it("ignores throttle times that are invalid or come from older versions", async () => {
    const { client, network, clock } = await connected(options);
    const events = recordMachineEvents(client);
    const cases = [["100", 2], ["0", 4], ["-5", 4], ["NaN", 4], ["Infinity", 4]] as const;
    for (const [text, version] of cases) {
      const call = client.call(Throttled, text, { version });
      await nextTurn();
      network.socket.release(1);
      expect((await call).text).toBe(text);
    }
    await clock.advance(0);
    expect(events).toEqual([]);
    await client.close();
  });

  it("honours the throttle time in the response to an aborted call", async () => {
    const { client, network } = await connected(options);
    const events = recordMachineEvents(client);
    const controller = new AbortController();
    const call = track(client.call(Throttled, "77", { signal: controller.signal }));
    await nextTurn();
    controller.abort();
    network.socket.release(1);
    await nextTurn();
    expect(call.state).toBe("rejected");
    expect(throttled(events).length).toBe(1);
    await client.close();
  });

  it("stays throttled across a reconnect", async () => {
    const { client, network, clock } = await connected(options);
    const call = client.call(Throttled, "1000");
    await nextTurn();
    network.socket.release(1);
    await call;
    network.socket.close();
    const next = track(client.call(Echo, "next"));
    await clock.advance(999);
    expect(network.sockets.length).toBe(2);
    expect(network.socket.bodies).toEqual([]);
    await clock.advance(1);
    expect(network.socket.bodies).toEqual(["next"]);
    expect(next.state).toBe("pending");
    await client.close();
  });
});
