import { OptionsError } from "kafka-wire";
import { decodeCapture } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { type CaptureLimits, captureLimits } from "../../codec/capture/options.ts";
import { describe, expect, it } from "vitest";
import { conversation, pcapFile, timeAt } from "../support/capture_writer.ts";
import { describeCapture } from "./support/events.ts";
import { metadataRequest, metadataResponse } from "./support/frames.ts";

describe("Capture options", () => {
  it("have the documented default limits", () => {
    expect(captureLimits()).toEqual({
      frameBytes: 104_857_600,
      pendingBytes: 4 * 2 ** 20,
      pendingSegments: 1_024,
      pendingMs: 2_000,
      totalPendingBytes: 64 * 2 ** 20,
      connections: 20_000,
      idleMs: 600_000,
      packetBytes: 256 * 2 ** 20,
      unpairedMs: 2_000,
      unpairedFrames: 1_000,
      eventsPerError: 10,
      messageRecords: 100_000,
      decompressedBytes: 67_108_864,
    });
  });

  it("accept 0 as a limit, and use the default for undefined", () => {
    const { frameBytes, pendingBytes } = captureLimits({ frameBytes: 0, pendingBytes: undefined! });
    expect([frameBytes, pendingBytes]).toEqual([0, 4 * 2 ** 20]);
  });

  it("may all be undefined", () => {
    const names = "ports servers decode orphans records topic decompressors";
    const options = `${names} redact limits keepRaw`.split(" ").map((name) => [name, undefined]);
    expect(() => decodeCapture("", registry, Object.fromEntries(options))).not.toThrow();
  });
});

describe("decodeCapture validates its arguments", () => {
  const cases: readonly (readonly [options: object, name: string])[] = [
    [{ limits: { frameBytes: NaN } }, "limits.frameBytes"],
    [{ limits: { messageRecords: -1 } }, "limits.messageRecords"],
    [{ limits: { elements: "9" } }, "limits.elements"],
    [{ limits: { pendingMs: 1 } }, "limits.pendingMs"],
    [{ limits: { connections: null } }, "limits.connections"],
    [{ limits: { frameByte: 1 } }, 'Did you mean "limits.frameBytes"?'],
    [{ limits: null }, "limits"],
    [{ decode: "header" }, "decode"],
    [{ orphans: true }, "orphans"],
    [{ records: "none" }, "records"],
    [{ keepRaw: null }, "keepRaw"],
    [{ port: [9092] }, 'Did you mean "ports"?'],
    [{ ports: 9092 }, "ports"],
    [{ ports: ["9092"] }, "ports"],
    [{ servers: "b1:9092" }, "servers"],
    [{ topic: 5 }, "topic"],
    [{ decompressors: { zstd: 1 } }, "decompressors.zstd"],
    [{ redact: 0 }, "redact"],
  ];
  for (const [options, name] of cases) {
    it(`throws an OptionsError for ${JSON.stringify(options)}`, () => {
      expect(() => decodeCapture("", registry, options)).toThrow(OptionsError);
      expect(() => decodeCapture("", registry, options)).toThrow(name);
    });
  }

  for (const value of [undefined, {}, []]) {
    it(`throws an OptionsError for the registry ${JSON.stringify(value)}`, () => {
      expect(() => decodeCapture("", value as never)).toThrow(OptionsError);
    });
  }
});

describe("decodeCapture passes limits to the lower layers", () => {
  const twice = {
    requests: [metadataRequest(1), metadataRequest(2)],
    responses: [metadataResponse(1), metadataResponse(2)],
  };
  const packets = conversation({ ...twice, segmentBytes: 60 });
  /** Returns the events with and without the limits. */
  async function decodeWithAndWithout(source: Uint8Array, limits: CaptureLimits) {
    const [bounded, unbounded] = await Promise.all([
      describeCapture(source, { limits }),
      describeCapture(source),
    ]);
    return [bounded.join("\n"), unbounded.join("\n")] as const;
  }
  /** The first segment of the first response arrives after the next two. */
  const late = [...packets];
  const at = late.findIndex(({ from, what }) => from === "server" && what === "data");
  const [first] = late.splice(at, 1);
  late.splice(at + 2, 0, { ...first!, t: late[at + 1]!.t });

  it("stops waiting for a missing segment at limits.totalPendingBytes", async () => {
    const [bounded, unbounded] = await decodeWithAndWithout(pcapFile(late), {
      totalPendingBytes: 70,
    });
    expect(bounded).toContain("gap lost-segment");
    expect(unbounded).not.toContain("gap");
  });

  it("closes connections at limits.connections", async () => {
    const other = conversation({
      ...twice,
      client: { address: "10.0.0.3", port: 50_000 },
      start: timeAt(450),
      stepUs: 100_000,
    });
    const all = [...packets, ...other].sort((a, b) =>
      a.t.seconds - b.t.seconds || a.t.nanoseconds - b.t.nanoseconds
    );
    const [one, two] = await decodeWithAndWithout(pcapFile(all), { connections: 1 });
    expect(one).toContain("closed no longer followed");
    expect(two).not.toContain("too many");
  });
});
