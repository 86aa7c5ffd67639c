import { escapeControls } from "../../protocol/wire/escape.ts";
import { formatAddress } from "../machine/address.ts";
import { concealError, describeCallbackError } from "../machine/callback_errors.ts";
import { type Candidate, type ResolvedDecision, resolveDecision } from "../redirect/candidates.ts";
import {
  type AnyRedirector,
  type Endpoint,
  isRedirectRules,
  type RedirectDecision,
  type RedirectInput,
} from "../redirect/decision.ts";
import { describeHost } from "../redirect/host.ts";
import type { AttemptHistory } from "./attempt_history.ts";
import type { FailureDetail } from "./effects.ts";
import type { Failure } from "./failure.ts";
import type { InputOf } from "./inputs.ts";
import type { ConnectionSettings } from "./options.ts";

/** What a cluster shares with its connections. */
export interface ClusterInfo {
  /**
   * Returns the cluster's current ID, metadata generation and redirector. They can change while a
   * connection exists, so the connection reads them here instead of from the options that it was
   * created with.
   */
  read(): Pick<RedirectInput, "clusterId" | "generation"> & Pick<ConnectionSettings, "redirector">;
  /** Returns the cluster ID that a node should confirm (KIP-1242). An upgrade can turn that on. */
  getExpectedClusterId(nodeId: number | null): string | null;
  /**
   * Removes this connection's `write` actions from the cluster's queue of effects, so that the
   * driver never performs them. Returns how many there were.
   */
  withdrawWrites(): number;
  /** The highest version of ApiVersions that each advertised address listed most recently. */
  readonly apiVersionsLimits: Map<string, number | undefined>;
}

/** A broker as the cluster advertises it. */
export interface AdvertisedNode extends Endpoint {
  readonly rack: string | null;
  readonly pod: string | null;
}

/** Which node a connection is for, and what the client uses it for. */
export type NodeIdentity = Pick<ConnectionSettings, "nodeId" | "clusterId" | "purpose">;

/** The outcome of redirection. `source` is absent if no redirector made a valid decision. */
export type Redirection = ResolvedDecision & {
  readonly cause?: Error;
  readonly source?: {
    readonly decision: RedirectDecision;
    readonly rule: number | "function" | "none";
  };
};

type PendingDecision = PromiseLike<RedirectDecision | null | undefined>;

interface SocketAddress {
  /** The IP address, or `null` if the transport resolves the host name itself. */
  readonly address: string | null;
  readonly port: number;
  /** Set if a rule for IP addresses has put this address in place of another. */
  readonly isReplaced?: boolean;
}

const KEEP: RedirectDecision = { type: "keep" };

/**
 * After this many failed attempts, a node counts as down even if it has more addresses. A redirector
 * that returns a different list each time would otherwise never run out of them.
 */
const MAX_ADDRESSES = 10;

/** Why an attempt is rejected if the redirect rules leave no address to connect to. */
export const ALL_ADDRESSES_REJECTED = "the rules exclude every address of the host";

/**
 * Chooses where each attempt connects. The redirector turns the advertised address into a list of
 * candidates, and DNS turns each candidate into a list of addresses. An attempt tries one address.
 * After a failure the next attempt tries the next address, then the next candidate.
 */
export class AddressSelector {
  /** Whether the redirector has replaced the address of the latest attempt. */
  isRedirected = false;
  private candidateIndex = 0;
  private node: AdvertisedNode;
  private currentIdentity: NodeIdentity;
  /** The number of `retarget` commands so far. */
  private generation = 0;
  private candidates: readonly Candidate[] = [];
  private addresses: readonly SocketAddress[] = [];
  private addressIndex = 0;
  /** How many resolved addresses the `addressFamily` option excluded. */
  private excludedCount = 0;
  /** The host and address of the most recent attempt that opened a socket. */
  private lastTried: string | null = null;
  private dialled: Endpoint | null = null;
  private readonly options: ConnectionSettings;
  private readonly history: AttemptHistory;
  private readonly cluster: ClusterInfo | undefined;

  constructor(
    options: ConnectionSettings,
    history: AttemptHistory,
    cluster: ClusterInfo | undefined,
  ) {
    const { host, port, rack, pod } = options;
    this.node = { host, port, rack, pod };
    this.currentIdentity = options;
    this.options = options;
    this.history = history;
    this.cluster = cluster;
  }

  get identity(): NodeIdentity {
    return this.currentIdentity;
  }

  get advertised(): Endpoint {
    return { host: this.node.host, port: this.node.port };
  }

  /** The candidate that the current attempt connects to. */
  get target(): Candidate {
    return this.candidates[this.candidateIndex]!;
  }

  /** The index of `target` among the candidates. */
  get targetIndex(): number {
    return this.candidateIndex;
  }

