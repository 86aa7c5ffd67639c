import { describe, expect, it } from "vitest";
import { readRepoFile } from "../../support/read_file.ts";
import { runCli, splitLines } from "./run_cli.ts";
import { describeStream10, type Exchange, startupStream37 } from "./recorded_exchanges.ts";

const recordings: readonly [file: string, exchanges: readonly Exchange[]][] = [
  ["describe-stream-10.txt", describeStream10],
  ["startup-stream-37.txt", startupStream37],
];

describe("kafka-wire decode with tshark output", () => {
  for (const [file, exchanges] of recordings) {
    it(`finds the same APIs, versions, correlation IDs and sizes in ${file} as Kafka`, async () => {
      const events = (await decodeLines(file, "--ndjson")).map((line) => JSON.parse(line));
      const messages = events.filter(({ kind }) => kind === "message");
      const [requests, responses] = ["request", "response"].map((direction) =>
        messages.filter((event) => event.direction === direction).map(describeEvent)
      );
      expect(requests).toEqual(exchanges.map((exchange) => describeExchange(exchange, 0)));
      expect(responses).toEqual(exchanges.map((exchange) => describeExchange(exchange, 1)));
      expect(events.filter(({ kind }) => kind === "undecodable" || kind === "gap")).toEqual([]);
    });
    it(`prints the same JSON for ${file} as Kafka`, async () => {
      const log = await decodeLines(file, "--request-log");
      expect(log.length).toBe(exchanges.length);
      expect(exchanges.filter((exchange, i) => !matchesKafka(log[i]!, exchange))).toEqual([]);
    });
  }
  it("decodes all 352 broker configs in describe-stream-10.txt, 12 of them sensitive", async () => {
    const [, line] = await decodeLines("describe-stream-10.txt", "--request-log");
    const { configs } = JSON.parse(line!).response.results[0];
    const sensitive = configs.filter((config: { isSensitive: boolean }) => config.isSensitive);
    expect([configs.length, sensitive.length]).toEqual([352, 12]);
    expect(sensitive[0].name).toBe("super.users");
  });
});

async function decodeLines(file: string, format: string): Promise<string[]> {
  const text = await readRepoFile(`test/fixtures/captures/${file}`);
  const { status, out } = await runCli(["decode", format, file], { [file]: text });
  expect(status).toBe(0);
  return splitLines(out);
}

// deno-lint-ignore no-explicit-any
function describeEvent({ apiName, version, header, range }: any): unknown[] {
  return [apiName, version, header.correlationId, range.length];
}

function describeExchange(
  { api, version, correlationId, sizes }: Exchange,
  side: 0 | 1,
): unknown[] {
  return [api, version, correlationId, sizes[side]];
}

function matchesKafka(line: string, { request, response }: Exchange): boolean {
  return line.includes(`,"request":${request},`) &&
    (response === undefined || line.includes(`,"response":${response}`));
}
