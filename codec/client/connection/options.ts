import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { OptionIssue } from "../../protocol/options/options_error.ts";
import {
  aBoolean,
  anInteger,
  anObject,
  aString,
  type Check,
  type Defined,
  either,
  invalidOption,
  nullable,
  oneOf,
  required,
} from "../../protocol/options/validate.ts";
import { mayHaveCredentials } from "../machine/address.ts";
import {
  aProtocolString,
  copyOptions,
  type OptionTable,
  property,
  type Resolved,
  settingError,
  withDefault,
} from "../machine/options.ts";
import { MAX_TIMEOUT_MS } from "../machine/machine.ts";
import {
  type AnyRedirector,
  isRedirectRules,
  PURPOSES,
  type RedirectInput,
} from "../redirect/decision.ts";
import { isRuleMap, parseRedirector } from "../redirect/parse.ts";
import type { AddressFamily } from "./effects.ts";
import { type SaslOptions, validateMechanismName, validateSasl } from "./sasl_options.ts";

/**
 * The options of a {@linkcode Connection}. Names are Kafka's property names in camel case, so that
 * `connect.timeout.ms` is `connectTimeoutMs`. All times are in milliseconds.
 */
export interface ConnectionOptions {
  /** The broker's advertised host, before redirection. */
  readonly host: string;
  /** The broker's advertised port, before redirection. */
  readonly port: number;
  /** Seeds the jitter of timeouts and backoffs. Pass a random integer, or a fixed one in tests. */
  readonly seed: number;
  /**
   * The `client.id` sent in every request header. Default `"kafka-wire"`. Avoid `null`, with which
   * SyncGroup fails on Kafka 2.8.
   */
  readonly clientId?: string | null | undefined;
  /** The broker's node ID, or `null` (the default) if it is unknown, as for bootstrap servers. */
  readonly nodeId?: number | null | undefined;
  /** The cluster ID that the broker must confirm, together with `nodeId` (KIP-1242). */
  readonly clusterId?: string | null | undefined;
  /** What the connection is used for, for redirect rules. Default `"broker"`. */
  readonly purpose?: RedirectInput["purpose"] | undefined;
  /** The broker's rack, for redirect rules. */
  readonly rack?: string | null | undefined;
  /**
   * The broker's pod (KIP-1095), for redirect rules.
   *
   * @experimental
   */
  readonly pod?: string | null | undefined;
  /**
   * Rewrites the advertised address before each attempt (`broker.redirector`). It can be:
   *
   * - redirect rules, such as `"*.internal => localhost"` or `{ "b1:9092": "localhost" }`
   * - rules that `parseRedirector` has already parsed
   * - a `Redirector`, or a function like its `redirect` method, which may be asynchronous
   */
  readonly redirector?:
    | AnyRedirector
    | string
    | { readonly [from: string]: string }
    | null
    | undefined;
  /**
   * Whether to encrypt the connection. Default `false`. If you set `sasl`, you must set this too,
   * even if to `false`, so that credentials are never sent unencrypted by accident.
   */
  readonly tls?: boolean | undefined;
  /**
   * How to authenticate. The connection implements PLAIN itself. For any other mechanism it needs
   * only the name, and emits an `evaluateChallenge` action for each token. To perform those
   * actions, use `createSaslHandler` from `kafka-wire/client-parts`.
   */
  readonly sasl?: SaslOptions | { readonly mechanism: string } | undefined;
  /** What the driver's transport can do. */
  readonly transport?: TransportCapabilities | undefined;
  /** The time allowed for opening the socket, or `null` for no separate limit. Default 5000. */
  readonly connectTimeoutMs?: number | null | undefined;
  /**
   * Lets the connect timeout double after each failure, up to this value. By default it is fixed.
   */
  readonly connectTimeoutMaxMs?: number | undefined;
  /**
   * The time allowed for redirection, DNS, TCP, TLS and SASL together (KIP-601). Default 10000, or
   * twice `connectTimeoutMs` if that is more.
   */
  readonly socketConnectionSetupTimeoutMs?: number | undefined;
  /**
   * The setup timeout doubles after each failure, up to this value. Default 30000, but at least
   * `socketConnectionSetupTimeoutMs`, and at least twice the longest connect timeout.
   */
  readonly socketConnectionSetupTimeoutMaxMs?: number | undefined;
  /** The time to wait for a response before the connection is closed. Default 30000. */
  readonly requestTimeoutMs?: number | undefined;
  /** Closes the connection after this long without traffic; -1 disables it. Default 540000. */
  readonly connectionsMaxIdleMs?: number | undefined;
  /** The time to wait before reconnecting after the first failure. Default 50. */
  readonly reconnectBackoffMs?: number | undefined;
  /**
   * The backoff doubles after each failure, up to this value (KIP-144). Default 1000, or
   * `reconnectBackoffMs` if only that is set.
   */
  readonly reconnectBackoffMaxMs?: number | undefined;
  /** The maximum number of requests awaiting a response. Default 5. */
  readonly maxInFlightRequestsPerConnection?: number | undefined;
  /** The maximum size of a frame in bytes, without its length prefix. Default 104857600. */
  readonly receiveMaxFrameBytes?: number | undefined;
  /** Which of the resolved addresses to try. Default `"any"`. */
  readonly addressFamily?: AddressFamily | undefined;
  /**
   * The highest version to use of each API, such as `{ JoinGroup: 5 }`, for a broker that
   * advertises a version but cannot handle it. If a feature that you use, such as `read_committed`,
   * needs a higher version, the client fails as it would with a broker that is too old. In a
   * properties file, write `max.api.versions=JoinGroup:5,Fetch:11`. Default `{}`.
   */
  readonly maxApiVersions?:
    | { readonly [Api in keyof typeof ApiKey]?: number | undefined }
    | undefined;
}

