import { describe, expect, it } from "vitest";
import { concat } from "../../support/bytes.ts";
import { ascii, pack } from "../../support/capture_writer.ts";
import { readRepoFile } from "../../support/read_file.ts";
import { createCapture, decodeAll, describeCapture, selectMessages } from "../support/events.ts";
import {
  framed,
  heartbeatRequest,
  heartbeatResponse,
  metadataRequest,
  request,
  response,
} from "../support/frames.ts";

function readFixture(name: string): Promise<Uint8Array> {
  return readRepoFile(`test/fixtures/captures/unusual/${name}.pcap`);
}

describe("an unusual first frame", () => {
  const requests = [heartbeatRequest(2), heartbeatRequest(3)];
  const responses = [heartbeatResponse(2), heartbeatResponse(3)];
  const countHeartbeats = async (input: Uint8Array) =>
    selectMessages(await decodeAll(input)).filter(({ apiName }) => apiName === "Heartbeat").length;

  it("of a vendor's API costs only its own exchange", async () => {
    expect(selectMessages(await decodeAll(await readFixture("vendor-api-first")))).toHaveLength(40);
  });

  for (
    const [name, first] of [
      ["an unknown API and no client ID", request(10_000, 0, 1, concat(), "")],
      ["an unknown API and a large body", request(10_000, 0, 1, new Uint8Array(200_000))],
      ["a very high version", request(3, 9_999, 1)],
      ["a long client ID", metadataRequest(1, 1, "a".repeat(300))],
      ["a control character in its client ID", metadataRequest(1, 1, "a\tb")],
      ["a negative correlation ID", request(18, 0, -5)],
      ["no content", framed()],
    ] as const
  ) {
    it(`with ${name} does not hide the others`, async () => {
      const capture = createCapture({
        requests: [first, ...requests],
        responses: [response(1), ...responses],
      });
      expect(await countHeartbeats(capture)).toBe(4);
    });
  }

  it("does not hide the others in a raw stream", async () => {
    expect(await countHeartbeats(concat(request(10_000, 0, 1), ...requests))).toBe(2);
    expect(await countHeartbeats(concat(request(10_000, 0, 100), ...requests))).toBe(2);
  });

  it("is not taken for HTTP if the capture starts inside a record", async () => {
    const capture = createCapture({
      handshake: false,
      requests: [ascii("GET /index.html 200"), ...requests],
      responses: [response(1), ...responses],
    });
    expect(await countHeartbeats(capture)).toBe(4);
  });
});

describe("a frame whose body cannot be found", () => {
  const describeExchange = async (request: Uint8Array, response: Uint8Array) =>
    (await describeCapture(createCapture({
      requests: [heartbeatRequest(1), request],
      responses: [heartbeatResponse(1), response],
    }))).slice(3, 5);
  const start = pack([[2, 12], [2, 0], [4, 2]]);

  it("has a short header if it ends before the client ID", async () => {
    expect(await describeCapture(await readFixture("short-header")))
      .toContain("4 0 > Heartbeat 0 #2 short-header");
  });

  it("is still paired if its client ID is truncated or has an invalid length", async () => {
    for (const [length, reason] of [[9, "short-header"], [-2, "invalid-header"]] as const) {
      const frame = framed(start, pack([[2, length]]), ascii("abc"));
      expect(await describeExchange(frame, heartbeatResponse(2)))
        .toEqual([`4 0 > Heartbeat 0 #2 ${reason}`, "5 0 < Heartbeat 0 #2 of 4"]);
    }
  });

  it("has a short header if it ends before the tagged fields", async () => {
    expect(await describeExchange(request(12, 4, 2), response(2)))
      .toEqual(["4 0 > Heartbeat 4 #2 short-header", "5 0 < Heartbeat 4 #2 of 4 short-header"]);
  });
});
