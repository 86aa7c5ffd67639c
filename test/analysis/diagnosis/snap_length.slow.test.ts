import { describe } from "vitest";
import { sample } from "./damage.ts";
import { RECORDINGS, testSnapLengths } from "./snap_length.ts";

// `damage.deep.ts` checks every recording.
describe("A snap length", () => testSnapLengths(sample(RECORDINGS)));
