// `main.ts SEED` prints everything that happens in one run. `main.ts FIRST LAST` prints the seeds in
// that range that fail.

import process from "node:process";
import { simulate, simulateSeeds } from "./simulation.ts";

const [first = 1, last] = process.argv.slice(2).map(Number);
if (last === undefined) {
  const { problems, violations } = await simulate(first, console.log);
  console.log({ problems, violations });
} else {
  for (let seed = first; seed <= last; seed++) {
    for (const failure of (await simulateSeeds(seed, seed)).failures) {
      console.log(failure);
      process.exitCode = 1;
    }
  }
  console.log(`Ran seeds ${first} to ${last} in ${Math.round(performance.now() / 1000)} s.`);
}
