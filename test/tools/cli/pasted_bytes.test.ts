import { describe, expect, it } from "vitest";
import { ApiKey } from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import {
  createBatch,
  framed,
  handshakeRequest,
  produceRecordsRequest,
} from "../../capture/support/frames.ts";
import { concat, utf8 } from "../../support/bytes.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import { range } from "../../support/lists.ts";
import { readRepoFile } from "../../support/read_file.ts";
import { request, response } from "./frames.ts";
import { readExample, runCli, splitLines } from "./run_cli.ts";

const brokers = [{ nodeId: 1, host: "kafka-1", port: 9092, pod: "canary" }];
const metadataRequest = request(ApiKey.Metadata, 12, 7, { topics: [{ name: "orders" }] }, "made");
const metadataResponse = response(ApiKey.Metadata, 12, 7, { brokers });

function decode(bytes: Uint8Array, ...options: string[]) {
  return runCli(["decode", ...options, "-"], { "-": bytes });
}

function paste(bytes: Uint8Array, ...options: string[]) {
  return decode(utf8(toHex(bytes)), ...options);
}

describe("decode with pasted bytes", () => {
  for (const [form, run] of Object.entries({ text: paste, "raw bytes": decode })) {
    it(`shows a response in ${form} as a guess, without advice about captures`, async () => {
      const { status, out, err } = await run(metadataResponse);
      expect(out).toMatch(/guess.*--as MetadataResponse:12.*\n.*← Metadata v11-12 .*pod=canary/);
      expect([status, /capture|no Kafka/.test(err)]).toEqual([0, false]);
    });

    it(`explains a request without a size prefix in ${form}`, async () => {
      expect((await run(metadataRequest.subarray(4))).out)
        .toMatch(/→ Metadata v12 .* 43 B .* ✗ the size prefix is missing {2}orders/);
    });

    it(`reads a body in ${form} with --as`, async () => {
      expect((await run(metadataResponse.subarray(9), "--as", "MetadataResponse:12")).out)
        .toMatch(
          /← Metadata v12 +\d+ B {2}✗ the size prefix and the header are missing .*pod=canary/,
        );
    });

    it(`reads valid requests in ${form} as a stream`, async () => {
      const { out } = await run(concat(metadataRequest, metadataRequest));
      expect(out).toMatch(/opened.*\n.*Metadata v12.*\n.*Metadata v12.*\n.*closed/);
    });
  }

  it("warns that --as may print a secret only if a guess is masked", async () => {
    const WARNING = "--as can reveal masked fields, which may hold a secret";
    const untagged = framed(metadataResponse.subarray(4, 8), metadataResponse.subarray(9));
    expect((await paste(untagged)).out).toMatch(RegExp(`${WARNING}\n.*«masked»\n$`));
    expect((await paste(untagged, "--as", "MetadataResponse:12")).out).toContain(WARNING);
    expect((await paste(metadataResponse)).out).not.toContain(WARNING);
  });

  it("identifies each of a few frames", async () => {
    expect((await paste(concat(metadataRequest, metadataResponse, framed(utf8("some text"))))).out)
      .toMatch(/→ Metadata v12 [^]*← Metadata v11-12 [^]*No Kafka message fits these 13 bytes/);
  });

  it("leaves many responses, and valid requests before a cut, to the stream", async () => {
    const responses = range(17).map((id) => response(ApiKey.Metadata, 12, 100 + id, { brokers }));
    expect((await paste(concat(...responses))).out).toContain("orphan");
    expect((await paste(concat(metadataRequest, metadataRequest.subarray(0, 20)))).out)
      .toMatch(/→ Metadata v12 .* 47 B[^]*gap of 20 bytes/);
  });

  describe("of both directions", () => {
    const exchanges = range(9).flatMap((id) => [
      request(ApiKey.Heartbeat, 3, id, { groupId: "g" }),
      response(ApiKey.Heartbeat, 3, id, {}),
    ]);
    const toLog = (frames: Uint8Array[]) => utf8(frames.map((it) => toHex(it)).join("\n"));

    it("identifies 16 frames", async () => {
      const { status, out } = await decode(toLog(exchanges.slice(0, 16)));
      expect([status, out.match(/← Heartbeat/g)?.length]).toEqual([0, 8]);
    });

    it("asks to separate them wherever they would be read as a stream", async () => {
      const few = toLog(exchanges.slice(0, 2));
      const results = [
        await decode(toLog(exchanges)),
        await decode(concat(...exchanges)),
        await decode(few, "--summary"),
        await runCli(["diagnose", "-"], { "-": few }),
      ];
      for (const { out, err, status } of results) {
        expect(err).toMatch(/both requests and responses. Pass each direction as a separate file/);
        expect([out, status]).toEqual(["", 1]);
      }
    });

    it("does not take responses alone for both", async () => {
      const fields = { apiKeys: [{ apiKey: 18, maxVersion: 3 }] };
      const responses = range(18).map((id) =>
        id % 2
          ? response(ApiKey.ApiVersions, 0, id, fields)
          : response(ApiKey.Metadata, 1, id, { brokers })
      );
      expect((await decode(toLog(responses))).status).toBe(0);
    });

    it("does not take Produce v7 for the response to request 7", async () => {
      const requests = range(18).map((i) => produceRecordsRequest(7 + i, 7, createBatch("a")));
      expect((await decode(toLog(requests))).out.match(/→ Produce v7/g)).toHaveLength(18);
    });
  });

  it("leaves a few large responses to the stream", async () => {
    const topics = range(5).map(() => ({ name: "a".repeat(30_000) }));
    const large = response(ApiKey.Metadata, 12, 100, { brokers, topics });
    expect((await decode(concat(large, large))).out).toContain("opened");
  });

  it("does not leave a request with a problem to the stream", async () => {
    const batch = createBatch("paid");
    batch[batch.length - 2] = 0;
    const { out } = await paste(produceRecordsRequest(7, 9, batch));
    expect(out).toMatch(/→ Produce v9 [^]*checksum/);
    expect(out).not.toContain("opened");
  });

  it("recognises a raw SASL token after its handshake", async () => {
    const { out } = await paste(
      concat(metadataRequest, handshakeRequest(8, "PLAIN"), framed(utf8("\0a\0secret"))),
    );
    expect(out).toContain("SASL PLAIN token 1  «9 bytes»");
  });

  it("prints a token with --details all only if --no-redact is set too", async () => {
    const login = request(ApiKey.SaslAuthenticate, 2, 7, { authBytes: utf8("\0alice\0secret") });
    expect((await paste(login, "--details", "all")).out).not.toContain("secret");
    expect((await paste(login, "--details", "all", "--no-redact")).out)
      .toContain(String.raw`authBytes="\u0000alice\u0000secret"`);
  });

  it("prints the records of a batch", async () => {
    const { out } = await paste(createBatch("paid"), "--show-records");
    expect(out).toMatch(/2 {2}! Read the bytes as a record batch\n +3 .*1 record.*\n +4 .*"paid"/);
  });

  it("lets the filter and the JSON see a mistake outside the body", async () => {
    const { out } = await paste(metadataRequest.subarray(4), "--filter", "malformed", "--ndjson");
    expect(splitLines(out).map((line) => JSON.parse(line).reading.mistakes))
      .toEqual([["the size prefix is missing"]]);
  });

  it("dumps a masked byte as **, and a real asterisk as 2a", async () => {
    // The correlation ID is 42, the topic is "a*", and the last field is missing.
    const { out } = await paste(fromHex("0003 0004 0000002a 0001 61 00000001 0002 612a"));
    expect(out).toContain("0000  00 03 00 04 00 00 00 2a  ** ** ** 00 00 00 01 00");
    expect(out).toContain("0010  02 ** ** ");
  });

  it("prints the masked body of an unknown metadata record as **", async () => {
    const batch = encodePlainBatch({
      records: [{ timestamp: 0n, value: fromHex("01 7f 00 6162") }],
    });
    expect((await decode(batch, "--topic", "__cluster_metadata")).out).toContain(
      "type 127 v0  ****",
    );
  });

  it("shows where a message ends, and masks the bytes that follow", async () => {
    // A flexible version with the array and the string of a classic one.
    const frame = framed(fromHex("0003 000c 00000007 0001 61 00 00000000 0006 736563726574"));
    const { out } = await paste(frame);
    expect(splitLines(out).slice(1, 7).map((line) => line.trim())).toEqual([
      expect.stringContaining("✗ 8 bytes after the last field"),
      "✗ expected the end of the message",
      "at body offset 4 (frame offset 20)",
      "0000  00 00 00 18 00 03 00 0c  00 00 00 07 00 01 61 00  ..............a.",
      "0010  00 00 00 00 ** ** ** **  ** ** ** **              ....********",
      "^^                                        ^",
    ]);
    expect((await paste(frame, "--no-redact")).out).toContain("00 06 73 65  63 72 65 74");
  });

  it("dumps nothing of a login that ends too early", async () => {
    const login = concat(fromHex("0024 0001 00000007 0001 61 00000000"), utf8("\0alice\0hunter"));
    const { out } = await paste(framed(login));
    expect(out).toContain("at body offset 4 (frame offset 19)");
    expect(out).not.toMatch(/hunter|68 75|0000 {2}/);
  });

  it("fails if nothing fits, and offers --as", async () => {
    const { status, err } = await paste(Uint8Array.of(0, 0, 0, 90, ...range(20).map(() => 200)));
    expect(status).toBe(1);
    expect(err).toMatch(/No Kafka message fits these 24 bytes.* 70 more are missing.*--as/);
  });

  it("does not print the start of a token after a frame as a correlation ID", async () => {
    const token = Uint8Array.of(0x6b, 0x99, 0xfe, 0xda, ...range(20).map(() => 200));
    const { out, err } = await paste(
      concat(
        ...[3, 4].map((id) => framed(Uint8Array.of(0, 0, 0, id), token.subarray(4))),
        framed(token),
        [0, 0, 0, 0],
      ),
    );
    expect(out + err).not.toContain(`${0x6b99feda}`);
    expect(err).toContain("No Kafka message fits");
  });

  it("still names another protocol", async () => {
    expect((await paste(utf8("GET / HTTP/1.1\r\n\r\n"))).out).toContain("not Kafka: http");
  });

  it("rejects --as with an unknown name, a summary or a capture", async () => {
    const results = await Promise.all([
      paste(metadataResponse, "--as", "MetadataRespones"),
      paste(metadataResponse, "--as", "MetadataResponse", "--summary"),
      decode(await readExample(), "--as", "MetadataResponse"),
    ]);
    expect(results.map(({ status, err }) => `${status} ${err}`)).toEqual([
      expect.stringMatching(/^2 Invalid --as: .*such as MetadataResponse/),
      expect.stringMatching(/^2 --as cannot be used with --summary/),
      expect.stringMatching(/^1 .*--as names a single message/),
    ]);
  });
});

describe("The examples of pasted bytes in the documentation", () => {
  const EXAMPLE = /```sh\necho '(.*?)' \|\s+npx kafka-wire (.*?)\n```\s+```text\n([^]*?)```/g;
  for (const [file, count] of [["README.md", 1], ["docs/guide/bytes.md", 5]] as const) {
    it(`show the real output in ${file}`, async () => {
      const examples = [...new TextDecoder().decode(await readRepoFile(file)).matchAll(EXAMPLE)];
      expect(examples).toHaveLength(count);
      for (const [, text, command, shown] of examples) {
        const { out } = await runCli(command!.split(" "), { "-": utf8(text!) });
        expect(out.replace(/^ {3}/gm, "")).toBe(shown);
      }
    });
  }
});
