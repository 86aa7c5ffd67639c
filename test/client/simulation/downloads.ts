// With ample memory and slow handlers, a consumer downloads what it handles, plus a few MiB for each
// partition at the start and at each rebalance or seek.

import { sum } from "../../support/lists.ts";
import { formatBytes, type Member, MIB, readBacklogs, type Rule } from "./backlogs.ts";
import type { World } from "./world.ts";

/** Java's consumer has up to 1 MiB of a partition in its buffer, and 1 MiB on the way. */
const MAX_AHEAD_BYTES = 4 * MIB;
/** A broker cuts a response's last batch at the limit, so that part is downloaded again. */
const OVERHEAD = 1.1;
/** It exceeds the default `fetchMaxBytes`, so only the consumer limits how far it reads ahead. */
const BACKLOG_BYTES = 60_000_000;

export function runDownloads(world: World): Promise<void> {
  const { random } = world;
  const partitionCount = random.one([1, 2, 2, 4]);
  const batchBytes = world.choose("batchBytes", [16_000, 100_000, 1_000_000]);
  const backlogBytes = BACKLOG_BYTES / partitionCount;
  return readBacklogs(world, {
    topics: [
      {
        name: "busy",
        partitionCount,
        batchBytes,
        batchLength: Math.ceil(batchBytes / 10_000),
        backlogBytes,
      },
      { name: "quiet", partitionCount: 2, batchBytes: 100, batchLength: 1, backlogBytes: 0 },
    ],
    options: {},
    // A MiB lasts for many round trips, so no handler gains anything from a larger buffer.
    bytesPerMs: random.one([20, 200]),
    brokerDelaysMs: [0, 0, 200],
    intervalMs: 10_000,
    maxDurationMs: 90_000,
    createRules: (member) => [createRule(world, member)],
  });
}

function createRule(world: World, { process }: Member): Rule {
  let handledBytes = 0;
  let aheadBytes = 0;
  let startCount = 0;
  return {
    handleStart({ logBytes }) {
      // A quiet partition must not excuse what the others download.
      aheadBytes += logBytes > MAX_AHEAD_BYTES ? MAX_AHEAD_BYTES : MIB / 10;
      startCount++;
    },
    handleDelivery(records) {
      handledBytes += sum(records.map(({ recordBytes }) => recordBytes));
    },
    check() {
      const bytes = sum(process.network.sockets.map(({ receivedBytes }) => receivedBytes));
      const maxBytes = OVERHEAD * handledBytes + Math.max(aheadBytes, MIB);
      if (bytes <= maxBytes) return;
      world.reportProblem(
        `${process.name} downloads too much: ${formatBytes(bytes)} to handle ` +
          `${formatBytes(handledBytes)}. After ${startCount} assignments and seeks of a ` +
          `partition, the limit is ${formatBytes(maxBytes)}`,
      );
    },
  };
}
