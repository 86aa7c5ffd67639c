// Plays the same scenarios on Java's clients and on ours. See "Comparing with Java" in README.md.

import { declareRound } from "./java_comparison/round.ts";

await declareRound({ isDeep: false, seeds: 4 });
