// Tests what the proxy forwards, changes and rejects, with a client and a broker that are scripted.

import { createHash } from "node:crypto";
import process from "node:process";
import { setImmediate as nextTurn } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { describe, expect, it, onTestFinished } from "vitest";
import { ApiKey, ErrorCode } from "../../codec/protocol/catalog/constants.ts";
import * as messages from "../../codec/protocol/catalog/mod.ts";
import {
  decodeResponseFrame,
  encodeRequestFrame,
  encodeResponseFrame,
  peekRequestFrame,
} from "../../codec/protocol/frame/mod.ts";
import { startProxy } from "../../codec/proxy/mod.ts";
import { allGoldenFrames } from "../support/golden.ts";
import { findFreePort } from "../support/ports.ts";
import { Listener, Peer } from "../support/sockets.ts";
import {
  exchange,
  request,
  response,
  shortenTimers,
  startScriptedProxy,
  toEndpoint,
  toFrame,
} from "./scripted_proxy.ts";

const { ApiVersions, ApiVersionsServer, Fetch, FetchServer, Metadata, Produce } = messages;
const MIB = 1 << 20;

function produce(correlationId: number, acks: number, size = 1): Uint8Array {
  const records = new Uint8Array(size).fill(correlationId);
  const topicData = [{ name: "t", partitionData: [{ index: 0, records }] }];
  return encodeRequestFrame(Produce, { correlationId }, { acks, timeoutMs: 1, topicData }, 9);
}

function readMetadata(frame: Uint8Array | undefined) {
  return decodeResponseFrame(Metadata, frame!, 12).body;
}

function addTrailingBytes(frame: Uint8Array, text: string): Uint8Array {
  return toFrame([...frame.subarray(4), ...new TextEncoder().encode(text)]);
}

