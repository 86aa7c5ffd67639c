import { describe, expect, it } from "vitest";
import type { DecodeLimits } from "kafka-wire";
import {
  decodeDescribeProducersRequest,
  encodeDescribeProducersRequest,
} from "kafka-wire/messages/describe-producers";
import { decodeListConfigResourcesRequest } from "kafka-wire/messages/list-config-resources";
import {
  decodeMetadataRequest,
  decodeMetadataResponse,
  encodeMetadataResponse,
} from "kafka-wire/messages/metadata";
import {
  decodeOffsetCommitResponse,
  encodeOffsetCommitResponse,
} from "kafka-wire/messages/offset-commit";
import { decodeRequestHeader } from "kafka-wire/messages/request-header";
import { decodeResponseHeader, encodeResponseHeader } from "kafka-wire/messages/response-header";
import { concat } from "../../support/bytes.ts";
import { getMessageVersion } from "../../support/plan.ts";
import { createMinimalMessage } from "../../support/values.ts";
import { varint } from "../../support/varint.ts";
import { getCodec } from "../../support/vectors.ts";
import { withTags } from "../../fuzz/hostile/amplification.ts";
import { errorMessage } from "../../support/codec_errors.ts";

/** Returns the reason of the error that `run` throws, or "ok". */
function outcome(run: () => unknown): string {
  try {
    run();
    return "ok";
  } catch (error) {
    return (error as { reason?: string }).reason ?? String(error);
  }
}

/** Returns a request header with `count` unknown tagged fields of `size` bytes each. */
function tagged(count: number, size: number): Uint8Array {
  const field = concat(Uint8Array.of(100, ...varint(size)), new Uint8Array(size).fill(7));
  return concat(Uint8Array.of(...NO_TAGS, ...varint(count)), ...new Array(count).fill(field));
}

const METADATA_V13 = getMessageVersion(getCodec("MetadataResponse"), 13);
const NO_TAGS = [0, 3, 0, 13, 0, 0, 0, 1, 255, 255];

function header(bytes: Uint8Array, limits: DecodeLimits = {}): string {
  return outcome(() => decodeRequestHeader(bytes, 2, { limits }));
}

/** Returns a Metadata response in which broker `i` has `counts[i]` unknown tagged fields. */
function brokers(counts: readonly number[], size: number, clusterId = ""): Uint8Array {
  const fields = (n: number) =>
    Array.from({ length: n }, (_, i) => ({ tag: i + 9, data: new Uint8Array(size) }));
  const broker = { nodeId: 1, host: "", port: 1 };
  const list = counts.map((n) => ({ ...broker, unknownTaggedFields: fields(n) }));
  return encodeMetadataResponse({ brokers: list, clusterId, topics: [] }, 13);
}

function metadata(bytes: Uint8Array, limits: DecodeLimits = {}): string {
  return outcome(() => decodeMetadataResponse(bytes, 13, { limits }));
}

/** Returns a message that consists of an array of `count` int8 values. */
function int8s(count: number): Uint8Array {
  const head = varint(count + 1);
  const bytes = new Uint8Array(head.length + count + 1);
  bytes.set(head);
  return bytes;
}

function listed(count: number, limits: DecodeLimits = {}): string {
  return outcome(() => decodeListConfigResourcesRequest(int8s(count), 1, { limits }));
}

/**
 * Decodes `count` topics with invalid null names. Decoding stops right after the count is charged.
 */
function nulls(count: number, limits: DecodeLimits): string {
  const bytes = new Uint8Array(2 * count + 32);
  bytes.set(varint(count + 1));
  return outcome(() => decodeMetadataRequest(bytes, 9, { limits }));
}

const LARGE_BUDGET: DecodeLimits = { budget: 2 ** 30 };

describe("DecodeLimits.elements", () => {
  it("defaults to exactly 1,000,000", () => {
    expect(listed(999_999)).toBe("ok");
    expect(listed(1_000_000)).toBe("ok");
    expect(listed(1_000_001)).toBe("limit");
  });
  it("counts an array of int32 only if it has more than eight elements", () => {
    const decode = (n: number, elements: number) => {
      const topics = [{ name: "a", partitionIndexes: new Array<number>(n).fill(7) }];
      const body = encodeDescribeProducersRequest({ topics }, 0);
      return outcome(() => decodeDescribeProducersRequest(body, 0, { limits: { elements } }));
    };
    expect([decode(8, 1), decode(9, 9), decode(9, 10)]).toEqual(["ok", "limit", "ok"]);
  });
  it("can be lowered and raised", () => {
    expect([2, 3, 4].map((n) => listed(n, { elements: 3 }))).toEqual([
      "ok",
      "ok",
      "limit",
    ]);
    expect(listed(1_000_001, { elements: 1_000_001 })).toBe("ok");
    expect(listed(0, { elements: 0 })).toBe("ok");
  });
  it("is capped at 16,000,000", () => {
    const decode = (count: number, elements: number) => nulls(count, { ...LARGE_BUDGET, elements });
    expect(decode(16_000_000, Infinity)).toBe("null-not-allowed");
    expect(decode(16_000_001, Infinity)).toBe("limit");
    expect(decode(16_000_001, 20_000_000)).toBe("limit");
  });
  it("counts the elements of all arrays and the unknown tagged fields", () => {
    const bytes = brokers([2, 3], 1); // 2 brokers, 5 fields
    expect([6, 7, 8].map((elements) => metadata(bytes, { elements }))).toEqual(
      ["limit", "ok", "ok"],
    );
  });
});

