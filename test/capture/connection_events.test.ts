import { describe, expect, it } from "vitest";
import type { CaptureEvent, TcpConnectionEvent } from "kafka-wire/capture";
import { concat } from "../support/bytes.ts";
import {
  conversation,
  type End,
  FLAG,
  ipv4,
  ipv6,
  pack,
  timeAt,
} from "../support/capture_writer.ts";
import { readRepoFile } from "../support/read_file.ts";
import { describeEvent } from "./support/events.ts";
import { metadataRequest } from "./support/frames.ts";
import {
  BROKER,
  capturedAt,
  CLIENT,
  readPackets,
  segmentAt,
  tcpOverIp,
} from "./support/packets.ts";
import { TWO_EXCHANGES } from "./support/scenarios.ts";

const DATABASE: End = { address: "10.0.0.9", port: 5432 };
const SYN = { seq: 100, flags: FLAG.syn };

const syn = (seconds: number, server = BROKER) => segmentAt(seconds, CLIENT, server, SYN);
const refusal = (seconds: number, server = BROKER) =>
  segmentAt(seconds, server, CLIENT, { ack: 101, flags: FLAG.rst | FLAG.ack });
const acceptance = (seconds: number) =>
  segmentAt(seconds, BROKER, CLIENT, { seq: 500, ack: 101, flags: FLAG.syn | FLAG.ack });
const kafkaAt = (seconds: number, server = BROKER) =>
  conversation({ ...TWO_EXCHANGES, server, start: timeAt(seconds * 1e6) });

function select(events: readonly CaptureEvent[], ...states: TcpConnectionEvent["state"][]) {
  return events.filter((event): event is TcpConnectionEvent =>
    event.kind === "connection" && states.includes(event.state)
  );
}

async function readIncident(name: string) {
  const { events, statistics } = await readPackets(
    await readRepoFile(`test/fixtures/captures/incidents/${name}`),
  );
  const { start } = statistics;
  const toSeconds = ({ time }: TcpConnectionEvent) =>
    (time!.seconds - start!.seconds + (time!.nanoseconds - start!.nanoseconds) / 1e9).toFixed(2);
  return { events, toSeconds };
}

describe("failed connection attempts", () => {
  it("reports the five refusals of a wrongly advertised listener", async () => {
    const { events, toSeconds } = await readIncident("wrong-advertised-listener.pcap");
    const refused = select(events, "refused");
    expect(refused.map(toSeconds)).toEqual(["0.21", "2.01", "3.01", "5.01", "7.01"]);
    for (const { server } of refused) {
      expect(server).toEqual({ address: "127.0.0.2", port: 24_092 });
    }
  });

  it("reports the 25 refusals of a killed broker", async () => {
    const { events } = await readIncident("leader-killed.pcap.gz");
    expect(select(events, "refused").map(({ server }) => server?.port))
      .toEqual(Array(25).fill(24_112));
  });

  it("reports retransmitted SYNs as one attempt, at the time of the first", async () => {
    const { events } = await readPackets([syn(0), syn(0.00001), syn(1), syn(3), ...kafkaAt(20)]);
    expect(events[0]).toEqual({
      kind: "connection",
      id: 1,
      connection: 0,
      time: timeAt(0),
      state: "unanswered",
      client: CLIENT,
      server: BROKER,
      waitedMs: 20_000,
      triedMs: 3_000,
      detail: "no response to 3 SYNs in 20.000 s",
    });
    expect(select(events, "unanswered")).toHaveLength(1);
  });

  it("does not say how long a client tried, if it sent only one SYN", async () => {
    const { events } = await readPackets([syn(0), ...kafkaAt(20)]);
    expect(events[0]).toMatchObject({ state: "unanswered" });
    expect(events[0]).not.toHaveProperty("triedMs");
  });

  it("does not report an attempt that is accepted after retransmissions", async () => {
    const packets = [syn(0), syn(1), syn(3), ...kafkaAt(6), syn(7), acceptance(7)];
    expect(select((await readPackets(packets)).events, "unanswered")).toEqual([]);
  });

  it("only counts a SYN just before the end of the capture", async () => {
    const { events, statistics } = await readPackets([syn(0), ...kafkaAt(0.5)]);
    expect(select(events, "unanswered")).toEqual([]);
    expect(statistics.skipped.undecidedAttempts).toBe(1);
  });

  it("does not call a SYN unanswered if the capture has only the client's packets", async () => {
    const oneWay = kafkaAt(30).filter(({ from }) => from === "client");
    const { events, statistics } = await readPackets([...oneWay, syn(31), syn(50, DATABASE)]);
    expect(select(events, "unanswered")).toEqual([]);
    expect(statistics.skipped.undecidedAttempts).toBe(2);
  });

  for (
    const [code, line] of [
      [3, "1 0 refused ICMP port unreachable"],
      [13, "1 0 refused ICMP administratively prohibited"],
      [1, "1 0 unanswered ICMP host unreachable"],
      [4, undefined],
    ] as const
  ) {
    it(`reads ICMP destination unreachable with code ${code}`, async () => {
      const quoted = tcpOverIp(CLIENT, BROKER, SYN).subarray(0, 28);
      const icmp = concat(pack([[1, 3], [1, code], [2, 0], [4, 0]]), quoted);
      const error = capturedAt(0.1, ipv4("10.0.0.254", CLIENT.address, icmp, { protocol: 1 }));
      const { events } = await readPackets([syn(0), error]);
      expect(events.map(describeEvent)).toEqual(line ? [line] : []);
    });
  }

  it("reads ICMPv6 port unreachable", async () => {
    const attempt = tcpOverIp(
      { address: "fd00::1", port: 50_000 },
      { address: "fd00::2", port: 9092 },
      SYN,
    );
    const icmp = concat(pack([[1, 1], [1, 4], [2, 0], [4, 0]]), attempt);
    const error = ipv6("fd00::2", "fd00::1", icmp, { protocol: 58 });
    const { events } = await readPackets([capturedAt(0, attempt), capturedAt(0.1, error)]);
    expect(events.map(describeEvent)).toEqual(["1 0 refused ICMP port unreachable"]);
  });

  it("only counts attempts to other services in a capture with Kafka traffic", async () => {
    const packets = [syn(0, DATABASE), refusal(0, DATABASE), ...kafkaAt(1)];
    const { events, statistics } = await readPackets(packets);
    expect(select(events, "refused")).toEqual([]);
    expect(statistics.skipped.otherPortConnections).toBe(1);
  });

  it("reports attempts to the ports that the diagnosis treats as Kafka's", async () => {
    for (const port of [9_098, 19_095, 49_092]) {
      const server = { ...DATABASE, port };
      const { events } = await readPackets([syn(0, server), refusal(0, server), ...kafkaAt(1)]);
      expect(select(events, "refused")).toMatchObject([{ server }]);
    }
  });

  it("reports attempts to any port that later serves Kafka, is listed, or is all there is", async () => {
    const attempt = [syn(0, DATABASE), refusal(0, DATABASE)];
    for (
      const { events, statistics } of [
        await readPackets([...attempt, ...kafkaAt(1, DATABASE)]),
        await readPackets([...attempt, ...kafkaAt(1)], { ports: [5432] }),
        await readPackets([...attempt, ...kafkaAt(1)], { servers: ["10.0.0.9:5432"] }),
        await readPackets(attempt),
      ]
    ) {
      expect(select(events, "refused")).toMatchObject([{ server: DATABASE, time: timeAt(0) }]);
      expect(statistics.skipped.otherPortConnections).toBe(0);
    }
  });
});

