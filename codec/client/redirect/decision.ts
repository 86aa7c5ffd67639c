// The public types of redirection: a redirector's input, its decision, and rules.

import type { OptionIssue } from "../../protocol/options/options_error.ts";
import type { FailureReason } from "../machine/failure.ts";

/** The values of `RedirectInput.purpose`. */
export const PURPOSES: readonly string[] = ["bootstrap", "broker", "coordinator", "controller"];

/** A host and a TCP port. */
export interface Endpoint {
  /** A host name or an IP address, without brackets. */
  readonly host: string;
  /** The port, from 1 to 65535. */
  readonly port: number;
}

/**
 * Chooses the address for each connection attempt, like the interface of that name in the proposal
 * for `broker.redirector`. It has no `configure` method, so give a class its settings in its
 * constructor.
 */
export interface Redirector {
  /** Decides on one connection attempt. `null` or `undefined` keeps the advertised address. */
  redirect(
    input: RedirectInput,
  ): RedirectDecision | null | undefined | PromiseLike<RedirectDecision | null | undefined>;
}

/**
 * A redirector in any form: a `Redirector`, a function like its `redirect` method, or the rules
 * that `parseRedirector` returns.
 */
export type AnyRedirector =
  | Redirector
  | ((input: RedirectInput) => ReturnType<Redirector["redirect"]>)
  | RedirectRules;

/** Returns whether a value is the result of `parseRedirector`. */
export function isRedirectRules(value: unknown): value is RedirectRules {
  const { evaluate, evaluateAddress, checkTransport } = Object(value);
  return [evaluate, evaluateAddress, checkTransport].every((it) => typeof it === "function");
}

/** The connection attempt that a redirector decides on. The host has not been resolved yet. */
export interface RedirectInput {
  /** What the connection is for. It is `bootstrap` for an entry of `bootstrap.servers`. */
  readonly purpose: "bootstrap" | "broker" | "coordinator" | "controller";
  /** The node ID, or `null` for a bootstrap server. */
  readonly nodeId: number | null;
  /** The host, exactly as it is advertised. */
  readonly host: string;
  /** The advertised port. */
  readonly port: number;
  /** Whether `host` is a name or an IP address. An invalid host counts as a name. */
  readonly hostKind: "name" | "ipv4" | "ipv6";
  /**
   * `host` normalized for comparison: in lower case, and without brackets, IPv6 zone or trailing
   * dot. An invalid host is left unchanged.
   */
  readonly canonicalHost: string;
  /** The node's rack, or `null` if it has none. */
  readonly rack: string | null;
  /**
   * The node's pod (KIP-1095), or `null` if it has none.
   *
   * @experimental
   */
  readonly pod: string | null;
  /** The cluster ID, or `null` if it is not known yet. */
  readonly clusterId: string | null;
  /** The number of this connection attempt, counted from 1. */
  readonly attempt: number;
  /** The number of consecutive attempts that failed before the connection was ready. */
  readonly setupFailures: number;
  /** Why the previous attempt failed, if it did. */
  readonly lastFailure?: FailureReason;
  /**
   * A counter that increases when the node's address may have changed. In a cluster, it is the
   * number of metadata responses that have been applied. For a single `Connection`, it is the
   * number of `retarget` commands so far.
   */
  readonly generation: number;
}

/**
 * A redirector's decision: keep the advertised address, connect to another one, try 1 to 16
 * candidates in turn, or fail the attempt with `REDIRECT_REJECTED`. An address with a `host` needs
 * no `type`, so a function can return just `{ host, port }`.
 */
export type RedirectDecision =
  | { readonly type: "keep" }
  | ({ readonly type: "to" } & RedirectTarget)
  | ({ readonly type?: undefined; readonly host: string } & RedirectTarget)
  | { readonly type: "candidates"; readonly candidates: readonly RedirectTarget[] }
  | { readonly type: "reject"; readonly message: string };

