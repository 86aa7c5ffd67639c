import { describe, expect, it } from "vitest";
import { connectBroker, type DialTarget } from "kafka-wire";
import { workersDialer } from "kafka-wire/client-parts";
import { memoryDuplex } from "../../../codec/testing/network/memory.ts";
import { nextTurn } from "../../support/promises.ts";
import { failed, getFailure, getMessage, roundTrip } from "./outcomes.ts";

/** An in-memory `cloudflare:sockets` whose sockets echo once the test has opened them. */
class Platform {
  readonly calls: unknown[] = [];
  readonly sockets: TestSocket[] = [];
  readonly connect = (...args: unknown[]) => {
    this.calls.push(args);
    return this.add();
  };

  get socket(): TestSocket {
    return this.sockets.at(-1)!;
  }

  add(): TestSocket {
    const socket = new TestSocket(this);
    this.sockets.push(socket);
    return socket;
  }
}

class TestSocket {
  readonly readable: ReadableStream<Uint8Array>;
  readonly writable: WritableStream<Uint8Array>;
  readonly opened: Promise<unknown>;
  readonly closed: Promise<unknown>;
  open: () => void = () => {};
  fail: (message: string) => void = () => {};
  closes = 0;
  readonly #platform: Platform;

  constructor(platform: Platform) {
    this.#platform = platform;
    const { readable, writable } = memoryDuplex(({ send }) => ({ receive: send, closed() {} }));
    this.readable = readable;
    this.writable = writable;
    let failClosed = (_: Error) => {};
    this.closed = new Promise((_, reject) => failClosed = reject);
    this.opened = new Promise<void>((done, reject) => {
      this.open = done;
      this.fail = (message) => {
        reject(new Error(message));
        failClosed(new Error(message)); // The runtime rejects both promises.
      };
    });
  }

  close(): Promise<void> {
    this.closes++;
    return Promise.reject(new Error("it is closed already"));
  }

  startTls(...args: unknown[]): TestSocket {
    this.#platform.calls.push(args);
    return this.#platform.add();
  }
}

const target: DialTarget = { host: "b1.internal", address: null, port: 9093 };
const names = { serverName: "b1.internal", verifyName: "b1.internal" };
const { signal } = new AbortController();

describe("workersDialer.open", () => {
  it("opens a STARTTLS socket to a host name or address", async () => {
    const platform = new Platform();
    const dialer = workersDialer(platform.connect);
    for (const address of [null, "10.0.0.1", "::1"]) {
      const opening = dialer.open({ ...target, address }, signal);
      platform.socket.open();
      expect(await roundTrip(await opening, "hello")).toBe("hello");
    }
    const options = { secureTransport: "starttls", allowHalfOpen: true };
    expect(platform.calls).toEqual([
      [{ hostname: "b1.internal", port: 9093 }, options],
      [{ hostname: "10.0.0.1", port: 9093 }, options],
      [{ hostname: "[::1]", port: 9093 }, options],
    ]);
    expect(dialer.resolve).toBe(undefined);
  });

  it("rejects with CONNECT_FAILED and closes the socket if it cannot connect", async () => {
    const platform = new Platform();
    const opening = getFailure(workersDialer(platform.connect).open(target, signal));
    platform.socket.fail("proxy request reject, cannot connect to the specified address");
    expect(await opening).toEqual(failed("CONNECT_FAILED"));
    expect(platform.socket.closes).toBe(1);
  });

  it("leaves no listener on its signal", async () => {
    const listeners = new Set<unknown>();
    const signal = Object.assign(new AbortController().signal, {
      addEventListener: (_: string, listener: unknown) => listeners.add(listener),
      removeEventListener: (_: string, listener: unknown) => listeners.delete(listener),
    });
    const platform = new Platform();
    const opening = workersDialer(platform.connect).open(target, signal);
    expect(listeners.size).toBe(1);
    platform.socket.open();
    await opening;
    expect(listeners.size).toBe(0);
  });

  it("passes on an error that connect() throws", async () => {
    const { open } = workersDialer(() => {
      throw new TypeError("the port is not allowed");
    });
    expect(await getMessage(open(target, signal))).toBe("the port is not allowed");
  });

  it("closes the socket when the signal aborts", async () => {
    const platform = new Platform();
    const controller = new AbortController();
    const opening = getMessage(workersDialer(platform.connect).open(target, controller.signal));
    controller.abort(new Error("while opening"));
    expect(await opening).toBe("while opening");
    platform.socket.open();
    expect(platform.socket.closes).toBe(1);
  });
});

describe("workersDialer.secure", () => {
  async function opened() {
    const platform = new Platform();
    const dialer = workersDialer(platform.connect);
    const opening = dialer.open(target, signal);
    platform.socket.open();
    return { platform, dialer, duplex: await opening };
  }

  it("passes the name to verify only if it is not the host of the socket", async () => {
    for (
      const [serverName, verifyName, options] of [
        ["b1.internal", "b1.internal", undefined],
        [null, "B1.internal", undefined],
        ["b2.internal", "b2.internal", { expectedServerHostname: "b2.internal" }],
      ] as const
    ) {
      const { platform, dialer, duplex } = await opened();
      const securing = dialer.secure!(duplex, { serverName, verifyName }, signal);
      platform.socket.open();
      expect(await roundTrip(await securing, "secret")).toBe("secret");
      expect(platform.calls[1]).toEqual([options]);
    }
  });

  it("rejects an SNI name that differs from the name to verify", async () => {
    const { platform, dialer, duplex } = await opened();
    const two = { ...names, serverName: "router.example" };
    expect(await getFailure(dialer.secure!(duplex, two, signal)))
      .toEqual(failed("TLS_NAMES_DIFFER"));
    expect(platform.sockets.length).toBe(1);
  });

  it("reports an untrusted certificate only if the runtime's message mentions one", async () => {
    for (
      const [message, untrusted] of [
        ["internal error; reference = inule4k1fna0d39v", false],
        ["invalid peer certificate: UnknownIssuer", true],
      ] as const
    ) {
      const { platform, dialer, duplex } = await opened();
      const securing = getFailure(dialer.secure!(duplex, names, signal));
      platform.socket.fail(message);
      expect(await securing).toEqual({ code: "TLS_FAILED", untrusted });
    }
  });

  it("closes the socket when the signal aborts", async () => {
    const { platform, dialer, duplex } = await opened();
    const controller = new AbortController();
    const securing = getMessage(dialer.secure!(duplex, names, controller.signal));
    controller.abort(new Error("while securing"));
    expect(await securing).toBe("while securing");
    expect(platform.socket.closes).toBe(1);
  });
});

it("connectBroker reports a certificate failure on Workers as TLS_IDENTITY", async () => {
  const platform = new Platform();
  const connecting = connectBroker({
    dialer: workersDialer(platform.connect),
    host: "b1.internal",
    port: 9093,
    tls: true,
  }).catch(({ reason, code }) => [reason, code]);
  platform.socket.open();
  while (platform.sockets.length < 2) await nextTurn();
  platform.socket.fail("certificate has expired");
  expect(await connecting).toEqual(["TLS_IDENTITY", "TLS_FAILED"]);
});
