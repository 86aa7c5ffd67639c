import type { OptionIssue } from "../../protocol/options/options_error.ts";
import {
  aBoolean,
  anInteger,
  anObject,
  aString,
  type Check,
  either,
  findOptionIssues,
  invalidOption,
  nullable,
  oneOf,
  required,
  throwOnErrors,
} from "../../protocol/options/validate.ts";
import {
  applyDefaults,
  aProtocolString,
  aSeed,
  setting,
  settingError,
  type SettingsTable,
  withDefault,
} from "../machine/settings.ts";
import { PURPOSES, type RedirectInput, type Redirector } from "../redirect/decision.ts";
import { findSaslIssues, isAuthenticator, type PasswordOptions } from "./sasl_options.ts";
import type { ConnectionOptions, ConnectionSettings } from "./options.ts";

type NodeOptions = "host" | "port" | "nodeId" | "clusterId" | "purpose" | "rack" | "pod";

/** The options that all connections of a cluster have in common. */
export type SharedOptions = Omit<ConnectionOptions, NodeOptions>;

/** Connection options with their defaults filled in. */
export type ResolvedOptions =
  & Required<Omit<ConnectionOptions, "transport" | "sasl">>
  & Pick<ConnectionOptions, "transport">
  & { readonly sasl?: ResolvedSasl };

/** What a connection keeps of the `sasl` option. */
export interface ResolvedSasl {
  readonly mechanism: string;
  /** Returns the token, if the connection performs PLAIN itself. A function hides it from logs. */
  readonly getPlainToken: (() => string) | undefined;
}

/** What a cluster shares with its connections. They read it at the start of every attempt. */
export interface ClusterInfo extends Pick<RedirectInput, "clusterId" | "generation"> {
  /** Replaces the `redirector` option. */
  readonly redirector: Redirector | null;
}

export const aHost: Check = {
  expected: "a non-empty string",
  test: (value) => typeof value === "string" && value !== "",
};

export const aPort: Check = /* @__PURE__ */ anInteger(1, 65_535);

export const aRedirector: Check = {
  expected: "the result of parseRedirector(), a function or null",
  test: (value) =>
    value === null || typeof value === "function" ||
    typeof Object(value).evaluate === "function" &&
      typeof Object(value).checkTransport === "function",
};

/** The options that have a Kafka property. */
export const CONNECTION_SETTINGS: SettingsTable<ConnectionSettings> = /* @__PURE__ */ (() => ({
  connectTimeoutMs: setting("connect.timeout.ms", nullable(anInteger(1)), 5_000),
  connectTimeoutMaxMs: setting(
    "connect.timeout.max.ms",
    anInteger(1),
    (resolved: ResolvedOptions) => resolved.connectTimeoutMs ?? undefined,
  ),
  socketConnectionSetupTimeoutMs: setting(
    "socket.connection.setup.timeout.ms",
    anInteger(1),
    10_000,
  ),
  socketConnectionSetupTimeoutMaxMs: setting(
    "socket.connection.setup.timeout.max.ms",
    anInteger(1),
    30_000,
  ),
  requestTimeoutMs: setting("request.timeout.ms", anInteger(1), 30_000),
  connectionsMaxIdleMs: setting(
    "connections.max.idle.ms",
    either(anInteger(1), oneOf(-1)),
    540_000,
  ),
  reconnectBackoffMs: setting("reconnect.backoff.ms", anInteger(0), 50),
  reconnectBackoffMaxMs: setting(
    "reconnect.backoff.max.ms",
    anInteger(0),
    (_: ResolvedOptions, options: ConnectionSettings) => options.reconnectBackoffMs ?? 1_000,
  ),
  maxInFlightRequestsPerConnection: setting(
    "max.in.flight.requests.per.connection",
    anInteger(1),
    5,
  ),
  receiveMaxFrameBytes: setting("receive.max.frame.bytes", anInteger(4), 104_857_600),
  addressFamily: setting("address.family", oneOf("any", "first", 4, 6), "any"),
}))();

