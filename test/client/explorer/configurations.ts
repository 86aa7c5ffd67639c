// The configurations to explore. Timeouts are a few milliseconds, so that every state is reachable.

import type { RedirectDecision, RedirectInput } from "kafka-wire";
import type { ConnectionOptions, FailureReason } from "kafka-wire/client-parts";
import type { Traits } from "./environment.ts";

export interface Configuration {
  readonly name: string;
  /** The expected number of states. If it changes, the connection's behaviour has changed. */
  readonly states: number;
  readonly options: Partial<ConnectionOptions>;
  readonly traits?: Partial<Traits>;
  readonly timing?: Partial<Timing>;
}

/** The times at which inputs are tried. */
export interface Timing {
  /** Delays of ticks, measured from the previous input. */
  readonly tickDelaysMs: readonly number[];
  /** Delays of ticks, measured from the deadline. */
  readonly tickLatenessMs: readonly number[];
  /** Delays of other inputs, measured from the deadline. They are also tried without any delay. */
  readonly inputLatenessMs: readonly number[];
  /** A delay that outlasts every timeout. */
  readonly longDelayMs: number;
  /** Whether another input may follow `send`, `probe` or `connect` before their effects are polled. */
  readonly delaysPolling: boolean;
}

export const DEFAULT_OPTIONS: ConnectionOptions = {
  host: "b1",
  port: 9092,
  seed: 1,
  connectTimeoutMs: 2,
  socketConnectionSetupTimeoutMs: 3,
  socketConnectionSetupTimeoutMaxMs: 3,
  requestTimeoutMs: 2,
  connectionsMaxIdleMs: 2,
  reconnectBackoffMs: 1,
  reconnectBackoffMaxMs: 1,
  maxInFlightRequestsPerConnection: 2,
  receiveMaxFrameBytes: 1_000,
};

export const DEFAULT_TRAITS: Traits = {
  sessionMs: 0,
  throttleMs: 0,
  handshakeMax: 1,
  addresses: [["10.0.0.1"], []],
  decisions: [],
  splits: [],
  invalidBytes: ["negative size"],
  acksZero: false,
  respondsToAcksZero: false,
  graceMs: 0,
  versionFaults: false,
  timeouts: [],
  coalesce: true,
  wrongCluster: false,
};

export const DEFAULT_TIMING: Timing = {
  tickDelaysMs: [0, 1],
  tickLatenessMs: [0, 1],
  inputLatenessMs: [0],
  longDelayMs: 500,
  delaysPolling: false,
};

/** Leaves out DNS. */
const DIRECT = { host: "10.0.0.1" } as const;
const TLS = { tls: true } as const;
const PLAIN = {
  tls: false,
  sasl: { mechanism: "PLAIN", username: "u", password: "p" },
} as const;
const EXTERNAL = { tls: false, sasl: { mechanism: "EXTERNAL" } } as const;
const OAUTH = { tls: false, sasl: { mechanism: "OAUTHBEARER" } } as const;
/** Requests can outlast a 7 ms session, so that it expires before it can be renewed. */
const RENEWAL = {
  connectionsMaxIdleMs: -1,
  requestTimeoutMs: 3,
  maxInFlightRequestsPerConnection: 1,
} as const;
const SHORT_SESSION: Partial<Traits> = { sessionMs: 7 };
const VERSION_FAULTS: Partial<Traits> = { versionFaults: true };
/** Inputs come after the deadline, as they do when the process has been paused. */
const PAUSES: Partial<Timing> = { inputLatenessMs: [1] };

/** The environment reports the decision, so this promise never has to settle. */
function decideLater(): PromiseLike<null> {
  return { then: () => decideLater() as never };
}

function twoCandidates(): RedirectDecision {
  return { type: "candidates", candidates: [{ host: "c1" }, { host: "10.0.0.8", port: 9093 }] };
}

/** Rejects the attempt that follows a routine disconnect, such as the expiry of a session. */
export function rejectReconnect({ lastFailure }: RedirectInput): RedirectDecision | null {
  return isRoutine(lastFailure) ? { type: "reject", message: "test" } : null;
}

export function isRoutine(reason: FailureReason | null | undefined): boolean {
  return reason === "INVALIDATED" || reason === "PEER_IDLE_CLOSE";
}

