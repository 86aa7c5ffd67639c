import { describe, expect, it } from "vitest";
import {
  type DecodeOptions,
  decodeRequestFrame,
  decodeResponseFrame,
  EncodeError,
  encodeRequestFrame,
  encodeResponseFrame,
  peekRequestFrame,
  peekResponseFrame,
  type ServerApi,
} from "kafka-wire";
import { splitRequestFrame } from "../../../codec/protocol/frame/frames.ts";
import { ApiVersions, ApiVersionsServer } from "kafka-wire/messages/api-versions";
import { DescribeCluster, DescribeClusterServer } from "kafka-wire/messages/describe-cluster";
import { Metadata, MetadataServer } from "kafka-wire/messages/metadata";
import { Produce, ProduceServer } from "kafka-wire/messages/produce";
import { decodeRequestHeader, encodeRequestHeader } from "kafka-wire/messages/request-header";
import { decodeResponseHeader, encodeResponseHeader } from "kafka-wire/messages/response-header";
import { concat } from "../../support/bytes.ts";
import { createPrefix, METADATA, REQUEST, RESPONSE, UNSUPPORTED } from "./bytes.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import { catchDecodeError, catchError } from "../../support/codec_errors.ts";

const cluster = {
  throttleTimeMs: 0,
  errorCode: 0,
  errorMessage: null,
  endpointType: 1,
  clusterId: "c",
  controllerId: 1,
  brokers: [{ brokerId: 1, host: "h", port: 9092, rack: "r1" }],
  clusterAuthorizedOperations: -2147483648,
};

describe("header codecs", () => {
  const numbers = { correlationId: 7, clientId: null };
  const describeCluster = { ...numbers, requestApiKey: 60, requestApiVersion: 1 };
  const unknownTaggedFields = [{ tag: 0, data: Uint8Array.of(0xaa) }];
  const requests = [
    [0, "0007 0000 00000926", {
      requestApiKey: 7,
      requestApiVersion: 0,
      correlationId: 2342,
      clientId: "",
    }],
    [1, "0003 0001 00000007 ffff", { ...numbers, requestApiKey: 3, requestApiVersion: 1 }],
    [2, "003c 0001 00000007 0002 6364 00", { ...describeCluster, clientId: "cd" }],
    [2, "003c 0001 00000007 0000 00", { ...describeCluster, clientId: "" }],
    [2, "003c 0001 00000007 ffff 01 00 01 aa", { ...describeCluster, unknownTaggedFields }],
  ] as const;
  for (const [version, hex, header] of requests) {
    it(`encode, decode, split and peek at request header v${version}: ${hex}`, () => {
      const bytes = fromHex(hex);
      expect(toHex(encodeRequestHeader(header, version))).toBe(toHex(bytes));
      expect(decodeRequestHeader(bytes, version)).toEqual(header);
      const frame = concat(createPrefix(bytes.length + 3), bytes, Uint8Array.of(1, 2, 3));
      const split = splitRequestFrame(frame);
      expect(split.header).toEqual(header);
      expect(toHex(split.body)).toBe("010203");
      expect(peekRequestFrame(frame)).toEqual({
        apiKey: header.requestApiKey,
        apiVersion: header.requestApiVersion,
        correlationId: header.correlationId,
      });
    });
  }
  const responses = [[0, "00000007", 8], [1, "00000007 00", 9]] as const;
  for (const [version, hex, apiVersion] of responses) {
    it(`encode, decode and peek at response header v${version}`, () => {
      const bytes = fromHex(hex);
      expect(toHex(encodeResponseHeader({ correlationId: 7 }, version))).toBe(toHex(bytes));
      expect(decodeResponseHeader(bytes, version)).toEqual({ correlationId: 7 });
      const frame = concat(createPrefix(bytes.length + 3), bytes, Uint8Array.of(1, 2, 3));
      const api = { ...Metadata, decodeResponse: toHex };
      const decoded = decodeResponseFrame(api, frame, apiVersion);
      expect(decoded.header).toEqual({ correlationId: 7 });
      expect(decoded.body).toBe("010203");
      expect(peekResponseFrame(frame)).toEqual({ correlationId: 7 });
    });
  }
});

