// These tests wait for real timers, or for full socket buffers.

import { once } from "node:events";
import { setImmediate } from "node:timers/promises";
import { describe, expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { FakeBroker, memoryDial } from "kafka-wire/testing";
import { MAX_MESSAGE_BYTES } from "../../../codec/client/dialers/web_socket_dialer.ts";
import { startTunnel } from "../../../codec/tools/cli/tunnel/server.ts";
import { eventually } from "../../support/eventually.ts";
import { request, shortenTimers } from "../../proxy/scripted_proxy.ts";
import { Fixture } from "./tunnel_fixture.ts";

const CHUNK = new Uint8Array(MAX_MESSAGE_BYTES);
/** More than the buffers of two loopback connections can hold. */
const MAX_CHUNKS = 200;

/**
 * Writes until the receiver, which does not read, has blocked it, and returns the number of chunks.
 * All three parties share this event loop, so its turns measure a stall even on a loaded machine.
 */
async function writeUntilBlocked(write: (done: () => void) => void): Promise<number> {
  let count = 0;
  while (++count < MAX_CHUNKS) {
    let isWritten = false;
    write(() => isWritten = true);
    for (let turn = 0; turn < 5_000 && !isWritten; turn++) await setImmediate();
    if (!isWritten) break;
  }
  return count;
}

describe("the tunnel", () => {
  it("stops reading from a client while the broker does not read, and loses nothing", () =>
    Fixture.run(async (fixture) => {
      const [client, broker] = await fixture.open();
      const count = await writeUntilBlocked((done) => client.send(CHUNK, done));
      expect(count).toBeLessThan(MAX_CHUNKS);
      client.close();
      let received = 0;
      await once(broker.on("data", ({ length }) => received += length), "end");
      expect(received).toBe(count * CHUNK.length);
    }));

  it("stops reading from a broker while the client does not read, and loses nothing", () =>
    Fixture.run(async (fixture) => {
      const [client, broker] = await fixture.open();
      client.pause();
      const count = await writeUntilBlocked((done) => broker.write(CHUNK, done));
      expect(count).toBeLessThan(MAX_CHUNKS);
      broker.end();
      let received = 0;
      client.on("message", (data: Buffer) => received += data.length).resume();
      const [code] = await once(client, "close");
      expect([code, received]).toEqual([1000, count * CHUNK.length]);
    }));

  it("closes a connection whose broker does not read for five minutes", () =>
    Fixture.run(async (fixture) => {
      const [client, broker] = await fixture.open();
      shortenTimers(300_000);
      const closed = once(client, "close");
      for (let i = 0; i < 40; i++) client.send(CHUNK);
      expect((await closed)[0]).toBe(4000);
      expect(fixture.lines).toEqual([expect.stringContaining("has not read a request")]);
      broker.destroy();
    }));
});

it("a tunnel that logs in releases a silent broker 30 seconds after its client has left", async () => {
  const broker = new FakeBroker({ sasl: { users: { alice: "secret" } } });
  const sasl = { mechanism: "PLAIN", username: "alice", password: "secret" } as const;
  let isReleased = false;
  const close = () => void (isReleased = true);
  const dial = memoryDial(broker);
  const tunnel = await startTunnel({
    listen: { host: "127.0.0.1", port: 0 },
    origins: [undefined],
    brokers: [{ host: "localhost", port: 9092 }],
    settings: {
      sasl,
      tls: false,
      dialer: async (...target) => ({ ...await dial(...target), close }),
    },
    log() {},
  });
  onTestFinished(() => tunnel.close());
  const client = new WebSocket(`${tunnel.url}/localhost:9092`);
  await once(client, "open");
  client.send(request(0));
  await once(client, "message"); // The tunnel has logged in.
  broker.disconnect("silence");
  shortenTimers(30_000);
  // The tunnel stops reading after about 1,000 requests.
  client.send(Buffer.concat(Array.from({ length: 1_100 }, (_, id) => request(id))));
  expect(isReleased).toBe(false);
  client.close();
  await eventually(() => expect(isReleased).toBe(true));
});