describe("the proxy", () => {
  it("opens a port that leads to each broker, and changes nothing else", async () => {
    const other = await Listener.start();
    onTestFinished(() => other.stop());
    const { connect } = await startScriptedProxy({
      redirector: `rack:r2 => 127.0.0.1:${other.endpoint.port}`,
    });
    const connection = await connect();
    // The brokers have the same address, so only a redirect rule can distinguish them.
    const brokers = [1, 2].map((nodeId) => ({
      nodeId,
      host: "b.internal",
      port: 9092,
      rack: `r${nodeId}`,
    }));
    const [, first] = await exchange(
      connection,
      request(1),
      response(1, { brokers, clusterId: "c" }),
    );
    const ports = readMetadata(first).brokers.map(({ port }) => port);
    const replaced = brokers.map((broker, i) => ({
      ...broker,
      host: "127.0.0.1",
      port: ports[i]!,
    }));
    expect(first).toEqual(response(1, { brokers: replaced, clusterId: "c" }));
    expect(new Set(ports).size).toBe(2);

    const [, second] = await exchange(connection, request(2), response(2, { brokers }));
    expect(second).toEqual(response(2, { brokers: replaced }));
    const client = await Peer.connect({ host: "127.0.0.1", port: ports[1]! });
    expect(await exchange([client, await other.accept()], request(3), response(3))).toEqual([
      request(3),
      response(3),
    ]);
    client.socket.destroy();
  });

  for (const intercept of [undefined, () => {}]) {
    it(`forwards Kafka's own frames byte for byte, ${intercept ? "with" : "without"} a hook`, async () => {
      const { connect, errors } = await startScriptedProxy(intercept ? { intercept } : {});
      const lines = await allGoldenFrames();
      const changed = new Set<string>();
      for (const { api, version, direction, frame } of lines) {
        if (direction === "response") continue;
        const reply = lines.find((it) =>
          it.api === api && it.version === version && it.direction === "response"
        )!.frame.slice();
        new DataView(reply.buffer).setInt32(4, peekRequestFrame(frame).correlationId);
        const [sent, received] = await exchange(await connect(), frame, reply);
        expect(sent).toEqual(frame);
        if (Buffer.compare(received!, reply) !== 0) changed.add(api);
      }
      expect([[...changed].sort(), errors]).toEqual([
        ["ApiVersions", "DescribeCluster", "Metadata"],
        [],
      ]);
    });

    it(`forwards a request's trailing bytes, ${intercept ? "with" : "without"} a hook`, async () => {
      const { connect } = await startScriptedProxy(intercept ? { intercept } : {});
      const frame = addTrailingBytes(request(1), "xyz");
      expect(await exchange(await connect(), frame, response(1))).toEqual([frame, response(1)]);
    });
  }

  it("forwards frames that arrive byte by byte or several at a time", async () => {
    const [client, broker] = await (await startScriptedProxy()).connect();
    for (const byte of request(1)) await nextTurn(client.send(Uint8Array.of(byte)));
    client.send(request(2), request(3));
    for (const id of [1, 2, 3]) expect(await broker.readFrame()).toEqual(request(id));
    broker.send(response(1), response(2), response(3));
    for (const id of [1, 2, 3]) expect(await client.readFrame()).toEqual(response(id));
  });

  it("gives a port to a broker that has moved more often than there are ports", async () => {
    const { connect, listener, errors } = await startScriptedProxy();
    const connection = await connect();
    const advertise = async (...brokers: { nodeId: number; host: string; port: number }[]) => {
      const [, frame] = await exchange(connection, request(1), response(1, { brokers }));
      return readMetadata(frame).brokers.map(({ port }) => port);
    };
    const stable = { nodeId: 1, host: "stable", port: 1 };
    const [stablePort] = await advertise(stable);
    await advertise(
      ...Array.from({ length: 999 }, (_, i) => ({ nodeId: 2, host: `b${i}`, port: 1 })),
    );
    const ports = await advertise({ nodeId: 0, ...listener.endpoint }, stable);
    expect([ports[1], new Set(ports).size, errors]).toEqual([stablePort, 2, []]);
    expect((await exchange(await connect(ports[0]), request(2), response(2)))[1]).toEqual(
      response(2),
    );
  });

  it("expects no response to acks=0, and discards one that a broker sends anyway", async () => {
    const connection = await (await startScriptedProxy()).connect();
    const [client, broker] = connection;
    for (let id = 0; id < 2_000; id++) client.send(produce(id, 0));
    for (let id = 0; id < 2_000; id++) await broker.readFrame();
    broker.send(response(7));
    expect(await exchange(connection, request(2_000), response(2_000))).toEqual([
      request(2_000),
      response(2_000),
    ]);
  });

  it("delivers every request of a client that disconnects at once", async () => {
    const [client, broker] = await (await startScriptedProxy({ intercept: () => nextTurn() }))
      .connect();
    const frames = Array.from({ length: 200 }, (_, id) => produce(id, 0, 1_000));
    client.socket.end(Buffer.concat(frames), () => client.socket.destroy());
    for (const frame of frames) expect(await broker.readFrame()).toEqual(frame);
    expect(await broker.readFrame()).toBeUndefined();
  });

  it("delivers the response to a client that has stopped sending", async () => {
    const [client, broker] = await (await startScriptedProxy()).connect();
    client.socket.end(request(1));
    await broker.waitForEnd();
    broker.socket.end(response(1));
    expect([await client.readFrame(), await client.readFrame()]).toEqual([response(1), undefined]);
  });

  it("closes each side after the other was reset, without an error", async () => {
    const { connect, errors } = await startScriptedProxy();
    for (const side of [0, 1]) {
      const connection = await connect();
      await exchange(connection, request(1), response(1));
      connection[side]!.socket.resetAndDestroy();
      expect(await connection[1 - side]!.readFrame()).toBeUndefined();
    }
    expect(errors).toEqual([]);
  });

  it("forwards the raw tokens after SaslHandshake v0, and then rewrites addresses again", async () => {
    const connection = await (await startScriptedProxy()).connect();
    const { SaslHandshake, SaslHandshakeServer } = messages;
    await exchange(
      connection,
      encodeRequestFrame(SaslHandshake, { correlationId: 1 }, { mechanism: "PLAIN" }, 0),
      encodeResponseFrame(
        SaslHandshakeServer,
        { correlationId: 1 },
        { errorCode: 0, mechanisms: [] },
        0,
      ),
    );
    for (const tokens of [["\0alice\0secret", "challenge"], ["c=biws", ""], ["", "v=x"]]) {
      const [sent, received] = tokens.map(toFrame);
      expect(await exchange(connection, sent!, received!)).toEqual([sent, received]);
    }
    const brokers = [{ nodeId: 1, host: "b.internal", port: 9092 }];
    const [, frame] = await exchange(connection, request(2), response(2, { brokers }));
    expect(readMetadata(frame).brokers[0]?.host).toBe("127.0.0.1");
  });
});

