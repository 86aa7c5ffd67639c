import { describe, expect, it } from "vitest";
import { encodeMetadataResponse, encodeRequestFrame, Metadata } from "kafka-wire";
import { CreateTopics, encodeFetchResponse, encodeHeartbeatResponse } from "kafka-wire/messages";
import { errorMessage } from "../../support/codec_errors.ts";

const BROKER = { nodeId: 1, host: "a", port: 1 };
const encodeBroker = (extra: object) =>
  encodeMetadataResponse({ brokers: [BROKER, { ...BROKER, ...extra }], topics: [] }, 12);

describe("An encoder", () => {
  it("rejects a field in Pascal case, with its path and the right name", () => {
    expect(errorMessage(() => encodeBroker({ Pod: "canary" })))
      .toContain("Cannot encode MetadataResponse.brokers[1].Pod: unknown field. Write it as pod");
  });

  it("rejects a field in snake case, even if it is null or 0", () => {
    for (const error_code of [27, 0, null]) {
      expect(errorMessage(() => encodeHeartbeatResponse({ error_code } as object, 4)))
        .toContain("HeartbeatResponse.error_code: unknown field. Write it as errorCode");
    }
  });

  it("rejects them in the body and the header of a frame", () => {
    const request = { topics: [], validate_only: true };
    expect(
      errorMessage(() =>
        encodeRequestFrame(CreateTopics, { correlationId: 1 }, request as never, 7)
      ),
    )
      .toContain("Write it as validateOnly");
    for (const key of ["client_id", "ClientId"]) {
      const header = { correlationId: 1, [key]: "a" };
      expect(errorMessage(() => encodeRequestFrame(Metadata, header, { topics: [] }, 12)))
        .toContain("Write it as clientId");
    }
  });

  it("rejects them in a tagged struct that would otherwise be left out", () => {
    const partitions = [{
      partitionIndex: 0,
      highWatermark: 0n,
      records: null,
      currentLeader: { leader_id: 2 },
    }];
    const response = { responses: [{ topic: "t", partitions }] };
    expect(errorMessage(() => encodeFetchResponse(response as never, 12)))
      .toContain("currentLeader.leader_id: unknown field. Write it as leaderId");
  });

  it("ignores other properties, an undefined one, and a spelling beside the right name", () => {
    expect(encodeBroker({ _id: 1, created_at: 2, Rack: undefined, Pod: "x", pod: "canary" }))
      .toEqual(encodeBroker({ pod: "canary" }));
  });
});
