import { describe, expect, it } from "vitest";
import type { ConnectionEvent } from "../../../codec/client/connection/mod.ts";
import type { BrokerOptions } from "../../../codec/client/promises/broker_client.ts";
import {
  BrokerRegistration,
  BrokerRegistrationServer,
} from "../../../codec/protocol/messages/broker-registration.ts";
import {
  DescribeCluster,
  DescribeClusterServer,
} from "../../../codec/protocol/messages/describe-cluster.ts";
import {
  DescribeConfigs,
  DescribeConfigsServer,
} from "../../../codec/protocol/messages/describe-configs.ts";
import { Metadata, MetadataServer } from "../../../codec/protocol/messages/metadata.ts";
import { Produce, ProduceServer } from "../../../codec/protocol/messages/produce.ts";
import type { Api, ServerApi } from "../../../codec/protocol/wire/mod.ts";
import {
  collect,
  connected,
  Echo,
  expectNothingLeft,
  flush,
  SUPPORTED_VERSIONS,
  TestBroker,
  track,
} from "./kit.ts";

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

/** Returns a broker that supports the APIs of these tests. */
function broker(): TestBroker {
  const broker = new TestBroker();
  broker.versions = {
    ...SUPPORTED_VERSIONS,
    3: { min: 0, max: 13 },
    32: { min: 0, max: 4 },
    62: { min: 0, max: 4 },
  };
  return broker;
}

function throttled(events: readonly ConnectionEvent[]): unknown[] {
  return events.filter(({ type }) => type === "throttled");
}

/** Returns whether the client pauses after a throttled response of this API version. */
async function pauses<Req, Res>(
  api: Api<Req, Res>,
  message: NoInfer<Req>,
  server: ServerApi<unknown, unknown>,
  response: object,
  version: number,
): Promise<boolean> {
  const world = await connected({}, broker());
  const call = track(world.client.call(api, message, { version }));
  await flush();
  world.broker.session.reply(server, { ...response, throttleTimeMs: 100 });
  await flush();
  expect(call.state).toBe("resolved");
  const next = track(world.client.call(Echo, "next"));
  await world.clock.advance(99);
  const isHeld = world.broker.session.requests.length === 1;
  await world.clock.advance(1);
  expect(world.broker.session.requests.length).toBe(2);
  expect(next.state).toBe("pending");
  await world.client.close();
  expectNothingLeft(world);
  return isHeld;
}

describe("a BrokerClient honours throttleTimeMs (KIP-219)", () => {
  it("in Metadata from version 6", async () => {
    const response = { brokers: [], clusterId: null, controllerId: 0, topics: [] };
    const at = (version: number) =>
      pauses(
        Metadata,
        { topics: [], allowAutoTopicCreation: false },
        MetadataServer,
        response,
        version,
      );
    expect([await at(5), await at(6), await at(13)]).toEqual([false, true, true]);
  });

  it("in DescribeConfigs from version 2", async () => {
    const at = (version: number) =>
      pauses(DescribeConfigs, { resources: [] }, DescribeConfigsServer, { results: [] }, version);
    expect([await at(1), await at(2), await at(4)]).toEqual([false, true, true]);
  });

  it("in Produce from version 6", async () => {
    const message = { acks: -1, timeoutMs: 0, topicData: [] };
    const at = (version: number) =>
      pauses(Produce, message, ProduceServer, { responses: [] }, version);
    expect([await at(5), await at(6), await at(12)]).toEqual([false, true, true]);
  });

  it("except in DescribeCluster, where it is ignored in every version", async () => {
    const message = { includeClusterAuthorizedOperations: false };
    const response = { errorCode: 0, clusterId: "", brokers: [] };
    const at = (version: number) =>
      pauses(DescribeCluster, message, DescribeClusterServer, response, version);
    expect([await at(0), await at(2)]).toEqual([false, false]);
  });

  it("in every version of BrokerRegistration", async () => {
    const message = {
      brokerId: 1,
      clusterId: "",
      incarnationId: "AAAAAAAAAAAAAAAAAAAAAA",
      listeners: [],
      features: [],
      rack: null,
    };
    const response = { errorCode: 0, brokerEpoch: 0n };
    const at = (version: number) =>
      pauses(BrokerRegistration, message, BrokerRegistrationServer, response, version);
    expect([await at(0), await at(4)]).toEqual([true, true]);
  });
});