export const CONFIGURATIONS: readonly Configuration[] = [
  {
    name: "TLS as part of opening the socket",
    states: 175,
    options: { ...TLS, transport: { tls: "with-open", resolve: false } },
    traits: { acksZero: true },
  },
  {
    name: "split and malformed frames",
    states: 467,
    options: { ...DIRECT, requestTimeoutMs: 3, connectionsMaxIdleMs: 3 },
    traits: {
      splits: [2, 6],
      invalidBytes: ["negative size", "size 3", "size too large", "TLS", "unsolicited"],
    },
    timing: { inputLatenessMs: [0, 1] },
  },
  {
    name: "throttling",
    states: 917,
    options: DIRECT,
    traits: { ...VERSION_FAULTS, throttleMs: 1, acksZero: true },
  },
  {
    name: "per-request timeouts",
    states: 244,
    options: DIRECT,
    traits: { timeouts: [1], acksZero: true },
  },
  {
    name: "TLS and ApiVersions",
    states: 246,
    options: { ...TLS, socketConnectionSetupTimeoutMs: 4, socketConnectionSetupTimeoutMaxMs: 4 },
    traits: VERSION_FAULTS,
  },
  { name: "PLAIN", states: 293, options: PLAIN, traits: VERSION_FAULTS },
  { name: "PLAIN with raw tokens", states: 203, options: PLAIN, traits: { handshakeMax: 0 } },
  {
    name: "an external mechanism over TLS",
    states: 245,
    options: { ...EXTERNAL, tls: true },
  },
  {
    name: "two addresses",
    states: 522,
    options: { ...TLS },
    traits: { addresses: [["10.0.0.1", "10.0.0.2"], ["10.0.0.2", "10.0.0.1"], []] },
  },
  { name: "two redirect candidates", states: 256, options: { redirector: twoCandidates } },
  {
    name: "an asynchronous redirector",
    states: 703,
    options: { redirector: decideLater },
    traits: {
      decisions: [
        null,
        { type: "to", host: "10.0.0.7" },
        twoCandidates(),
        { type: "reject", message: "test" },
        { type: "to", host: "" },
      ],
    },
  },
  {
    name: "postponed timeouts",
    states: 770,
    options: { ...DIRECT, connectTimeoutMs: 1 },
    traits: { graceMs: 2 },
    timing: PAUSES,
  },
  {
    name: "postponed timeouts and throttling",
    states: 974,
    options: { ...DIRECT, connectionsMaxIdleMs: -1, maxInFlightRequestsPerConnection: 1 },
    traits: { graceMs: 1, throttleMs: 1 },
    timing: PAUSES,
  },
  {
    name: "postponed timeouts and reauthentication",
    states: 646,
    options: { ...DIRECT, ...PLAIN, ...RENEWAL, connectTimeoutMs: 3 },
    traits: { sessionMs: 4, graceMs: 1, acksZero: true },
    timing: { ...PAUSES, tickDelaysMs: [] },
  },
  {
    name: "responses to acks=0",
    states: 232,
    options: DIRECT,
    traits: { acksZero: true, respondsToAcksZero: true },
  },
  {
    name: "no backoff",
    states: 130,
    options: { reconnectBackoffMs: 0, reconnectBackoffMaxMs: 0 },
  },
  {
    name: "growing timeouts and backoff",
    states: 456,
    options: {
      connectTimeoutMaxMs: 4,
      socketConnectionSetupTimeoutMaxMs: 6,
      reconnectBackoffMs: 2,
      reconnectBackoffMaxMs: 4,
    },
  },
  {
    name: "the cluster and node check",
    states: 168,
    options: { ...DIRECT, clusterId: "c", nodeId: 1 },
    traits: { ...VERSION_FAULTS, wrongCluster: true },
  },
  {
    name: "reauthentication",
    states: 1326,
    options: { ...PLAIN, ...RENEWAL, ...DIRECT, maxInFlightRequestsPerConnection: 2 },
    traits: { ...SHORT_SESSION, acksZero: true },
  },
  {
    name: "reauthentication with OAUTHBEARER and an asynchronous redirector",
    states: 932,
    options: { ...OAUTH, ...RENEWAL, ...DIRECT, redirector: decideLater },
    traits: SHORT_SESSION,
  },
  {
    name: "a rejected reconnect after a session expires",
    states: 722,
    options: { ...PLAIN, ...RENEWAL, redirector: rejectReconnect },
    traits: SHORT_SESSION,
  },
  {
    name: "delayed polling",
    states: 175,
    options: DIRECT,
    traits: { acksZero: true },
    timing: { delaysPolling: true },
  },
];
