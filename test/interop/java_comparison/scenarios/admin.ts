import { type Scenario, START_TIME } from "../steps.ts";

export const ADMIN_SCENARIOS: readonly Scenario[] = [
  {
    name: "the offset of a time",
    records: [3],
    steps: [
      { do: "openAdmin" },
      { do: "listOffset", time: START_TIME + 500 },
      {
        do: "listOffset",
        time: START_TIME + 2_001,
        differs: { row: "`listOffsets` returns the end", java: "-1", ours: "3" },
      },
    ],
  },
  {
    name: "a reset to the end of the log, and beyond it",
    records: [3],
    steps: [
      { do: "openAdmin" },
      { do: "resetOffset", offset: 3 },
      { do: "groupOffsets" },
      {
        do: "resetOffset",
        offset: 4,
        differs: { row: "`resetOffsets` rejects", java: "ok", ours: "error NO_OFFSET" },
      },
    ],
  },
];
