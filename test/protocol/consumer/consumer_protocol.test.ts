import { describe, expect, it } from "vitest";
import { DecodeError, EncodeError } from "kafka-wire";
import { decodeAssignment, decodeSubscription } from "kafka-wire/client-parts";
import {
  encodeAssignment,
  encodeSubscription,
} from "../../../codec/protocol/consumer/consumer_protocol.ts";
import { fromHex } from "../../support/hex.ts";

const SUBSCRIPTION_V1 = "0001000000010003726566ffffffff00000000";
const ASSIGNMENT_BODY = "000000010003726566000000020000000000000002ffffffff";
const assignedPartitions = [{ topic: "ref", partitions: [0, 2] }];

describe("the consumer protocol", () => {
  it("decodes and encodes a subscription of a real consumer", () => {
    expect(decodeSubscription(fromHex(SUBSCRIPTION_V1))).toEqual({
      version: 1,
      topics: ["ref"],
      userData: null,
      ownedPartitions: [],
      generationId: -1,
      rackId: null,
    });
    expect(encodeSubscription({ topics: ["ref"] }, 1)).toEqual(fromHex(SUBSCRIPTION_V1));
  });

  it("writes the newest version by default", () => {
    expect(encodeAssignment({ assignedPartitions })).toEqual(fromHex(`0003${ASSIGNMENT_BODY}`));
  });

  it("reads the known fields of a newer version", () => {
    expect(decodeAssignment(fromHex(`0009${ASSIGNMENT_BODY}cafe`)))
      .toEqual({ version: 9, assignedPartitions, userData: null });
    const bytes = Uint8Array.of(...encodeSubscription({ topics: ["a"], rackId: "r" }), 1, 2);
    bytes[1] = 4;
    expect(decodeSubscription(bytes)).toMatchObject({ version: 4, topics: ["a"], rackId: "r" });
  });

  it("reads a subscription that has only the fields of an older version, as kafka-go's does", () => {
    expect(decodeSubscription(fromHex("0001 00000001 0002696e ffffffff")))
      .toMatchObject({ version: 1, topics: ["in"], ownedPartitions: [] });
    const ownedPartitions = [{ topic: "a", partitions: [1] }];
    const bytes = encodeSubscription({ topics: ["a"], ownedPartitions }, 1).fill(3, 1, 2);
    expect(decodeSubscription(bytes)).toMatchObject({ version: 3, ownedPartitions });
  });

  it("decodes an empty assignment as no partitions", () => {
    expect(decodeAssignment(new Uint8Array()).assignedPartitions).toEqual([]);
  });

  it("rejects a negative version and truncated bytes", () => {
    for (const hex of ["", "00", "ffff00000000ffffffff", SUBSCRIPTION_V1.slice(0, -2)]) {
      expect(() => decodeSubscription(fromHex(hex))).toThrow(DecodeError);
    }
    expect(() => decodeAssignment(fromHex("00000000"))).toThrow("assignedPartitions at byte 2");
  });

  it("does not encode an unknown version", () => {
    expect(() => encodeSubscription({ topics: [] }, 4)).toThrow(EncodeError);
  });
});
