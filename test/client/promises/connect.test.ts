import { describe, expect, it } from "vitest";
import type { BrokerOptions } from "../../../codec/client/promises/broker_client.ts";
import { connectBroker } from "../../../codec/client/promises/broker_client.ts";
import type { Dial } from "../../../codec/client/dialers/dialer.ts";
import { ClientError } from "../../../codec/client/client_error.ts";
import {
  ADVERTISED,
  connecting,
  Echo,
  expectNothingLeft,
  flush,
  getDetails,
  getFailure,
  never,
  NO_JITTER,
  platformError,
  SUPPORTED_VERSIONS,
  TestBroker,
  TestClock,
  track,
  TrackedAbortController,
  untilSettled,
} from "./kit.ts";

/** Returns a dial function that records its calls and always fails. */
function refusing(broker: TestBroker, code = "ECONNREFUSED"): Dial {
  return (target, signal) => {
    broker.targets.push(target);
    broker.signals.push(signal);
    return Promise.reject(platformError(code));
  };
}

describe("connectBroker", () => {
  it("resolves with the broker's supported versions", async () => {
    const attempt = await connecting();
    const { clock, broker } = attempt;
    const client = attempt.connecting.value!;
    expect(client.versions).toEqual(SUPPORTED_VERSIONS);
    expect(broker.targets).toEqual([{ host: "b1.internal", address: null, port: 9092 }]);
    expect(broker.signals[0]!.aborted).toBe(false);
    expect(clock.timers).toBe(1);
    await client.close();
    expectNothingLeft(attempt);
  });

  it("times out if the broker does not respond to ApiVersions", async () => {
    const broker = new TestBroker();
    broker.respondsToApiVersions = false;
    const attempt = await connecting({}, ({ dial }) => dial, broker);
    await attempt.clock.advance(29_999);
    expect(attempt.connecting.state).toBe("pending");
    await attempt.clock.advance(1);
    expect(getDetails(attempt.connecting.error)).toEqual({
      reason: "REQUEST_TIMEOUT",
      sent: "no",
      phase: "negotiating",
      advertised: ADVERTISED,
      dialled: ADVERTISED,
    });
    expectNothingLeft(attempt);
  });

  it("uses a different random seed for each client", async () => {
    const waits = new Set<number>();
    for (let i = 0; i < 8; i++) {
      const options = {
        seed: undefined as never,
        connectTimeoutMs: null,
        socketConnectionSetupTimeoutMaxMs: 30_000,
      };
      const { clock } = await connecting(options, () => () => never());
      waits.add(clock.delays[0]!); // The setup timeout has jitter.
    }
    expect(waits.size).toBeGreaterThan(4);
  });

  it("treats an undefined option as absent", async () => {
    const names = "seed clock tls sasl decide retry signal redirector";
    const absent = Object.fromEntries(names.split(" ").map((name) => [name, undefined]));
    const broker = new TestBroker();
    const client = await connectBroker(
      { dialer: broker.dial, ...ADVERTISED, ...absent } as BrokerOptions,
    );
    await client.close();
    expect(broker.session.isClosed).toBe(true);
  });
});

