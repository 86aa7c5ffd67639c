// Connecting to bootstrap servers whose names have several addresses.

import { describe, expect, it } from "vitest";
import { connectBroker, connectCluster, type Dialer, Metadata } from "kafka-wire";
import { FakeBroker, memoryDial, VirtualClock } from "kafka-wire/testing";
import { hang, track } from "../../support/promises.ts";

/** What each address of each host does: "ok", "silent", or fail with this code. */
type Hosts = Record<string, readonly string[]>;

/** Returns how connecting has ended after `limitMs`, and how many addresses were tried. */
async function connect(
  hosts: Hosts,
  { limitMs = 3_000, toBroker = false, seed = 1, redirector = "" } = {},
) {
  const clock = new VirtualClock();
  const dial = memoryDial(new FakeBroker(), { clock });
  const tried = new Set<string>();
  const dialer: Dialer = {
    resolve: (host) => Promise.resolve(hosts[host]!.map((_, i) => `10.0.0.${i}`)),
    open({ host, address }, signal) {
      tried.add(`${host} ${address}`);
      const code = hosts[host]![Number(address!.split(".")[3])];
      if (code === "ok") return dial({ host: "localhost", address: null, port: 9092 }, signal);
      return code === "silent" ? hang() : Promise.reject({ code });
    },
  };
  const options = { dialer, clock, seed, ...redirector && { redirector }, onEvent() {} };
  const bootstrapServers = Object.keys(hosts).filter((host) => host !== "localhost").map((host) =>
    `${host}:9092`
  );
  const connecting = toBroker
    ? connectBroker({ ...options, host: "a", port: 9092 })
    : connectCluster({ ...options, bootstrapServers });
  const result = track(connecting.then(async (client) => {
    // The broker advertises localhost.
    if ("view" in client && hosts["localhost"]) {
      await client.call(
        Metadata,
        { topics: [] },
        { route: { node: client.view().nodes[0]!.nodeId } },
      );
    }
    await client.close();
  }));
  await clock.advance(limitMs);
  const { reason = result.state, lastFailure = reason } = Object(result.error);
  return { outcome: lastFailure, tried: tried.size };
}

const refused = (count: number) => Array<string>(count).fill("ECONNREFUSED");

describe("a client without retryConnect", () => {
  for (const toBroker of [false, true]) {
    it(`tries each address of a ${toBroker ? "broker" : "bootstrap server"}`, async () => {
      const a = ["ECONNREFUSED", "silent", "ENETUNREACH", "ok"];
      expect(await connect({ a }, { toBroker, limitMs: 8_000 })).toEqual({
        outcome: "resolved",
        tried: 4,
      });
    });
  }

  it("gives up when all addresses of all servers have failed", async () => {
    for (let seed = 1; seed <= 10; seed++) {
      expect(
        await connect({ a: refused(2), b: refused(3), c: refused(5) }, { seed, limitMs: 15_000 }),
      )
        .toEqual({ outcome: "CONNECT_REFUSED", tried: 10 });
    }
  });

  it("gives up after ten addresses of a server", async () => {
    expect(await connect({ a: refused(12) }, { limitMs: 10_000 })).toEqual({
      outcome: "CONNECT_REFUSED",
      tried: 10,
    });
  });

  it("waits only once for a silent address of the bootstrap server, and of the only broker", async () => {
    const addresses = ["silent", "ok"];
    expect(await connect({ a: addresses, localhost: addresses }, { limitMs: 12_000 })).toEqual({
      outcome: "resolved",
      tried: 4,
    });
  });

  it("does not let an address without a route hide the failure of another", async () => {
    for (const a of [["ECONNREFUSED", "ENETUNREACH"], ["ENETUNREACH", "ECONNREFUSED"]]) {
      expect(await connect({ a })).toEqual({ outcome: "CONNECT_REFUSED", tried: 2 });
    }
  });

  it("reports the failure of a server that it has reached, instead of trying the next address", async () => {
    expect(await connect({ a: ["ECONNRESET", "ECONNREFUSED"] })).toEqual({
      outcome: "PEER_RESET",
      tried: 1,
    });
  });

  it("tries the next target of a redirect if the first does not resolve", async () => {
    const redirector = "a => unknown | b";
    expect(await connect({ a: [], unknown: [], b: ["ok"] }, { toBroker: true, redirector }))
      .toEqual({ outcome: "resolved", tried: 1 });
  });
});