/** An address to connect to instead of the advertised one. */
export interface RedirectTarget {
  /** A host name or an IP address. Defaults to the advertised host. */
  readonly host?: string | undefined;
  /** The port, from 1 to 65535. Defaults to the advertised port. */
  readonly port?: number | undefined;
  /**
   * The host name that TLS sends as SNI and verifies the certificate against. `"original"`, the
   * default, is the advertised host, and `"target"` is the host connected to. An object sets the
   * two names separately; each defaults to the advertised host.
   */
  readonly tls?:
    | "original"
    | "target"
    | { readonly serverName?: string | undefined; readonly verifyName?: string | undefined }
    | undefined;
}

/** A redirect rule as `parseRedirector` has read it. */
export interface RedirectRule {
  /** The selectors. The rule applies if all of them match. */
  readonly match: {
    /** A host and port, such as `b1.internal:9092`. */
    readonly exact?: string;
    /** A host, on any port. */
    readonly host?: string;
    /** A domain, such as `.svc.cluster.local`. It matches the names below that domain. */
    readonly suffix?: string;
    /** A name pattern. `*` matches within one label, and `**` matches one or more labels. */
    readonly glob?: string;
    /** A block of IP addresses, such as `10.0.0.0/8`. */
    readonly cidr?: string;
    /** Node IDs and ranges of them, such as `3` or `1,4-6`. */
    readonly node?: string;
    /** The node's rack. */
    readonly rack?: string;
    /**
     * The node's pod.
     *
     * @experimental
     */
    readonly pod?: string;
    /** What the connection is for. */
    readonly purpose?: RedirectInput["purpose"];
    /** Matches every connection. */
    readonly all?: true;
    /**
     * `name`, the default, applies the rule to the advertised host. `address` applies it to each IP
     * address after DNS resolution.
     */
    readonly stage?: "name" | "address";
  };
  /** A target such as `localhost:+10000`, a list of candidates, `"keep"`, or a rejection. */
  readonly to: string | readonly string[] | { readonly reject: string };
  /** The names that TLS uses for the targets. Default `"original"`, the advertised host. */
  readonly tls?: RedirectTarget["tls"];
}

/** Validated rules, as returned by `parseRedirector`. Pass them as the `redirector` option. */
export interface RedirectRules {
  /** The rules, in order. */
  readonly rules: readonly RedirectRule[];
  /** Likely mistakes, such as a rule that can never match, ordered by rule and column. */
  readonly warnings: readonly OptionIssue[];
  /**
   * Applies the rules to an advertised address. It never throws. Connections call this method; for
   * a dry run, `explainRedirect` is more convenient.
   */
  evaluate(input: RedirectInput): RedirectResult;
  /**
   * Applies the `stage:address` rules to a resolved IP address. `input.port` is the port after the
   * other rules were applied. It never throws.
   */
  evaluateAddress(input: RedirectInput, address: string): RedirectResult;
  /**
   * Returns the errors and warnings that arise when these rules are used with a transport. `tls` is
   * whether the transport is encrypted, and `tlsNames` is whether it can verify a name other than
   * the host that it connects to.
   */
  checkTransport(
    transport: { readonly tls: boolean; readonly tlsNames: boolean },
  ): readonly OptionIssue[];
}

/** The result of applying rules to one address. */
export interface RedirectResult {
  /** The index of the rule that matched, counted from 0, or `"none"`. */
  readonly rule: number | "none";
  /** The rule's decision. It is `keep` if no rule matched, and `reject` if `invalid` is set. */
  readonly decision: RedirectDecision;
  /** The addresses to try, in order. Empty if the decision is `reject`. */
  readonly targets: readonly {
    /** The host to resolve or connect to. It keeps a trailing dot or an IPv6 zone. */
    readonly host: string;
    /** The port to connect to. */
    readonly port: number;
    /** Whether `host` is an IP address, which needs no DNS lookup. */
    readonly isIpAddress: boolean;
    /** The name to send as SNI, or `null` because SNI cannot be an IP address (RFC 6066). */
    readonly serverName: string | null;
    /** The name or IP address that the certificate must match. */
    readonly verifyName: string;
  }[];
  /** Set if the rules yield no valid address for this input, such as a port above 65535. */
  readonly invalid?: {
    /** `BAD_HOST`, `BAD_IPV4`, `PORT_RANGE`, or `FIELD_NULL` if a placeholder has no value. */
    readonly code: string;
    /** A description of the problem. */
    readonly detail: string;
  };
}
