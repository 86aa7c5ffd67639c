import { describe, expect, it } from "vitest";
import { createCapture } from "../../capture/support/events.ts";
import { utf8 } from "../../support/bytes.ts";
import { range } from "../../support/lists.ts";
import { readRepoFile } from "../../support/read_file.ts";
import { request, response } from "./frames.ts";
import { readExample, readRecording, runCli, splitLines } from "./run_cli.ts";

async function decodeExample(...args: string[]): Promise<string[]> {
  const { status, out, err } = await runCli(["decode", ...args, "a.pcap"], {
    "a.pcap": await readExample(),
  });
  expect([status, err]).toEqual([0, ""]);
  return splitLines(out);
}

describe("kafka-wire decode text output", () => {
  it("prints one line for each event", async () => {
    const lines = await decodeExample();
    expect(lines.length).toBe(58);
    expect([lines[0], lines[4]]).toEqual([
      "   1    0.000866  c0   127.0.0.1:56172 → 127.0.0.1:19103  opened",
      "   5    0.204238  c0 ← BrokerRegistration v4    #12      24 B  client 1  200.050 ms  brokerEpoch=12",
    ]);
  });
  it("fits other than key fields into the terminal width, down to 80 columns", async () => {
    const files = { a: await readExample() };
    const isTerminal = { output: true, error: false };
    const formatLine = async (columns: number) => {
      const args = ["decode", "--filter", "id==4", "a"];
      return (await runCli(args, files, { isTerminal, columns })).out.trimEnd();
    };
    expect((await formatLine(200)).length).toBeLessThanOrEqual(200);
    expect(await formatLine(200)).toContain("clusterId=");
    expect(await formatLine(80)).toMatch(/brokerId=1 listeners=\[PLAINTEXT at [^=]*$/);
    expect(await formatLine(20)).toBe(await formatLine(80));
  });
  it("prints the date with --time, and selects the same instant with a filter", async () => {
    const [line] = await decodeExample("--time", "utc", "--filter", "time==0.204238");
    const [, id, time] = line!.split(/ +/);
    expect([id, time]).toEqual(["5", expect.stringMatching(/^2026-11-\d\dT[\d:.]{15}Z$/)]);
    expect(await decodeExample("--time", "utc", "--filter", `time==${time}`)).toEqual([line]);
  });
  it("colours text but not NDJSON", async () => {
    const files = { a: await readExample() };
    const hasColor = async (...args: string[]) =>
      (await runCli(["decode", ...args, "a"], files, { hasColor: true })).out.includes("\u001b[");
    expect([await hasColor(), await hasColor("--ndjson")]).toEqual([true, false]);
  });
  it("prints message fields and records with --details all", async () => {
    const lines = await decodeExample("--details", "all", "--filter", "id==24");
    expect(lines.length).toBeGreaterThan(40);
    expect(lines).toContain("          #16  RegisterBrokerRecord v4");
    expect(lines.slice(1, 3)).toEqual([
      "      sessionId=0",
      "      responses[0]  topicId=AAAAAAAAAAAAAAAAAAAAAQ(__cluster_metadata)",
    ]);
  });
  it("explains a malformed frame, except with --details none", async () => {
    const files = { a: await readRecording("errors.pcap") };
    const args = ["decode", "a", "--filter", "malformed"];
    const [errors, none] = [
      await runCli(args, files),
      await runCli([...args, "--details=none"], files),
    ];
    expect(errors.out).toMatch(/\n +✗ .*\n(.*\n)* +\^+/);
    expect(none.out).not.toContain("^");
    expect(splitLines(none.out).length).toBeGreaterThan(2);
  });
});

describe("kafka-wire decode --filter", () => {
  it("prints the matching events with their original numbers and times", async () => {
    const all = await decodeExample();
    const some = await decodeExample("--filter", "api==Metadata || error");
    expect(some.map((line) => line.slice(0, 40).trimEnd())).toEqual([
      "  42   25.943991  c2 → Metadata v13",
      "  43   25.950473  c2 ← Metadata v13",
    ]);
    expect(some.filter((line) => !all.includes(line))).toEqual([]);
  });
});

describe("kafka-wire decode --ndjson", () => {
  it("prints one JSON object for each event", async () => {
    const lines = await decodeExample("--ndjson");
    expect(lines.length).toBe(58);
    const [first, second] = lines.map((line) => JSON.parse(line));
    expect(first).toEqual({
      kind: "connection",
      connection: 0,
      time: "1795996155.857178000",
      state: "open",
      client: { address: "127.0.0.1", port: 56172 },
      server: { address: "127.0.0.1", port: 19103 },
      id: 1,
    });
    expect(second).toMatchObject({
      kind: "message",
      direction: "request",
      apiKey: 18,
      apiName: "ApiVersions",
      version: 5,
      message: { clientSoftwareName: "apache-kafka-java", clientSoftwareVersion: "4.4.0" },
    });
  });
  it("omits message bodies with --headers", async () => {
    const events = (await decodeExample("--ndjson", "--headers")).map((line) => JSON.parse(line));
    const messages = events.filter(({ kind }) => kind === "message");
    expect(messages.length).toBe(52);
    expect(messages.filter(({ message }) => message !== undefined)).toEqual([]);
  });
});

describe("kafka-wire decode --request-log", () => {
  it("joins each request with its response, connection and client software", async () => {
    const lines = (await decodeExample("--request-log")).map((line) => JSON.parse(line));
    expect(lines.length).toBe(26);
    expect(Object.keys(lines[1])).toEqual([
      "isForwarded",
      "requestHeader",
      "request",
      "response",
      "connection",
      "totalTimeMs",
      "clientInformation",
    ]);
    expect(lines[1]).toMatchObject({
      requestHeader: { requestApiKeyName: "BROKER_REGISTRATION", correlationId: 12, clientId: "1" },
      request: { brokerId: 1, rack: "r1" },
      response: { errorCode: 0, brokerEpoch: 12 },
      connection: "127.0.0.1:19103-127.0.0.1:56172",
      clientInformation: { softwareName: "apache-kafka-java", softwareVersion: "4.4.0" },
    });
    expect(lines[1].totalTimeMs).toBeCloseTo(200.05, 9);
  });
  it("prints a pair if either the request or the response matches the filter", async () => {
    for (const side of ["request", "response"]) {
      const lines = await decodeExample("--request-log", "--filter", `${side} && api==Metadata`);
      expect(lines.length).toBe(1);
      expect(JSON.parse(lines[0]!)).toMatchObject({
        request: { topics: null },
        response: { controllerId: 1 },
      });
    }
  });
  it("prints unanswered requests without a response", async () => {
    const files = { a: await readRecording("errors.pcap") };
    const { out } = await runCli(["decode", "--request-log", "a"], files);
    const unanswered = splitLines(out).map((line) => JSON.parse(line)).filter((line) =>
      !line.response
    );
    expect(unanswered.map(({ requestHeader }) => requestHeader.requestApiKey)).toContain(193);
    expect(unanswered.filter(({ totalTimeMs }) => totalTimeMs === undefined).length)
      .toBeGreaterThan(5);
  });

  it("stops waiting for the oldest response when the decoded requests take 64 MiB [slow]", async () => {
    // Each request has 1 MB, and takes 25 MB of the decoding budget.
    const data = new Uint8Array(0);
    const unknownTaggedFields = range(300_000).map((i) => ({ tag: 10 + i, data }));
    const requests = [1, 2, 3].map((id) => request(3, 12, id, { unknownTaggedFields }));
    const [first, ...others] = [1, 2, 3].map((id) => response(3, 12, id, {}));
    const responses = [data, data, first!, ...others];
    const a = createCapture({ requests, responses, segmentBytes: 60_000 });
    const { out } = await runCli(["decode", "--request-log", "--filter", "response", "a"], { a });
    expect(splitLines(out).map((line) => "request" in JSON.parse(line)))
      .toEqual([false, true, true]);
  });
});

describe("kafka-wire decode --summary", () => {
  it("prints totals and a table of APIs", async () => {
    const lines = await decodeExample("--summary");
    expect(lines.slice(0, 4)).toEqual([
      "92 packets, 42,502 bytes, 26.3 s from 2026-11-29 23:49:15 UTC",
      "3 connections: 3 Kafka",
      "26 requests, 26 responses",
      "8 record batches, 22 records",
    ]);
    expect(lines).toContain(
      "BrokerRegistration (62)          4         1          1     200     200     200     200",
    );
  });
  it("counts and warns about packets with an unsupported link type", async () => {
    const wireless = (await readExample()).slice();
    wireless[20] = 105;
    const { status, out, err } = await runCli(["decode", "--summary", "a"], { a: wireless });
    expect(status).toBe(0);
    expect(err).toMatch(/^Warning: .*link type 105 \(×92\)\nFound no Kafka/);
    expect(splitLines(out)).toEqual([
      "92 packets, 42,502 bytes, 26.3 s from 2026-11-29 23:49:15 UTC",
      "92 packets skipped: unsupported link type 105",
      "",
      "Warnings",
      "  92  link-type",
      "",
      "The result may be incomplete. 92 packets could not be read.",
    ]);
  });
  it("prints one JSON object with --ndjson", async () => {
    const [line, ...others] = await decodeExample("--summary", "--ndjson");
    expect(others).toEqual([]);
    expect(JSON.parse(line!)).toMatchObject({
      packets: 92,
      start: "1795996155.856312000",
      connections: { total: 3, kafka: 3, notKafka: [] },
      gaps: { count: 0 },
      cut: false,
    });
  });
});

describe("kafka-wire decode input formats", () => {
  it("reads standard input", async () => {
    const source = new Blob([await readExample()]).stream();
    const { status, out } = await runCli(["decode", "-"], { "-": { source } });
    expect([status, splitLines(out)]).toEqual([0, await decodeExample()]);
  });
  it("reads two files as the requests and responses of one connection", async () => {
    const requests = new Uint8Array([0, 0, 0, 11, 0, 18, 0, 0, 0, 0, 0, 7, 0, 1, 97]);
    const responses = new Uint8Array([0, 0, 0, 10, 0, 0, 0, 7, 0, 0, 0, 0, 0, 0]);
    const { status, out, err } = await runCli(["decode", "q", "s"], { q: requests, s: responses });
    expect([status, err]).toEqual([0, ""]);
    expect(
      splitLines(out).filter((line) => line.includes("ApiVersions v0")).map((line) => line.trim()),
    )
      .toEqual([
        "2  c0 → ApiVersions v0            #7      15 B  client a",
        "3  c0 ← ApiVersions v0            #7      14 B  client a  apiKeys=[]",
      ]);
  });
  it("reads hex, and reports the detected format as a warning", async () => {
    const text = utf8("0000000b 0012 0000 00000007 0001 61 # a request\n");
    const { status, out, err } = await runCli(["decode", "a"], { a: text });
    expect(status).toBe(0);
    expect(out).toContain("→ ApiVersions v0");
    expect(err).toMatch(/^Warning: .*\bhex.*\n$/i);
  });
});

describe("kafka-wire decode warnings", () => {
  it("prints a warning both as an event and on standard error", async () => {
    const truncated = (await readExample()).subarray(0, 40_000);
    const { status, out, err } = await runCli(["decode", "--ndjson", "a"], { a: truncated });
    expect(status).toBe(0);
    const warnings = splitLines(out).map((line) => JSON.parse(line)).filter((event) =>
      event.kind === "warning"
    );
    expect(warnings.map(({ code }) => code)).toEqual(["capture-truncated"]);
    const offset = warnings[0].fileOffset.toLocaleString("en-US");
    expect(err).toBe(`Warning: ${warnings[0].text} (at file offset ${offset})\n`);
  });
  it("prints a warning only once when both streams go to a terminal", async () => {
    const truncated = (await readExample()).subarray(0, 40_000);
    const screen = { isTerminal: { output: true, error: true } };
    expect((await runCli(["decode", "a"], { a: truncated }, screen)).err).toBe("");
    expect((await runCli(["decode", "a", "--filter", "Metadata"], { a: truncated }, screen)).err)
      .toMatch(/^Warning: /);
    expect((await runCli(["decode", "a", "--ndjson"], { a: truncated }, screen)).err).toMatch(
      /^Warning: /,
    );
  });
  it("prints ten warnings with the same code and counts the rest", async () => {
    const { out, err } = await runCli(["decode", "--ndjson", "a"], {
      a: await readRecording("errors.pcap"),
    });
    const events = splitLines(out).filter((line) => line.includes('"code":"unanswered"'));
    expect(events.length).toBe(12);
    expect(splitLines(err).length).toBe(11);
    expect(splitLines(err).at(-1)).toBe('Suppressed 2 more warnings with code "unanswered".');
  });
});

describe("kafka-wire decode --summary of forwarded requests", () => {
  it("counts each Envelope once, as diagnose does", async () => {
    const files = { a: await readRepoFile("test/fixtures/captures/broker-4.4/describe.pcap") };
    const { out } = await runCli(["decode", "--summary", "a"], files);
    expect(out).toContain("Envelope");
    expect(out).toContain("96 requests, 96 responses");
    expect((await runCli(["diagnose", "a"], files)).out).toContain("96 requests and 96 responses");
  });
});

describe("kafka-wire decode --filter with a topic that is known only by ID", () => {
  const id = "5fcoOTD4RIaalwEIYE4MZw";
  async function readErrors(...args: string[]): Promise<string> {
    const a = await readRepoFile("test/fixtures/captures/incidents/late-lag.pcap.gz");
    return (await runCli(["decode", "--filter", ...args, "a"], { a })).err;
  }

  it("lists the ID if the filter has a name", async () => {
    for (const args of [["topic==lag2"], ["Fetch && Topic~lag"], ["topic!=lag2", "--summary"]]) {
      expect(await readErrors(...args)).toMatch(new RegExp(`known only by ID.*${id}`));
    }
  });
  it("has no hint if the filter has that ID, or no name", async () => {
    for (const filter of [`topic==${id}`, `topic==lag2 || topic==${id}`, "topic && Fetch"]) {
      expect(await readErrors(filter)).not.toContain("only by ID");
    }
  });
});
