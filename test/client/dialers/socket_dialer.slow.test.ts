import { createPrivateKey } from "node:crypto";
import dns from "node:dns/promises";
import { Socket } from "node:net";
import { mock } from "node:test";
import { inspect } from "node:util";
import { describe, expect, it } from "vitest";
import { connectBroker, connectCluster } from "kafka-wire";
import { socketDialer } from "kafka-wire/client-parts";
import { readPem } from "../../support/pem.ts";
import { hang } from "../../support/promises.ts";
import { startServers } from "./loopback.ts";
import { failed, getFailure, untrusted } from "./outcomes.ts";
import { LOCALHOST, MB, Probe } from "./probe.ts";

const { ports } = await startServers();
const probe = new Probe(socketDialer({ ca: readPem("ca") }), ports);
const withoutCa = new Probe(socketDialer(), ports);
const { signal } = new AbortController();

describe("socketDialer", () => {
  it("opens a TCP connection", async () => {
    expect(await probe.echo()).toBe("hello");
  });

  it("connects to the resolved address without Nagle's algorithm or Happy Eyeballs", async () => {
    const connect = mock.method(Socket.prototype, "connect");
    const target = { host: "b1.internal", address: "127.0.0.1", port: ports.echo };
    (await socketDialer().open(target, signal)).close?.();
    const [options] = connect.mock.calls[0]!.arguments.flat();
    connect.mock.restore();
    expect(options).toEqual({
      host: "127.0.0.1",
      port: ports.echo,
      keepAlive: true,
      keepAliveInitialDelay: 60_000,
      noDelay: true,
      allowHalfOpen: true,
      autoSelectFamily: false,
      onread: expect.any(Object),
    });
  });

  for (const name of ["Deno", "Bun", "WebSocketPair"]) {
    it(`shares no read buffer between sockets in a runtime with a global ${name}`, async () => {
      const connect = mock.method(Socket.prototype, "connect");
      Reflect.set(globalThis, name, {});
      const opening = socketDialer().open(
        { host: "127.0.0.1", address: null, port: ports.echo },
        signal,
      );
      Reflect.deleteProperty(globalThis, name);
      const [options] = connect.mock.calls[0]!.arguments.flat();
      connect.mock.restore();
      (await opening).close?.();
      expect(options).toHaveProperty("onread", undefined);
    });
  }

  it("does not overwrite a chunk that the readable stream has returned", async () => {
    const target = { host: "127.0.0.1", address: null, port: ports.echo };
    const duplex = await socketDialer().open(target, signal);
    const reader = duplex.readable.getReader();
    const writer = duplex.writable.getWriter();
    const chunks = [];
    for (const byte of [1, 2]) {
      await writer.write(Uint8Array.of(byte));
      chunks.push((await reader.read()).value!);
    }
    duplex.close?.();
    expect(chunks).toEqual([Uint8Array.of(1), Uint8Array.of(2)]);
  });

  it("resolves a host name to its addresses", async () => {
    expect(await socketDialer().resolve!("localhost", "any", signal)).toContain("127.0.0.1");
  });

  it("shares a lookup of a host until it has succeeded or failed", async () => {
    const lookup = mock.method(dns, "lookup");
    const { resolve } = socketDialer();
    const hosts = ["localhost", "localhost", "127.0.0.1", "no such host", "no such host"];
    const resolveAll = () => Promise.allSettled(hosts.map((host) => resolve!(host, "any", signal)));
    const results = await resolveAll();
    await resolveAll();
    const looked = lookup.mock.calls.map((call) => call.arguments[0]);
    lookup.mock.restore();
    expect(results.map(({ status }) => status === "fulfilled"))
      .toEqual([true, true, true, false, false]);
    expect(looked).toEqual([...new Set(hosts), ...new Set(hosts)]);
  });

  it("starts a second lookup after 30 s, but never a third", async () => {
    let nowMs = 0;
    const answers: (() => void)[] = [];
    const now = mock.method(performance, "now", () => nowMs);
    const lookup = mock.method(dns, "lookup", () => {
      const address = `10.0.0.${answers.length + 1}`;
      return new Promise((resolve) => answers.push(() => resolve([{ address }])));
    });
    const { resolve } = socketDialer();
    const resolveAt = (ms: number) => {
      nowMs = ms;
      return resolve!("broker", "any", signal);
    };
    try {
      const results = [0, 29_000, 31_000, 32_000, 600_000].map(resolveAt);
      expect(answers).toHaveLength(2);
      answers[1]!();
      expect(await Promise.all(results.slice(2))).toEqual(Array(3).fill(["10.0.0.2"]));
      // The first lookup is still stuck, and does not hold up later ones.
      results.push(resolveAt(600_001), resolveAt(700_000));
      expect(answers).toHaveLength(3);
      for (const answer of answers) answer();
      // Whichever lookup finishes first is used, even the old one.
      expect((await Promise.all(results)).map(([address]) => address!.at(-1)).join(""))
        .toBe("1122211");
    } finally {
      for (const { mock } of [now, lookup]) mock.restore();
    }
  });

  it("starts a second lookup of each host that is stuck", () => {
    const now = mock.method(performance, "now", () => 0);
    const lookup = mock.method(dns, "lookup", hang);
    const { resolve } = socketDialer();
    for (const nowMs of [0, 31_000, 62_000]) {
      now.mock.mockImplementation(() => nowMs);
      for (const host of ["a", "b"]) void resolve!(host, "any", signal);
    }
    const looked = lookup.mock.calls.map((call) => call.arguments[0]);
    for (const { mock } of [now, lookup]) mock.restore();
    expect(looked).toEqual(["a", "b", "a", "b"]);
  });

  it("rejects with Node's code for a refused connection, a bad port or an unknown host", async () => {
    expect(await getFailure(probe.open("closed"))).toEqual(failed("ECONNREFUSED"));
    const opening = socketDialer().open({ host: "127.0.0.1", address: null, port: 70_000 }, signal);
    expect(await getFailure(opening)).toEqual(failed("ERR_SOCKET_BAD_PORT"));
    // EAI_AGAIN occurs on machines without a DNS server.
    expect(["ENOTFOUND", "EAI_AGAIN"]).toContain((await probe.unknownHost()).code);
  });

  it("sends the given SNI name, or none, and verifies the certificate against a separate name", async () => {
    for (
      const [serverName, verifyName] of [
        ["localhost", "localhost"],
        [null, "127.0.0.1"],
        ["router.example", "localhost"],
      ] as const
    ) {
      const result = await probe.echoOverTls({ serverName, verifyName });
      expect(result).toEqual({ text: "secret", serverName });
    }
  });

  it("sends and verifies the servername option in place of the broker's names", async () => {
    const withName = (servername: string) =>
      new Probe(socketDialer({ ca: readPem("ca"), servername }), ports);
    expect(await withName("localhost").echoOverTls({ serverName: null, verifyName: "10.0.0.1" }))
      .toEqual({ text: "secret", serverName: "localhost" });
    expect(await getFailure(withName("other.example").openTls("tls")))
      .toEqual(untrusted("ERR_TLS_CERT_ALTNAME_INVALID"));
  });

  it("reports a certificate with the wrong name, issuer or date as untrusted", async () => {
    expect(await getFailure(probe.openTls("tls", { ...LOCALHOST, verifyName: "other.example" })))
      .toEqual(untrusted("ERR_TLS_CERT_ALTNAME_INVALID"));
    expect(await getFailure(withoutCa.openTls("tls")))
      .toEqual(untrusted("UNABLE_TO_VERIFY_LEAF_SIGNATURE"));
    expect(await getFailure(probe.openTls("expired"))).toEqual(untrusted("CERT_HAS_EXPIRED"));
  });

  it("does not report a certificate error when the server does not use TLS", async () => {
    expect(await getFailure(probe.openTls("http"))).toEqual(failed("ERR_SSL_WRONG_VERSION_NUMBER"));
    expect(await getFailure(probe.openTls("hangup"))).toEqual(failed("ECONNRESET"));
    expect(await getFailure(probe.openTls("reset"))).toEqual(failed("ECONNRESET"));
  });

  it("reports a disconnect if the socket has closed before the handshake", async () => {
    const dialer = socketDialer();
    const duplex = await dialer.open({ host: "127.0.0.1", address: null, port: ports.tls }, signal);
    duplex.close!();
    const securing = dialer.secure!(duplex, LOCALHOST, signal);
    expect(await getFailure(securing)).toEqual(failed("ECONNRESET"));
  });

  it("waits in close() for another dialer's streams below TLS", async () => {
    const dialer = socketDialer({ ca: readPem("ca") });
    const plain = await dialer.open({ host: "127.0.0.1", address: null, port: ports.tls }, signal);
    let isClosed = false;
    const close = async () => {
      plain.close!();
      await new Promise((resolve) => setTimeout(resolve, 20));
      isClosed = true;
    };
    const readable = plain.readable.pipeThrough(new TransformStream());
    const secured = await dialer.secure!({ ...plain, readable, close }, LOCALHOST, signal);
    await secured.close!();
    expect(isClosed).toBe(true);
  });

  it("closes the socket if the signal aborts before it is open, but not afterwards", async () => {
    expect(await probe.abortOpen()).toEqual(["before", "while opening", "still open"]);
    expect(await probe.abortHandshake()).toBe("during the handshake");
    expect((await probe.stats(({ open }) => open === 0)).open).toBe(0);
  });

  it("can still write after the server has closed its side", async () => {
    expect(await probe.writeAfterHalfClose()).toEqual({ text: "bye", received: 1000 });
  });

  it("fails reads and writes after a reset", async () => {
    expect(await probe.useAfterReset()).toEqual({ read: failed("ECONNRESET"), wrote: false });
  });

  it("applies backpressure to writes", async () => {
    const { early, received } = await probe.writeToSlowReader();
    expect(early).toBeLessThan(32 * MB);
    expect(received).toBe(64 * MB);
  });

  it("applies backpressure to reads", async () => {
    const { early, ...result } = await probe.readSlowly();
    expect(early).toBeLessThan(32 * MB);
    expect(result).toEqual({ read: 64 * MB, intact: true });
  });

  it("settles a blocked write on close, and flushes it on a graceful close", async () => {
    expect(await probe.closeDuringWrite()).toBe(0);
    expect(await probe.closeGracefully()).toBe(8 * MB);
  });

  it("lets connectBroker distinguish DNS, TCP, certificate and handshake failures", async () => {
    const tls = { tls: true, addressFamily: 4 } as const;
    const [reason] = await probe.connectFailure("closed", { host: "no-such-host.invalid" });
    expect(reason).toBe("DNS_FAILED");
    expect([
      await probe.connectFailure("closed", { addressFamily: 4 }),
      await withoutCa.connectFailure("tls", tls),
      await probe.wrongHostFailure(),
      await probe.connectFailure("http", tls),
    ]).toEqual([
      ["CONNECT_REFUSED", "ECONNREFUSED"],
      ["TLS_IDENTITY", "UNABLE_TO_VERIFY_LEAF_SIGNATURE"],
      ["TLS_IDENTITY", "ERR_TLS_CERT_ALTNAME_INVALID"],
      ["TLS_HANDSHAKE", "PEER_NOT_TLS"],
    ]);
    expect((await probe.stats(({ open }) => open === 0)).open).toBe(0);
  });
});

