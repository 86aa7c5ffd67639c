import { apis } from "../protocol/frame/apis.ts";
import {
  aFunction,
  anInteger,
  anObject,
  aRecordOf,
  aString,
  type Check,
  type Checks,
  nullable,
  oneOf,
  required,
  validateOptions,
} from "../protocol/options/validate.ts";
import type { FakeConfigs } from "./configs/config_store.ts";

/** The options of one fake broker. */
export interface FakeNodeOptions {
  /** The `node.id`. Default 1. */
  readonly nodeId?: number | undefined;
  /** The host that the broker listens on. Default `localhost`. */
  readonly host?: string | undefined;
  /** The port that the broker listens on. Default 9092. */
  readonly port?: number | undefined;
  /** The address reported to clients (`advertised.listeners`). Default: `host` and `port`. */
  readonly advertised?: { readonly host: string; readonly port: number } | undefined;
  /** The `broker.rack`. Default `null`. */
  readonly rack?: string | null | undefined;
  /**
   * The `broker.pod` (KIP-1095). Default `null`, which omits the tagged field.
   *
   * @experimental
   */
  readonly pod?: string | null | undefined;
  /** The broker's static configs, as in `server.properties`. They override `defaultConfigs`. */
  readonly configs?: FakeConfigs | undefined;
  /** Requires clients to authenticate with SASL. Sessions expire with `connections.max.reauth.ms`. */
  readonly sasl?: {
    /** Enables PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512 with these passwords, keyed by user name. */
    readonly users?: Readonly<Record<string, string>> | undefined;
    /**
     * Custom mechanisms, keyed by name. Each is called at the start of an authentication and
     * returns a function that evaluates the client's tokens. That function returns, or resolves to,
     * the next `token` to send, and ends the exchange with a `principal` or an `error`.
     */
    readonly mechanisms?:
      | Readonly<
        Record<
          string,
          () => (
            token: Uint8Array,
          ) =>
            | {
              token?: Uint8Array | undefined;
              principal?: string | undefined;
              error?: string | undefined;
            }
            | Promise<
              {
                token?: Uint8Array | undefined;
                principal?: string | undefined;
                error?: string | undefined;
              }
            >
        >
      >
      | undefined;
  } | undefined;
  /**
   * Overrides the version ranges of Kafka 4.4, keyed by API name. `null` disables an API. For
   * example, `{ Metadata: { max: 8 }, DescribeCluster: null }` imitates an older broker.
   */
  readonly versions?:
    | Readonly<
      Record<
        string,
        { readonly min?: number | undefined; readonly max?: number | undefined } | null
      >
    >
    | undefined;
  /**
   * The finalized `transaction.version` (KIP-890), which ApiVersions omits if it is 0. Default 2,
   * or 0 if `versions` excludes Produce v12, TxnOffsetCommit v5 or EndTxn v5.
   */
  readonly transactionVersion?: 0 | 1 | 2 | undefined;
  /** The minimum `throttleTimeMs` of every response. Default 0. */
  readonly throttleTimeMs?: number | undefined;
  /** The maximum request size in bytes (`socket.request.max.bytes`). Default 104,857,600. */
  readonly socketRequestMaxBytes?: number | undefined;
}

const aPort = anInteger(0, 65_535);
const aVersionRange = nullable(anObject({ min: anInteger(0), max: anInteger(0) }));

/** Accepts the name of a Kafka API. */
export const anApiName: Check = {
  expected: 'an API name such as "Metadata"',
  test: (value) => apis.some(({ name }) => name === value),
};

/** Accepts {@linkcode FakeConfigs}. `ConfigStore.set()` checks them. They can be passwords. */
export const aConfigRecord: Check = { ...aRecordOf(aString), secret: true };

export const NODE_CHECKS: Checks<FakeNodeOptions> = {
  nodeId: anInteger(0),
  host: aString,
  port: aPort,
  advertised: anObject({ host: required(aString), port: required(aPort) }),
  rack: { ...nullable(aString), property: "broker.rack" },
  pod: { ...nullable(aString), property: "broker.pod" },
  configs: aConfigRecord,
  sasl: {
    ...anObject({
      users: { ...aRecordOf(aString), secret: true },
      mechanisms: aRecordOf(aFunction),
    }),
    secret: true,
  },
  versions: anObject(Object.fromEntries(apis.map(({ name }) => [name, aVersionRange]))),
  transactionVersion: oneOf(0, 1, 2),
  throttleTimeMs: anInteger(0),
  socketRequestMaxBytes: anInteger(0),
};

/** Rejects an ID such as `"1"`, which would otherwise be reported as an unknown node 1. */
export function validateNodeId(nodeId: number): void {
  const anId: Check = { expected: "an integer", test: Number.isInteger };
  validateOptions({ nodeId }, { nodeId: required(anId) });
}

/** Copies the options that are not `undefined`, so that a spread of them keeps the defaults. */
export function omitUndefined<Options extends object>(options: Options): Options {
  return pickOptions(options, Object.keys(options) as (keyof Options)[]);
}

/** Copies the named options that are not `undefined`, to pass them on to another constructor. */
export function pickOptions<Options extends object, Name extends keyof Options>(
  options: Options,
  names: readonly Name[],
): Pick<Options, Name> {
  const defined = names.filter((name) => options[name] !== undefined);
  return Object.fromEntries(defined.map((name) => [name, options[name]])) as Pick<Options, Name>;
}
