import { describe, expect, it } from "vitest";
import { decodeCapture, KafkaTracker } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { readItems, selectPackets } from "../../capture/files/read_items.ts";
import { selectFrames } from "../../capture/support/events.ts";
import {
  metadataRequest,
  metadataResponse,
  produceRequest,
  request,
  response,
} from "../../capture/support/frames.ts";
import { pcapFile } from "../../support/capture_writer.ts";
import { createBatch, toProduced } from "../batches.ts";
import { BROKER, diagnose, every, type Link, listProblems, Scenario } from "./scenario.ts";

/** Sends the requests 1 to 3, and then the responses with these IDs. */
function respond(link: Link, ...ids: number[]): Link {
  for (const id of [1, 2, 3]) link.write(1, "client", metadataRequest(id));
  for (const id of ids) link.write(1.01, "server", metadataResponse(id));
  return link;
}

async function examine(stage: (link: Link) => unknown, isLate = false) {
  const scenario = new Scenario();
  stage(isLate ? scenario.resume() : scenario.connect(0, BROKER, { handshake: false }));
  const file = scenario.toFile();
  const flags = (await Array.fromAsync(decodeCapture(file, registry))).flatMap((event) =>
    "flags" in event && event.flags.some((it) => it === "out-of-order" || it === "unrequested")
      ? `${event.header.correlationId} ${event.flags.at(-1)}`
      : []
  );
  const findings = listProblems(await diagnose(file)).filter(({ kind }) =>
    kind === "mismatched-responses"
  );
  return { flags, findings };
}

const FAULTS: Record<string, [stage: (link: Link) => unknown, ...flags: string[]]> = {
  "swaps two responses": [(it) => respond(it, 1, 3, 2), "3 out-of-order", "2 out-of-order"],
  "swaps them after it has answered acks=0": [
    (it) =>
      respond(
        it.call(0.5, "Produce", 7, { ...toProduced(createBatch(0)), acks: 0 }, { responses: [] }),
        1,
        3,
        2,
      ),
    "3 out-of-order",
    "2 out-of-order",
  ],
  "leaves one out": [(it) => respond(it, 1, 3), "3 out-of-order"],
  "repeats one": [(it) => respond(it, 1, 1, 2, 3), "1 unrequested"],
  "sends a wrong ID": [(it) => respond(it, 1, 2, 99), "99 unrequested"],
  "sends a wrong ID, and the connection then ends inside a frame": [
    (it) => respond(it, 1, 2, 99).write(1.02, "client", metadataRequest(4).slice(0, 20)),
    "99 unrequested",
  ],
  "sends a frame without an ID": [
    (it) => respond(it, 1, 2).write(2, "server", response(3).slice(0, 6).fill(2, 3, 4)),
    "undefined unrequested",
  ],
};

const EXCUSES: Record<string, (link: Link) => unknown> = {
  "it responds in order": (it) => respond(it, 1, 2, 3),
  "the capture has lost a response": (it) =>
    respond(it, 1).lose(1).write(2, "server", metadataResponse(2)),
  "the capture has lost a request": (it) =>
    it.write(1, "client", metadataRequest(1)).lose(1).write(1.01, "server", metadataResponse(1))
      .write(9, "server", new Uint8Array()),
  "the capture has lost every request": (it) =>
    every(0.0001, 1_100, 1).forEach((time) => it.ping(time).loseRequest()),
  "the loss of a request shows only after its response": (it) =>
    it.ping(0.5).write(1, "server", metadataResponse(7))
      .write(1, "client", metadataRequest(7)).lose(1)
      .write(1.01, "client", metadataRequest(8)).write(1.02, "server", metadataResponse(8)),
  "the capture has lost a request, and has only the start of the next": (it) =>
    it.ping(0.5).write(1, "client", metadataRequest(7)).lose(1)
      .write(1, "client", metadataRequest(8).slice(0, 5)).send(1.01, "server").send(5, "server")
      .write(9, "server", metadataResponse(7)),
  "an earlier response may belong to a lost request": (it) =>
    respond(it).write(1, "client", metadataRequest(4)).lose(1)
      .write(1.01, "server", metadataResponse(4)).send(5, "server")
      .write(9, "server", metadataResponse(2)),
  "it ignores a malformed request": (it) =>
    respond(it.write(0.5, "client", request(3, 12, 0, Uint8Array.of(0, 99))), 1, 2, 3),
  "a request with acks=0 has the ID of the next": (it) =>
    respond(it.write(0.5, "client", produceRequest(1, 0)), 1, 2, 3),
  "we have forgotten a request, because too many were in flight": (it) => {
    for (let id = 1; id <= 10_001; id++) it.write(1, "client", metadataRequest(id));
    it.write(1.01, "server", metadataResponse(1));
  },
  "a request has acks=0": (it) =>
    it.call(1, "Produce", 7, { ...toProduced(createBatch(0)), acks: 0 }).ping(2),
};

describe("A server is blamed if it", () => {
  for (const [name, [stage, ...flags]] of Object.entries(FAULTS)) {
    it(name, async () => {
      const detail = expect.stringContaining(
        flags[0]!.endsWith("order") ? "swapped or left out" : "answered before",
      );
      expect(await examine(stage)).toMatchObject({
        flags,
        findings: [{ severity: "error", detail }],
      });
    });
  }
});

describe("A server is not blamed if", () => {
  for (const [name, stage] of Object.entries(EXCUSES)) {
    it(name, async () => expect(await examine(stage)).toEqual({ flags: [], findings: [] }));
  }

  it("the input is a stream without packets", () => {
    const tracker = new KafkaTracker(registry);
    const events = [
      ...[1, 2].flatMap((id) => tracker.push(0, "request", undefined, metadataRequest(id))),
      ...tracker.push(0, "response", undefined, metadataResponse(2)),
    ];
    expect(selectFrames(events).map(({ flags }) => flags)).toEqual([[], [], []]);
  });

  it("the capture starts late", async () => {
    expect(await examine((it) => respond(it, 0, 1, 3), true)).toEqual({ flags: [], findings: [] });
  });
});

describe("A capture whose packets are out of order blames no server", () => {
  const scenario = new Scenario();
  const link = scenario.connect(0, BROKER, { handshake: false });
  for (const id of [1, 3, 5]) {
    const time = id / 1_000;
    link.write(time, "client", metadataRequest(id)).write(time, "client", metadataRequest(id + 1))
      .send(time, "server")
      .write(time, "server", metadataResponse(id)).write(time, "server", metadataResponse(id + 1))
      .send(time, "client");
  }
  const ORDERS = {
    "if data overtakes the SYN-ACK": "0 2 4 5 7 8 1 6 3 11 13 14 16 9 10 15 18 20 12 19 17",
    "if an ACK overtakes an earlier one": "0 1 3 4 5 7 8 6 2 9 11 10 13 14 15 17 18 19 20 12",
  };
  for (const [name, order] of Object.entries(ORDERS)) {
    it(name, async () => {
      const packets = selectPackets(await readItems(scenario.toFile()));
      const file = pcapFile(order.split(" ").map((index) => packets[Number(index)]!));
      const frames = selectFrames(await Array.fromAsync(decodeCapture(file, registry)));
      expect(frames.length).toBeGreaterThan(5);
      expect(frames.flatMap(({ flags }) => flags).join()).not.toMatch(/out-of-order|unrequested/);
    });
  }
});