describe("the tls option", () => {
  const address = { host: "localhost", port: ports.closed };

  const connect = (tls: unknown) => connectBroker({ ...address, tls: tls as never });
  const [cert, key] = [readPem("cert"), readPem("key")];
  const encrypted = createPrivateKey(key)
    .export({ type: "pkcs8", format: "pem", cipher: "aes-128-cbc", passphrase: "right" });

  it("rejects a dialer with TLS settings for a client without TLS", async () => {
    await expect(connectBroker({ dialer: socketDialer({ cert, key }), ...address }))
      .rejects.toThrow("Invalid tls: expected true because the dialer has TLS settings");
  });

  it("rejects TLS settings that a given dialer would ignore", async () => {
    await expect(connectBroker({ dialer: socketDialer(), tls: { cert, key }, ...address }))
      .rejects.toThrow("Invalid tls: only the sockets of Node, Deno and Bun take TLS settings");
  });

  it("rejects missing options, and TLS options that it would otherwise ignore", async () => {
    await expect(connectBroker(undefined as never)).rejects.toThrow("an object");
    expect(() => socketDialer({ pfx: "" } as never)).toThrow('Unknown option "tls.pfx".');
    await expect(
      connectCluster({ bootstrapServers: "b:1", tls: { rejectUnauthorized: false } as never }),
    )
      .rejects.toThrow('Unknown option "tls.rejectUnauthorized"');
  });

  it("applies security options that are inherited or are getters of a class", async () => {
    const port = ports.tls;
    const bootstrapServers = `localhost:${port}`;
    class Defaults {
      get tls() {
        return true;
      }
    }
    for (const inherit of [() => new Defaults(), () => Object.create({ tls: true })]) {
      const broker = Object.assign(inherit(), { host: "localhost", port });
      const cluster = Object.assign(inherit(), { bootstrapServers });
      for (
        const connect of [
          () => connectBroker(broker),
          () => connectCluster(cluster),
        ]
      ) await expect(connect()).rejects.toMatchObject({ reason: "TLS_IDENTITY" });
    }
  });

  for (const [form, lineBreak] of [["indented", "\n    "], ["on one line", " "]] as const) {
    it(`reads PEM that is ${form}`, async () => {
      const format = (pem: string) => pem.replaceAll("\n", lineBreak);
      const tls = { ca: format(readPem("ca")), cert: format(cert), key: format(key) };
      await expect(connect(tls)).rejects.toMatchObject({ reason: "CONNECT_REFUSED" });
      expect(await new Probe(socketDialer(tls), ports).echoOverTls(LOCALHOST)).toMatchObject({
        text: "secret",
      });
    });
  }

  it("explains TLS settings that cannot work, without showing them", async () => {
    const cases: [tls: unknown, message: string][] = [
      [null, "tls: expected true or false, or an object"],
      [Promise.resolve({ ca: cert }), "tls: expected true or false, or an object, found a promise"],
      [new Map([["ca", cert]]), "tls: expected true or false, or an object, found a Map"],
      [new TextEncoder().encode(key), "tls: expected true or false, or an object, found bytes"],
      [{ ca: "ca.pem" }, "tls.ca: expected the contents of a PEM file"],
      [{ servername: "10.0.0.1" }, "tls.servername: expected a host name"],
      [{ servername: "broker:9093" }, "tls.servername: expected a host name"],
      [{ ca: [] }, "tls.ca: expected"],
      [{ ca: key }, "tls.ca: expected"],
      [{ ca: cert.slice(0, 100) }, "tls.ca: one of its certificates is damaged"],
      [{ ca: [cert, cert.replace("MI", "AA")] }, "tls.ca: one of its certificates is damaged"],
      [{ cert }, "tls.key: it is required"],
      [{ key }, "tls.cert: it is required"],
      [{ cert: key, key: cert }, "tls.cert: expected"],
      [{ cert: cert.replace("MI", "AA"), key }, "tls.cert: the certificate is damaged"],
      [{ cert, key: key.replace("\nM", "\nA") }, "tls.key: the private key is damaged"],
      [{ cert: readPem("ca"), key }, "tls.key: it does not belong"],
      [{ cert, key: encrypted }, "tls.passphrase: it is required"],
      [{ cert, key: encrypted, passphrase: "hunter2" }, "tls.passphrase: it does not decrypt"],
      [{ minVersion: "TLSv1.3", maxVersion: "TLSv1.2" }, "tls.minVersion: it is newer"],
    ];
    for (const [tls, message] of cases) {
      const error = await connect(tls).catch((error) => error);
      expect(error.message).toContain(`Invalid ${message}`);
      expect(inspect(error)).not.toMatch(/hunter2|BEGIN/);
    }
  });
});
