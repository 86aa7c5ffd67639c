// Checks the codecs and the JSON mapping against bodies written by Kafka's own classes.

import { describe, expect, it } from "vitest";
import { formatJson, parseJson } from "kafka-wire/json";
import { type Known, known } from "./catalog.ts";
import { difference, failures } from "./failures.ts";
import { findMissing, findObsolete } from "../../fixtures/golden/generator/coverage.ts";
import { type BodyLine, goldenBodies, listGoldenFiles } from "../../support/golden.ts";
import { toHex } from "../../support/hex.ts";
import { normalizeJson } from "../../support/json_text.ts";
import { roundTripJson } from "./json_round_trip.ts";

for (const name of [...listGoldenFiles("kafka"), "pod"]) {
  const lines = await goldenBodies(name);

  describe(`the golden file ${name}`, () => {
    it("round-trips every body to the same bytes", () => {
      expect(failing(lines, ({ body, version }, { decode, encode }) => {
        return difference(toHex(body), toHex(encode(decode(body, version), version)));
      })).toEqual([]);
    });

    it("formatJson() matches Kafka's JSON", () => {
      expect(failing(lines, ({ body, version, json }, { decode, shape }) => {
        return difference(normalizeJson(json), formatJson(shape, decode(body, version), version));
      })).toEqual([]);
    });

    it("parseJson() restores every field that Kafka's JSON contains", () => {
      expect(roundTripJson(lines)).toEqual([]);
    });
  });
}

describe("golden files", () => {
  it("include a default tagged struct in JSON only because it has unknown tags", async () => {
    const odd = '"currentLeader":{"leaderId":-1,"leaderEpoch":-1}';
    const { body, version, json } = (await goldenBodies("kafka-4.4")).find(({ message, json }) =>
      message === "FetchResponse" && json.includes(odd)
    )!;
    const { decode, encode, shape } = known.get("FetchResponse")!;
    expect(formatJson(shape, decode(body, version), version)).toContain(odd);
    const again = decode(encode(parseJson(shape, json, version), version), version);
    expect(formatJson(shape, again, version)).not.toContain(odd);
  });

  it("cover every version of every message but SubscriptionInfoData", async () => {
    const missing = new Set((await findMissing()).map((it) => `${it.message} v${it.version}`));
    if (missing.size === 0) return;
    throw new Error(
      `Golden vectors are missing for ${[...missing].join(", ")}. ` +
        "Run `npm run vectors` to write them with Kafka's classes.",
    );
  });

  it("have no version that the schemas lack", async () => {
    const obsolete = await findObsolete();
    if (obsolete.length === 0) return;
    throw new Error(
      `The codecs lack ${obsolete.join(", ")}. Run \`npm run generate\` if the schemas have ` +
        "those versions, and otherwise `npm run vectors -- --remove NAME VERSION`.",
    );
  });
});

function failing(
  lines: readonly BodyLine[],
  check: (line: BodyLine, codec: Known) => string,
): string[] {
  const label = ({ message, version }: BodyLine, i: number) =>
    `line ${i + 1}, ${message} v${version}`;
  return failures(lines, label, (line) => check(line, known.get(line.message)!));
}