describe("the end of a connection", () => {
  it("is the first FIN, even if an RST follows", async () => {
    const { events, toSeconds } = await readIncident("frozen-broker.pcap.gz");
    const [end] = select(events, "closed", "reset").filter(({ connection }) => connection === 3);
    expect(end).toMatchObject({ state: "closed", closedBy: "client" });
    expect(toSeconds(end!)).toBe("7.19");
  });

  it("is reported for a connection without data", async () => {
    const fin = segmentAt(2, BROKER, CLIENT, { seq: 501, ack: 101, flags: FLAG.fin | FLAG.ack });
    const { events } = await readPackets([syn(0), acceptance(0), fin]);
    expect(events).toMatchObject([
      { state: "open", time: timeAt(0), client: CLIENT, server: BROKER },
      { state: "closed", time: timeAt(2e6), closedBy: "server", detail: "fin by server, no data" },
    ]);
  });

  it("is reported when the broker meets the first request with a reset", async () => {
    const { events } = await readPackets([
      syn(0),
      acceptance(0),
      segmentAt(1, CLIENT, BROKER, { seq: 101, ack: 501, payload: metadataRequest(1) }),
      segmentAt(2, BROKER, CLIENT, { seq: 501, flags: FLAG.rst }),
    ]);
    expect(events.slice(2)).toMatchObject([
      { code: "unanswered" },
      { state: "reset", closedBy: "server" },
    ]);
  });
});

describe("CaptureStatistics", () => {
  it("has the times of the first and the latest packet, even if they have no events", async () => {
    const ping = (seconds: number) =>
      capturedAt(seconds, ipv4("10.0.0.1", "10.0.0.2", new Uint8Array(8), { protocol: 1 }));
    const { statistics } = await readPackets([ping(1), ...kafkaAt(2), ping(9), ping(8)]);
    expect(statistics).toMatchObject({ start: timeAt(1e6), end: timeAt(9e6) });
    expect(statistics.skipped.nonTcpPackets).toBe(3);
  });
});

describe("A connection whose first FIN was not captured", () => {
  it("is closed by the side whose FIN the other one acknowledges", async () => {
    const packets = kafkaAt(0).filter(({ what, from }) => what !== "fin" || from !== "client");
    const { events } = await readPackets(packets);
    expect(select(events, "closed").map(describeEvent))
      .toEqual([expect.stringMatching(/closed fin by client$/)]);
  });
});
