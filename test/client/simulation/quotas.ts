// Quotas, and what a client has to say about them.

import type { Process, World } from "./world.ts";

/** A broker allows a burst of this many seconds of a quota. A larger batch can never be read. */
export const QUOTA_WINDOW_SECONDS = 10;

export const QUOTA_INCIDENTS: Readonly<Record<string, (world: World) => unknown>> = {
  /** The rates are so low that even the small records of an ordinary run exceed them. */
  async lowQuota(world) {
    const { cluster, random } = world;
    const names = [...world.processes].filter(() => random.chance(70)).map(({ name }) => name);
    const rate = random.one([100, 500]);
    world.trace(() => `${names} get ${rate} bytes per second`);
    for (const name of names) {
      cluster.setQuota(name, { producerByteRate: rate, consumerByteRate: rate });
    }
    await world.sleep(random.one([3_000, 15_000, 30_000]));
    for (const name of names) cluster.setQuota(name, {});
  },
};

/** Reports a warning that blames anything else, for a process whose only trouble is a quota. */
export function checkQuotaIsBlamed(world: World, { name, role, warnings }: Process): void {
  const wrong = warnings.find((it) => !/quota/.test(it) || /not responded|network/.test(it));
  if (wrong) world.reportProblem(`${name} does not blame the quota: ${wrong}`);
  else if (warnings.length > 0) world.note(`quotaBlamed:${role}`);
}
