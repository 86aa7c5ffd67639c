// Exports every connection of every recording from the inspector's worker, and opens the export.

import { Buffer } from "node:buffer";
import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { type CaptureEvent, type CaptureOptions, decodeCapture } from "kafka-wire/capture";
import { encodeRequestFrame, encodeResponseFrame, Metadata } from "kafka-wire";
import { ApiKey, MetadataServer, registry } from "kafka-wire/messages";
import { Session } from "../../../codec/tools/inspector/worker/session.ts";
import { conversation, pcapFile } from "../../support/capture_writer.ts";
import { request, response } from "../cli/frames.ts";

const FOLDER = "test/fixtures/captures";
const FILES = readdirSync(FOLDER, { recursive: true, encoding: "utf8" }).sort();
const OPTIONS = { redact: true, showRecords: false, ports: [], decode: "all" } as const;
const NOT_WHOLE = "Only a whole connection can be exported";

/** Returns the events of each connection. */
async function readConnections(
  file: Uint8Array,
  options: CaptureOptions,
): Promise<CaptureEvent[][]> {
  const connections: CaptureEvent[][] = [];
  const events = decodeCapture(file, registry, {
    records: "batches",
    keepRaw: "always",
    ...options,
  });
  for await (const event of events) {
    if ("connection" in event && (event.kind !== "warning" || event.code === "folded")) {
      (connections[event.connection!] ??= []).push(event);
    }
  }
  return connections.filter(Boolean);
}

function isIncomplete(event: CaptureEvent): boolean {
  return event.kind === "gap" || event.kind === "warning" ||
    "header" in event && event.range.missing > 0;
}

/** Returns a line for what an export must keep: a frame with all its bytes, a token or an ending. */
function describeEvent(event: CaptureEvent): string[] {
  if (event.kind === "connection") {
    const { state, closedBy, time, client, server } = event;
    const isEnding = state === "closed" || state === "reset";
    return isEnding ? [JSON.stringify({ state, closedBy, time, client, server })] : [];
  }
  if (event.kind === "sasl") {
    const { direction, bytes, range } = event;
    const token = typeof bytes === "string" ? "*".repeat(range.length - 4) : Buffer.from(bytes);
    return [`${direction} token ${token}`];
  }
  // The frames in an Envelope are masked with the rest of its data.
  if (!("header" in event) || event.enclosedBy !== undefined) return [];
  const { direction, apiName, version, range, time, rawBytes, bodyStart } = event;
  // Without its request, the API of a response is inferred from the other connections.
  const api = direction === "request" || event.pairedWith
    ? `${event.kind} ${apiName} v${version}`
    : "";
  const when = `${time?.seconds}.${time?.nanoseconds}`;
  const bytes = Buffer.from(rawBytes!).toString("latin1");
  // The export puts one masked field in place of a header's masked tagged fields.
  const header = bytes.slice(0, bodyStart).replace(/\cA\*.(\**)$/s, "***$1");
  return [`${when} ${direction} ${api} ${range.length} ${header}${bytes.slice(bodyStart)}`];
}

describe("An exported connection has the same messages and ending, and nothing that was masked", () => {
  for (const name of FILES.filter((name) => /\.pcap(ng)?(\.gz)?$/.test(name))) {
    it(name, async () => {
      const file = new Uint8Array(readFileSync(`${FOLDER}/${name}`));
      const keyFile = FILES.find((other) => other === name.replace(/\.pcap.*/, ".keylog"));
      const keyLog = keyFile && readFileSync(`${FOLDER}/${keyFile}`, "utf8");
      const session = new Session(OPTIONS, () => {});
      await session.read(new Blob([file]), keyLog ? [new Blob([keyLog])] : []);

      for (const events of await readConnections(file, keyLog ? { keyLog } : {})) {
        const frame = events.find((event) => "header" in event);
        if (!frame) continue; // Only a frame has the Export button.
        if (events.some(isIncomplete)) {
          await expect(session.exportEvent(frame.id, "pcapng")).rejects.toThrow(NOT_WHOLE);
          continue;
        }
        const { data } = await session.exportEvent(frame.id, "pcapng");
        // If no frame is valid, only the other connections have shown that the server is a broker.
        const isEvident = events.some(({ kind }) => kind === "message");
        const ports = isEvident
          ? []
          : [events.find((it) => it.kind === "connection")!.server!.port];
        // The original is masked and the export is not, so a secret in it would be a difference.
        const [exported = []] = await readConnections(data as Uint8Array, { redact: false, ports });
        expect(exported.flatMap(describeEvent), `event ${frame.id}`)
          .toEqual(events.flatMap(describeEvent));
        expect(exported.filter((it) => "enclosedBy" in it)).toEqual([]);
      }
    });
  }
});