/** What a transport can do. This determines which actions a connection emits. */
export interface TransportCapabilities {
  /** Set to `false` if the transport connects by host name and needs no `resolve` action. */
  readonly resolve?: boolean | undefined;
  /** Whether TLS starts on an open socket (`"upgrade"`, the default) or as part of opening it. */
  readonly tls?: "upgrade" | "with-open" | undefined;
  /** Set to `false` if the transport cannot override the TLS server name or the name to verify. */
  readonly tlsNames?: boolean | undefined;
  /**
   * Set to `false` if a socket can open before the broker has been reached, as with a tunnel. The
   * connect timeout then runs until the broker's first bytes arrive, and a socket error before that
   * is a failure to connect.
   */
  readonly confirmsConnect?: boolean | undefined;
}

/** The options that identify the broker. The connections of a cluster share all the others. */
export type NodeOptions = Pick<
  ConnectionOptions,
  "host" | "port" | "nodeId" | "clusterId" | "purpose" | "rack" | "pod"
>;

export interface ConnectionSettings extends Resolved<ConnectionOptions, "sasl" | "transport"> {
  readonly redirector: AnyRedirector | null;
}

export type SharedSettings = Omit<ConnectionSettings, keyof NodeOptions>;

export const aHost: Check = {
  expected: "a non-empty string",
  test: (value) => typeof value === "string" && value !== "",
};

export const aPort: Check = /* @__PURE__ */ anInteger(1, 65_535);

export const aRedirector: Check = {
  expected: "the result of parseRedirector(), a function, an object with a redirect method or null",
  test: (value) =>
    value === null || typeof value === "function" ||
    typeof Object(value).redirect === "function" || isRedirectRules(value),
};

function isUnparsedRules(value: unknown): boolean {
  return typeof value === "string" || isRuleMap(value) && !aRedirector.test(value);
}

export const DEFAULT_SETUP_TIMEOUT_MS = 10_000;

/** Returns a setup timeout that outlasts a connect timeout, with time for jitter, TLS and SASL. */
function toSetupTimeoutMs(connectTimeoutMs: number | null): number {
  return Math.min(2 * (connectTimeoutMs ?? 0), MAX_TIMEOUT_MS);
}

