// The options that both clients share, and their validation.

import { findWorkersConnect } from "../../platform/workers.ts";
import { type OptionIssue, OptionsError } from "../../protocol/options/options_error.ts";
import {
  aBoolean,
  aFunction,
  anInteger,
  anObject,
  anyValue,
  type Check,
  type Checks,
  either,
  findOptionIssues,
  invalidOption,
  nullable,
  throwOnErrors,
} from "../../protocol/options/validate.ts";
import type { Route } from "../cluster/inputs.ts";
import { aRoute } from "../cluster/validate_input.ts";
import type { ConnectionOptions } from "../connection/options.ts";
import type { Dial, Dialer } from "../dialers/dialer.ts";
import { socketDialer } from "../dialers/socket_dialer.ts";
import type { TlsOptions } from "../dialers/tls.ts";
import { workersDialer } from "../dialers/workers_dialer.ts";
import type { DriverConfig } from "../driver/driver.ts";
import { MAX_TIMEOUT_MS } from "../machine/machine.ts";
import { settingError } from "../machine/settings.ts";
import { getFileNote } from "../properties/file_note.ts";
import type { Redirector } from "../redirect/decision.ts";
import { parseRedirector } from "../redirect/parse.ts";
import { findSaslIssues, type SaslOptions } from "../connection/sasl_options.ts";
import { aClock, type Clock, createClientClock } from "../driver/clock.ts";

/** The options that `connectBroker` and `connectCluster` add to those of their state machine. */
export interface ClientOptions {
  /**
   * Opens the connections. By default they use the sockets of Node, Deno, Bun, or a Worker with
   * `nodejs_compat`. Otherwise pass `webSocketDialer()`, `workersDialer()` or a function of your own.
   */
  readonly dialer?: Dial | Dialer;
  /**
   * Encrypts the connections: `true`, or TLS settings for the sockets of Node, Deno or Bun. Default
   * `false`, but it is required with `sasl`.
   */
  readonly tls?: boolean | TlsOptions;
  /**
   * The default `timeoutMs` of a call, in milliseconds (`default.api.timeout.ms`). Default 60000, or
   * `requestTimeoutMs` if that is larger.
   */
  readonly defaultApiTimeoutMs?: number;
  /**
   * Rewrites advertised addresses (`broker.redirector`). It is a function, which may be asynchronous,
   * the result of `parseRedirector`, or rules for it: `"*.internal => localhost"` or `{ "b1:9092": "localhost" }`.
   */
  readonly redirector?: Redirector | string | { readonly [from: string]: string } | null;
  /**
   * How to authenticate, such as `{ mechanism: "SCRAM-SHA-512", username, password }`. It requires
   * the `tls` option, which may be `false`.
   */
  readonly sasl?: SaslOptions;
  /**
   * Keeps trying to connect, with backoff, as long as the failures are retriable. A cluster client
   * stops after `defaultApiTimeoutMs`, and a broker client when `signal` aborts. Default `false`.
   */
  readonly retryConnect?: boolean;
  /** Aborts connecting. It has no effect once the client is connected. */
  readonly signal?: AbortSignal;
  /** The source of time and timers, for tests. Defaults to the runtime's. */
  readonly clock?: Clock;
  /** Seeds the jitter of timeouts and backoffs, for tests. Defaults to a random integer. */
  readonly seed?: number;
}

/** The options of one call. A broker client has one destination, so it ignores `route`. */
export interface CallOptions {
  /**
   * The time limit for the whole call in milliseconds, including queueing, throttling and retries.
   * When it expires, the call fails with `CALL_TIMEOUT`. Defaults to `defaultApiTimeoutMs`.
   *
   * Independently, a connection is closed when a request gets no response within
   * `requestTimeoutMs`. A larger `timeoutMs` extends that wait, as a long Fetch needs. For
   * JoinGroup, the default is at least the request's rebalance timeout plus 5 seconds.
   */
  readonly timeoutMs?: number;
  /** Aborts the call. An unsent request is dropped, and a late response is ignored. */
  readonly signal?: AbortSignal;
  /** The API version to use. Defaults to the highest common one that can carry the request. */
  readonly version?: number;
  /** The node to send the request to. Default `"any"`. */
  readonly route?: Route;
  /** Allows resending a request that a broker may have processed already. Default `false`. */
  readonly idempotent?: boolean;
  /** The maximum number of retries. By default, a call is retried until it times out. Later calls overtake it meanwhile. */
  readonly retries?: number;
}

