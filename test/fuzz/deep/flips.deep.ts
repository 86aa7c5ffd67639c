import { describe, expect, it } from "vitest";
import { flipAll } from "../hostile/flips.ts";
import { prefixFailures } from "../hostile/prefixes.ts";
import { withoutStacks } from "../hostile/oracle.ts";
import { bodyVectors, type Vector } from "../../support/vectors.ts";

// The other files are in npm test.
const files: readonly [name: string, vectors: readonly Vector[]][] = [
  ["kafka-2024-10", await bodyVectors("kafka-2024-10")],
  ["pod", await bodyVectors("pod")],
];

describe("reliability R-06, deep: a flipped bit", () => {
  for (const [name, vectors] of files) {
    it(`of ${name} is refused, or read and explained`, () => {
      const { flips, accepted, failures } = withoutStacks(() => flipAll(name, vectors));
      expect(failures).toEqual([]);
      expect(accepted / flips).toBeGreaterThan(0.5);
    });
  }
});

describe("reliability R-05, deep: a proper prefix", () => {
  for (const [name, vectors] of files) {
    it(`of a body in ${name} is refused where it ends`, () => {
      expect(withoutStacks(() => prefixFailures(vectors))).toEqual([]);
    });
  }
});