describe("An export", () => {
  const createCapture = (first: Uint8Array, snaplen = Infinity) => {
    const packets = conversation({
      requests: [first, request(ApiKey.Metadata, 12, 2, { topics: [{ name: "a".repeat(99) }] })],
      responses: [1, 2].map((id) => response(ApiKey.Metadata, 12, id, {})),
    });
    return pcapFile(
      packets.map((it) => ({ ...it, data: it.data.subarray(0, snaplen), origLen: it.data.length })),
    );
  };
  const withTag = (size: number) => {
    const unknownTaggedFields = [{ tag: 7, data: new Uint8Array(size).fill(0x73) }];
    const header = { correlationId: 1, clientId: "a", unknownTaggedFields };
    return encodeRequestFrame(Metadata, header, { topics: [] }, 12);
  };
  const plain = request(ApiKey.Metadata, 12, 1, {});
  const CASES = {
    "a client ID that ends with a line break": createCapture(
      request(ApiKey.Metadata, 12, 1, {}, "app\n"),
    ),
    "a header tag of 127 bytes": createCapture(withTag(127)),
    "a header tag of 128 bytes": createCapture(withTag(128)),
    "a header tag of 200 bytes": createCapture(withTag(200)),
  };
  for (const [name, file] of Object.entries(CASES)) {
    it(`has the same events with ${name}`, async () => {
      const session = new Session(OPTIONS, () => {});
      await session.read(new Blob([new Uint8Array(file)]));
      const { data } = await session.exportEvent(2, "pcapng");
      const list = async (bytes: Uint8Array) =>
        (await readConnections(bytes, {}))[0]!.map((it) =>
          "header" in it ? [it.apiName, it.header.clientId, "reason" in it && it.reason] : it.kind
        );
      expect(await list(data as Uint8Array)).toEqual(await list(file));
      expect(Buffer.from(data as Uint8Array).includes("ssssssss")).toBe(false);
    });
  }

  /** Returns the export of a file's only connection, whose event 2 is a frame. */
  async function exportFile(file: Uint8Array, redact = true): Promise<Buffer> {
    const session = new Session({ ...OPTIONS, redact }, () => {});
    await session.read(new Blob([new Uint8Array(file)]));
    return Buffer.from((await session.exportEvent(2, "pcapng")).data as Uint8Array);
  }

  it("keeps the tagged fields of a header if secrets are shown", async () => {
    const frame = withTag(20);
    const exported = await exportFile(createCapture(frame), false);
    expect(exported.toString("hex")).toContain(Buffer.from(frame).toString("hex"));
  });

  it("has a readable response if the tagged fields of its header are masked", async () => {
    const unknownTaggedFields = [{ tag: 7, data: new Uint8Array(20).fill(0x73) }];
    const header = { correlationId: 1, unknownTaggedFields };
    const body = { brokers: [], clusterId: "c", topics: [] };
    const responses = [encodeResponseFrame(MetadataServer, header, body, 12)];
    const exported = await exportFile(pcapFile(conversation({ requests: [plain], responses })));
    const [events] = await readConnections(exported, {});
    expect(events!.find((it) => "header" in it && it.direction === "response"))
      .toMatchObject({ kind: "message", message: { clusterId: "c" } });
    expect(exported.includes("ssssssss")).toBe(false);
  });

  it("of a frame is readable if the tagged fields of its header are masked", async () => {
    const session = new Session(OPTIONS, () => {});
    await session.read(new Blob([new Uint8Array(createCapture(withTag(20)))]));
    const { data } = await session.exportEvent(2, "hex");
    expect(await Array.fromAsync(decodeCapture(data, registry)))
      .toContainEqual(expect.objectContaining({ kind: "message", apiName: "Metadata" }));
    expect(data).not.toContain("73 73");
  });

  it("is refused if packets were cut, even with secrets shown", async () => {
    for (const redact of [true, false]) {
      await expect(exportFile(createCapture(plain, 120), redact))
        .rejects.toThrow(NOT_WHOLE);
    }
  });

  it("is refused if the capture ends inside a request header", async () => {
    const packets = conversation({
      requests: [plain, plain.subarray(0, 6)],
      responses: [response(ApiKey.Metadata, 12, 1, {})],
      fin: false,
    });
    await expect(exportFile(pcapFile(packets))).rejects.toThrow(NOT_WHOLE);
  });

  it("is refused if only an acknowledgement reveals the last request", async () => {
    const packets = conversation({
      requests: [plain, plain],
      responses: [1, 2].map((id) => response(ApiKey.Metadata, 12, id, {})),
      fin: false,
    });
    const lost = packets.findLast((it) => Buffer.from(it.data).includes(plain));
    const file = pcapFile(packets.filter((it) => it !== lost));
    await expect(exportFile(file)).rejects.toThrow(NOT_WHOLE);
  });

  it("is refused if frames with a repeated error are not listed", async () => {
    const malformed = plain.slice().fill(0x7f, -4);
    const requests = [plain, ...Array<Uint8Array>(11).fill(malformed)];
    await expect(exportFile(pcapFile(conversation({ requests })))).rejects.toThrow(NOT_WHOLE);
  });
});
