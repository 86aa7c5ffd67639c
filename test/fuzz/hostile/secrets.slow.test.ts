import { inspect } from "node:util";
import { describe, expect, it } from "vitest";
import { allMessageVersions } from "../../support/plan.ts";
import {
  createSecretFrames,
  failingDecodes,
  failingEncodes,
  failingFormats,
  failingFrames,
  failingParses,
  findLeaks,
} from "./failing_calls.ts";
import { everyNth } from "./sampling.ts";
import { collectTexts, createLeakyErrors, leaks } from "./secrets.ts";

const latest = allMessageVersions().filter(({ codec, version }) => version === codec.maxVersion);

function inspectFully(error: unknown): string {
  return inspect(error, { showHidden: true, depth: Infinity, maxStringLength: Infinity });
}

describe("the leak detector", () => {
  it("finds the secret in the output of util.inspect", () => {
    expect(createLeakyErrors().map(inspectFully).filter(leaks).length).toBeGreaterThan(15);
  });
});

describe("codec errors", () => {
  const generators = {
    decode: failingDecodes,
    encode: failingEncodes,
    formatJson: failingFormats,
    parseJson: failingParses,
  };
  for (const [name, generate] of Object.entries(generators)) {
    it(`from ${name} do not expose a secret in any message`, () => {
      const calls = latest.flatMap((target) => [...generate(target)]);
      expect(calls.length).toBeGreaterThan(500);
      expect(findLeaks(calls)).toEqual([]);
    });
  }

  it("from the frame decoders do not expose a secret in the header or body", () => {
    const frames = ["Metadata", "SaslAuthenticate", "AlterConfigs"].flatMap(createSecretFrames);
    const calls = frames.flatMap(failingFrames);
    expect(calls.length).toBeGreaterThan(500);
    expect(findLeaks(calls)).toEqual([]);
  });

  it("do not expose a secret through util.inspect", () => {
    const all = latest.flatMap((target) => [...failingDecodes(target), ...failingEncodes(target)]);
    const calls = everyNth(all, 10);
    expect(calls.length).toBeGreaterThan(4_000);
    expect(findLeaks(calls, (error) => [...collectTexts(error), inspectFully(error)])).toEqual([]);
  });
});
