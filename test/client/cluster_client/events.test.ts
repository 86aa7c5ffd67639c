import { describe, expect, it } from "vitest";
import type { ConnectionEvent } from "../../../codec/client/connection/mod.ts";
import { EventHub } from "../../../codec/client/driver/event_hub.ts";
import { collect, connected, Echo, flush, track, type World } from "./kit.ts";

function types(events: readonly ConnectionEvent[]): string[] {
  return events.map((event) => event.type === "stateChanged" ? `to ${event.to}` : event.type);
}

/** Completes a number of calls in sequence. */
async function completeCalls({ client, network }: World, count: number): Promise<void> {
  network.held.clear();
  for (let i = 0; i < count; i++) await client.call(Echo, `${i}`);
}

describe("Client.events", () => {
  it("yields the same events to readers of different speeds", async () => {
    const world = await connected();
    const { client } = world;
    const slow = client.events();
    const fast = collect(client);
    await completeCalls(world, 3);
    const late = client.events();
    await client.close();
    await flush();
    expect(types(fast)).toEqual(["response", "response", "response", "to closed", "closed"]);
    const read: ConnectionEvent[] = [];
    for await (const event of slow) read.push(event);
    expect(read).toEqual(fast);
    const lateEvents: ConnectionEvent[] = [];
    for await (const event of late) lateEvents.push(event);
    expect(lateEvents).toEqual(fast.slice(3));
  });

  it("ends only the iterator that returns", async () => {
    const world = await connected();
    const { client } = world;
    const others = collect(client);
    const events = client.events();
    await completeCalls(world, 2);
    for await (const event of events) {
      expect(event.type).toBe("response");
      break; // calls `return`
    }
    await completeCalls(world, 1);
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
    const waits = [leaving.next(), leaving.next(), staying.next(), staying.next(), staying.next()]
      .map(track);
    await leaving.return!();
    await flush();
    expect(waits.map(({ state }) => state)).toEqual([
      "resolved",
      "resolved",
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

  it("drops the oldest responses beyond 64 MiB", async () => {
    const hub = new EventHub<{ seq: number; body: Uint8Array }>();
    const events = hub.subscribe();
    const body = new Uint8Array(1 << 20);
    for (let i = 0; i < 70; i++) hub.emit({ seq: 0, body });
    expect((await events.next()).value.seq).toBe(70 - 64);
  });

  it("yields nothing after the client is closed", async () => {
    const { client } = await connected();
    await client.close();
    const events = client.events();
    expect(await events.next()).toEqual({ done: true, value: undefined });
    expect(events[Symbol.asyncIterator]()).toBe(events);
  });
});
