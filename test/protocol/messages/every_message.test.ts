import { describe, expect, it } from "vitest";
import type { MessageCodec } from "kafka-wire";
import {
  createRegistry,
  findMessage,
  findShape,
  LeaderChangeMessageCodec,
  messages,
  MetadataRequestCodec,
  MetadataResponseCodec,
  OffsetCommitKeyCodec,
  OffsetCommitValueCodec,
  RegisterBrokerRecordCodec,
  registry,
} from "kafka-wire/messages";
import { failures } from "./failures.ts";
import { allMessageVersions, type MessageVersion } from "../../support/plan.ts";
import { difference, type Message } from "../../support/same.ts";
import { createFullMessage, createMinimalMessage } from "../../support/values.ts";
import { catchEncodeError, errorReason } from "../../support/codec_errors.ts";

const VERSIONS = allMessageVersions();

describe("every version of every message", () => {
  for (
    const [size, create] of [
      ["minimal", createMinimalMessage],
      ["full", createFullMessage],
    ] as const
  ) {
    it(`round-trips a ${size} message`, () => {
      expect(checkAll(({ codec, version, plan }) => {
        const decoded = codec.decode(codec.encode(create(plan), version), version);
        return difference(plan, create(plan), decoded as Message);
      })).toEqual([]);
    });

    it(`rejects a ${size} message with one byte added or removed`, () => {
      expect(checkAll(({ codec, version, plan }) => {
        const bytes = codec.encode(create(plan), version);
        const longer = errorReason(() => codec.decode(Uint8Array.of(...bytes, 0), version));
        if (!longer.startsWith("trailing-bytes")) return longer;
        const shorter = errorReason(() => codec.decode(bytes.subarray(0, -1), version));
        return bytes.length === 0 || /^(truncated|length-out-of-range)/.test(shorter)
          ? ""
          : shorter;
      })).toEqual([]);
    });
  }
});

it("every codec rejects versions outside its range", () => {
  for (const { minVersion, maxVersion, decode, encode } of messages) {
    for (const version of [minVersion - 1, maxVersion + 1, 0.5]) {
      expect(errorReason(() => decode(new Uint8Array(0), version))).toBe(
        "unsupported-version at 0",
      );
      expect(catchEncodeError(() => encode({}, version)).found).toBe(`version ${version}`);
    }
  }
});

describe("registry", () => {
  it("findMessage() and findShape() find every message by its exact name", () => {
    expect(messages.filter((codec) => findMessage(codec.name) !== codec)).toEqual([]);
    const names = messages.map(({ name }) => name);
    expect(names.map((name) => findShape(name)?.name)).toEqual(names);
    expect([findMessage("Metadata"), findShape("Metadata")]).toEqual([undefined, undefined]);
  });

  it("finds every message except headers and remote log records", () => {
    const lost = messages.filter((codec) => findInRegistry(codec) !== codec);
    expect(lost.map(({ name }) => name)).toEqual([
      "RemoteLogSegmentMetadataRecord",
      "RemoteLogSegmentMetadataSnapshotRecord",
      "RemoteLogSegmentMetadataUpdateRecord",
      "RemotePartitionDeleteMetadataRecord",
      "RequestHeader",
      "ResponseHeader",
    ]);
  });

  it("record() returns metadata log records, not remote log records with the same number", () => {
    const remote = findMessage("RemoteLogSegmentMetadataRecord")!;
    expect([remote.type, remote.module, remote.apiKey]).toEqual(["metadata", "storage", 0]);
    expect(registry.record(0)).toBe(RegisterBrokerRecordCodec);
  });

  it("returns undefined for unknown numbers and names", () => {
    expect([registry.api(-1), registry.api(32767), registry.record(32767)]).toEqual([
      undefined,
      undefined,
      undefined,
    ]);
    expect(registry.coordinator("group", 32767)).toBeUndefined();
    expect([registry.data("MetadataResponse"), registry.data("Nothing")]).toEqual([
      undefined,
      undefined,
    ]);
  });

  it("createRegistry() finds only the codecs passed to it", () => {
    const small = createRegistry([
      MetadataRequestCodec,
      MetadataResponseCodec,
      RegisterBrokerRecordCodec,
      OffsetCommitKeyCodec,
      OffsetCommitValueCodec,
      LeaderChangeMessageCodec,
    ]);
    expect(small.api(3)?.request).toBe(MetadataRequestCodec);
    expect(small.api(3)?.response).toBe(MetadataResponseCodec);
    expect(small.api(18)).toBeUndefined();
    expect(small.record(0)).toBe(RegisterBrokerRecordCodec);
    expect(small.record(1)).toBeUndefined();
    const { apiKey } = OffsetCommitKeyCodec;
    const pair = { key: OffsetCommitKeyCodec, value: OffsetCommitValueCodec };
    expect(small.coordinator("group", apiKey!)).toEqual(pair);
    expect(small.coordinator("share", apiKey!)).toBeUndefined();
    expect(small.data("LeaderChangeMessage")).toBe(LeaderChangeMessageCodec);
  });

  it("createRegistry() does not find an API or coordinator record with only one of its two codecs", () => {
    const half = createRegistry([MetadataRequestCodec, OffsetCommitKeyCodec]);
    expect(half.api(3)).toBeUndefined();
    expect(half.coordinator("group", OffsetCommitKeyCodec.apiKey!)).toBeUndefined();
  });
});

/** Looks up a codec in the registry by its own type and key. */
function findInRegistry({ name, type, module, apiKey }: MessageCodec): MessageCodec | undefined {
  const key = apiKey ?? -1;
  switch (type) {
    case "request":
    case "response":
      return registry.api(key)?.[type];
    case "metadata":
      return module === "metadata" ? registry.record(key) : undefined;
    case "coordinator-key":
      return registry.coordinator(module as "group", key)?.key;
    case "coordinator-value":
      return registry.coordinator(module as "group", key)?.value;
    default:
      return registry.data(name);
  }
}

function checkAll(check: (version: MessageVersion) => string): string[] {
  return failures(VERSIONS, ({ name }) => name, check);
}
