/** The invariants of a cluster, with the minimum number of checks that 100 seeds must perform. */
export const INVARIANTS = {
  "a call ends exactly once": 10_000,
  "a call ends by its deadline, and times out no earlier": 50_000,
  "a call receives its own response, from the node of its route": 3_000,
  "a call is sent again only if that is safe and it has retries left": 5_000,
  "a call is retried instead of completing with a routing error": 3_000,
  'no broker has processed a call that failed with sent: "no"': 1_000,
  "calls to one node without retries are written in order": 100,
  "nothing is written to a throttled connection": 2_000,
  "requests go to the advertised address of their node": 500,
  "a node is reported as moved exactly if its host or port has changed": 100,
  "nothing is sent to an address that its node has left": 5_000,
  "connections from before a rebootstrap are no longer used": 5_000,
  "every socket is opened once and closed once": 2_000,
  "calls for any node start one connection attempt at a time": 500,
  "metadata refreshes do not overlap and keep their backoff": 3_000,
  "metadata from another cluster is ignored": 10_000,
  "leader epochs decrease only if several responses agree": 5_000,
  "an overdue call is not sent": 3_000,
  "a connection that was idle is probed before it is used": 3_000,
  "a rebootstrap discards the metadata, respects its backoff and needs a cause": 200,
  "allNodesDown is emitted once per outage": 20,
  "calls succeed in a healthy cluster, and soon after a recovery": 500,
  "the deadline is in the future and timers do not spin": 20_000,
  "effects are numbered, and none follows closed": 20_000,
  "only commands are rejected, and all of them after closed": 20_000,
  "drain and close finish in time": 100,
  "brokers receive only requests that they can read": 300,
} as const;

export type Invariant = keyof typeof INVARIANTS;

/** Records one check of an invariant. `describe` is called only if it does not hold. */
export type Check = (invariant: Invariant, holds: boolean, describe: () => string) => void;

/** A broken cluster violates invariants everywhere, so only the first violations are kept. */
const MAX_VIOLATIONS = 20;

/** The results of any number of simulation runs. */
export class Report {
  readonly checkCounts: Map<Invariant, number> = new Map();
  readonly violations: string[] = [];
  /** The effect types, reasons and incidents that have occurred. */
  readonly seen: Set<string> = new Set();

  createCheck(seed: number): Check {
    return (invariant, holds, describe) => {
      this.checkCounts.set(invariant, (this.checkCounts.get(invariant) ?? 0) + 1);
      if (holds || this.violations.length >= MAX_VIOLATIONS) return;
      this.violations.push(`Seed ${seed} violates "${invariant}": ${describe()}`);
    };
  }
}