describe("DecodeLimits.budget", () => {
  it("defaults to exactly 64 KiB plus 64 times the input size", () => {
    // A longer cluster ID raises the default budget. Find the length at which it becomes sufficient.
    const body = (length: number) =>
      withTags(METADATA_V13, brokers([0, 0, 0, 0], 0, "x".repeat(length)), 4, 2);
    let [tooShort, enough] = [1000, 5000];
    while (enough - tooShort > 1) {
      const length = (tooShort + enough) >> 1;
      if (metadata(body(length)) === "ok") enough = length;
      else tooShort = length;
    }
    for (const [length, expected] of [[tooShort, "limit-memory"], [enough, "ok"]] as const) {
      const bytes = body(length);
      expect(metadata(bytes)).toBe(expected);
      expect(metadata(bytes, { budget: 65_536 + 64 * bytes.length })).toBe(expected);
    }
  });
  it("stops growing with the input at 256 MiB", () => {
    const charge = (count: number) =>
      findMinBudget((budget) => nulls(count, { budget }), "null-not-allowed");
    const each = charge(11) - charge(10);
    const max = 10 + Math.floor((65_536 + 268_435_456 - charge(10)) / each);
    const limits = { elements: 16_000_000 };
    expect(nulls(max, limits)).toBe("null-not-allowed");
    expect(nulls(max + 1, limits)).toBe("limit-memory");
    expect(nulls(max + 1, { ...limits, budget: 300_000_000 })).toBe("null-not-allowed");
  });
  it("is enforced to the byte when set explicitly", () => {
    const bytes = tagged(10, 3);
    const min = findMinBudget((budget) => header(bytes, { budget }));
    expect(header(bytes, { budget: min })).toBe("ok");
    expect(header(bytes, { budget: min + 1 })).toBe("ok");
    expect(header(bytes, { budget: min - 1 })).toBe("limit-memory");
    expect(header(bytes, { budget: 0 })).toBe("limit-memory");
    expect(header(tagged(0, 0), { budget: 0 })).toBe("ok");
  });
  it("is charged the same amount for each additional element", () => {
    const charge = (bytes: Uint8Array) => findMinBudget((budget) => header(bytes, { budget }));
    const [one, two, three] = [1, 2, 3].map((n) => charge(tagged(n, 0))) as [
      number,
      number,
      number,
    ];
    expect(two).toBeGreaterThan(one);
    expect(three - two).toBe(two - one);
  });
  it("is capped at 1 GiB", () => {
    const model = getMessageVersion(getCodec("DescribeGroupsResponse"), 5);
    const { min } = model.plan.body[1]!;
    expect(min).toBeGreaterThan(7);
    const count = 15_999_999;
    const groups = new Uint8Array(4 + varint(count + 1).length + count * min + 1);
    groups.set(varint(count + 1), 4);
    const limits = { elements: 16_000_000, budget: Infinity };
    expect(outcome(() => model.codec.decode(groups, 5, { limits }))).toBe("limit-memory");
  });
});

it("DecodeLimits.budget includes the spare capacity of an array that grows to five elements", () => {
  const charge = (n: number) => {
    const partitionIndexes = new Array<number>(n).fill(7);
    const body = encodeDescribeProducersRequest({ topics: [{ name: "a", partitionIndexes }] }, 0);
    return findMinBudget((budget) =>
      outcome(() => decodeDescribeProducersRequest(body, 0, { limits: { budget } }))
    );
  };
  const [three, four, five, six] = [3, 4, 5, 6].map(charge);
  expect([four! - three!, five! - four!, six! - five!]).toEqual([8, 8 + 96, 8]);
});

/** Finds the smallest budget for which `decode` returns `end`. */
function findMinBudget(decode: (budget: number) => string, end = "ok"): number {
  let [rejected, accepted] = [-1, 1_000_000];
  while (accepted - rejected > 1) {
    const budget = (rejected + accepted) >> 1;
    if (decode(budget) === end) accepted = budget;
    else rejected = budget;
  }
  return accepted;
}

