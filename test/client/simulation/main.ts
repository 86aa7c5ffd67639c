// `main.ts SEED` prints everything that happens in one run. `main.ts FIRST LAST` prints the seeds in
// that range that fail. The name of a series can come first, as in `main.ts deployments 17`.

import process from "node:process";
import { PLANS, type Series, simulate, simulateSeeds } from "./simulation.ts";

const args = process.argv.slice(2);
const series = args[0]! in PLANS ? args.shift() as Series : "faults";
const [first = 1, last] = args.map(Number);
if (last === undefined) {
  const { problems, violations } = await simulate(first, console.log, PLANS[series](first));
  console.log({ problems, violations });
} else {
  for (let seed = first; seed <= last; seed++) {
    for (const failure of (await simulateSeeds(seed, seed, series)).failures) {
      console.log(failure);
      process.exitCode = 1;
    }
  }
  console.log(`Ran seeds ${first} to ${last} in ${Math.round(performance.now() / 1000)} s.`);
}