export const DEFAULT_API_TIMEOUT_MS = 60_000;

export const aSignal: Check = /* @__PURE__ */ nullable({
  expected: "an AbortSignal",
  test: (value) => aFunction.test(Object(value).addEventListener) && "aborted" in Object(value),
});

export const CALL_OPTIONS: Checks<CallOptions> = /* @__PURE__ */ (() => ({
  timeoutMs: {
    expected: `a number from 1 to ${MAX_TIMEOUT_MS}`,
    test: (value: unknown) => typeof value === "number" && value >= 1 && value <= MAX_TIMEOUT_MS,
  },
  signal: aSignal,
  version: anInteger(0, 32_767),
  route: aRoute,
  idempotent: aBoolean,
  retries: anInteger(0, Number.MAX_SAFE_INTEGER),
}))();

export const CLIENT_OPTIONS: Checks<ClientOptions> = /* @__PURE__ */ (() => ({
  defaultApiTimeoutMs: anInteger(1),
  redirector: anyValue, // The machine validates it.
  sasl: anyValue, // The machine validates it.
  dialer: {
    expected: "a function, or an object with an open() method",
    test: (value) => aFunction.test(value) || aFunction.test(Object(value).open),
    secret: true,
  },
  tls: { ...either(aBoolean, anObject()), secret: true },
  retryConnect: aBoolean,
  signal: aSignal,
  clock: aClock,
  seed: { expected: "an integer", test: Number.isSafeInteger },
}))();

/** The machine options that the client needs to read. */
type CommonOptions =
  & ClientOptions
  & Pick<ConnectionOptions, "requestTimeoutMs">;

/** Validated options with defaults filled in. */
export interface ClientConfig extends DriverConfig {
  readonly retryConnect: boolean;
  readonly defaultApiTimeoutMs: number;
}

/**
 * Validates the arguments of `connectBroker` or `connectCluster` and creates the state machine.
 *
 * @param spec `machineOptions` names the options that the machine takes and validates itself.
 *   `extraChecks` validates options that only this kind of client has.
 * @throws {OptionsError} With the issues of both the client's and the machine's options.
 */
export function configure<MachineOptions, Machine>(
  givenOptions: CommonOptions,
  spec: {
    readonly createMachine: (options: MachineOptions) => Machine;
    readonly machineOptions: readonly string[];
    readonly extraChecks?: { readonly [name: string]: Check };
  },
): [Machine, ClientConfig] {
  const { transport: _, ...machineChecks } = Object.fromEntries(
    spec.machineOptions.map((name) => [name, anyValue]),
  );
  const checks = { ...machineChecks, ...CLIENT_OPTIONS, ...spec.extraChecks };
  const options = selectOptions(givenOptions, checks);
  const issues = findOptionIssues(options, checks);
  if (!anObject().test(options)) throwOnErrors(issues);
  const dialer = selectDialer(options, issues);
  const { sasl, tls, retryConnect = false } = options;
  // A machine also accepts a mechanism without credentials, which its driver has to supply.
  if (sasl && anObject().test(sasl)) issues.push(...findSaslIssues(sasl));

  const { clock = createClientClock(), requestTimeoutMs = 0 } = options;
  // The same rule as in Kafka's admin client: the default must not cut a single request short.
  const defaultApiTimeoutMs = options.defaultApiTimeoutMs ??
    Math.max(DEFAULT_API_TIMEOUT_MS, anInteger(1).test(requestTimeoutMs) ? requestTimeoutMs : 0);
  const completed = {
    ...options,
    redirector: toRedirector(options.redirector ?? null),
    tls: anObject().test(tls) || tls,
    defaultApiTimeoutMs,
    seed: options.seed ?? randomSeed(),
    transport: !dialer ? undefined : {
      ...dialer.capabilities,
      ...(!dialer.resolve && { resolve: false }),
      ...(!dialer.secure && { tls: "with-open" }),
    },
  };
  const entries = Object.entries(completed).filter(([name]) => spec.machineOptions.includes(name));
  try {
    const machine = spec.createMachine(Object.fromEntries(entries) as MachineOptions);
    if (dialer && issues.length === 0) {
      return [machine, { dialer, sasl, clock, defaultApiTimeoutMs, retryConnect }];
    }
  } catch (error) {
    if (!(error instanceof OptionsError)) throw error;
    const reported = new Set(issues.map(({ setting }) => setting));
    issues.push(...error.issues.filter(({ setting }) => !reported.has(setting)));
  }
  throw new OptionsError(issues);
}