describe("between a client and a broker that are both newer, the proxy", () => {
  it("rejects ApiVersions in a version that it does not know, as an older broker would", async () => {
    const connection = await (await startScriptedProxy()).connect();
    const [client] = connection;
    client.send(toFrame([0, ApiKey.ApiVersions, 0, 99, 0, 0, 0, 5, 255, 255, 0, 1, 2, 3]));
    const { header, body } = decodeResponseFrame(ApiVersions, (await client.readFrame())!, 0);
    expect([header.correlationId, body.errorCode]).toEqual([5, ErrorCode.UNSUPPORTED_VERSION]);
    expect(body.apiKeys).toMatchObject([{
      apiKey: ApiKey.ApiVersions,
      maxVersion: ApiVersions.maxVersion,
    }]);
    expect(await exchange(connection, request(6), response(6))).toEqual([request(6), response(6)]);
  });

  it("lists only the APIs and versions that it can read", async () => {
    const toApiKey = (apiKey: number, minVersion: number, maxVersion: number) => ({
      apiKey,
      minVersion,
      maxVersion,
    });
    const encode = (...apiKeys: ReturnType<typeof toApiKey>[]) =>
      encodeResponseFrame(ApiVersionsServer, { correlationId: 1 }, { errorCode: 0, apiKeys }, 2);
    const [, frame] = await exchange(
      await (await startScriptedProxy()).connect(),
      encodeRequestFrame(ApiVersions, { correlationId: 1 }, {}, 2),
      encode(
        toApiKey(ApiKey.Produce, 0, 7),
        toApiKey(ApiKey.Metadata, 4, 99),
        toApiKey(ApiKey.Fetch, 90, 99),
        toApiKey(ApiKey.Envelope, 0, 0),
        toApiKey(10_000, 0, 1),
      ),
    );
    expect(frame).toEqual(
      encode(toApiKey(ApiKey.Produce, 0, 7), toApiKey(ApiKey.Metadata, 4, Metadata.maxVersion)),
    );
  });

  it("removes the unknown tagged fields that contain a broker's host, and trailing bytes", async () => {
    const connection = await (await startScriptedProxy()).connect();
    const brokers = [{ nodeId: 1, host: "b.internal", port: 9092 }];
    await exchange(connection, request(1), response(1, { brokers }));
    const tags = ["harmless", "\x0bb.internal#"].map((text, i) => ({
      tag: 70 + i,
      data: new TextEncoder().encode(text),
    }));
    const [, tagged] = await exchange(
      connection,
      request(2),
      response(2, { unknownTaggedFields: tags }),
    );
    expect(tagged).toEqual(response(2, { unknownTaggedFields: [tags[0]!] }));
    const [, trailing] = await exchange(
      connection,
      request(3),
      addTrailingBytes(response(3), "b.internal"),
    );
    expect(trailing).toEqual(response(3));
  });
});

