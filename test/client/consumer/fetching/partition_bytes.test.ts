import { describe, expect, it } from "vitest";
import { RESPONSE_OVERHEAD } from "../../../../codec/client/consumer/fetching/fetch_buffer.ts";
import {
  type Demand,
  type FreeSpace,
  getPartitionBytes,
  getTurnBytes,
} from "../../../../codec/client/consumer/fetching/partition_bytes.ts";

const TURN_BYTES = 100_000;
const EMPTY_BACKLOG: Demand = {
  isEmpty: true,
  isBehind: true,
  isReady: true,
  isLive: false,
  isAdmitted: false,
  isStuck: false,
  bufferedBytes: 0,
  turnBytes: TURN_BYTES,
};
const KINDS = ["live", "admitted", "waiting", "ahead", "stuck"] as const;
const NO_SPACE: FreeSpace = {
  live: false,
  admitted: false,
  waiting: false,
  ahead: false,
  stuck: false,
  responseBytes: 0,
};

const holding = (bytes: number) => ({ isEmpty: false, bufferedBytes: bytes + RESPONSE_OVERHEAD });

/** Returns each kind of space that is enough for a partition, with the bytes it may fetch. */
function listSpaces(demand: Partial<Demand>, aheadBytes = 0): [string, number][] {
  return KINDS.flatMap((kind) => {
    const space = { ...NO_SPACE, [kind]: true };
    const bytes = getPartitionBytes({ ...EMPTY_BACKLOG, ...demand }, aheadBytes, space);
    return bytes > 0 ? [[kind, bytes]] : [];
  });
}

describe("getPartitionBytes", () => {
  const table: [string, Partial<Demand>, typeof KINDS[number] | undefined][] = [
    ["an empty partition that has caught up", { isBehind: false }, "live"],
    ["an empty, busy partition that has caught up", { isBehind: false, isReady: false }, "live"],
    ["an empty live partition", { isLive: true, isAdmitted: true }, "live"],
    ["an empty backlog whose turn has come", { isAdmitted: true }, "admitted"],
    ["any other empty backlog", {}, "waiting"],
    ["an empty, busy backlog", { isReady: false, isAdmitted: true }, "ahead"],
    ["an empty, busy live partition", { isReady: false, isLive: true }, "ahead"],
    ["an empty, stuck backlog", { isReady: false, isStuck: true }, "stuck"],
    ["a backlog with a quarter of a turn", holding(TURN_BYTES / 4), "ahead"],
    [
      "a stuck backlog with little",
      { ...holding(1), isReady: false, isStuck: true },
      "stuck",
    ],
    ["a backlog with more than a quarter of a turn", holding(TURN_BYTES / 4 + 1), undefined],
    [
      "a partition that has caught up with a turn",
      { ...holding(TURN_BYTES), isBehind: false },
      "ahead",
    ],
    [
      "a partition that has caught up with more",
      { ...holding(TURN_BYTES + 1), isBehind: false },
      undefined,
    ],
  ];
  for (const [name, demand, kind] of table) {
    it(`gives ${name} ${kind ? `a turn from FreeSpace.${kind}` : "nothing"}`, () => {
      expect(listSpaces(demand)).toEqual(kind ? [[kind, TURN_BYTES]] : []);
    });
  }

  it("fetches earlier and more for a partition whose handler needs more than a turn", () => {
    const aheadBytes = 3 * TURN_BYTES;
    expect(listSpaces(holding(aheadBytes), aheadBytes)).toEqual([["ahead", aheadBytes]]);
    expect(listSpaces(holding(aheadBytes + 1), aheadBytes)).toEqual([]);
  });
});

describe("getTurnBytes", () => {
  const table = [
    ["the maximum if the size of a batch is unknown", 100, 0, 1_000],
    ["the share in whole batches, with a margin", 250, 100, 310],
    ["one batch if the share is smaller", 10, 500, 550],
    ["no more than the maximum if a batch fits into it", 5_000, 100, 1_000],
    ["one batch with a margin if it exceeds the maximum", 5_000, 2_000, 2_200],
  ] as const;
  for (const [name, shareBytes, batchBytes, expected] of table) {
    it(`returns ${name}`, () => expect(getTurnBytes(shareBytes, batchBytes, 1_000)).toBe(expected));
  }
});