/** Copies the options, except those that a properties file has set for another kind of client. */
export function selectOptions<Options>(given: Options, checks: object): Options {
  const options = copyOptions(given);
  for (const name of getFileNote(given).names) if (!(name in checks)) delete Object(options)[name];
  return options;
}

/**
 * Returns the options as a plain object, including inherited ones and the getters of a class. A
 * spread would drop those, and a client that loses `tls` connects without encryption.
 */
function copyOptions<Options>(options: Options): Options {
  if (!anObject().test(options)) return options;
  const entries: [string, unknown][] = [];
  for (let it = options; it && it !== Object.prototype; it = Object.getPrototypeOf(it)) {
    for (
      const [name, { enumerable, get }] of Object.entries(Object.getOwnPropertyDescriptors(it))
    ) {
      // The Object.prototype of another realm has a getter for __proto__.
      if (enumerable || get && name !== "__proto__") entries.push([name, Object(options)[name]]);
    }
  }
  return Object.fromEntries(entries) as Options;
}

/**
 * Parses rules that are given as text or as a map, and returns any other value unchanged.
 *
 * @throws {OptionsError} If a rule is invalid.
 */
export function toRedirector(
  option: Exclude<ClientOptions["redirector"], undefined>,
): Redirector | null {
  const isRules = typeof option === "string" ||
    typeof option === "object" && option !== null && typeof option.evaluate !== "function";
  return isRules ? parseRedirector(option as string) : option as Redirector | null;
}

export function randomSeed(): number {
  return Math.floor(Math.random() * 2 ** 32);
}

/** Returns the given dialer or the runtime's. If there is none, it adds the reason to `issues`. */
function selectDialer({ dialer, tls }: CommonOptions, issues: OptionIssue[]): Dialer | undefined {
  const settings = anObject().test(tls) ? copyOptions(tls as TlsOptions) : undefined;
  if (dialer === undefined) {
    // The `node:tls` of Workers lacks most settings, so they use their own sockets.
    const connect = findWorkersConnect<Parameters<typeof workersDialer>[0]>();
    try {
      if (!connect) return socketDialer(settings);
      dialer = workersDialer(connect);
    } catch (error) {
      if (!(error instanceof OptionsError)) throw error;
      issues.push(...error.issues);
      return undefined;
    }
  }
  const selected: Dialer = typeof dialer === "function" ? { open: dialer } : dialer;
  if (settings) {
    const message = "only the sockets of Node, Deno and Bun take TLS settings. Set tls: true, " +
      "and if your dialer is built on socketDialer(), pass the settings to that function";
    issues.push(settingError("UNSUPPORTED", "tls", message));
  } else if (selected?.requiresTls && !tls) {
    issues.push(invalidOption("tls", "true because the dialer has TLS settings", tls));
  }
  return selected;
}