describe("the proxy closes only the affected connection, and reports why,", () => {
  const truncated = (frame: Uint8Array) => toFrame(frame.subarray(4, -3));
  const CASES: [what: string, sender: "client" | "broker", bytes: Uint8Array, why: RegExp][] = [
    [
      "an unknown API",
      "client",
      toFrame([39, 16, 0, 0, 0, 0, 0, 1, 255, 255]),
      /sent API 10000 v0/,
    ],
    [
      "an unknown version",
      "client",
      toFrame([0, 3, 0, 99, 0, 0, 0, 1, 255, 255]),
      /sent Metadata v99/,
    ],
    [
      "a malformed request",
      "client",
      truncated(request(1)),
      /client sent an invalid.*MetadataRequest/,
    ],
    ["an empty frame", "client", toFrame([]), /client sent an invalid/],
    ["a TLS handshake", "client", Uint8Array.of(22, 3, 1, 2, 0, 1), /without TLS\.$/],
    ["HTTP", "client", new TextEncoder().encode("POST / HTTP/1.1\r\n"), /HTTP/],
    ["a frame above the limit", "client", produce(1, 1, 2_000), /increase receiveMaxFrameBytes/],
    [
      "a malformed response",
      "broker",
      truncated(response(1)),
      /broker sent an invalid.*MetadataResponse/,
    ],
    ["another correlation ID", "broker", response(2), /matches no request/],
    [
      "a TLS alert",
      "broker",
      Uint8Array.of(21, 3, 3, 0, 2, 2, 80),
      /a TLS record.* matches the tls and sasl options/,
    ],
  ];
  for (const [what, sender, bytes, why] of CASES) {
    it(`if the ${sender} sends ${what}`, async () => {
      const { connect, errors } = await startScriptedProxy({ receiveMaxFrameBytes: 1_000 });
      const [healthy, [client, broker]] = [await connect(), await connect()];
      client.send(sender === "client" ? bytes : request(1));
      if (sender === "broker") await broker.readFrame().then(() => broker.send(bytes));
      expect([await client.readFrame(), await broker.readFrame()]).toEqual([undefined, undefined]);
      expect(errors).toEqual([expect.stringMatching(why)]);
      expect(await exchange(healthy, request(1), response(1))).toEqual([request(1), response(1)]);
    });
  }

  it("if a response matches no request after one with acks=0", async () => {
    const { connect, errors } = await startScriptedProxy();
    const [client, broker] = await connect();
    client.send(produce(1, 0), request(2));
    await broker.readFrame().then(() => broker.readFrame());
    broker.send(response(99));
    expect(await client.readFrame()).toBeUndefined();
    expect(errors).toEqual([expect.stringContaining("matches no request")]);
  });

  it("if a login is malformed, without quoting its password as a number", async () => {
    const { connect, errors } = await startScriptedProxy();
    const [client] = await connect();
    // The token lacks its length, so the decoder reads "hunt" as that.
    client.send(addTrailingBytes(toFrame([0, 36, 0, 1, 0, 0, 0, 1, 255, 255]), "hunter2"));
    expect(await client.readFrame()).toBeUndefined();
    expect(errors).toEqual([expect.stringContaining("SaslAuthenticateRequest")]);
    expect(errors[0]).not.toMatch(/1,?752,?526,?45/);
  });

  it("if a request exceeds a limit of the decoder, without advising a larger frame", async () => {
    const { connect, errors } = await startScriptedProxy();
    const [client] = await connect();
    const data = new Uint8Array();
    const unknownTaggedFields = Array.from({ length: 1_000_001 }, (_, tag) => ({ tag, data }));
    const message = { topics: null, unknownTaggedFields };
    client.send(encodeRequestFrame(Metadata, { correlationId: 1 }, message, 12));
    expect(await client.readFrame()).toBeUndefined();
    expect(errors).toEqual([expect.stringContaining("more than 1000000 elements")]);
    expect(errors[0]).not.toMatch(/receiveMaxFrameBytes|limits\./);
  });

  it("if a response has more brokers than it has ports for", async () => {
    const { connect, errors } = await startScriptedProxy();
    const brokers = Array.from({ length: 1_001 }, (_, nodeId) => ({ nodeId, host: "b", port: 1 }));
    const [, frame] = await exchange(await connect(), request(1), response(1, { brokers }));
    expect([frame, errors]).toEqual([undefined, [
      expect.stringContaining("more than 1000 addresses"),
    ]]);
    const healthy = response(1, { brokers: [{ nodeId: 1, host: "other", port: 1 }] });
    const [, next] = await exchange(await connect(), request(1), healthy);
    expect(readMetadata(next).brokers).toMatchObject([{ host: "127.0.0.1" }]);
  });
});

