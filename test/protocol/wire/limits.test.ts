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

describe("DecodeLimits.unknownTagsPerStruct", () => {
  it("defaults to exactly 1,024", () => {
    expect([1023, 1024, 1025].map((n) => header(tagged(n, 3)))).toEqual(
      ["ok", "ok", "limit"],
    );
  });
  it("is within the default budget for distinct tags of one byte each", () => {
    const unknownTaggedFields = Array.from(
      { length: 1_024 },
      (_, tag) => ({ tag, data: Uint8Array.of(1) }),
    );
    const sent = { correlationId: 1, unknownTaggedFields };
    expect(decodeResponseHeader(encodeResponseHeader(sent, 1), 1)).toEqual(sent);
  });
  it("can be lowered and raised", () => {
    const decode = (n: number, unknownTagsPerStruct: number) =>
      header(tagged(n, 3), { unknownTagsPerStruct });
    expect([2, 3, 4].map((n) => decode(n, 3))).toEqual(["ok", "ok", "limit"]);
    expect(decode(1025, 1025)).toBe("ok");
  });
  it("applies to each struct separately", () => {
    expect(metadata(brokers([3, 3, 3], 1), { unknownTagsPerStruct: 3 })).toBe("ok");
    expect(metadata(brokers([3, 4, 3], 1), { unknownTagsPerStruct: 3 })).toBe("limit");
  });
});

describe("DecodeLimits.unknownTags", () => {
  it("defaults to exactly 4,096 per message", () => {
    const at = (last: number) => metadata(brokers([1024, 1024, 1024, last, 1], 2), LARGE_BUDGET);
    expect([1022, 1023, 1024].map(at)).toEqual(["ok", "ok", "limit"]);
  });
  it("can be lowered and raised", () => {
    expect(metadata(brokers([1, 1], 1), { unknownTags: 2 })).toBe("ok");
    expect(metadata(brokers([1, 2], 1), { unknownTags: 2 })).toBe("limit");
    const all = brokers([1024, 1024, 1024, 1024, 1024], 2);
    expect(metadata(all, { ...LARGE_BUDGET, unknownTags: 5120 })).toBe("ok");
  });
});

describe("DecodeLimits.unknownTagSize", () => {
  it("defaults to exactly 131,072 bytes", () => {
    expect([131_071, 131_072, 131_073].map((size) => header(tagged(1, size)))).toEqual(
      ["ok", "ok", "limit"],
    );
  });
  it("can be lowered and raised", () => {
    const decode = (size: number, unknownTagSize: number) =>
      header(tagged(1, size), { unknownTagSize });
    expect([2, 3, 4].map((size) => decode(size, 3))).toEqual(["ok", "ok", "limit"]);
    expect(decode(131_073, 131_073)).toBe("ok");
  });
});

describe("DecodeLimits.unknownTagBytes", () => {
  it("defaults to exactly 1,048,576 bytes per message", () => {
    expect(header(tagged(8, 131_072))).toBe("ok");
    expect(header(joinedTags(8, 131_072, 0))).toBe("ok");
    expect(header(joinedTags(8, 131_072, 1))).toBe("limit");
  });
  it("can be lowered and raised", () => {
    const decode = (count: number, unknownTagBytes: number) =>
      header(tagged(count, 5), { unknownTagBytes });
    expect([1, 2, 3].map((count) => decode(count, 10))).toEqual(["ok", "ok", "limit"]);
    expect(header(joinedTags(8, 131_072, 1), { unknownTagBytes: 1_048_577 })).toBe("ok");
  });
});

/** Like `tagged`, with one more field of `last` bytes. */
function joinedTags(count: number, size: number, last: number): Uint8Array {
  const bytes = tagged(count, size);
  const at = NO_TAGS.length;
  bytes[at] = count + 1;
  return concat(bytes, Uint8Array.of(101, ...varint(last)), new Uint8Array(last).fill(7));
}

describe("DecodeLimits", () => {
  const NOT_NUMBERS = [NaN, null, "", "x", {}];

  it("behave like 0 if they are not numbers", () => {
    const keys = ["budget", "elements", "unknownTagsPerStruct", "unknownTags", "unknownTagSize"];
    for (const key of [...keys, "unknownTagBytes"]) {
      for (const value of NOT_NUMBERS) {
        const reason = key === "budget" ? "limit-memory" : "limit";
        expect([key, value, header(tagged(1, 1), { [key]: value })]).toEqual([key, value, reason]);
      }
    }
  });
  it("fall back to their defaults if they are undefined", () => {
    const limits = { budget: undefined, elements: undefined, unknownTagsPerStruct: undefined };
    expect(header(tagged(5, 1), limits as never)).toBe("ok");
    expect(header(tagged(1_025, 0), limits as never)).toBe("limit");
  });
  it("accept a message that allocates nothing even if they are NaN", () => {
    for (const key of ["budget", "elements", "unknownTags"]) {
      expect(header(tagged(0, 0), { [key]: NaN })).toBe("ok");
    }
  });
  it("produce an error that names the field and the exceeded limit", () => {
    const limits: Record<keyof DecodeLimits, [max: number, problem: string]> = {
      budget: [400, "the message needs too much memory"],
      elements: [1, "the message has more than 1 elements"],
      unknownTagsPerStruct: [1, "the struct has more than 1 unknown tagged fields"],
      unknownTags: [1, "the message has more than 1 unknown tagged fields"],
      unknownTagSize: [0, "an unknown tagged field has more than 0 bytes"],
      unknownTagBytes: [1, "the message has more than 1 bytes of unknown tagged fields"],
    };
    for (const [name, [max, problem]] of Object.entries(limits)) {
      const offset = name === "unknownTagSize" ? 13 : 16; // the first field, or the second
      expect(errorMessage(() => decodeRequestHeader(tagged(2, 1), 2, { limits: { [name]: max } })))
        .toBe(
          `Cannot decode RequestHeader.taggedFields at byte ${offset}: ` +
            `${problem} (limits.${name})`,
        );
    }
  });
  it("are not modified by decoding", () => {
    const limits = Object.freeze({ elements: 5, budget: 100_000, unknownTags: 3 });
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