  /** Whether `advance` has moved on to another address, and not back to the first. */
  get hasAnotherAddress(): boolean {
    return (this.addressIndex > 0 || this.candidateIndex > 0) &&
      this.history.failedAttempts < MAX_ADDRESSES;
  }

  private get redirector(): AnyRedirector | null {
    return (this.cluster?.read() ?? this.options).redirector;
  }

  /**
   * Asks the redirector where a new attempt should connect. If the redirector is asynchronous, this
   * returns its promise, which the driver awaits.
   */
  startAttempt(): Redirection | PendingDecision {
    this.dialled = null;
    if (this.cluster) {
      const { nodeId, purpose } = this.identity;
      const clusterId = this.cluster.getExpectedClusterId(nodeId);
      this.currentIdentity = { nodeId, purpose, clusterId };
    }
    return this.redirect(this.node);
  }

  private redirect(node: AdvertisedNode): Redirection | PendingDecision {
    const { redirector } = this;
    const input = this.redirectInput(node);
    if (redirector === null) return resolveDecision(KEEP, input);
    if (isRedirectRules(redirector)) {
      const { decision, rule, invalid } = redirector.evaluate(input);
      if (invalid) return { type: "invalid", ...invalid };
      return { ...resolveDecision(decision, input), source: { decision, rule } };
    }
    try {
      const decision = "redirect" in redirector ? redirector.redirect(input) : redirector(input);
      if (!isPending(decision)) return this.validateDecision(decision, input);
      // Some callers, such as `wouldDialElsewhere`, never await this promise. Give it a handler,
      // because an unhandled rejection would end the process.
      decision.then(undefined, () => {});
      return decision;
    } catch (error) {
      return {
        type: "invalid",
        code: "THREW",
        detail: `the redirector failed: ${describeCallbackError(error)}`,
        cause: concealError(error),
      };
    }
  }

  /** Validates what a redirector function returned. */
  validateDecision(
    decision: RedirectDecision | null | undefined,
    input: RedirectInput = this.redirectInput(),
  ): Redirection {
    const source = { decision: decision ?? KEEP, rule: "function" } as const;
    return { ...resolveDecision(decision, input), source };
  }

  private redirectInput({ host, port, rack, pod }: AdvertisedNode = this.node): RedirectInput {
    const { purpose, nodeId, clusterId } = this.identity;
    const cluster = this.cluster?.read();
    const { attempt, setupFailures, lastFailure } = this.history;
    return {
      purpose,
      nodeId,
      ...describeHost(host),
      port,
      rack,
      pod,
      clusterId: cluster ? cluster.clusterId : clusterId,
      attempt,
      setupFailures,
      ...(lastFailure && { lastFailure }),
      generation: cluster ? cluster.generation : this.generation,
    };
  }

  /**
   * Asks the redirector about `node` again, and returns whether it now chooses other addresses than
   * it did for the latest attempt.
   */
  wouldDialElsewhere(node: AdvertisedNode): boolean {
    const redirection = this.redirect(node);
    // We cannot wait for an asynchronous redirector here, so assume that its decision has changed.
    if (isPending(redirection)) return true;
    return !this.hasCandidates(redirection.type === "dial" ? redirection.targets : []);
  }

  private hasCandidates(candidates: readonly Candidate[]): boolean {
    return JSON.stringify(candidates) === JSON.stringify(this.candidates);
  }

  /**
   * Takes the candidates that the redirector has chosen, and returns what the attempt does next. If
   * the candidates are the same as in the last attempt, we continue from our place in the list, so
   * that repeated attempts try each of them. Otherwise we start with the first candidate.
   */
  useCandidates(candidates: readonly Candidate[]): "open" | "resolve" | "reject" {
    if (!this.hasCandidates(candidates)) {
      this.candidates = candidates;
      this.candidateIndex = 0;
      this.forgetAddresses();
    }
    this.isRedirected = !isSameEndpoint(this.target, this.node);
    if (this.addresses.length > 0) return "open";
    this.excludedCount = 0;
    const { host, port, isIpAddress } = this.target;
    if (isIpAddress) return this.useAddresses([host]) ? "open" : "reject";
    if (this.options.transport?.resolve !== false) return "resolve";
    this.addresses = [{ address: null, port }];
    return "open";
  }

  /** Takes the result of the DNS lookup. Returns a failure if none of the addresses can be used. */
  useResolved(resolved: readonly string[]): Failure | undefined {
    const family = this.options.addressFamily;
    const wantsIpv6 = family === "first" ? resolved[0]?.includes(":") : family === 6;
    const usable = resolved.filter((ip) => family === "any" || ip.includes(":") === wantsIpv6);
    this.excludedCount = resolved.length - usable.length;
    if (usable.length === 0) {
      return { reason: "DNS_FAILED", problem: `no address for ${this.target.host}` };
    }
    if (this.useAddresses(usable)) return undefined;
    const problem = `rejected by the redirector: ${ALL_ADDRESSES_REJECTED}`;
    return { reason: "REDIRECT_REJECTED", problem };
  }

