// Adds the scenarios that wait for time limits, or repeat others with another group protocol.

import { declareRound } from "./java_comparison/round.ts";

await declareRound({ isDeep: true, seeds: 100 });
