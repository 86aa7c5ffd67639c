// Random steps of one consumer. Seeks stay near the position, where the rules for records in
// progress, buffered records and commits meet.

import { Random } from "../../../support/random.ts";
import type { Scenario, Step } from "../steps.ts";
import { join, withProtocol } from "./consumers.ts";

const RECORD_COUNT = 60;
const STEP_COUNT = 30;

/** Returns a scenario that avoids the known differences, so that it needs no pins. */
export function createRandomScenario(seed: number): Scenario {
  const random = new Random(seed);
  const batchSize = random.one([1, 1, 3, 5]);
  const steps = join({ "max.poll.records": batchSize, "enable.auto.commit": random.chance(50) });
  // This only aims the seeks, and keeps `take` from waiting at the end of the log.
  let position = 0;
  const take = (): Step => {
    position += batchSize;
    return { do: "take" };
  };
  const seek = (): Step => {
    const target = position + random.below(2 * batchSize + 4) - batchSize - 2;
    position = Math.max(0, Math.min(target, RECORD_COUNT));
    return { do: "seek", to: position };
  };
  const moves: (() => Step[])[] = [
    () => [take()],
    () => [take(), { do: "position" }],
    () => [seek()],
    () => [seek(), { do: "position" }],
    () => [take(), { do: "fail" }, seek()],
    () => [take(), { do: "commitRecords" }, { do: "groupOffsets" }],
    () => [take(), { do: "finish" }, { do: "commit" }, { do: "groupOffsets" }],
    () => [take(), seek(), { do: "commit" }, { do: "groupOffsets" }],
    () => [{ do: "pause" }, seek(), { do: "resume" }],
  ];
  for (let i = 0; i < STEP_COUNT && position + batchSize <= RECORD_COUNT; i++) {
    steps.push(...random.one(moves)());
  }
  steps.push({ do: "read" }, { do: "close" }, { do: "groupOffsets" });
  const scenario = { name: `random steps with seed ${seed}`, records: [RECORD_COUNT], steps };
  return withProtocol(seed % 2 ? "eager" : "KIP-848", scenario);
}