describe("frame codecs", () => {
  it("default the client ID to null", () => {
    for (const clientId of [null, undefined]) {
      const frame = encodeRequestFrame(
        Metadata,
        { correlationId: 7, clientId },
        { topics: null },
        1,
      );
      expect(toHex(frame)).toBe(toHex(METADATA));
    }
    const without = encodeRequestFrame(Metadata, { correlationId: 7 }, { topics: null }, 1);
    expect(toHex(without)).toBe(toHex(METADATA));
    const { header, body } = decodeRequestFrame(MetadataServer, METADATA);
    expect([header.clientId, body.topics]).toEqual([null, null]);
  });

  it("encode and decode the UNSUPPORTED_VERSION response to ApiVersions", () => {
    const message = { errorCode: 35, apiKeys: [{ apiKey: 18, minVersion: 0, maxVersion: 4 }] };
    const frame = encodeResponseFrame(ApiVersionsServer, { correlationId: 1 }, message, 0);
    expect(toHex(frame)).toBe(toHex(UNSUPPORTED));
    for (const version of [99, 5, 4, 3, 2, 1, 0]) {
      const decoded = decodeResponseFrame(ApiVersions, UNSUPPORTED, version);
      expect([decoded.version, decoded.header.correlationId]).toEqual([0, 1]);
      expect(decoded.body).toMatchObject(message);
    }
  });

  it("decode a frame at any offset of a larger buffer", () => {
    for (let offset = 0; offset < 8; offset++) {
      const at = (frame: Uint8Array) =>
        concat(new Uint8Array(offset), frame, new Uint8Array(3)).subarray(offset, -3);
      expect(decodeRequestFrame(DescribeClusterServer, at(REQUEST)).header.clientId).toBe("cd");
      expect(decodeResponseFrame(DescribeCluster, at(RESPONSE), 1).body.clusterId).toBe("c");
      const frame = at(REQUEST);
      const { body } = splitRequestFrame(frame);
      expect([body.buffer === frame.buffer, body.byteOffset]).toEqual([true, offset + 17]);
    }
  });

  it("accept a decoded header, including its unknown tags", () => {
    const frame = fromHex("00000013 003c0001 00000007 ffff 01 05 03 aabbcc 00 01 00");
    const { header, body } = decodeRequestFrame(DescribeClusterServer, frame);
    expect(header.unknownTaggedFields).toEqual([{ tag: 5, data: fromHex("aabbcc") }]);
    expect(toHex(encodeRequestFrame(DescribeCluster, header, body, 1))).toBe(toHex(frame));
    const responseFrame = concat(
      createPrefix(42),
      fromHex("00000007 01 05 01 aa"),
      RESPONSE.subarray(9),
    );
    const response = decodeResponseFrame(DescribeCluster, responseFrame, 1);
    expect(response.header.unknownTaggedFields).toEqual([{ tag: 5, data: fromHex("aa") }]);
    const again = encodeResponseFrame(DescribeClusterServer, response.header, response.body, 1);
    expect(toHex(again)).toBe(toHex(responseFrame));
  });
});

