// The configurations to explore. Timeouts are a few milliseconds, so that every state is reachable.

import type { ConnectionOptions } from "../../../codec/client/connection/mod.ts";
import type { RedirectDecision, RedirectInput } from "../../../codec/client/redirect/mod.ts";
import { BROKER_VERSIONS } from "./broker.ts";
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
  /** Whether another input may follow `send` or `connect` before their effects are polled. */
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
  drainTimeoutMs: 2,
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
  acksZero: true,
  timeouts: [],
  coalesce: true,
  wrongCluster: false,
};

export const DEFAULT_TIMING: Timing = {
  tickDelaysMs: [0, 1],
  tickLatenessMs: [0, 1],
  inputLatenessMs: [0],
  longDelayMs: 500, // Too short to count as a stall.
  delaysPolling: false,
};

const SKIP = { negotiation: "skip", staticVersions: BROKER_VERSIONS } as const;
const TLS = { tls: true } as const;
const PLAIN = {
  tls: false,
  sasl: { mechanism: "PLAIN", username: "u", password: "p" },
} as const;
const EXTERNAL = { tls: false, sasl: { mechanism: "EXTERNAL" } } as const;
/** Requests can outlast a 7 ms session, so that it expires before it can be renewed. */
const RENEWAL = {
  ...SKIP,
  connectionsMaxIdleMs: -1,
  requestTimeoutMs: 3,
  maxInFlightRequestsPerConnection: 1,
} as const;
const SHORT_SESSION: Partial<Traits> = { sessionMs: 7 };

function twoCandidates(): RedirectDecision {
  return { type: "candidates", candidates: [{ host: "c1" }, { host: "10.0.0.8", port: 9093 }] };
}

/** Rejects the attempt that follows a routine disconnect, such as the expiry of a session. */
function rejectReconnect({ lastFailure }: RedirectInput): RedirectDecision | null {
  const rejects = lastFailure === "INVALIDATED" || lastFailure === "PEER_IDLE_CLOSE";
  return rejects ? { type: "reject", message: "test" } : null;
}

/** The first one also runs in the quick test suite. */
export const CONFIGURATIONS: readonly Configuration[] = [
  {
    name: "TLS as part of opening the socket",
    states: 129,
    options: { ...TLS, ...SKIP, transport: { tls: "with-open", resolve: false } },
  },
  {
    name: "split and malformed frames",
    states: 641,
    options: { ...SKIP, requestTimeoutMs: 3, connectionsMaxIdleMs: 3 },
    traits: {
      splits: [2, 6],
      invalidBytes: ["negative size", "size 3", "size too large", "TLS", "unsolicited"],
    },
    timing: { inputLatenessMs: [0, 1] },
  },
  { name: "throttling", states: 993, options: {}, traits: { throttleMs: 1 } },
  { name: "per-request timeouts", states: 220, options: SKIP, traits: { timeouts: [1] } },
  {
    name: "TLS and ApiVersions",
    states: 291,
    options: { ...TLS, socketConnectionSetupTimeoutMs: 4, socketConnectionSetupTimeoutMaxMs: 4 },
  },
  { name: "PLAIN", states: 374, options: PLAIN },
  { name: "PLAIN with raw tokens", states: 374, options: PLAIN, traits: { handshakeMax: 0 } },
  {
    name: "an external mechanism over TLS",
    states: 452,
    options: { ...EXTERNAL, tls: true },
  },
  {
    name: "two addresses",
    states: 574,
    options: { ...TLS, ...SKIP },
    traits: { addresses: [["10.0.0.1", "10.0.0.2"], ["10.0.0.2", "10.0.0.1"], []] },
  },
  { name: "two redirect candidates", states: 457, options: { ...SKIP, redirector: twoCandidates } },
  {
    name: "a redirector in the driver",
    states: 755,
    options: { ...SKIP, redirector: "ask-driver" },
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
    name: "stalls",
    states: 262,
    // These times are multiples of the 50 ms grace period.
    options: {
      ...SKIP,
      connectTimeoutMs: 50,
      socketConnectionSetupTimeoutMs: 100,
      socketConnectionSetupTimeoutMaxMs: 100,
      requestTimeoutMs: 100,
      drainTimeoutMs: 50,
      connectionsMaxIdleMs: 100,
      reconnectBackoffMs: 50,
      reconnectBackoffMaxMs: 50,
    },
    traits: { acksZero: false, coalesce: false },
    timing: { tickDelaysMs: [0, 50], tickLatenessMs: [0, 950, 1_000], inputLatenessMs: [0, 1_000] },
  },
  {
    name: "no backoff",
    states: 143,
    options: { ...SKIP, reconnectBackoffMs: 0, reconnectBackoffMaxMs: 0 },
  },
  {
    name: "growing timeouts and backoff",
    states: 703,
    options: {
      connectTimeoutMaxMs: 4,
      socketConnectionSetupTimeoutMaxMs: 6,
      reconnectBackoffMs: 2,
      reconnectBackoffMaxMs: 4,
    },
  },
  {
    name: "the cluster and node check",
    states: 255,
    options: { expectClusterId: "c", expectNodeId: 1 },
    traits: { wrongCluster: true },
  },
  {
    name: "reauthentication",
    states: 823,
    options: { ...PLAIN, ...RENEWAL, host: "10.0.0.1", maxInFlightRequestsPerConnection: 2 },
    traits: SHORT_SESSION,
  },
  {
    name: "reauthentication with an external mechanism and redirector",
    states: 418,
    options: { ...EXTERNAL, ...RENEWAL, redirector: "ask-driver" },
    traits: SHORT_SESSION,
  },
  {
    name: "a rejected reconnect after a session expires",
    states: 613,
    options: { ...PLAIN, ...RENEWAL, redirector: rejectReconnect },
    traits: SHORT_SESSION,
  },
  { name: "delayed polling", states: 151, options: SKIP, timing: { delaysPolling: true } },
];