describe("the default limits", () => {
  it("accept a struct with 1,024 distinct tags of one byte each", () => {
    const unknownTaggedFields = Array.from(
      { length: 1_024 },
      (_, tag) => ({ tag, data: Uint8Array.of(1) }),
    );
    const sent = { correlationId: 1, unknownTaggedFields };
    expect(decodeResponseHeader(encodeResponseHeader(sent, 1), 1)).toEqual(sent);
  });
  it("accept an unknown tagged field on each of the smallest partitions, whatever its size", () => {
    for (const size of [0, 1, 200]) {
      const unknownTaggedFields = [{ tag: 9, data: new Uint8Array(size) }];
      const partition = { partitionIndex: 0, errorCode: 0, unknownTaggedFields };
      const topics = [{ name: "a", partitions: new Array(10_000).fill(partition) }];
      const decoded = decodeOffsetCommitResponse(encodeOffsetCommitResponse({ topics }, 9), 9);
      expect(decoded.topics[0]!.partitions[9_999]).toEqual(partition);
    }
  });
  it("reject a message that consists of tiny unknown tagged fields", () => {
    expect(header(tagged(2_000, 1))).toBe("limit-memory");
  });
});

describe("DecodeLimits", () => {
  const NOT_NUMBERS = [NaN, null, "", "x", {}];

  it("behave like 0 if they are not numbers", () => {
    for (const key of ["budget", "elements"]) {
      for (const value of NOT_NUMBERS) {
        const reason = key === "budget" ? "limit-memory" : "limit";
        expect([key, value, header(tagged(1, 1), { [key]: value })]).toEqual([key, value, reason]);
      }
    }
  });
  it("fall back to their defaults if they are undefined", () => {
    const limits = { budget: undefined, elements: undefined };
    expect(header(tagged(5, 1), limits as never)).toBe("ok");
    expect(header(tagged(2_000, 1), limits as never)).toBe("limit-memory");
  });
  it("accept a message that allocates nothing even if they are NaN", () => {
    for (const key of ["budget", "elements"]) {
      expect(header(tagged(0, 0), { [key]: NaN })).toBe("ok");
    }
  });
  it("produce an error that names the field and the exceeded limit", () => {
    const limits: Record<keyof DecodeLimits, [max: number, problem: string]> = {
      budget: [600, "the message needs too much memory"],
      elements: [1, "the message has more than 1 elements"],
    };
    for (const [name, [max, problem]] of Object.entries(limits)) {
      expect(errorMessage(() => decodeRequestHeader(tagged(2, 1), 2, { limits: { [name]: max } })))
        .toBe(
          `Cannot decode RequestHeader.taggedFields at byte 16: ${problem} (limits.${name})`,
        );
    }
  });
  it("are not named in the error if they cannot be raised any further", () => {
    const bytes = new Uint8Array(64_000_032);
    const decode = (count: number, limits: DecodeLimits) => {
      bytes.set(varint(count + 1));
      return errorMessage(() => decodeMetadataRequest(bytes, 9, { limits }));
    };
    expect(decode(16_000_001, { ...LARGE_BUDGET, elements: 16_000_000 })).toMatch(
      /16000000 elements$/,
    );
    expect(decode(16_000_001, { ...LARGE_BUDGET, elements: 15_999_999 }))
      .toMatch(/\(limits.elements\)$/);
    expect(decode(32_000_000, LARGE_BUDGET)).toMatch(/too much memory$/);
    expect(decode(32_000_000, { budget: 2 ** 30 - 1 })).toMatch(/\(limits.budget\)$/);
  });
  it("are not modified by decoding", () => {
    const limits = Object.freeze({ elements: 5, budget: 100_000 });
    for (let i = 0; i < 3; i++) expect(header(tagged(2, 1), limits)).toBe("ok");
  });
  it("accept a message with only empty arrays when elements is 0", () => {
    const bytes = METADATA_V13.codec.encode(createMinimalMessage(METADATA_V13.plan), 13);
    expect(metadata(bytes, { elements: 0 })).toBe("ok");
  });
});

describe("string length", () => {
  it("is limited to 32,767 bytes in both classic and compact form", () => {
    const classic = (n: number) => {
      const bytes = new Uint8Array(10 + n);
      bytes.set([0, 3, 0, 1, 0, 0, 0, 1]);
      new DataView(bytes.buffer).setInt16(8, n);
      return outcome(() => decodeRequestHeader(bytes, 1));
    };
    const compact = (n: number) => {
      const bytes = [2, ...varint(n + 1), ...new Array(n).fill(97), 0, 1, 0, 0, 0];
      return outcome(() => decodeMetadataRequest(Uint8Array.from(bytes), 9));
    };
    expect([32_766, 32_767].map(classic)).toEqual(["ok", "ok"]);
    expect([32_766, 32_767, 32_768].map(compact)).toEqual(
      ["ok", "ok", "length-out-of-range"],
    );
  });
});