describe("frame validation", () => {
  const advice =
    ". Pass one whole frame with its size prefix and header, as FrameReader returns it.";
  const decoders: [string, (frame: Uint8Array) => unknown, Uint8Array][] = [
    ["decodeRequestFrame()", (f) => decodeRequestFrame(DescribeClusterServer, f), REQUEST],
    ["decodeResponseFrame()", (f) => decodeResponseFrame(DescribeCluster, f, 1), RESPONSE],
    ["splitRequestFrame()", (f) => splitRequestFrame(f), REQUEST],
    ["peekRequestFrame()", (f) => peekRequestFrame(f), REQUEST],
    ["peekResponseFrame()", (f) => peekResponseFrame(f), RESPONSE],
  ];
  for (const [name, decode, good] of decoders) {
    const size = good.length - 4;

    it(`${name} rejects a truncated frame`, () => {
      decode(good);
      for (let n = 0; n < good.length; n++) {
        const details = n < 4
          ? `frame size (4 bytes), found ${n} byte${n === 1 ? "" : "s"}`
          : `${size} bytes after the frame size, found ${n - 4} byte${n === 5 ? "" : "s"}`;
        const message = `Cannot decode frame at byte 0: expected ${details}${n < 4 ? "" : advice}`;
        expect(describeError(() => decode(good.subarray(0, n)))).toEqual(["truncated", 0, message]);
      }
    });

    it(`${name} rejects bytes after the frame`, () => {
      const at = good.length;
      for (const [more, found] of [[1, "1 byte"], [2, "2 bytes"]] as const) {
        const message =
          `Cannot decode frame at byte ${at}: expected end of frame, found ${found}${advice}`;
        const long = concat(good, new Uint8Array(more));
        expect(describeError(() => decode(long))).toEqual(["trailing-bytes", at, message]);
      }
    });

    it(`${name} detects invalid sizes and other protocols`, () => {
      const locateError = (hex: string) => describeError(() => decode(fromHex(hex))).slice(0, 2);
      expect(locateError("aaaaaaaa 00")).toEqual(["length-out-of-range", 0]);
      expect(locateError("ffffffff")).toEqual(["length-out-of-range", 0]);
      expect(locateError("15030300020228")).toEqual(["not-kafka", 0]);
      expect(locateError("48545450 2f312e31")).toEqual(["not-kafka", 0]);
      expect(locateError("7fffffff")).toEqual(["truncated", 0]);
      expect(locateError("00000000 00")).toEqual(["trailing-bytes", 4]);
    });

    it(`${name} rejects a frame that is too short for its header`, () => {
      for (let n = 0; n < (name.includes("Request") ? 8 : 4); n++) {
        const short = concat(createPrefix(n), good.subarray(4, 4 + n));
        const [reason, offset] = describeError(() => decode(short));
        expect(reason).toBe("truncated");
        expect(offset).toBeLessThanOrEqual(short.length);
      }
    });

    it(`${name} throws a TypeError for input that is not a Uint8Array`, () => {
      const error = new TypeError("Cannot decode frame: expected Uint8Array, found string");
      expect(() => decode("00000000" as unknown as Uint8Array)).toThrow(error);
    });
  }
});

describe("peekRequestFrame() and peekResponseFrame()", () => {
  it("name the header field that is truncated", () => {
    const start = "Cannot decode RequestHeader";
    const messages = [
      `${start}.requestApiKey at byte 4: expected int16 (2 bytes), found 0 bytes`,
      `${start}.requestApiKey at byte 4: expected int16 (2 bytes), found 1 byte`,
      `${start}.requestApiVersion at byte 6: expected int16 (2 bytes), found 0 bytes`,
      `${start}.requestApiVersion at byte 6: expected int16 (2 bytes), found 1 byte`,
      `${start}.correlationId at byte 8: expected int32 (4 bytes), found 0 bytes`,
      `${start}.correlationId at byte 8: expected int32 (4 bytes), found 1 byte`,
      `${start}.correlationId at byte 8: expected int32 (4 bytes), found 2 bytes`,
      `${start}.correlationId at byte 8: expected int32 (4 bytes), found 3 bytes`,
    ];
    messages.forEach((message, n) => {
      const short = concat(createPrefix(n), REQUEST.subarray(4, 4 + n));
      expect(catchDecodeError(() => peekRequestFrame(short)).message).toBe(message);
    });
    expect(catchDecodeError(() => peekResponseFrame(fromHex("00000003 000000"))).message).toBe(
      "Cannot decode ResponseHeader.correlationId at byte 4: expected int32 (4 bytes), found 3 bytes",
    );
  });

  it("read signed values from a frame that has no body", () => {
    expect(peekRequestFrame(fromHex("00000008 fffe fffd fffffffc"))).toEqual({
      apiKey: -2,
      apiVersion: -3,
      correlationId: -4,
    });
    expect(peekResponseFrame(fromHex("00000004 80000000"))).toEqual({ correlationId: -(2 ** 31) });
  });
});

