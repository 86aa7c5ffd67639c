// What the tests of the dialers cannot bring about with real sockets.

import { describe, expect, it } from "vitest";
import type { Duplex } from "kafka-wire";
import {
  BUFFER_BYTES,
  findDirectWrite,
  pushDuplex,
  type PushEvents,
  readDirectly,
} from "../../../codec/client/dialers/push_duplex.ts";
import { getReadBuffer } from "../../../codec/client/dialers/read_buffer.ts";
import { nextTurn } from "../../support/promises.ts";
import { getMessage, readText } from "./outcomes.ts";

type Done = (error?: unknown) => void;

/** A socket that records its calls and lets the test trigger its events. */
class TestSocket {
  readonly calls: string[] = [];
  readonly duplex: Duplex;
  events!: PushEvents;
  done: Done = () => {};

  constructor() {
    this.duplex = pushDuplex((events) => {
      this.events = events;
      return {
        resume: () => this.calls.push("resume"),
        write: ({ length }: Uint8Array, done: Done) => {
          this.calls.push(`write ${length}`);
          this.done = done;
        },
        end: (done: Done) => {
          this.calls.push("end");
          this.done = done;
        },
        destroy: () => this.calls.push("destroy"),
      };
    });
  }
}

const bytes = (text: string) => new TextEncoder().encode(text);

describe("bypassing the streams of pushDuplex", () => {
  it("delivers the queued chunks first, and still ends the stream", async () => {
    const { duplex: { readable }, events } = new TestSocket();
    await nextTurn();
    const direct: Uint8Array[] = [];
    events.receive(bytes("a"));
    readDirectly(readable, (chunk) => direct.push(chunk));
    events.receive(bytes("b"));
    const reader = readable.getReader();
    expect((await reader.read()).value).toEqual(bytes("a"));
    expect((await reader.read()).value).toEqual(bytes("b"));
    const last = reader.read();
    events.receive(bytes("c"));
    expect(direct).toEqual([bytes("c")]);
    events.end();
    expect((await last).done).toBe(true);
  });

  it("does not bypass a stream that wraps them", async () => {
    const { duplex, events } = new TestSocket();
    const readable = duplex.readable.pipeThrough(new TransformStream());
    readDirectly(readable, () => {});
    const reading = readable.getReader().read();
    await nextTurn();
    events.receive(bytes("a"));
    expect((await reading).value).toEqual(bytes("a"));
    expect(findDirectWrite(new WritableStream())).toBeUndefined();
  });
});

describe("pushDuplex readable", () => {
  it("passes received chunks on without copying them", async () => {
    const { duplex, events } = new TestSocket();
    const sent = bytes("a");
    events.receive(sent);
    expect((await duplex.readable.getReader().read()).value).toBe(sent);
  });

  it("pauses the socket while the buffer is full", async () => {
    const { calls, duplex, events } = new TestSocket();
    const half = new Uint8Array(BUFFER_BYTES / 2);
    expect(events.receive(half)).toBe(true);
    expect(events.receive(half)).toBe(false);
    const reader = duplex.readable.getReader();
    await reader.read();
    await reader.read();
    expect(calls).toEqual([]);
    reader.read();
    expect(calls).toEqual(["resume"]);
    expect(events.receive(half)).toBe(true);
  });

  it("fails with the first error and drops later data", async () => {
    const { duplex, events } = new TestSocket();
    events.receive(bytes("lost"));
    events.fail(new Error("reset"));
    events.fail(new Error("another"));
    events.end();
    expect(events.receive(bytes("more"))).toBe(true);
    expect(await getMessage(readText(duplex))).toBe("reset");
  });

  it("keeps draining the socket after it is cancelled", async () => {
    const { calls, duplex, events } = new TestSocket();
    await duplex.readable.cancel();
    expect(calls).toEqual(["resume"]);
    expect(events.receive(new Uint8Array(10 * BUFFER_BYTES))).toBe(true);
    events.end();
    events.fail(new Error("reset"));
    expect(calls).toEqual(["resume"]);
  });
});

describe("pushDuplex writable", () => {
  it("signals backpressure when the buffer is full", () => {
    const { duplex } = new TestSocket();
    const writer = duplex.writable.getWriter();
    writer.write(new Uint8Array(BUFFER_BYTES - 1));
    expect(writer.desiredSize).toBe(1);
    writer.write(new Uint8Array(10));
    expect(writer.desiredSize).toBe(-9);
  });

  it("destroys the socket on abort and on close", async () => {
    const { calls, duplex } = new TestSocket();
    await duplex.writable.abort();
    duplex.close?.();
    expect(calls).toEqual(["destroy", "destroy"]);
  });

  it("fails when the socket rejects a write", async () => {
    const socket = new TestSocket();
    const writer = socket.duplex.writable.getWriter();
    const writing = getMessage(writer.write(bytes("a")));
    const closed = getMessage(writer.closed);
    await nextTurn();
    socket.done(new Error("broken pipe"));
    expect(await writing).toBe("broken pipe");
    expect(await closed).toBe("broken pipe");
  });

  it("rejects writes after a socket error, even if the peer closed its side first", async () => {
    for (const isEnded of [false, true]) {
      const { calls, duplex, events } = new TestSocket();
      if (isEnded) events.end();
      events.fail(new Error("reset"));
      expect(await getMessage(duplex.writable.getWriter().write(bytes("a")))).toBe("reset");
      expect(calls).toEqual([]);
    }
  });
});

describe("pushDuplex with the shared read buffer", () => {
  it("keeps a queued chunk intact when the next read overwrites the buffer", async () => {
    const { events, duplex } = new TestSocket();
    const chunk = getReadBuffer().subarray(0, 2);
    events.receive(chunk.fill(1));
    chunk.fill(2);
    expect((await duplex.readable.getReader().read()).value).toEqual(Uint8Array.of(1, 1));
  });
});
