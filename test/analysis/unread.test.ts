import { describe, expect, it } from "vitest";
import type { CaptureEvent } from "kafka-wire/capture";
import { Unread } from "../../codec/analysis/traffic/unread.ts";
import { byteRange, connectionEvent, gap, response, undecodable } from "./events.ts";

function explain(events: readonly CaptureEvent[], unread = new Unread()): string {
  for (const event of events) unread.add(event);
  return unread.explain(undefined).join();
}

const warning = (code: "capture-truncated" | "capture-corrupt"): CaptureEvent => (
  { kind: "warning", id: 1, code, text: "", count: 1 }
);
const tls = (connection: number, decrypted: boolean) =>
  connectionEvent({ connection, state: "tls", tls: { decrypted } });

describe("the note on what a report could not read", () => {
  const CASES: [name: string, event: CaptureEvent, note: string][] = [
    ["a masked message", response({}, { masked: "text" }), "1 message could not be decoded"],
    ["a malformed message", undecodable(), "1 message could not be decoded"],
    ["a message with a hole", response({}, { range: byteRange(99, 1) }), "segments were missing"],
    ["a response without a request", undecodable({ reason: "orphan" }), "lack of a request"],
    ["lost packets", gap(), "segments were missing"],
    ["the rest of a frame", gap({ cause: "capture-start" }), "not a whole frame"],
    ["a truncated file", warning("capture-truncated"), "1 file had truncated or corrupt data"],
    ["a corrupt file", warning("capture-corrupt"), "1 file had truncated or corrupt data"],
    ["an unknown protocol", connectionEvent({ state: "not-kafka" }), "an unknown protocol"],
  ];
  for (const [name, event, note] of CASES) {
    it(`counts ${name}`, () => {
      expect(explain([response({}), event])).toContain(note);
    });
  }

  it("does not count a TLS connection whose keys arrive late", () => {
    expect(explain([tls(0, false), tls(0, true)])).toBe("");
    expect(explain([tls(0, false), tls(0, false), tls(1, true)])).toContain(" 1 TLS connection ");
  });

  it("counts a frame of an unknown API, even for a report that needs no bodies", () => {
    const known = undecodable({ reason: "orphan" });
    const { apiKey: _, ...unknown } = known;
    expect(explain([known], new Unread(() => false))).toBe("");
    expect(explain([unknown], new Unread(() => false))).toContain("lack of a request");
  });
});
