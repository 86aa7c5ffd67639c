// Runs in which the clients are far from the cluster, and a producer starts with a backlog.

import { INPUT, type World } from "./world.ts";
import { supervise, Writer } from "./workloads.ts";

export const NARROW_KBPS = 256;
/** On the narrow link, the backlog takes longer than the delivery timeout. */
const FAULTY = { bytes: 2_000_000, deliveryTimeoutMs: 30_000, requestTimeoutMs: 10_000 };
/** A shorter request timeout than the default can expire when several brokers share that link. */
const HEALTHY = { bytes: 3_000_000, deliveryTimeoutMs: 60_000, requestTimeoutMs: 30_000 };

/** Writes large records as fast as `ready` allows. If nothing is wrong with the cluster, none may fail. */
export function sendBacklog(world: World, isHealthy: boolean): Promise<void> {
  const { random } = world;
  const acks = world.choose("backlogAcks", ["all", 1] as const);
  const { bytes, ...timeouts } = isHealthy ? HEALTHY : FAULTY;
  let remainingBytes = bytes;
  return supervise(world, "producer", async (process) => {
    const writer = await Writer.create(world, process, {
      ...timeouts,
      acks,
      enableIdempotence: acks === "all",
      maxBlockMs: 60_000,
      // A partition that is much busier than the others waits longest for its turns.
      ...random.chance(30) && { partitioner: (_, count) => random.chance(80) ? 0 : count - 1 },
    });
    const sends: Promise<boolean>[] = [];
    while (process.isRunning && !process.hasGivenUp && remainingBytes > 0) {
      const padding = random.one([1_000, 5_000, 5_000, 20_000]);
      remainingBytes -= padding;
      await writer.producer.ready();
      sends.push(writer.send(INPUT, "", undefined, padding));
    }
    const failedCount = (await Promise.all(sends)).filter((isSent) => !isSent).length;
    if (isHealthy && failedCount > 0) {
      world.reportProblem(`${failedCount} records have failed at a healthy cluster`);
    }
    return remainingBytes <= 0;
  });
}

export const LINK_INCIDENTS: Readonly<Record<string, (world: World) => unknown>> = {
  /** The requests in flight were made for a faster link. */
  async narrowedLink(world) {
    const networks = Array.from(world.processes, ({ network }) => network);
    for (const network of networks) network.kbps = NARROW_KBPS / 2;
    await world.sleep(world.random.one([3_000, 20_000, 50_000]));
    for (const network of networks) network.kbps = world.link!.kbps;
  },
};