export const SHARED_OPTIONS: OptionTable<SharedSettings> = /* @__PURE__ */ (() => ({
  seed: required({ expected: "an integer", test: Number.isSafeInteger }),
  clientId: property("client.id", nullable(aProtocolString), "kafka-wire"),
  redirector: property("broker.redirector", {
    ...either({ expected: "redirect rules", test: isUnparsedRules }, aRedirector),
    convert: (value: string) => isUnparsedRules(value) ? parseRedirector(value) : value,
  }, null),
  tls: withDefault({ ...aBoolean, secret: true }, false),
  sasl: {
    ...anObject(),
    secret: true,
    // If `sasl` has only the name of a mechanism, there are no credentials to check. The driver
    // then computes the SASL tokens, in response to `evaluateChallenge` actions.
    convert: (sasl: SaslOptions) =>
      Object.keys(sasl).length > 1 ? validateSasl(sasl) : validateMechanismName(sasl),
  },
  transport: anObject({
    resolve: aBoolean,
    tls: oneOf("upgrade", "with-open"),
    tlsNames: aBoolean,
    confirmsConnect: aBoolean,
  }),
  connectTimeoutMs: property("connect.timeout.ms", nullable(anInteger(1)), 5_000),
  connectTimeoutMaxMs: property(
    "connect.timeout.max.ms",
    anInteger(1),
    ({ connectTimeoutMs }: SharedSettings) => connectTimeoutMs ?? MAX_TIMEOUT_MS,
  ),
  socketConnectionSetupTimeoutMs: property(
    "socket.connection.setup.timeout.ms",
    anInteger(1),
    ({ connectTimeoutMs }: SharedSettings) =>
      Math.max(DEFAULT_SETUP_TIMEOUT_MS, toSetupTimeoutMs(connectTimeoutMs)),
  ),
  socketConnectionSetupTimeoutMaxMs: property(
    "socket.connection.setup.timeout.max.ms",
    anInteger(1),
    ({ socketConnectionSetupTimeoutMs, connectTimeoutMs, connectTimeoutMaxMs }: SharedSettings) => {
      const longestConnectMs = connectTimeoutMs === null ? null : connectTimeoutMaxMs;
      return Math.max(30_000, socketConnectionSetupTimeoutMs, toSetupTimeoutMs(longestConnectMs));
    },
  ),
  requestTimeoutMs: property("request.timeout.ms", anInteger(1), 30_000),
  connectionsMaxIdleMs: property(
    "connections.max.idle.ms",
    either(anInteger(1), oneOf(-1)),
    540_000,
  ),
  reconnectBackoffMs: property("reconnect.backoff.ms", anInteger(0), 50),
  reconnectBackoffMaxMs: property(
    "reconnect.backoff.max.ms",
    anInteger(0),
    (_: unknown, options: ConnectionOptions) => options.reconnectBackoffMs ?? 1_000,
  ),
  maxInFlightRequestsPerConnection: property(
    "max.in.flight.requests.per.connection",
    anInteger(1),
    5,
  ),
  receiveMaxFrameBytes: property("receive.max.frame.bytes", anInteger(4), 104_857_600),
  addressFamily: property("address.family", oneOf("any", "first", 4, 6), "any"),
  maxApiVersions: property(
    "max.api.versions",
    {
      ...anObject(
        Object.fromEntries(Object.keys(ApiKey).map((api) => [api, anInteger(0, 32_767)])),
      ),
      convert: copyOptions,
    },
    {},
  ),
}))();

export const NODE_OPTIONS: OptionTable<Defined<NodeOptions>> = /* @__PURE__ */ (() => ({
  host: required({
    expected: "a host name or an IP address",
    test: (value) => aHost.test(value) && !mayHaveCredentials(`${value}`),
    secret: true, // It may be a pasted URL with credentials.
  }),
  port: required(aPort),
  nodeId: withDefault(nullable(anInteger(-2_147_483_648)), null),
  clusterId: withDefault(nullable(aProtocolString), null),
  purpose: withDefault(oneOf(...PURPOSES), "broker"),
  rack: withDefault(nullable(aString), null),
  pod: withDefault(nullable(aString), null),
}))();

export const CONNECTION_OPTIONS: OptionTable<ConnectionSettings> =
  /* @__PURE__ */ (() => ({ ...NODE_OPTIONS, ...SHARED_OPTIONS }))();

/**
 * Returns an issue for each combination of connection options that contradict each other. It also
 * checks the redirect rules against the `tls` option and the transport. Some issues from that check
 * are only warnings.
 */
export function findConnectionConflicts(
  { connectTimeoutMs, connectTimeoutMaxMs, tls, redirector, transport }: SharedSettings,
  options: { readonly sasl?: unknown; readonly tls?: unknown },
): OptionIssue[] {
  const issues: OptionIssue[] = [];
  if (connectTimeoutMs !== null && connectTimeoutMaxMs < connectTimeoutMs) {
    const expected = `at least the connect timeout (${connectTimeoutMs})`;
    issues.push(invalidOption("connectTimeoutMaxMs", expected, connectTimeoutMaxMs));
  }
  if (options.sasl && options.tls === undefined) {
    const message = "it is required with sasl. Set tls: true to encrypt the connection " +
      "(SASL_SSL), or tls: false to send the credentials unencrypted (SASL_PLAINTEXT)";
    issues.push(settingError("REQUIRED", "tls", message));
  }
  if (isRedirectRules(redirector)) {
    issues.push(...redirector.checkTransport({ tls, tlsNames: transport?.tlsNames ?? true }));
  } else if (typeof Object(redirector).configure === "function") {
    // A class ported from Java gets its settings in `configure`, and would redirect nothing here.
    const message = "unlike Java's client, kafka-wire does not call configure(). Pass the " +
      "settings to the constructor instead, and remove or rename that method";
    issues.push(settingError("UNSUPPORTED", "redirector", message));
  }
  return issues;
}
