// Derives the brokers, client options and fault rates of a simulation run from its seed.

import { type AnyRedirector, parseRedirector } from "kafka-wire";
import type { AnyClusterOptions } from "../../../../codec/client/cluster/options.ts";
import type { FakeNodeOptions } from "../../../../codec/testing/node_options.ts";
import { RANDOM_FAULTS, type RandomFaults } from "../../../support/network.ts";
import { Random } from "../../../support/random.ts";

export interface Scenario {
  readonly seed: number;
  readonly options: AnyClusterOptions;
  readonly brokers: readonly FakeNodeOptions[];
  readonly usesControllers: boolean;
  /** Whether calls use only the routes "any" and "bootstrap". */
  readonly usesAnyNodeOnly: boolean;
  /** Whether the run has no faults or incidents. */
  readonly isHealthy: boolean;
  readonly networkFaults: RandomFaults;
  /** The percentage of inputs before which the clock jumps forwards or backwards. */
  readonly clockJumps: number;
  /** The percentage of timers that fire early or late. */
  readonly timerErrors: number;
  /** The percentage of reports that are repeated after their attempt has ended. */
  readonly staleReports: number;
  readonly startMs: number;
  /** The delays between two commands, and between two incidents, to choose from. */
  readonly commandIntervals: readonly number[];
  readonly incidentIntervals: readonly number[];
  /** The percentage of inputs after which some effects are left unpolled. */
  readonly lazyPolls: number;
  /** The percentage of steps before which the process is paused. */
  readonly pauses: number;
}

/** The API versions of Kafka 4.4, 4.1, 3.6, 2.8, 2.4 and 1.0. */
export const RELEASES: readonly NonNullable<FakeNodeOptions["versions"]>[] = [
  {},
  { ApiVersions: { max: 4 }, DescribeCluster: { max: 2 } },
  {
    ApiVersions: { max: 3 },
    CreateTopics: { max: 7 },
    FindCoordinator: { max: 4 },
    Metadata: { max: 12 },
    Produce: { max: 9 },
  },
  {
    ApiVersions: { max: 3 },
    DescribeCluster: { max: 0 },
    FindCoordinator: { max: 3 },
    Metadata: { max: 11 },
    Produce: { max: 9 },
  },
  { ApiVersions: { max: 3 }, DescribeCluster: null, Metadata: { max: 9 }, Produce: { max: 8 } },
  {
    ApiVersions: { max: 1 },
    CreateTopics: { min: 0, max: 2 },
    DescribeCluster: null,
    DescribeConfigs: { min: 0, max: 1 },
    FindCoordinator: { max: 1 },
    Heartbeat: { max: 1 },
    Metadata: { max: 5 },
    Produce: { max: 5 },
  },
];

export const PODS = [null, "main", "main", "canary"];
export const CREDENTIALS = { username: "ada", password: "lovelace" };

/** Redirectors that lead to the right brokers. */
const CORRECT_REDIRECTORS: readonly (AnyRedirector | null)[] = [
  null,
  null,
  parseRedirector("broker-1 => tunnel-1; broker-2 => tunnel-2; purpose:bootstrap => keep"),
  parseRedirector("node:1-9 => tunnel-{nodeId}"),
  ({ host }) => ({
    type: "candidates",
    candidates: [{ host: host.replace("broker", "tunnel") }, { host }],
  }),
];

export const REDIRECTORS: readonly (AnyRedirector | null)[] = [
  ...CORRECT_REDIRECTORS,
  parseRedirector("purpose:broker => broker-1:9092"),
  ({ attempt }) =>
    ([
      null,
      { type: "reject", message: "not now" },
      { type: "to", host: "nowhere" },
      { type: "to", host: "300.1.1.1" },
    ] as const)[attempt % 5],
];

const SHORT_TIMEOUTS = {
  socketConnectionSetupTimeoutMs: 600,
  socketConnectionSetupTimeoutMaxMs: 2_000,
  connectTimeoutMs: 200,
  requestTimeoutMs: 300,
  connectionsMaxIdleMs: 2_500,
  defaultApiTimeoutMs: 3_000,
};

