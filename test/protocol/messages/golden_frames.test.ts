// Checks against frames and metadata log records written by Kafka's own classes.

import { describe, expect, it } from "vitest";
import {
  decodeRequestFrame,
  decodeResponseFrame,
  encodeRequestFrame,
  encodeResponseFrame,
} from "kafka-wire";
import { formatJson } from "kafka-wire/json";
import { registry, requestHeaderShape, responseHeaderShape } from "kafka-wire/messages";
import {
  chooseRequestHeader,
  chooseResponseHeader,
  findApi,
} from "../../../codec/protocol/frame/headers.ts";
import { known } from "./catalog.ts";
import { difference, failures } from "./failures.ts";
import {
  type FrameLine,
  goldenFrames,
  goldenRecords,
  listGoldenFiles,
  type RecordLine,
} from "../../support/golden.ts";
import { toHex } from "../../support/hex.ts";
import { normalizeJson } from "../../support/json_text.ts";
import { varintAt } from "../../support/varint.ts";
import { getClientApi, getServerApi, splitFrameLine } from "../../support/vectors.ts";
import { roundTripJson } from "./json_round_trip.ts";

for (const name of listGoldenFiles("frames")) {
  const lines = await goldenFrames(name);

  describe(`the golden file ${name}`, () => {
    it("round-trips every frame to the same bytes", () => {
      expect(failures(lines, frameLabel, (line) => {
        return difference(toHex(line.frame), toHex(roundTrip(line).again));
      })).toEqual([]);
    });

    it("formatJson() matches Kafka's JSON for header and body", () => {
      expect(failures(lines, frameLabel, (line) => {
        const { header, body } = roundTrip(line);
        const expected = `${normalizeJson(line.header)} ${normalizeJson(line.body)}`;
        return difference(expected, `${headerJson(line, header)} ${bodyJson(line, body)}`);
      })).toEqual([]);
    });

    it("parseJson() restores every field that Kafka's JSON contains", () => {
      expect(roundTripJson(lines.flatMap(splitFrameLine))).toEqual([]);
    });

    it("carries the API key of its codec", () => {
      expect(lines.filter(({ api, apiKey }) => getClientApi(api).key !== apiKey)).toEqual([]);
    });

    it("uses the header version that the library chooses", () => {
      expect(failures(lines, frameLabel, ({ apiKey, version, direction, headerVersion }) => {
        const choose = direction === "request" ? chooseRequestHeader : chooseResponseHeader;
        return difference(`${headerVersion}`, `${choose(findApi(apiKey)!, version)}`);
      })).toEqual([]);
    });
  });
}

/** Decodes a frame and encodes it again. */
function roundTrip({ api, direction, frame, version }: FrameLine) {
  const [client, server] = [getClientApi(api), getServerApi(api)];
  if (direction === "request") {
    const { header, body } = decodeRequestFrame(server, frame);
    return { header, body, again: encodeRequestFrame(client, header, body, version) };
  }
  const { header, body } = decodeResponseFrame(client, frame, version);
  return { header, body, again: encodeResponseFrame(server, header, body, version) };
}

function headerJson({ direction, headerVersion }: FrameLine, header: object): string {
  const shape = direction === "request" ? requestHeaderShape : responseHeaderShape;
  return formatJson(shape, header, headerVersion);
}

function bodyJson({ api, direction, version }: FrameLine, body: object): string {
  const suffix = direction === "request" ? "Request" : "Response";
  return formatJson(known.get(`${api}${suffix}`)!.shape, body, version);
}

function frameLabel({ api, direction, version }: FrameLine, i: number): string {
  return `line ${i + 1}, ${api} ${direction} v${version}`;
}

const records = (await Promise.all(listGoldenFiles("metadata-frames").map(goldenRecords))).flat();

describe("the golden metadata log values", () => {
  it("prefix each record with frame version 1, its type and its version", () => {
    expect(failures(records, recordLabel, ({ record, version, value }) => {
      const { numbers } = unframed(value);
      return difference(`1 ${known.get(record)!.apiKey} ${version}`, numbers.join(" "));
    })).toEqual([]);
  });

  it("round-trip through the registry to the same bytes", () => {
    expect(failures(records, recordLabel, ({ record, version, value }) => {
      const { numbers, body } = unframed(value);
      const codec = registry.record(numbers[1]!)!;
      const again = codec.encode(codec.decode(body, version), version);
      return difference(`${record} ${toHex(body)}`, `${codec.name} ${toHex(again)}`);
    })).toEqual([]);
  });

  it("formatJson() matches Kafka's JSON", () => {
    expect(failures(records, recordLabel, ({ record, version, value, json }) => {
      const { decode, shape } = known.get(record)!;
      const found = formatJson(shape, decode(unframed(value).body, version), version);
      return difference(normalizeJson(json), found);
    })).toEqual([]);
  });

  it("parseJson() restores every field that Kafka's JSON contains", () => {
    const lines = records.map(({ record, version, value, json }) => (
      { message: record, version, body: unframed(value).body, json }
    ));
    expect(roundTripJson(lines)).toEqual([]);
  });
});

/** Splits a metadata log value into its three leading varints and the record body. */
function unframed(value: Uint8Array): { numbers: number[]; body: Uint8Array } {
  const frame = varintAt(value, 0);
  const key = varintAt(value, frame.end);
  const version = varintAt(value, key.end);
  return { numbers: [frame.value, key.value, version.value], body: value.subarray(version.end) };
}

function recordLabel({ record, version }: RecordLine, i: number): string {
  return `line ${i + 1}, ${record} v${version}`;
}