describe("frame decode errors", () => {
  it("have offsets relative to the frame, not to its buffer", () => {
    const buffer = concat(new Uint8Array(100), createPrefix(15), REQUEST.subarray(4, -1));
    const frame = buffer.subarray(100);
    const error = catchDecodeError(() => decodeRequestFrame(DescribeClusterServer, frame));
    expect(error.offset).toBe(19);
  });

  it("report the path and offset of an invalid header field", () => {
    const frame = fromHex("0000000b 003c0001 00000007 0005 63");
    expect(catchDecodeError(() => splitRequestFrame(frame)).message).toMatch(
      /^Cannot decode RequestHeader\.clientId at byte 12: expected at most the remaining 1 byte/,
    );
    const tag = fromHex("00000007 00000007 010509");
    const error = catchDecodeError(() => decodeResponseFrame(DescribeCluster, tag, 1));
    expect([error.offset, error.path]).toEqual([10, ["taggedFields"]]);
  });

  it("report the message name, path and offset of an invalid body field", () => {
    const bad = concat(RESPONSE);
    bad[23] = 9; // a compact array of 8 brokers
    const error = catchDecodeError(() => decodeResponseFrame(DescribeCluster, bad, 1));
    expect(error.message).toMatch(/^Cannot decode DescribeClusterResponse\.brokers at byte 23: /);
    expect(error.path).toEqual(["brokers"]);
    const cut = concat(createPrefix(15), REQUEST.subarray(4, -1));
    expect(describeError(() => decodeRequestFrame(DescribeClusterServer, cut))[1]).toBe(cut.length);
  });

  it("ignore the bytes after a request's body, as a broker does", () => {
    const long = concat(createPrefix(18), REQUEST.subarray(4), Uint8Array.of(1, 2));
    const expected = decodeRequestFrame(DescribeClusterServer, REQUEST);
    const others = [{}, { limits: { elements: 9 } }, { allowTrailingBytes: undefined }];
    for (const options of [undefined, { allowTrailingBytes: true }, ...others]) {
      expect(decodeRequestFrame(DescribeClusterServer, long, options)).toEqual(expected);
    }
  });

  it("report the bytes after a response's body, or after a request body without its frame", () => {
    const long = concat(createPrefix(RESPONSE.length - 3), RESPONSE.subarray(4), Uint8Array.of(1));
    expect(describeError(() => decodeResponseFrame(DescribeCluster, long, 1))[0])
      .toBe("trailing-bytes");
    const body = concat(splitRequestFrame(REQUEST).body, Uint8Array.of(1));
    expect(describeError(() => DescribeClusterServer.decodeRequest(body, 1))[0])
      .toBe("trailing-bytes");
  });

  it("report the bytes after a request's body if allowTrailingBytes is false", () => {
    const long = concat(createPrefix(18), REQUEST.subarray(4), Uint8Array.of(1, 2));
    const strict = { allowTrailingBytes: false };
    expect(describeError(() => decodeRequestFrame(DescribeClusterServer, long, strict))).toEqual([
      "trailing-bytes",
      20,
      "Cannot decode DescribeClusterRequest at byte 20: expected end of message, found 2 bytes",
    ]);
  });

  it("report an unexpected or unknown API key", () => {
    expect(describeError(() => decodeRequestFrame(MetadataServer, REQUEST))).toEqual([
      "unsupported-version",
      4,
      "Cannot decode RequestHeader.requestApiKey at byte 4: " +
      "expected API key 3 (Metadata), found API key 60",
    ]);
    const unknown = fromHex("0000000a 7d00 0001 00000007 ffff");
    expect(describeError(() => splitRequestFrame(unknown))).toEqual([
      "unsupported-version",
      4,
      "Cannot decode RequestHeader.requestApiKey at byte 4: " +
      "expected a known API key, found API key 32000",
    ]);
    expect(peekRequestFrame(unknown)).toEqual({ apiKey: 32000, apiVersion: 1, correlationId: 7 });
  });

  it("report an unsupported version before the body is read", () => {
    for (const version of [-1, Metadata.maxVersion + 1, 32767]) {
      const frame = concat(METADATA);
      new DataView(frame.buffer).setInt16(6, version);
      expect(describeError(() => decodeRequestFrame(MetadataServer, frame))).toEqual([
        "unsupported-version",
        6,
        "Cannot decode RequestHeader.requestApiVersion at byte 6: " +
        `expected Metadata version 0 to ${Metadata.maxVersion}, found version ${version}`,
      ]);
    }
    const error = catchDecodeError(() =>
      decodeResponseFrame(Metadata, fromHex("0000000500000007 00"), Metadata.maxVersion + 1)
    );
    expect([error.reason, error.path]).toEqual(["unsupported-version", []]);
    expect(splitRequestFrame(fromHex("0000000c 0003 0063 00000007 ffff 00 55")).body).toEqual(
      Uint8Array.of(0x55),
    );
  });

  it("do not wrap errors other than DecodeError", () => {
    const failing: ServerApi<never, never> = {
      ...DescribeClusterServer,
      decodeRequest: () => {
        throw new SyntaxError("mine");
      },
      encodeResponse: () => new Uint8Array(0),
    };
    expect(() => decodeRequestFrame(failing, REQUEST)).toThrow(new SyntaxError("mine"));
  });
});

