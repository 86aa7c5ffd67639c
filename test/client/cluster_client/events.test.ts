import { describe, expect, it } from "vitest";
import type { ClientEvent } from "kafka-wire";
import { EventHub } from "../../../codec/client/driver/event_hub.ts";
import { collect, connected, Echo, flush, track, type World } from "./kit.ts";

function types(events: readonly ClientEvent[]): string[] {
  return events.map((event) => event.type === "stateChanged" ? `to ${event.to}` : event.type);
}

/** Causes one `throttled` event after another. */
async function throttle({ client, network, clock }: World, count: number): Promise<void> {
  network.held.clear();
  const api = { ...Echo, throttlesFrom: 0, decodeResponse: () => ({ throttleTimeMs: 1 }) };
  for (let i = 0; i < count; i++) await clock.run(client.call(api, `${i}`));
}

describe("Client.events", () => {
  it("yields the same events to readers of different speeds", async () => {
    const world = await connected();
    const { client } = world;
    const slow = client.events();
    const fast = collect(client);
    await throttle(world, 3);
    const late = client.events();
    await client.close();
    await flush();
    expect(types(fast)).toEqual([
      "throttled",
      "throttled",
      "throttled",
      "to closed",
      "closed",
      "closed",
    ]);
    const read: ClientEvent[] = [];
    for await (const event of slow) read.push(event);
    expect(read).toEqual(fast);
    const lateEvents: ClientEvent[] = [];
    for await (const event of late) lateEvents.push(event);
    expect(lateEvents).toEqual(fast.slice(3));
  });

  it("ends only the iterator that returns", async () => {
    const world = await connected();
    const { client } = world;
    const others = collect(client);
    const events = client.events();
    await throttle(world, 2);
    for await (const event of events) {
      expect(event.type).toBe("throttled");
      break; // calls `return`
    }
    await throttle(world, 1);
    expect(await events.next()).toEqual({ done: true, value: undefined });
    expect(await events.return!()).toEqual({ done: true, value: undefined });
    await flush();
    expect(others.length).toBe(3);
    await client.close();
  });

  it("resolves pending reads when the iterator returns or the client closes", async () => {
    const { client } = await connected();
    const leaving = client.events();
    const staying = client.events();
    const waits = [leaving.next(), leaving.next(), ...[1, 2, 3, 4].map(() => staying.next())]
      .map(track);
    await leaving.return!();
    await flush();
    expect(waits.map(({ state }) => state)).toEqual([
      "resolved",
      "resolved",
      "pending",
      "pending",
      "pending",
      "pending",
    ]);
    await client.close();
    await flush();
    expect(waits.map(({ value }) => value?.done ? "done" : value?.value.type)).toEqual([
      "done",
      "done",
      "stateChanged",
      "closed",
      "closed",
      "done",
    ]);
  });

  it("drops the oldest events of a reader that is more than 1,000 behind", async () => {
    const hub = new EventHub();
    const events = hub.subscribe();
    for (let i = 0; i < 1000; i++) hub.emit({ seq: 0 });
    expect((await events.next()).value).toEqual({ seq: 0 });
    for (let i = 0; i < 3; i++) hub.emit({ seq: 0 });
    expect((await events.next()).value).toEqual({ seq: 3 });
  });

  it("yields nothing after the client is closed", async () => {
    const { client } = await connected();
    await client.close();
    const events = client.events();
    expect(await events.next()).toEqual({ done: true, value: undefined });
    expect(events[Symbol.asyncIterator]()).toBe(events);
  });
});