describe("when a broker cannot be reached, the proxy", () => {
  async function getErrors(
    options: Parameters<typeof startScriptedProxy>[0],
  ): Promise<readonly string[]> {
    const { proxy, errors } = await startScriptedProxy(options);
    const client = await Peer.connect(toEndpoint(proxy));
    await client.waitForEnd();
    client.socket.destroy();
    return errors;
  }

  it("tries each address once, and then closes the client's connection", async () => {
    const dialled: string[] = [];
    const errors = await getErrors({
      bootstrapServers: "b:1",
      redirector: "b:1 => missing:1 | two:2 | two:3",
      dialer: {
        resolve: (host) =>
          host === "two"
            ? Promise.resolve(["10.0.0.1", "10.0.0.1", "10.0.0.2"])
            : Promise.reject({ code: "ENOTFOUND" }),
        open({ address, port }) {
          dialled.push(`${address}:${port}`);
          return Promise.reject({ code: "ECONNREFUSED" });
        },
      },
    });
    expect(dialled.sort()).toEqual(["10.0.0.1:2", "10.0.0.1:3", "10.0.0.2:2", "10.0.0.2:3"]);
    expect(errors).toEqual([expect.stringMatching(/^Cannot connect.*: bootstrap server b:1\b/)]);
  });

  for (const [what, code] of [["resets the connection", "ECONNRESET"], ["is silent", undefined]]) {
    it(`tries the next address if one ${what} during the TLS handshake`, async () => {
      const dialled: unknown[] = [];
      await getErrors({
        bootstrapServers: "b:1",
        tls: true,
        socketConnectionSetupTimeoutMs: 100,
        dialer: {
          resolve: () => Promise.resolve(["10.0.0.1", "10.0.0.2"]),
          open({ address }) {
            dialled.push(address);
            return Promise.resolve(new TransformStream());
          },
          secure: () => code ? Promise.reject({ code }) : new Promise(() => {}),
        },
      });
      expect(dialled).toEqual(["10.0.0.1", "10.0.0.2"]);
    });
  }

  it("applies the connect timeout", async () => {
    const errors = await getErrors({ connectTimeoutMs: 20, dialer: () => new Promise(() => {}) });
    expect(errors).toEqual([expect.stringContaining("CONNECT_TIMEOUT")]);
  });

  it("does not connect to itself", async () => {
    const port = await findFreePort();
    const errors = await getErrors({ port, bootstrapServers: `127.0.0.1:${port}` });
    expect(errors).toContainEqual(expect.stringContaining("an address of the proxy itself"));
  });

  it("uses the other bootstrap servers, and starts each connection at another", async () => {
    const listeners = [await Listener.start(), await Listener.start()];
    onTestFinished(async () => void await Promise.all(listeners.map((it) => it.stop())));
    const ports = [listeners[0]!.endpoint.port, await findFreePort(), listeners[1]!.endpoint.port];
    const { proxy, errors } = await startScriptedProxy({
      bootstrapServers: ports.map((port) => `127.0.0.1:${port}`),
    });
    for (const listener of listeners) {
      const client = await Peer.connect(toEndpoint(proxy));
      expect((await exchange([client, await listener.accept()], request(1), response(1)))[1])
        .toEqual(response(1));
      client.socket.destroy();
    }
    expect(errors).toEqual([expect.stringContaining("CONNECT_REFUSED")]);
  });
});