/** All options except those that identify the broker. */
export const SHARED_OPTIONS: SettingsTable<SharedOptions> = /* @__PURE__ */ (() => ({
  ...CONNECTION_SETTINGS,
  seed: aSeed,
  clientId: withDefault(nullable(aProtocolString), "kafka-wire"),
  redirector: withDefault(aRedirector, null),
  tls: withDefault({ ...aBoolean, secret: true }, false),
  sasl: { ...anObject(), secret: true },
  transport: anObject({
    resolve: aBoolean,
    tls: oneOf("upgrade", "with-open"),
    tlsNames: aBoolean,
  }),
}))();

/** All options of a connection. */
export const CONNECTION_OPTIONS: SettingsTable<ConnectionOptions> = /* @__PURE__ */ (() => ({
  host: required({
    expected: "a host name or an IP address",
    test: (value) => aHost.test(value) && !`${value}`.includes("@"),
    secret: true, // It may be a pasted URL with credentials.
  }),
  port: required(aPort),
  nodeId: withDefault(nullable(anInteger(-2_147_483_648)), null),
  clusterId: withDefault(nullable(aProtocolString), null),
  purpose: withDefault(oneOf(...PURPOSES), "broker"),
  rack: withDefault(nullable(aString), null),
  pod: withDefault(nullable(aString), null),
  ...SHARED_OPTIONS,
}))();

/** Throws an `OptionsError` that lists every problem with `options`, if there is one. */
export function validateConnectionOptions(options: ConnectionOptions): void {
  const issues = findOptionIssues(options, CONNECTION_OPTIONS);
  throwOnErrors([...issues, ...findConflicts(options ?? {})]);
}

/** Returns a frozen copy of validated options with defaults filled in. */
export function resolveOptions(options: ConnectionOptions): ResolvedOptions {
  const resolved = applyDefaults<ResolvedOptions>(CONNECTION_OPTIONS, options);
  return Object.freeze({
    ...resolved,
    ...(options.sasl && { sasl: hideCredentials(options.sasl) }),
  });
}

/** Returns a copy in which no property leads to the credentials. */
function hideCredentials(sasl: NonNullable<ConnectionOptions["sasl"]>): ResolvedSasl {
  const { mechanism, username, password } = sasl as PasswordOptions;
  const isPlain = mechanism === "PLAIN" && password !== undefined && !isAuthenticator(sasl);
  // RFC 4616, with an empty authorization identity.
  const getPlainToken = isPlain ? () => `\0${username}\0${password}` : undefined;
  return Object.freeze({ mechanism, getPlainToken });
}

/**
 * Returns the issues of options that contradict each other, and warnings about redirect rules that
 * do not suit the transport. Options that are invalid on their own are tolerated.
 */
export function findConflicts(options: Partial<SharedOptions>): OptionIssue[] {
  const settings = applyDefaults<ResolvedOptions>(SHARED_OPTIONS, options);
  const { connectTimeoutMs, connectTimeoutMaxMs, tls, redirector, transport } = settings;
  const { sasl } = options;
  const issues: OptionIssue[] = [];
  if (
    connectTimeoutMs !== null && connectTimeoutMaxMs >= 1 && connectTimeoutMaxMs < connectTimeoutMs
  ) {
    const expected = `at least connectTimeoutMs (${connectTimeoutMs})`;
    issues.push(invalidOption("connectTimeoutMaxMs", expected, connectTimeoutMaxMs));
  }
  if (sasl && anObject().test(sasl)) {
    if (!sasl.mechanism || !aProtocolString.test(sasl.mechanism)) {
      issues.push(invalidOption("sasl.mechanism", "the name of a mechanism", sasl.mechanism));
    } else if (Object.keys(sasl).length > 1) issues.push(...findSaslIssues(sasl));
    if (options.tls === undefined) {
      const message = "it is required with sasl. Set tls: true to encrypt the connection " +
        "(SASL_SSL), or tls: false to send the credentials unencrypted (SASL_PLAINTEXT)";
      issues.push(settingError("REQUIRED", "tls", message));
    }
  }
  if (typeof redirector === "object" && redirector !== null && aRedirector.test(redirector)) {
    const tlsNames = transport?.tlsNames ?? true;
    issues.push(...redirector.checkTransport({ tls, tlsNames }));
  }
  return issues;
}