/** @param isLongRun Uses the default timeouts, seconds between calls and minutes between incidents. */
export function createScenario(seed: number, isLongRun = false): Scenario {
  const random = new Random(Math.imul(seed, 0x9e3779b1) ^ 0x632be5ab);
  const isFast = !isLongRun && random.chance(80);
  const isHealthy = seed % 8 === 0;
  const usesControllers = random.chance(8);
  const severity = isHealthy ? 0 : random.one([0, 0.3, 1, 2]);
  const rates = RANDOM_FAULTS.map((fault) => {
    const isPerPacket = ["drop", "cut", "delay", "cutMidFrame"].includes(fault);
    return [
      fault,
      random.chance(60) ? severity * (1 + random.below(10)) / (isPerPacket ? 8 : 1) : 0,
    ];
  });
  const hasJumps = !isHealthy && random.chance(30);
  return {
    seed,
    options: createOptions(random, isFast, isHealthy),
    brokers: Array.from({ length: random.one([1, 2, 3, 3, 3, 5]) }, () => ({
      versions: random.one([{}, ...RELEASES]),
      pod: random.one(PODS),
      rack: random.one([null, "r1", "r2"]),
    })),
    usesControllers,
    usesAnyNodeOnly: !usesControllers && random.chance(15),
    isHealthy,
    networkFaults: {
      ...Object.fromEntries(rates),
      splitChunk: random.one([0, 20, 60]),
      joinChunks: random.one([0, 20, 60]),
    },
    clockJumps: hasJumps ? 2 : 0,
    timerErrors: isHealthy ? 0 : hasJumps ? 10 : 3,
    staleReports: isHealthy ? 0 : random.one([0, 5, 30]),
    startMs: random.one([0, 1_000, 123_456.75, -5_000, 2_147_483_000, 1_700_000_000_000]),
    commandIntervals: isLongRun
      ? [100, 1_000, 10_000, 30_000]
      : random.one([[0, 1, 5, 30], [0, 20, 100, 400], [5, 300, 1_000, 4_000], [0, 5, 100, 12_000]]),
    incidentIntervals: [20, 200, 1_000, 3_000].map((ms) =>
      ms * (isLongRun ? 300 : isFast ? 1 : 20)
    ),
    lazyPolls: random.one([0, 0, 0, 20]),
    pauses: isHealthy || isLongRun ? 0 : 1,
  };
}

function createOptions(random: Random, isFast: boolean, isHealthy: boolean): AnyClusterOptions {
  const maybe = (percent: number, options: Partial<AnyClusterOptions>) =>
    random.chance(percent) && options;
  const triggers = isHealthy ? [4_000, 300_000] : isFast ? [0, 50, 500, 4_000] : [20_000, 300_000];
  return {
    seed: random.below(2 ** 31),
    metadataMaxAgeMs: random.one(
      isFast ? [10, 300, 2_000, 60_000, 60_000] : [1_000, 300_000, 300_000],
    ),
    metadataRecoveryRebootstrapTriggerMs: random.one(triggers),
    maxInFlightRequestsPerConnection: random.one([1, 2, 5, 5, 5, 8]),
    ...isFast && SHORT_TIMEOUTS,
    ...maybe(15, { metadataRecoveryStrategy: "none" }),

    ...maybe(15, { metadataClusterCheckEnable: false }),
    ...maybe(20, { retryBackoffMs: random.one(isFast ? [0, 1, 10] : [10]) }),
    ...maybe(20, { retryBackoffMs: 20, retryBackoffMaxMs: 300 }),

    ...maybe(15, { metadataMaxIdleMs: 500 }),

    ...maybe(10, { connectTimeoutMs: null }),
    ...maybe(15, { reconnectBackoffMs: random.one([0, 1, 300]) }),

    ...maybe(40, { connectionsMaxIdleMs: -1 }),
    ...maybe(15, { transport: { resolve: false } }),
    ...maybe(8, {
      tls: false,
      sasl: { mechanism: "PLAIN", ...CREDENTIALS },
    }),
    ...maybe(20, { redirector: random.one(isHealthy ? CORRECT_REDIRECTORS : REDIRECTORS) }),
  };
}
