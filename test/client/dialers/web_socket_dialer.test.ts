import { describe, expect, it } from "vitest";
import { connectBroker, type DialTarget } from "kafka-wire";
import { webSocketDialer } from "kafka-wire/client-parts";
import { nextTurn } from "../../support/promises.ts";
import { failed, getFailure, getMessage, readText } from "./outcomes.ts";

type Listener = ((event: never) => unknown) | null;

let sockets: TestSocket[] = [];

/** A WebSocket whose events the test triggers. */
class TestSocket {
  binaryType = "blob";
  readyState = 0;
  bufferedAmount = 0;
  onopen: Listener = null;
  onmessage: Listener = null;
  onerror: Listener = null;
  onclose: Listener = null;
  readonly url: string;
  readonly sent: unknown[] = [];
  closes = 0;

  constructor(url: string) {
    if (!/^wss?:/i.test(url)) throw new SyntaxError("Invalid URL");
    this.url = url;
    sockets.push(this);
  }

  send(bytes: Uint8Array): void {
    this.sent.push(bytes);
    this.bufferedAmount += bytes.length;
  }

  close(): void {
    this.closes++;
    this.readyState = Math.max(this.readyState, 2);
  }

  open(): void {
    this.readyState = 1;
    this.onopen?.({ type: "open" } as never);
  }

  end(code: number): void {
    this.readyState = 3;
    if (code === 1006) this.onerror?.({ type: "error" } as never);
    this.onclose?.({ type: "close", code } as never);
  }

  receive(data: unknown): void {
    this.onmessage?.({ type: "message", data } as never);
  }
}

/** How much may wait in a socket before a write is delayed. */
const BUFFER_BYTES = 65_536;
const target: DialTarget = { host: "b1.internal", address: null, port: 9092 };
const { signal } = new AbortController();
const dialer = webSocketDialer(
  TestSocket,
  ({ host, port }) => `ws://tunnel.example/${host}/${port}`,
);

async function opened(to = target) {
  sockets = [];
  const opening = dialer.open(to, signal);
  const [socket] = sockets;
  socket!.open();
  return { socket: socket!, duplex: await opening };
}

/** Waits until the dialer has read `bufferedAmount` this many more times. */
function waitForPolls(socket: { bufferedAmount: number }, count: number): Promise<void> {
  let amount = socket.bufferedAmount;
  return new Promise((resolve) => {
    Object.defineProperty(socket, "bufferedAmount", {
      get() {
        if (--count === 0) resolve(nextTurn());
        return amount;
      },
      set: (value) => amount = value,
    });
  });
}

describe("webSocketDialer.open", () => {
  it("connects to the tunnel URL, with an IPv6 host in brackets, for binary messages", async () => {
    const { socket } = await opened({ ...target, host: "::1" });
    expect(socket).toMatchObject({
      url: "ws://tunnel.example/[::1]/9092",
      binaryType: "arraybuffer",
      closes: 0,
    });
  });

  it("leaves DNS and TLS to the tunnel", () => {
    const { capabilities, resolve, secure } = dialer;
    expect({ capabilities, resolve, secure }).toEqual({
      capabilities: { tlsNames: false, confirmsConnect: false },
    });
  });

  it("requires a wss: URL when the target needs TLS", async () => {
    const tls = { serverName: "b1.internal", verifyName: "b1.internal" };
    sockets = [];
    expect(await getFailure(dialer.open({ ...target, tls }, signal)))
      .toEqual(failed("NOT_ENCRYPTED"));
    expect(sockets).toEqual([]);
    const encrypted = webSocketDialer(TestSocket, () => "WSS://tunnel.example");
    const opening = encrypted.open({ ...target, tls }, signal);
    sockets[0]!.open();
    expect((await opening).readable.locked).toBe(false);
  });

  it("passes on the runtime's error where loggers do not print it", async () => {
    const error = new Error("Cannot connect to ws://tunnel.example/?token=hunter2");
    class Refused extends TestSocket {
      constructor(url: string) {
        super(url);
        queueMicrotask(() => this.onerror?.({ type: "error", error } as never));
      }
    }
    const dialer = webSocketDialer(Refused, () => "ws://tunnel.example");
    for (const connecting of [
      dialer.open(target, signal),
      connectBroker({ dialer, host: "b", port: 1 }),
    ]) {
      const { code, cause } = await connecting.catch((it) => it);
      expect([code, cause.original]).toEqual(["CLOSE_1006", error]);
      expect(cause.stack).not.toContain("hunter2");
    }
  });

  it("rejects with the close code if the socket closes before it opens", async () => {
    for (const code of [0, 1000, 1006]) {
      sockets = [];
      const opening = getFailure(dialer.open(target, signal));
      sockets[0]!.end(code);
      expect(await opening).toEqual(failed(`CLOSE_${code}`));
    }
  });

  it("rejects after an error that no close event follows", async () => {
    sockets = [];
    const opening = getFailure(dialer.open(target, signal));
    sockets[0]!.onerror?.({ type: "error" } as never);
    expect(await opening).toEqual(failed("CLOSE_1006"));
  });

  it("rejects an invalid URL, without the runtime's error, which may quote it", async () => {
    const { open } = webSocketDialer(TestSocket, () => "nonsense");
    const error = await open(target, signal).catch((error) => error);
    expect(error.message).toContain("The URL of the tunnel is invalid");
    expect(error.cause).toBeUndefined();
  });

  it("closes the socket when the signal aborts", async () => {
    sockets = [];
    const controller = new AbortController();
    const opening = getMessage(dialer.open(target, controller.signal));
    controller.abort(new Error("while opening"));
    expect(await opening).toBe("while opening");
    expect(sockets[0]!.closes).toBe(1);
    sockets[0]!.open(); // too late
    sockets[0]!.end(1006);
    await nextTurn();
  });
});