describe("a throttled BrokerClient", () => {
  const options: Partial<BrokerOptions> = { maxInFlightRequestsPerConnection: 3 };

  it("delays requests and then sends them in order", async () => {
    const world = await connected(options);
    const { client, clock } = world;
    const { session } = world.broker;
    const events = collect(client);
    const first = track(client.call(Throttled, "0"));
    await flush();
    session.respond("250");
    await flush();
    expect(first.value).toEqual({ text: "250", throttleTimeMs: 250 });
    expect(throttled(events)).toEqual([
      { type: "throttled", seq: expect.any(Number), untilMs: clock.nowMs() + 250 },
    ]);
    const calls = ["a", "b"].map((text) => track(client.call(Echo, text)));
    await clock.advance(249);
    expect(session.texts).toEqual(["0"]);
    await clock.advance(1); // Exactly when the throttle ends (tulios/kafkajs #1532)
    expect(session.texts).toEqual(["0", "a", "b"]);
    session.respond();
    session.respond();
    await flush();
    expect(calls.map(({ value }) => value)).toEqual(["a", "b"]);
    await client.close();
    expectNothingLeft(world);
  });

  it("extends the request timeout by the throttle time, but not a call's timeoutMs", async () => {
    const { client, clock, broker } = await connected({ ...options, requestTimeoutMs: 1000 });
    const first = client.call(Throttled, "0");
    const inFlight = track(client.call(Echo, "in flight"));
    await flush();
    broker.session.respond("5000");
    await first;
    const waiting = track(client.call(Echo, "waiting", { timeoutMs: 1000 }));
    await clock.advance(999);
    expect([inFlight.state, waiting.state]).toEqual(["pending", "pending"]);
    await clock.advance(1);
    expect([inFlight.state, waiting.state]).toEqual(["pending", "rejected"]);
    await clock.advance(4999);
    expect(inFlight.state).toBe("pending"); // KAFKA-16083
    broker.session.respond();
    await flush();
    expect(inFlight.value).toBe("in flight");
    await client.close();
  });

  it("ignores throttle times that are invalid or come from older versions", async () => {
    const { client, broker, clock } = await connected(options);
    const events = collect(client);
    const cases = [["100", 2], ["0", 4], ["-5", 4], ["NaN", 4], ["Infinity", 4]] as const;
    for (const [text, version] of cases) {
      const call = client.call(Throttled, text, { version });
      await flush();
      broker.session.respond();
      expect((await call).text).toBe(text);
    }
    await clock.advance(0);
    expect(events.map(({ type }) => type)).toEqual(cases.map(() => "response"));
    await client.close();
  });

  it("honours the throttle time in the response to an aborted call", async () => {
    const { client, broker } = await connected(options);
    const events = collect(client);
    const controller = new AbortController();
    const call = track(client.call(Throttled, "0", { signal: controller.signal }));
    await flush();
    controller.abort();
    broker.session.respond("77");
    await flush();
    expect(call.state).toBe("rejected");
    expect(throttled(events).length).toBe(1);
    await client.close();
  });

  it("stays throttled across a reconnect", async () => {
    const { client, broker, clock } = await connected(options);
    const call = client.call(Throttled, "0");
    await flush();
    broker.session.respond("1000");
    await call;
    broker.session.disconnect();
    const next = track(client.call(Echo, "next"));
    await clock.advance(999);
    expect(broker.sessions.length).toBe(2);
    expect(broker.session.texts).toEqual([]);
    await clock.advance(1);
    expect(broker.session.texts).toEqual(["next"]);
    expect(next.state).toBe("pending");
    await client.close();
  });
});