describe("the ApiVersions fallback to version 0", () => {
  const old = fromHex("0000000a 00000001 0023 00000000"); // Brokers before 2.4 list no APIs in this response.

  it("decodes a v0 error response for any requested version", () => {
    for (const version of [0, 1, 2, 3, 4, 5, 99]) {
      const { body, version: at } = decodeResponseFrame(ApiVersions, old, version);
      expect([body.errorCode, body.apiKeys, at]).toEqual([35, [], 0]);
    }
  });

  it("does not apply if the version argument is invalid", () => {
    for (const version of [-1, 0.5, NaN, undefined, "1"]) {
      const error = catchDecodeError(() =>
        decodeResponseFrame(ApiVersions, old, version as number)
      );
      expect(error.reason).toBe("unsupported-version");
    }
  });

  it("decodes a v1 response that omits the throttle time", () => {
    const frame = fromHex("0000000a 00000001 0000 00000000");
    expect(catchDecodeError(() => ApiVersions.decodeResponse(frame.subarray(8), 1)).reason).toBe(
      "truncated",
    );
    expect(decodeResponseFrame(ApiVersions, frame, 1).version).toBe(0);
  });

  it("does not apply to a response that is valid in the requested version", () => {
    const message = { errorCode: 0, apiKeys: [{ apiKey: 3, minVersion: 0, maxVersion: 9 }] };
    for (const version of [0, 1, 2, 3, 4]) {
      const frame = encodeResponseFrame(ApiVersionsServer, { correlationId: 1 }, message, version);
      const decoded = decodeResponseFrame(ApiVersions, frame, version);
      expect(decoded.version).toBe(version);
      expect(decoded.body).toMatchObject(message);
    }
  });

  it("throws the error for the requested version if version 0 fails too", () => {
    const frame = fromHex("00000008 00000001 0000 0205");
    const error = catchDecodeError(() => decodeResponseFrame(ApiVersions, frame, 3));
    expect(error.message).toMatch(/^Cannot decode ApiVersionsResponse\.apiKeys/);
    const unknown = catchDecodeError(() => decodeResponseFrame(ApiVersions, frame, 99));
    expect(unknown.reason).toBe("unsupported-version");
  });

  it("does not apply to other APIs", () => {
    const message = { brokers: [], topics: [] };
    const frame = encodeResponseFrame(MetadataServer, { correlationId: 1 }, message, 0);
    expect(decodeResponseFrame(Metadata, frame, 0).version).toBe(0);
    expect(catchDecodeError(() => decodeResponseFrame(Metadata, frame, 1)).reason).toBe(
      "truncated",
    );
  });

  it("does not apply after an error other than DecodeError", () => {
    let calls = 0;
    const api = {
      ...ApiVersions,
      decodeResponse(): never {
        calls++;
        throw new SyntaxError("mine");
      },
    };
    expect(() => decodeResponseFrame(api, old, 3)).toThrow(new SyntaxError("mine"));
    expect(calls).toBe(1);
  });
});