describe("a slow side slows the other, and loses nothing:", () => {
  const IDS = Array.from({ length: 80 }, (_, id) => id);
  const digest = (frame: Uint8Array | undefined) => createHash("sha1").update(frame!).digest("hex");

  function fetchResponse(correlationId: number): Uint8Array {
    const records = new Uint8Array(MIB).fill(correlationId);
    const partitions = [{
      partitionIndex: 0,
      errorCode: 0,
      highWatermark: 0n,
      abortedTransactions: null,
      records,
    }];
    return encodeResponseFrame(
      FetchServer,
      { correlationId },
      { responses: [{ topic: "t", partitions }] },
      11,
    );
  }

  /** All parties share this event loop, so its turns measure a stall even on a loaded machine. */
  async function waitForStall(measure: () => number): Promise<number> {
    for (let last = NaN; last !== (last = measure());) {
      for (let turn = 0; turn < 2_000; turn++) await nextTurn();
    }
    return measure();
  }

  it("a client that does not read", async () => {
    const [client, broker] = await (await startScriptedProxy()).connect();
    const body = { maxWaitMs: 0, minBytes: 0, topics: [] };
    client.send(
      ...IDS.map((correlationId) => encodeRequestFrame(Fetch, { correlationId }, body, 11)),
    );
    for (const _ of IDS) await broker.readFrame();
    client.socket.pause();
    let written = 0;
    const writeNext = () =>
      written < IDS.length && broker.socket.write(fetchResponse(written++), writeNext);
    writeNext();
    expect(await waitForStall(() => written)).toBeLessThan(IDS.length / 2);
    client.socket.resume();
    for (const id of IDS) expect(digest(await client.readFrame())).toBe(digest(fetchResponse(id)));
  });

  it("a broker that does not read", async () => {
    const [client, broker] = await (await startScriptedProxy()).connect();
    broker.socket.pause();
    let written = 0;
    const writeNext = () =>
      written < IDS.length && client.socket.write(produce(written++, 0, MIB), writeNext);
    writeNext();
    expect(await waitForStall(() => written)).toBeLessThan(IDS.length / 2);
    broker.socket.resume();
    for (const id of IDS) {
      expect(digest(await broker.readFrame())).toBe(digest(produce(id, 0, MIB)));
    }
  });

  it("a broker that does not read for five minutes loses its connection", async () => {
    const { connect, errors } = await startScriptedProxy();
    const [client, broker] = await connect();
    shortenTimers(300_000);
    broker.socket.pause();
    for (const id of IDS) client.socket.write(produce(id, 0, MIB));
    await client.waitForEnd();
    expect(errors).toEqual([expect.stringContaining("has not read a request for 300000 ms")]);
  });

  for (const intercept of [undefined, () => {}]) {
    it(`a silent broker, whose requests are not kept decoded ${intercept ? "with" : "without"} a hook`, async () => {
      setFlagsFromString("--expose-gc");
      const measureHeap = () => (runInNewContext("gc")(), process.memoryUsage().heapUsed);
      const [client, broker] = await (await startScriptedProxy(intercept && { intercept }))
        .connect();
      const topics = new Array(100_000).fill({ name: "" });
      const frame = encodeRequestFrame(Metadata, { correlationId: 1 }, { topics }, 1);
      const before = measureHeap();
      for (let i = 0; i < 4; i++) {
        client.send(frame);
        await broker.readFrame();
      }
      expect(measureHeap() - before).toBeLessThan(3 * MIB);
    });
  }

  it("a broker that reads but does not respond", async () => {
    const [client, broker] = await (await startScriptedProxy()).connect();
    const ids = Array.from({ length: 3_000 }, (_, id) => id);
    client.send(...ids.map(request));
    await broker.readFrame();
    expect(await waitForStall(() => broker.socket.bytesRead) / request(0).length).toBeLessThan(
      1_100,
    );
    for (const id of ids) {
      if (id > 0) await broker.readFrame();
      broker.send(response(id));
    }
    for (const id of ids) expect(digest(await client.readFrame())).toBe(digest(response(id)));
  });
});

describe("startProxy", () => {
  it("returns a proxy whose close() ends all connections and frees its ports", async () => {
    const { proxy, connect, errors } = await startScriptedProxy();
    const connection = await connect();
    const brokers = [{ nodeId: 1, host: "b", port: 1 }];
    const { port } = readMetadata(
      (await exchange(connection, request(1), response(1, { brokers })))[1],
    ).brokers[0]!;
    await proxy.close();
    await Promise.all(connection.map((peer) => peer.waitForEnd()));
    for (const endpoint of [toEndpoint(proxy), { host: "127.0.0.1", port }]) {
      await expect(Peer.connect(endpoint)).rejects.toThrow("ECONNREFUSED");
    }
    expect(errors).toEqual([]);
  });

  for (
    const [options, problem] of [
      [{ bootstrapServers: undefined }, "bootstrapServers"],
      [{ bootstrapServers: "user:secret@b" }, "a URL with credentials"],
      [{ host: "0.0.0.0" }, "advertisedHost"],
      [{ advertisedHost: "a:19092" }, "ports under the same numbers"],
      [{ sasl: { mechanism: "PLAIN", username: "a", password: "b" } }, "tls"],
      [{ redirector: "a =>" }, "redirector"],
      [{ requestTimeoutMs: 1 }, "requestTimeoutMs"],
    ] as const
  ) {
    it(`rejects ${JSON.stringify(options)}`, async () => {
      await expect(startProxy({ bootstrapServers: "b:1", ...options } as never)).rejects
        .toMatchObject({ name: "OptionsError", message: expect.stringContaining(problem) });
    });
  }
});