describe("connectBroker without the retry option", () => {
  it("rejects after the first failed attempt and releases everything", async () => {
    const attempt = await connecting({}, (broker) => refusing(broker));
    expect(attempt.connecting.error).toBeInstanceOf(ClientError);
    expect(getDetails(attempt.connecting.error)).toEqual({
      reason: "CONNECT_REFUSED",
      sent: "no",
      phase: "tcp",
      code: "ECONNREFUSED",
      advertised: ADVERTISED,
      dialled: ADVERTISED,
    });
    expectNothingLeft(attempt);
    await attempt.clock.advance(60_000);
    expect(attempt.broker.targets.length).toBe(1);
  });

  it("dials once even if the backoff is 0", async () => {
    const attempt = await connecting({ reconnectBackoffMs: 0 }, (broker) => refusing(broker));
    expect(attempt.connecting.state).toBe("rejected");
    await attempt.clock.advance(60_000);
    expect(attempt.broker.targets.length).toBe(1);
    expectNothingLeft(attempt);
  });

  it("dials once even if the clock advances on every read", async () => {
    const clock = new TestClock();
    const broker = new TestBroker();
    const racingClock = {
      schedule: clock.schedule.bind(clock),
      nowMs: () => (clock.jump(5), clock.nowMs()),
    };
    const options = { ...NO_JITTER, reconnectBackoffMs: 0, clock: racingClock };
    expect((await getFailure(connectBroker({ dialer: refusing(broker), ...options })))["reason"])
      .toBe(
        "CONNECT_REFUSED",
      );
    expect(broker.targets.length).toBe(1);
    expectNothingLeft({ clock, broker });
  });

  it("times out a hanging dial and closes the socket if it opens later", async () => {
    let open = () => {};
    const attempt = await connecting({}, (broker) => (_target, signal) => {
      broker.signals.push(signal);
      return new Promise((resolve) => open = () => resolve(broker.open()));
    });
    await attempt.clock.advance(4_999);
    expect(attempt.connecting.state).toBe("pending");
    await attempt.clock.advance(1);
    expect(getDetails(attempt.connecting.error)).toEqual({
      reason: "CONNECT_TIMEOUT",
      sent: "no",
      phase: "tcp",
      advertised: ADVERTISED,
      dialled: ADVERTISED,
    });
    expectNothingLeft(attempt);
    open();
    await flush();
    expect(attempt.broker.session.isClosed).toBe(true);
    expectNothingLeft(attempt);
  });

  it("distinguishes a close from a reset during negotiation", async () => {
    const reasons: unknown[] = [];
    for (const end of ["disconnect", "fail"] as const) {
      const broker = new TestBroker();
      broker.respondsToApiVersions = false;
      const attempt = await connecting({}, ({ dial }) => dial, broker);
      broker.session[end]("ECONNRESET");
      await flush();
      reasons.push(getDetails(attempt.connecting.error)["reason"]);
      expect(attempt.clock.timers).toBe(0);
      expect(broker.session.freed).toBe(1);
    }
    expect(reasons).toEqual(["PEER_CLOSED", "PEER_RESET"]);
  });

  it("reports a server that speaks HTTP", async () => {
    const broker = new TestBroker();
    broker.respondsToApiVersions = false;
    const attempt = await connecting({}, ({ dial }) => dial, broker);
    broker.session.send(new TextEncoder().encode("HTTP/1.1 400 Bad Request\r\n\r\n"));
    await flush();
    expect(getDetails(attempt.connecting.error)).toEqual({
      reason: "PROTOCOL_ERROR",
      sent: "no",
      phase: "negotiating",
      code: "PEER_SPEAKS_HTTP",
      advertised: ADVERTISED,
      dialled: ADVERTISED,
    });
    expectNothingLeft(attempt);
  });
});

describe("connectBroker with the retry option", () => {
  it("retries with exponential backoff until it connects", async () => {
    const dialledMs: number[] = [];
    const attempt = await connecting(
      { retryConnect: true, reconnectBackoffMs: 50, reconnectBackoffMaxMs: 1000 },
      (broker, clock) => (target, signal) => {
        dialledMs.push(clock.nowMs());
        return (dialledMs.length < 8 ? refusing(broker) : broker.dial)(target, signal);
      },
    );
    await untilSettled(attempt);
    expect(attempt.connecting.state).toBe("resolved");
    const waits = dialledMs.slice(1).map((ms, at) => ms - dialledMs[at]!);
    const ranges = [[40, 60], [80, 120], [160, 240], [320, 480], [640, 960], [800, 1000], [
      800,
      1000,
    ]];
    const isIn = waits.map((wait, at) => wait >= ranges[at]![0]! && wait <= ranges[at]![1]!);
    expect(isIn, `${waits}`).toEqual(ranges.map(() => true));
    await attempt.connecting.value!.close();
    expectNothingLeft(attempt);
  });

  it("retries after a close, a reset, a protocol error and a timeout", async () => {
    const broker = new TestBroker();
    const failures = [
      () => broker.session.disconnect(),
      () => broker.session.fail("ECONNRESET"),
      () => broker.session.send(new TextEncoder().encode("SSH-2.0-OpenSSH\r\n")),
    ];
    broker.respondsToApiVersions = false;
    const attempt = await connecting({ retryConnect: true }, ({ dial }) => dial, broker);
    for (const fail of failures) {
      fail();
      await attempt.clock.advance(60);
      expect(attempt.connecting.state).toBe("pending");
    }
    await attempt.clock.advance(30_000); // The broker does not respond.
    expect(attempt.connecting.state).toBe("pending");
    broker.respondsToApiVersions = true;
    await attempt.clock.advance(50);
    expect(attempt.connecting.state).toBe("resolved");
    expect(broker.sessions.length).toBe(5);
    expect(broker.sessions.map(({ freed }) => freed)).toEqual([1, 1, 1, 1, 0]);
    await attempt.connecting.value!.close();
    expectNothingLeft(attempt);
  });

  it("dials at most once per millisecond if the backoff is 0", async () => {
    const attempt = await connecting(
      { retryConnect: true, reconnectBackoffMs: 0 },
      (broker) => refusing(broker),
    );
    const { broker, clock } = attempt;
    expect(broker.targets.length).toBe(1);
    await clock.advance(100);
    expect(broker.targets.length).toBe(101);
    expect(clock.timers).toBe(1);
  });
});