describe("frame decode options", () => {
  const illFormed = fromHex("00000010 003c 0001 00000007 0002 ff64 00 00 01 00");

  it("reject invalid UTF-8 in the header by default", () => {
    const error = catchDecodeError(() => decodeRequestFrame(DescribeClusterServer, illFormed));
    expect([error.reason, error.path, error.offset]).toEqual(["invalid-utf8", ["clientId"], 14]);
  });

  it("apply replaceInvalidUtf8 to the header", () => {
    const options = { replaceInvalidUtf8: true };
    const { header, body } = decodeRequestFrame(DescribeClusterServer, illFormed, options);
    expect(header.clientId).toBe("\ufffdd");
    expect(header.invalidText).toEqual([{ path: ["clientId"], data: fromHex("ff64") }]);
    expect(body.endpointType).toBe(1);
    expect(splitRequestFrame(illFormed, options).body.length).toBe(3);
    expect(splitRequestFrame(REQUEST, options).header).not.toHaveProperty("invalidText");
  });

  const decodeRequest: typeof MetadataServer.decodeRequest = (body, version, options) =>
    MetadataServer.decodeRequest(body, version, options);
  const servers = { "built-in": MetadataServer, custom: { ...MetadataServer, decodeRequest } };
  for (const [kind, api] of Object.entries(servers)) {
    it(`apply replaceInvalidUtf8 to the body, with a ${kind} decoder`, () => {
      const frame = fromHex("00000012 0003 0001 00000007 ffff 00000001 0002 ff64");
      const error = catchDecodeError(() => decodeRequestFrame(api, frame));
      expect([error.reason, error.offset]).toEqual(["invalid-utf8", 20]);
      const { header, body } = decodeRequestFrame(api, frame, { replaceInvalidUtf8: true });
      expect(body.topics).toMatchObject([{ name: "\ufffdd" }]);
      expect(body.invalidText).toEqual([{ path: ["topics", 0, "name"], data: fromHex("ff64") }]);
      expect(header).not.toHaveProperty("invalidText");
    });

    it(`apply limits to the body, with a ${kind} decoder`, () => {
      const frame = fromHex("00000014 0003 0001 00000007 ffff 00000002 0001 61 0001 62");
      const decode = (elements: number) => decodeRequestFrame(api, frame, { limits: { elements } });
      expect(decode(2).body.topics).toHaveLength(2);
      const error = catchDecodeError(() => decode(1));
      expect([error.reason, error.path]).toEqual(["limit", ["topics"]]);
    });
  }

  it("apply limits to the header", () => {
    const frame = fromHex("00000012 003c0001 00000007 ffff 01 05 02 aabb 00 01 00");
    const decode = (limits: DecodeOptions["limits"]) => () =>
      decodeRequestFrame(DescribeClusterServer, frame, { limits: limits! });
    decode({ elements: 1 })();
    const error = catchDecodeError(decode({ elements: 0 }));
    expect([error.reason, error.path, error.offset]).toEqual(["limit", ["taggedFields"], 17]);
    expect(catchDecodeError(decode({ budget: 1 })).reason).toBe("limit-memory");
  });

  it("apply limits to the header and the body separately", () => {
    const unknownTaggedFields = [{ tag: 5, data: Uint8Array.of(1) }];
    const header = { correlationId: 7, unknownTaggedFields };
    const options = { limits: { elements: 1 } };
    const decode = (topics: { name: string }[]) =>
      decodeRequestFrame(
        MetadataServer,
        encodeRequestFrame(Metadata, header, { topics }, 9),
        options,
      );
    expect(decode([{ name: "a" }]).body.topics).toHaveLength(1);
    expect(catchDecodeError(() => decode([{ name: "a" }, { name: "b" }])).reason).toBe("limit");
  });
});

describe("frame decoders", () => {
  it("pass only the body to the decoder that a copy of an API has replaced", () => {
    const server = { ...MetadataServer, decodeRequest: toHex };
    const client = { ...ApiVersions, decodeResponse: toHex };
    expect(decodeRequestFrame(server, METADATA).body).toBe("ffffffff");
    expect(decodeResponseFrame(client, UNSUPPORTED, 0).body).toBe("002300000001001200000004");
  });

  it("give a custom decoder the results and errors of a built-in one", () => {
    const decodeRequest: typeof MetadataServer.decodeRequest = (body, version, options) =>
      MetadataServer.decodeRequest(body, version, options);
    const custom = { ...MetadataServer, decodeRequest };
    const frame = fromHex("0000000f 0003 0001 00000007 ffff ffffffff aa");
    expect(decodeRequestFrame(custom, frame, {})).toEqual(
      decodeRequestFrame(MetadataServer, frame),
    );
    for (const api of [custom, MetadataServer]) {
      const decode = () => decodeRequestFrame(api, frame, { allowTrailingBytes: false });
      expect(catchDecodeError(decode).message)
        .toBe("Cannot decode MetadataRequest at byte 18: expected end of message, found 1 byte");
    }
  });
});

