import { describe, expect, it } from "vitest";
import { type CaptureEvent, decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import {
  type Captured,
  conversation,
  ethernet,
  FLAG,
  ip,
  later,
  pcapFile,
  tcp,
  timeAt,
} from "../support/capture_writer.ts";
import { describeEvent, selectFrames } from "./support/events.ts";
import { heartbeatRequest, heartbeatResponse } from "./support/frames.ts";

const REQUEST = heartbeatRequest(1);
const RESPONSE = heartbeatResponse(1);

/** Returns the packets of a connection that has a request at `from`, and its response at `to`. */
function exchange(port: number, from: number, to: number): Captured[] {
  const client = { address: "10.0.0.1", port };
  return conversation({ requests: [REQUEST], responses: [RESPONSE], client, fin: false })
    .map((packet, i) => ({ ...packet, t: timeAt(Math.round(1e6 * (i < 4 ? from : to))) }));
}

function delay(packets: readonly Captured[], seconds: number): Captured[] {
  return packets.map((packet) => ({ ...packet, t: later(packet.t!, Math.round(seconds * 1e6)) }));
}

function cutPayload(packet: Captured): Captured {
  return { ...packet, data: packet.data.subarray(0, 54), origLen: packet.data.length };
}

async function decode(...files: Captured[][]) {
  const reading = decodeCapture(files.map((packets) => pcapFile(packets)), registry);
  const events: CaptureEvent[] = [];
  for await (const event of reading) events.push(event);
  return { events, statistics: reading.statistics };
}

describe("The clock of a file", () => {
  const listClocks = async (...files: Captured[][]) =>
    selectFrames((await decode(...files)).events).map(({ time }) => time!.clock);
  /** Returns two files, of which the second has the response to a request in the first. */
  const rotate = (port: number, from: number, to: number) => {
    const packets = exchange(port, from, to);
    return [packets.slice(0, 4), packets.slice(4)];
  };

  it("is its own, even if it starts after another has ended", async () => {
    expect(await listClocks(exchange(40_000, 0, 1), exchange(40_001, 2, 3)))
      .toEqual([undefined, undefined, 1, 1]);
  });

  it("is that of an ended file whose connection it continues, however much later", async () => {
    expect(await listClocks(...rotate(40_000, 0, 100))).toEqual([undefined, undefined]);
  });

  it("stays with each of two hosts that rotate their files at the same time", async () => {
    expect(await listClocks(...rotate(40_000, 0, 6), ...rotate(40_001, 1, 5)))
      .toEqual([undefined, 2, 2, undefined]);
  });

  it("is its own if it began before the file whose connection it continues had ended", async () => {
    const [first, second] = rotate(40_000, 1, 2);
    expect(await listClocks(first!, [...exchange(40_001, 0, 0), ...second!]))
      .toEqual([1, 1, undefined, 1]);
  });

  it("ends the connections that are open when that file ends", async () => {
    const first = [...exchange(40_000, 0, 1), ...exchange(40_001, 2, 3)];
    const notTcp = { t: timeAt(9e6), data: new Uint8Array(60) };
    const { events } = await decode(first, [...exchange(40_002, 1, 5), notTcp]);
    const ends = events.flatMap((event) =>
      "state" in event && event.state === "closed" ? event.time : []
    );
    expect(ends).toEqual([timeAt(3e6), timeAt(3e6), { ...timeAt(9e6), clock: 1 }]);
  });
});

describe("A connection that was captured at both ends", () => {
  /** Another connection makes the files overlap. */
  const other = (port: number) => exchange(port, 0, 0);
  const packets = exchange(40_000, 1, 1);
  const decodeBoth = (copies: Captured[]) =>
    decode([...other(50_000), ...packets], [...other(50_001), ...copies]);
  const countRetransmissions = ({ events }: { events: CaptureEvent[] }) =>
    events.reduce(
      (sum, event) => sum + ("retransmissions" in event ? event.retransmissions! : 0),
      0,
    );

  it("has each packet once, with its earlier timestamp, if the clocks are 10 s apart", async () => {
    const both = await decodeBoth(delay(packets, 10));
    const frames = selectFrames(both.events).filter(({ connection }) => connection === 2);
    expect(frames.map(({ time }) => time)).toEqual([timeAt(1e6), timeAt(1e6)]);
    expect(countRetransmissions(both)).toBe(0);
    expect(both.statistics.skipped.duplicateBytes).toBe(REQUEST.length + RESPONSE.length);
  });

  for (const [seconds, end] of [[0.5, 1.5], [9, 10]] as const) {
    it(`ends after the ${seconds} s for which the other end has gone on capturing`, async () => {
      const copies = [...delay(packets, 4), ...exchange(50_002, 5, 5 + seconds)];
      const { events } = await decodeBoth(copies);
      expect(events).toContainEqual(
        expect.objectContaining({ connection: 2, state: "closed", time: timeAt(end * 1e6) }),
      );
    });
  }

  it("has retransmissions if the copies are later than that", async () => {
    expect(countRetransmissions(await decodeBoth(delay(packets.slice(3), 10.001)))).toBe(2);
  });

  it("has retransmissions if the copies are in the same file", async () => {
    expect(countRetransmissions(await decode([...packets, ...delay(packets.slice(3), 1)]))).toBe(2);
  });

  it("counts copies that the snap length has cut as duplicates", async () => {
    const { statistics } = await decodeBoth(delay(packets, 1).map(cutPayload));
    expect(statistics.skipped.duplicateBytes).toBe(REQUEST.length + RESPONSE.length);
  });

  it("has the packets that only the other end has captured, even if they are cut", async () => {
    const next = conversation({
      requests: [REQUEST, heartbeatRequest(2)],
      responses: [RESPONSE],
    })[5]!;
    const whole = await decodeBoth(delay([next], 2));
    expect(whole.events.map(describeEvent).join()).toContain("2 > Heartbeat 0 #2");
    const cut = await decodeBoth(delay([next], 2).map(cutPayload));
    expect(cut.events.map(describeEvent).join()).toContain("2 > gap snaplen");
  });

  for (const flag of ["fin", "rst"] as const) {
    it(`is closed by a ${flag.toUpperCase()} that only the other end has captured`, async () => {
      const segment = tcp(40_000, 9_092, {
        seq: 1_001 + REQUEST.length,
        ack: 0,
        flags: FLAG[flag],
      });
      const { events } = await decodeBoth([{
        t: timeAt(2e6),
        data: ethernet(ip("10.0.0.1", "10.0.0.2", segment)),
      }]);
      expect(events).toContainEqual(expect.objectContaining({ connection: 2, closedBy: "client" }));
    });
  }
});