describe("connectBroker with a signal", () => {
  it("does not dial if the signal is already aborted", async () => {
    const reason = new Error("no time");
    const attempt = await connecting({ signal: AbortSignal.abort(reason) });
    expect(getDetails(attempt.connecting.error)).toEqual({
      reason: "ABORTED",
      sent: "no",
      advertised: ADVERTISED,
    });
    expect((attempt.connecting.error as Error).cause).toBe(reason);
    expect(attempt.broker.targets).toEqual([]);
    expectNothingLeft(attempt);
  });

  it("aborts a pending dial", async () => {
    const controller = new AbortController();
    const attempt = await connecting(
      { signal: controller.signal },
      (broker) => (_target, signal) => {
        broker.signals.push(signal);
        return never();
      },
    );
    controller.abort("enough");
    await flush();
    expect(getDetails(attempt.connecting.error)).toEqual({
      reason: "ABORTED",
      sent: "no",
      phase: "tcp",
      advertised: ADVERTISED,
    });
    expect((attempt.connecting.error as Error).cause).toBe("enough");
    expectNothingLeft(attempt);
  });

  it("stops retrying and reports the last connection failure", async () => {
    const controller = new AbortController();
    const attempt = await connecting(
      { signal: controller.signal, retryConnect: true },
      (broker) => refusing(broker),
    );
    await attempt.clock.advance(500);
    expect(attempt.connecting.state).toBe("pending");
    controller.abort(new Error("enough"));
    await flush();
    expect(getDetails(attempt.connecting.error)).toEqual({
      reason: "ABORTED",
      sent: "no",
      phase: "tcp",
      code: "ECONNREFUSED",
      lastFailure: "CONNECT_REFUSED",
      advertised: ADVERTISED,
      dialled: ADVERTISED,
    });
    expect((attempt.connecting.error as { cause: Error }).cause.message).toBe("enough");
    expectNothingLeft(attempt);
    const { length } = attempt.broker.targets;
    await attempt.clock.advance(60_000);
    expect(attempt.broker.targets.length).toBe(length);
  });

  it("removes its listener and ignores the signal once connected", async () => {
    const controller = new TrackedAbortController();
    const { signal, listeners } = controller;
    const { connecting: { value: client }, broker } = await connecting({ signal });
    expect(listeners.size).toBe(0);
    controller.abort();
    const call = track(client!.call(Echo, "still here"));
    await flush();
    broker.session.respond();
    await flush();
    expect(call.value).toBe("still here");
    await client!.close();
  });

  it("rejects if the dialer aborts the signal synchronously", async () => {
    const controller = new AbortController();
    const clock = new TestClock();
    const broker = new TestBroker();
    const promise = connectBroker({
      dialer: (target, signal) => {
        controller.abort();
        return broker.dial(target, signal);
      },
      ...NO_JITTER,
      clock,
      signal: controller.signal,
    });
    expect((await getFailure(promise))["reason"]).toBe("ABORTED");
    await flush();
    expectNothingLeft({ clock, broker });
  });
});