describe("frame encoders", () => {
  it("report an invalid field or version", () => {
    const header = { correlationId: 7 };
    const tags = [{ tag: 0, data: new Uint8Array(0) }];
    const cases: [() => unknown, string][] = [
      [
        () => encodeRequestFrame(Metadata, { correlationId: 2 ** 31 }, { topics: null }, 1),
        "Cannot encode RequestHeader.correlationId: ",
      ],
      [
        () => encodeRequestFrame(Metadata, header, { topics: null }, Metadata.maxVersion + 1),
        `Cannot encode MetadataRequest: expected version 0 to ${Metadata.maxVersion}, found version ${
          Metadata.maxVersion + 1
        }`,
      ],
      [
        () => encodeRequestFrame(Metadata, header, { topics: null }, 0),
        "Cannot encode MetadataRequest.topics: ",
      ],
      [
        () =>
          encodeRequestFrame(
            Metadata,
            { ...header, unknownTaggedFields: tags },
            { topics: null },
            1,
          ),
        "Cannot encode RequestHeader.",
      ],
      [
        () => encodeResponseFrame(DescribeClusterServer, { correlationId: 0.5 }, cluster, 1),
        "Cannot encode ResponseHeader.correlationId: ",
      ],
      [
        () => encodeResponseFrame(DescribeClusterServer, header, cluster, 9),
        "Cannot encode DescribeClusterResponse: expected version 0 to ",
      ],
    ];
    for (const [encode, start] of cases) {
      const error = catchError(encode);
      expect(error).toBeInstanceOf(EncodeError);
      expect((error as Error).message.slice(0, start.length)).toBe(start);
    }
  });

  it("use the encoder that a copy of an API has replaced", () => {
    const header = { correlationId: 7 };
    const encode = () => Uint8Array.of(0xaa);
    const client = { ...Metadata, encodeRequest: encode };
    const server = { ...DescribeClusterServer, encodeResponse: encode };
    expect(encodeRequestFrame(client, header, { topics: null }, 1))
      .toEqual(fromHex("0000000b 0003 0001 00000007 ffff aa"));
    expect(encodeResponseFrame(server, header, cluster, 1))
      .toEqual(fromHex("00000006 00000007 00 aa"));
  });

  it("reject a version that a copy of an API claims but its encoder lacks", () => {
    const api = { ...Metadata, maxVersion: 99 };
    expect(() => encodeRequestFrame(api, { correlationId: 7 }, { topics: null }, 99))
      .toThrow("Cannot encode MetadataRequest: expected version 0 to ");
  });

  for (const size of [1, 5_000, 100_000]) {
    it(`return a frame with ${size} bytes of records in a buffer of its own`, () => {
      const records = new Uint8Array(size).fill(7);
      const topicData = [{ name: "t", partitionData: [{ index: 0, records }] }];
      const message = { acks: 1, timeoutMs: 1, topicData };
      const frame = encodeRequestFrame(Produce, { correlationId: 7 }, message, 9);
      expect(frame.buffer.byteLength).toBe(frame.length);
      const { body } = decodeRequestFrame(ProduceServer, frame);
      expect(toHex(body.topicData[0]!.partitionData[0]!.records!)).toBe(toHex(records));
    });
  }

  it("reject a frame larger than 2^31 - 1 bytes before allocating it", () => {
    const body = { length: 2 ** 31 - 1 } as Uint8Array;
    const api = { ...Metadata, encodeRequest: () => body };
    const error = catchError(() =>
      encodeRequestFrame(api, { correlationId: 7 }, { topics: null }, 1)
    );
    const message = "Cannot encode MetadataRequest: the frame is larger than 2147483647 bytes";
    expect(error).toBeInstanceOf(EncodeError);
    expect((error as Error).message).toBe(message);
  });
});

function describeError(run: () => unknown): [reason: string, offset: number, message: string] {
  const { reason, offset, message } = catchDecodeError(run);
  return [reason, offset, message];
}
