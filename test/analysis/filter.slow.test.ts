// The outcome of these tests depends on real time.

import { describe, expect, it } from "vitest";
import { OptionsError } from "kafka-wire";
import { parseFilter } from "kafka-wire/analysis";
import { request } from "./events.ts";

const query = request({ topics: null, allowAutoTopicCreation: false });

describe("parseFilter with hostile input", () => {
  it("searches a long client ID for a long substring in under a second", () => {
    const clientId = "a".repeat(32_000);
    const event = request({}, { header: { ...query.header, clientId } });
    const filter = parseFilter(`client~"${"a".repeat(2_000)}b" || client~"${"ab".repeat(900)}"`);
    const start = performance.now();
    for (let i = 0; i < 20; i++) expect(filter(event)).toBe(false);
    expect(performance.now() - start).toBeLessThan(1_000);
  });

  it("parses or rejects expressions of the maximum length in under a second", () => {
    const start = performance.now();
    for (const text of ["(", "!", "a", "&", '"', "a&&", "(a)", "message.", "~", "\\"]) {
      expect(parseError(text.repeat(4_000 / text.length))).toBeInstanceOf(OptionsError);
    }
    expect(parseError("error!=0||".repeat(390) + "gap")).toBeUndefined();
    expect(performance.now() - start).toBeLessThan(1_000);
  });
});

function parseError(text: string): OptionsError | undefined {
  try {
    parseFilter(text);
    return undefined;
  } catch (error) {
    if (error instanceof OptionsError) return error;
    throw error;
  }
}