describe("webSocketDialer streams", () => {
  it("deliver every message, including those that arrive before the first read", async () => {
    sockets = [];
    const opening = dialer.open(target, signal);
    sockets[0]!.open();
    sockets[0]!.receive(new TextEncoder().encode("he").buffer);
    sockets[0]!.receive(new TextEncoder().encode("llo").buffer);
    sockets[0]!.end(1000);
    expect(await readText(await opening)).toBe("hello");
  });

  it("end on a clean close code and reject later writes", async () => {
    for (const code of [1000, 1001, 1005]) {
      const { socket, duplex } = await opened();
      socket.receive(new ArrayBuffer(1));
      socket.end(code);
      expect(await readText(duplex)).toBe("\0");
      const writing = getFailure(duplex.writable.getWriter().write(new Uint8Array(1)));
      expect(await writing).toEqual(failed(`CLOSE_${code}`));
    }
  });

  it("fail on any other close code", async () => {
    for (const code of [0, 1002, 1006, 1011, 4000]) {
      const { socket, duplex } = await opened();
      socket.end(code);
      expect(await getFailure(readText(duplex))).toEqual(failed(`CLOSE_${code}`));
    }
  });

  it("fail with the runtime's error as the cause", async () => {
    const { socket, duplex } = await opened();
    const error = new Error("Connection reset");
    socket.onerror?.({ type: "error", error } as never);
    socket.end(1006);
    await expect(readText(duplex)).rejects.toMatchObject({ cause: { original: error } });
  });

  it("fail on a text message", async () => {
    const { socket, duplex } = await opened();
    socket.receive("hello");
    expect(await getFailure(readText(duplex))).toEqual(failed("TEXT_FRAME"));
  });

  it("send only the bytes of a view into a larger buffer", async () => {
    const { socket, duplex } = await opened();
    await duplex.writable.getWriter().write(Uint8Array.of(1, 2, 3, 4).subarray(1, 3));
    expect(socket.sent).toEqual([Uint8Array.of(2, 3)]);
  });

  it("delay a write while the send buffer is full", async () => {
    const { socket, duplex } = await opened();
    const writer = duplex.writable.getWriter();
    const bytes = new Uint8Array(BUFFER_BYTES);
    await writer.write(bytes);
    expect((socket.sent[0] as Uint8Array).buffer).toBe(bytes.buffer);
    let isWritten = false;
    const writing = writer.write(new Uint8Array(1)).then(() => isWritten = true);
    await waitForPolls(socket, 3);
    expect([socket.sent.length, isWritten]).toEqual([2, false]);
    socket.bufferedAmount = BUFFER_BYTES;
    await writing;
  });

  it("settle a delayed write when the socket closes", async () => {
    const { socket, duplex } = await opened();
    const writer = duplex.writable.getWriter();
    const closed = getFailure(writer.closed);
    const writing = Promise.allSettled([writer.write(new Uint8Array(2 * BUFFER_BYTES))]);
    await waitForPolls(socket, 2);
    socket.end(1006);
    await writing;
    expect((await closed).code).toBe("CLOSE_1006");
  });
});

describe("webSocketDialer shutdown", () => {
  it("waits for the close event on a graceful close", async () => {
    const { socket, duplex } = await opened();
    let isClosed = false;
    const closing = duplex.writable.getWriter().close().then(() => isClosed = true);
    await nextTurn();
    expect([socket.closes, isClosed]).toEqual([1, false]);
    socket.end(1005);
    await closing;
  });

  it("closes the socket immediately on close()", async () => {
    const { socket, duplex } = await opened();
    await duplex.close?.();
    expect(socket.closes).toBe(1);
  });

  it("waits in close() for the bytes that were unsent when the socket began to close", async () => {
    const { socket, duplex } = await opened();
    const writer = duplex.writable.getWriter();
    await writer.write(new Uint8Array(1));
    await writer.abort();
    socket.bufferedAmount = 0; // As on Deno.
    let isClosed = false;
    const closing = Promise.resolve(duplex.close?.()).then(() => isClosed = true);
    await nextTurn();
    expect(isClosed).toBe(false);
    socket.end(1005);
    await closing;
  });
});

it("connectBroker reports a failed WebSocket as UNREACHABLE with the close code", async () => {
  sockets = [];
  const connecting = connectBroker({ dialer, host: "b1.internal", port: 9092 })
    .catch(({ reason, code }) => [reason, code]);
  sockets[0]!.end(1006);
  expect(await connecting).toEqual(["UNREACHABLE", "CLOSE_1006"]);
});