  /** Applies the redirect rules for IP addresses. Returns whether any address is left. */
  private useAddresses(ips: readonly string[]): boolean {
    const { redirector, target: { host, port } } = this;
    this.addresses = ips.flatMap((address): readonly SocketAddress[] => {
      if (!isRedirectRules(redirector)) return [{ address, port }];
      const result = redirector.evaluateAddress({ ...this.redirectInput(), port }, address);
      if (result.rule === "none") return [{ address, port }];
      return result.targets.map((target) => ({
        address: target.host,
        port: target.port,
        isReplaced: !isSameEndpoint(target, { host: address, port }),
      }));
    });
    // DNS often returns the same addresses in the same order. If the first is the address that we
    // tried last, it may be the reason for the disconnect, so start with the second. The Java
    // client does the same (KAFKA-15817).
    const [first, second] = this.addresses;
    this.addressIndex = second && `${host} ${first!.address}` === this.lastTried ? 1 : 0;
    return first !== undefined;
  }

  /** Returns the address to open, and records that it has been tried. */
  dial(): SocketAddress {
    const { isReplaced = false, ...next } = this.addresses[this.addressIndex]!;
    this.isRedirected ||= isReplaced;
    this.lastTried = `${this.target.host} ${next.address}`;
    this.dialled = { host: next.address ?? this.target.host, port: next.port };
    return next;
  }

  /** Moves on to the next address, or to the next candidate after the last address. */
  advance(): void {
    if (++this.addressIndex < this.addresses.length) return;
    this.forgetAddresses();
    this.candidateIndex = (this.candidateIndex + 1) % Math.max(this.candidates.length, 1);
  }

  /** Makes the next attempt resolve the host name again. */
  forgetAddresses(): void {
    this.addresses = [];
    this.addressIndex = 0;
  }

  /** Records which node advertises the address. */
  assign(node: AdvertisedNode, identity: NodeIdentity): void {
    this.node = node;
    this.currentIdentity = identity;
  }

  /** Updates the advertised node. Returns whether its host or port changed. */
  retarget(command: InputOf<"retarget">): boolean {
    const { host, port, rack = this.node.rack, pod = this.node.pod } = command;
    const hasMoved = host !== this.node.host || port !== this.node.port;
    this.node = { host, port, rack, pod };
    this.generation++;
    if (hasMoved) {
      this.candidates = [];
      this.candidateIndex = 0;
      this.lastTried = null;
      this.forgetAddresses();
    }
    return hasMoved;
  }

  /** Adds the advertised and the dialled address to a failure. */
  describe({ problem, code, errorCode, tlsProblem, cause }: Failure): FailureDetail {
    const { advertised, dialled, excludedCount } = this;
    const { nodeId, purpose } = this.identity;
    const { addressFamily } = this.options;
    const origin = purpose === "bootstrap" ? "bootstrap server" : "advertised";
    let where = `${origin} ${formatAddress(advertised)}`;
    if (nodeId !== null) where = `node ${nodeId} ${where}`;
    if (dialled && (dialled.host !== advertised.host || dialled.port !== advertised.port)) {
      where += `, dialled ${formatAddress(dialled)}`;
    }
    const excluded = excludedCount > 0
      ? ` (address.family=${addressFamily} excluded ${excludedCount} of the addresses)`
      : "";
    // The problem is embedded in a longer sentence, so drop the full stop that a broker, a dialer
    // or a SASL mechanism may have put at its end.
    const clause = problem.endsWith(".") ? problem.slice(0, -1) : problem;
    const connectionProblem = escapeControls(clause + excluded);
    return {
      ...(code !== undefined && { code: escapeControls(code) }),
      ...(errorCode !== undefined && { errorCode }),
      ...(tlsProblem && { tlsProblem }),
      message: `${escapeControls(where)}: ${connectionProblem}`,
      connectionProblem,
      advertised,
      ...(dialled && { dialled }),
      ...(this.isRedirected && { isRedirected: true }),
      ...(cause && { cause }),
    };
  }
}

/** Compares hosts in their canonical form, because a redirect's target may be spelled differently. */
function isSameEndpoint(first: Endpoint, second: Endpoint): boolean {
  return first.port === second.port &&
    describeHost(first.host).canonicalHost === describeHost(second.host).canonicalHost;
}

export function isPending(decision: unknown): decision is PendingDecision {
  return typeof Object(decision).then === "function";
}
