import { ErrorCode, FrameReader, peekRequestFrame } from "kafka-wire";
import type {
  CallCommand,
  Cluster,
  ClusterEffect,
  ClusterInput,
  ClusterView,
  CommandResult,
} from "kafka-wire/client-parts";
import { ApiKey } from "kafka-wire/messages";
import { ZERO_UUID } from "kafka-wire/runtime";
import type {
  CallCompletedEvent,
  CallFailedEvent,
} from "../../../../codec/client/cluster/effects.ts";
import { BOOTSTRAP_WAIT_MS } from "../../../../codec/client/cluster/node_selector.ts";
import type { ClusterSettings } from "../../../../codec/client/cluster/options.ts";
import { type SocketReport, toKey } from "../../../support/action_runner.ts";
import { readFrameToken, readResult, readToken, requiresRetry } from "./messages.ts";
import type { Check } from "./report.ts";
import type { Scenario } from "./scenario.ts";
import type { World } from "./world.ts";

type Effect<Type extends ClusterEffect["type"]> = Extract<ClusterEffect, { type: Type }>;

interface TrackedCall {
  readonly command: CallCommand;
  readonly token: number;
  readonly startMs: number;
  readonly deadlineMs: number;
  writes: number;
  lastRequest?: "inFlight" | "responded" | "lost";
  sentOn?: TrackedConnection;
  respondedOn?: TrackedConnection;
  wasReportedUnsent?: boolean;
}

interface TrackedConnection {
  /** Negative for a bootstrap connection, until an effect shows that a node has adopted it. */
  nodeId: number;
  attemptStartMs: number;
  attempt: number;
  address: string;
  /** The last attempt that went to an address that the node has since left. */
  obsoleteAttempt: number;
  isBeforeRebootstrap: boolean;
  isClosed: boolean;
  throttledUntilMs: number;
}

interface TrackedSocket {
  isOpen: boolean;
  isEnded: boolean;
  /** A socket that is reported as opened after its attempt has ended must be aborted once more. */
  requiredAborts: number;
  /**
   * The number of reports passed while effects were still unpolled. Each may cause one more abort.
   */
  allowedAborts: number;
  lastTrafficMs: number;
  readonly reader: FrameReader;
  /** The requests without a response, by correlation ID. */
  readonly requests: Map<number, TrackedCall | "refresh" | undefined>;
}

const CONNECTING_STATES = ["redirecting", "resolving", "tcp", "tls", "sasl", "negotiating"];
const PROBE_AFTER_MS = 10_000;
const MAX_IDLE_WAKES_PER_SECOND = 200;

/** Observes the inputs, effects and views of a cluster, and checks its invariants. */
export class InvariantChecker {
  isClosed = false;
  isHealthy: boolean;
  readonly #hasIncidents: boolean;
  usesAnyNodeOnly: boolean;
  /** Whether all effects of earlier inputs have been polled. Some checks need exact times. */
  isCaughtUp = true;
  /** Until when timeouts are postponed. */
  graceEndMs = -Infinity;
  /** Until when the request of an aborted call can keep a dead connection from timing out. */
  abortedUntilMs = -Infinity;
  readonly #settings: ClusterSettings;
  readonly #world: World;
  readonly #check: Check;
  readonly #pending = new Map<number, TrackedCall>();
  /** By node ID, the latest call with a node route and no retries that was written. */
  readonly #lastOrderedTokens = new Map<number, number>();
  readonly #callsByToken = new Map<number, TrackedCall>();
  readonly #connections = new Map<string, TrackedConnection>();
  readonly #connecting = new Set<TrackedConnection>();
  readonly #sockets = new Map<string, TrackedSocket>();
  readonly #epochs = new Map<string, { epoch: number; generation: number }>();
  readonly #topicUseTimes = new Map<string, number>();
  /** The nodes where a request outlived its call, and no connection has become ready since. */
  readonly #frozenNodeIds = new Set<number>();
  /** The IDs of the pending `refreshMetadata` commands. */
  readonly #refreshIds = new Set<number>();
  /** By generation, the nodes with a new address in the view that no event has reported yet. */
  readonly #unreportedMoves = new Map<number, number[]>();
  #previousView: ClusterView | undefined;
  #view: ClusterView | undefined;
  #epochView: ClusterView | undefined;
  #clusterId: string | null = null;
  #wasRedirected: boolean;
  #nowMs = -Infinity;

  #nextSeq = 0;
  #lastRefreshMs = -Infinity;
  #lastRefreshSocket: TrackedSocket | undefined;
  #lastRebootstrapMs = -Infinity;
  #maySkipRefreshBackoff = false;
  #isOutageReported = false;
  #idleWakes = { sinceMs: -Infinity, count: 0 };

  constructor(scenario: Scenario, settings: ClusterSettings, world: World, check: Check) {
    this.isHealthy = scenario.isHealthy;
    this.#hasIncidents = !scenario.isHealthy;
    this.usesAnyNodeOnly = scenario.usesAnyNodeOnly;
    this.#wasRedirected = settings.redirector !== null;
    this.#settings = settings;
    this.#world = world;
    this.#check = check;
  }

  get pendingCount(): number {
    return this.#pending.size;
  }

  // Inputs

  recordInput(input: ClusterInput, nowMs: number, result: CommandResult, machine: Cluster): void {
    this.#nowMs = Math.max(this.#nowMs, nowMs);
    if (input.type === "postponeTimeouts") this.graceEndMs = this.#nowMs + input.delayMs;
    const deadlineMs = machine.deadlineMs ?? Infinity;
    const isValidDeadline = this.isClosed ? deadlineMs === Infinity : deadlineMs > this.#nowMs;
    this.#check(
      "the deadline is in the future and timers do not spin",
      isValidDeadline,
      () => `${deadlineMs}`,
    );
    const isCommand = !("connection" in input) && input.type !== "tick";
    const isValidResult = isCommand
      ? !this.isClosed || !result.ok && result.reason === "CLOSED"
      : result.ok;
    this.#check(
      "only commands are rejected, and all of them after closed",
      isValidResult,
      () => input.type,
    );
    this.#previousView = this.#view;
    this.#view = machine.view();
    const moved = findMovedNodes(this.#previousView, this.#view);
    if (moved.length > 0) this.#unreportedMoves.set(this.#view.generation, moved);
    if ("connection" in input) this.#recordReport(input);
    else if (input.type === "call" && result.ok) this.#recordCall(input);
    else if (input.type === "refreshMetadata" && input.id !== undefined && result.ok) {
      this.#refreshIds.add(input.id);
    } else if (input.type === "useTopics") this.#maySkipRefreshBackoff = true;
    else if (input.type === "setRedirector") this.#wasRedirected ||= input.redirector !== null;
  }

  /** Records that the cluster's timer has fired. `nowMs` is the true time. */
  recordWake(nowMs: number): void {
    if (nowMs - this.#idleWakes.sinceMs > 1_000) this.#idleWakes = { sinceMs: nowMs, count: 0 };
    const isFew = ++this.#idleWakes.count < MAX_IDLE_WAKES_PER_SECOND;
    this.#check(
      "the deadline is in the future and timers do not spin",
      isFew,
      () => `spinning at ${nowMs}`,
    );
  }

  #recordCall(command: CallCommand): void {
    const { id, api, message, route, timeoutMs = this.#settings.defaultApiTimeoutMs } = command;
    this.#check(
      "a call ends exactly once",
      !this.#pending.has(id),
      () => `ID ${id} accepted twice`,
    );
    const token = readToken(api.key, message);
    const call = {
      command,
      token,
      startMs: this.#nowMs,
      deadlineMs: this.#nowMs + timeoutMs,
      writes: 0,
    };
    this.#pending.set(id, call);
    this.#callsByToken.set(token, call);
    if (typeof route !== "object" || !("leader" in route)) return;
    const idleMs = this.#nowMs - (this.#topicUseTimes.get(route.leader) ?? -Infinity);
    this.#maySkipRefreshBackoff ||= idleMs >= this.#settings.metadataMaxIdleMs;
    this.#topicUseTimes.set(route.leader, this.#nowMs);
  }

  #recordReport(report: SocketReport): void {
    const socket = this.#sockets.get(toKey(report));
    if (!socket) return;
    const connection = this.#getConnection(report.connection);
    if (report.type === "opened") {
      if (!this.isCaughtUp) socket.allowedAborts++;
      else if (socket.isEnded && !connection.isClosed) socket.requiredAborts++;
      socket.isOpen = true;
    } else if (report.type === "peerClosed" || report.type === "openFailed" && !socket.isOpen) {
      if (!socket.isEnded && !this.isCaughtUp) socket.allowedAborts++;
      this.#endSocket(socket);
    } else if (report.type === "received" && !socket.isEnded) {
      socket.lastTrafficMs = this.#nowMs;
      for (const frame of readFrames(socket.reader, report.bytes)) {
        const correlationId = new DataView(frame.buffer, frame.byteOffset).getInt32(4);
        const call = socket.requests.get(correlationId);
        socket.requests.delete(correlationId);
        if (typeof call === "object") {
          Object.assign(call, { lastRequest: "responded", respondedOn: connection });
        }
      }
    }
  }

  // Effects

  recordEffect(effect: ClusterEffect): void {
    this.#idleWakes.count = 0;
    const isInOrder = effect.seq === this.#nextSeq++ && !this.isClosed;
    this.#check(
      "effects are numbered, and none follows closed",
      isInOrder,
      () => `${effect.type} ${effect.seq}`,
    );
    if (effect.connection !== undefined) return this.#recordConnectionEffect(effect);
    switch (effect.type) {
      case "callCompleted":
      case "metadataRefreshed":
      case "callFailed": {
        if (effect.type !== "callCompleted" && this.#refreshIds.delete(effect.id)) return;
        const call = this.#pending.get(effect.id);
        this.#check(
          "a call ends exactly once",
          this.#pending.delete(effect.id),
          () => `ID ${effect.id}`,
        );
        if (!call || effect.type === "metadataRefreshed") return;
        return effect.type === "callFailed"
          ? this.#checkFailure(call, effect)
          : this.#checkResponse(call, effect);
      }
      case "nodesChanged":
        return this.#checkNodeChanges(effect);
      case "rebootstrapped":
        return this.#checkRebootstrap(effect);
      case "allNodesDown":
        this.#check(
          "allNodesDown is emitted once per outage",
          !this.#isOutageReported,
          () => "twice",
        );
        this.#isOutageReported = true;
        return;
      case "closed":
        this.isClosed = true;
        this.#check(
          "a call ends exactly once",
          this.#pending.size + this.#refreshIds.size === 0,
          () => "pending after closed",
        );
    }
  }

  #checkNodeChanges(effect: Effect<"nodesChanged">): void {
    const moved = this.#unreportedMoves.get(effect.generation) ?? [];
    this.#unreportedMoves.delete(effect.generation);
    this.#check(
      "a node is reported as moved exactly if its host or port has changed",
      effect.moved.toSorted().join() === moved.toSorted().join(),
      () => `[${effect.moved}] instead of [${moved}]`,
    );
    for (const connection of this.#connections.values()) {
      const hasMoved = moved.includes(connection.nodeId);
      if (hasMoved) connection.throttledUntilMs = -Infinity;
      // A redirector may map the old and the new address to the same target.
      if (hasMoved && !this.#wasRedirected || effect.removed.includes(connection.nodeId)) {
        connection.obsoleteAttempt = connection.attempt;
      }
    }
  }

  #recordConnectionEffect(effect: Extract<ClusterEffect, { connection: string }>): void {
    const connection = this.#getConnection(effect.connection);
    switch (effect.type) {
      case "stateChanged":
        if (!this.#connecting.has(connection)) {
          // If the effect was polled late, the attempt may have started long ago.
          connection.attemptStartMs = this.isCaughtUp ? this.#nowMs : -Infinity;
        }
        if (CONNECTING_STATES.includes(effect.to)) this.#connecting.add(connection);
        else this.#connecting.delete(connection);
        return;
      case "ready":
        this.#isOutageReported = false;
        this.#frozenNodeIds.delete(connection.nodeId);
        return;
      case "disconnected":
        if (connection.nodeId < 0) connection.nodeId = effect.nodeId ?? connection.nodeId;
        return;
      case "closed":
        connection.isClosed = true;
        return;
      case "redirectDecided":
        return this.#checkAddress(connection, `${effect.from.host}:${effect.from.port}`);
      case "open": {
        const key = toKey(effect);
        this.#check(
          "every socket is opened once and closed once",
          !this.#sockets.has(key),
          () => `${key} reopened`,
        );
        const state = { isOpen: false, isEnded: false, requiredAborts: 0, allowedAborts: 0 };
        this.#sockets.set(key, {
          ...state,
          lastTrafficMs: this.#nowMs,
          reader: new FrameReader(),
          requests: new Map(),
        });
        connection.attempt = effect.attempt;
        connection.address = `${effect.host}:${effect.port}`;
        return;
      }
      case "write":
        return this.#checkWrite(connection, effect);
      case "close":
      case "abort": {
        const socket = this.#sockets.get(toKey(effect));
        if (!socket) return;
        const isExpected = !socket.isEnded || socket.requiredAborts > 0 ||
          socket.allowedAborts-- > 0;
        if (socket.isEnded && socket.requiredAborts > 0) socket.requiredAborts--;
        this.#check(
          "every socket is opened once and closed once",
          isExpected,
          () => `${toKey(effect)} closed twice`,
        );
        this.#endSocket(socket);
      }
    }
  }

  #endSocket(socket: TrackedSocket): void {
    socket.isEnded = true;
    for (const call of socket.requests.values()) {
      if (typeof call === "object") call.lastRequest = "lost";
    }
    socket.requests.clear();
  }

  #checkWrite(connection: TrackedConnection, write: Effect<"write">): void {
    const describe = () => `write on ${toKey(write)} at ${this.#nowMs}`;
    this.#check(
      "connections from before a rebootstrap are no longer used",
      !connection.isBeforeRebootstrap,
      describe,
    );
    const { apiKey, correlationId } = peekRequestFrame(write.bytes);
    const isRefresh = apiKey === ApiKey.Metadata || apiKey === ApiKey.DescribeCluster;
    const token = readFrameToken(apiKey, write.bytes) ?? -1;
    const call = this.#callsByToken.get(token);
    const { node } = Object(call?.command.route);
    if (connection.nodeId < 0) connection.nodeId = node ?? connection.nodeId;
    if (call?.command.retries === 0 && node !== undefined) {
      this.#check(
        "calls to one node without retries are written in order",
        token > (this.#lastOrderedTokens.get(connection.nodeId) ?? -1),
        describe,
      );
      this.#lastOrderedTokens.set(connection.nodeId, token);
    }
    const socket = this.#sockets.get(toKey(write))!;
    const idleMs = socket.requests.size > 0 ? 0 : this.#nowMs - socket.lastTrafficMs;
    socket.lastTrafficMs = this.#nowMs;
    if (isRefresh) this.#checkRefresh(socket);
    else if (call) this.#checkAttempt(call, connection);
    socket.requests.set(correlationId, isRefresh ? "refresh" : call);
    if (!isRefresh && !call) return;
    if (this.isCaughtUp) {
      this.#check(
        "a connection that was idle is probed before it is used",
        idleMs < PROBE_AFTER_MS,
        describe,
      );
      this.#check("an overdue call is not sent", !call || this.#nowMs <= call.deadlineMs, describe);
    }
    this.#check(
      "nothing is sent to an address that its node has left",
      write.attempt > connection.obsoleteAttempt,
      describe,
    );
    const isUnthrottled = this.#nowMs >= connection.throttledUntilMs || !this.isCaughtUp;
    this.#check("nothing is written to a throttled connection", isUnthrottled, describe);
    if (!this.#wasRedirected) this.#checkAddress(connection, connection.address);
  }

  #checkAddress({ nodeId, isBeforeRebootstrap }: TrackedConnection, address: string): void {
    const advertised = [this.#previousView, this.#view].flatMap((view) => view?.nodes ?? [])
      .filter((node) => node.nodeId === nodeId).map(({ host, port }) => `${host}:${port}`);
    if (advertised.length === 0 || isBeforeRebootstrap || !this.isCaughtUp) return;
    this.#check(
      "requests go to the advertised address of their node",
      advertised.includes(address),
      () => `node ${nodeId} at ${address}`,
    );
  }

  #checkRefresh(socket: TrackedSocket): void {
    const { retryBackoffMs, retryBackoffMaxMs } = this.#settings;
    const minDelayMs = retryBackoffMaxMs <= retryBackoffMs
      ? retryBackoffMaxMs
      : Math.trunc(0.8 * retryBackoffMs);
    const delayMs = this.#nowMs - this.#lastRefreshMs;
    const overlaps = [...this.#lastRefreshSocket?.requests.values() ?? []].includes("refresh");
    const isValid = !overlaps &&
      (delayMs >= minDelayMs || this.#maySkipRefreshBackoff || !this.isCaughtUp);
    this.#check(
      "metadata refreshes do not overlap and keep their backoff",
      isValid,
      () => `${delayMs} ms, overlap: ${overlaps}`,
    );
    this.#lastRefreshMs = this.#nowMs;
    this.#lastRefreshSocket = socket;
    // A write that is polled late may be older than the input that allows the next one to skip.
    if (this.isCaughtUp) this.#maySkipRefreshBackoff = false;
  }

  #checkAttempt(call: TrackedCall, connection: TrackedConnection): void {
    const { token, lastRequest, command: { idempotent = false, retries = Infinity } } = call;
    const hadNoEffect = lastRequest === "responded" &&
      !this.#world.listReceipts(token).includes(true);
    const isSafe = lastRequest === undefined || hadNoEffect ||
      idempotent && lastRequest !== "inFlight";
    this.#check(
      "a call is sent again only if that is safe and it has retries left",
      isSafe && call.writes <= retries,
      () => `call ${token}, attempt ${call.writes + 1}, previous request ${lastRequest}`,
    );
    call.writes++;
    call.sentOn = connection;
    call.lastRequest = "inFlight";
  }

  #checkResponse(call: TrackedCall, event: CallCompletedEvent): void {
    const { token, command, respondedOn } = call;
    const { route, api } = command;
    const { token: echoed = token, errorCode } = readResult(api.key, event.response);
    const describe = () =>
      `call ${token} for ${JSON.stringify(route)} got ${echoed}, error ${errorCode}`;
    const isTopicIdError = errorCode === ErrorCode.UNKNOWN_TOPIC_ID ||
      errorCode === ErrorCode.INCONSISTENT_TOPIC_ID;
    const isFinal = isTopicIdError && call.writes > 5;
    const wasRetriable = requiresRetry(command, errorCode, this.#settings.usesControllers);
    this.#check(
      "a call is retried instead of completing with a routing error",
      isFinal || !wasRetriable,
      describe,
    );
    const isOwn = echoed === token && (isFinal || this.#world.listReceipts(token).includes(true)) &&
      (typeof route !== "object" || !("node" in route) || route.node === event.nodeId) &&
      (!this.isCaughtUp || event.latencyMs === this.#nowMs - call.startMs);
    this.#check("a call receives its own response, from the node of its route", isOwn, describe);
    if (!respondedOn) return;
    if (respondedOn.nodeId < 0) respondedOn.nodeId = event.nodeId ?? respondedOn.nodeId;
    this.#check(
      "connections from before a rebootstrap are no longer used",
      !respondedOn.isBeforeRebootstrap,
      describe,
    );
    const { throttleTimeMs = 0 } = Object(event.response);
    if (throttleTimeMs <= 0 || event.apiVersion < (api.throttlesFrom ?? Infinity)) return;
    const untilMs = call.startMs + event.latencyMs +
      throttleTimeMs;
    respondedOn.throttledUntilMs = Math.max(respondedOn.throttledUntilMs, untilMs);
  }

  #checkFailure(call: TrackedCall, { reason, sent, detail }: CallFailedEvent): void {
    const { token, startMs, deadlineMs, command: { route, idempotent } } = call;
    const describe = () =>
      `call ${token} for ${JSON.stringify(route)}: ${reason}, sent ${sent}: ${detail}`;
    if (reason === "CALL_TIMEOUT" && call.lastRequest === "inFlight") {
      this.#frozenNodeIds.add(call.sentOn!.nodeId);
    }
    if (reason === "ABORTED" && call.command.timeoutMs && call.lastRequest === "inFlight") {
      this.abortedUntilMs = Math.max(this.abortedUntilMs, deadlineMs);
    }
    const isExpired = this.#nowMs >= deadlineMs;
    this.#check(
      "a call ends by its deadline, and times out no earlier",
      reason !== "CALL_TIMEOUT" || isExpired,
      describe,
    );
    const isJustified = reason !== "OUTCOME_UNKNOWN" || !idempotent && sent === "maybe";
    this.#check(
      "a call is sent again only if that is safe and it has retries left",
      isJustified,
      describe,
    );
    const hasDestination = typeof route !== "object" || "coordinator" in route ||
      "leader" in route && route.leader === "orders";
    if (this.isHealthy && hasDestination && deadlineMs - startMs >= 2_000) {
      this.#check(
        "calls succeed in a healthy cluster, and soon after a recovery",
        !isExpired,
        describe,
      );
    }
    call.wasReportedUnsent = sent === "no";
    if (sent === "no") {
      this.#check(
        'no broker has processed a call that failed with sent: "no"',
        call.writes === 0,
        describe,
      );
    }
  }

  #checkRebootstrap({ cause }: Effect<"rebootstrapped">): void {
    const { nodes, topics } = this.#view!;
    const delayMs = this.#nowMs - this.#lastRebootstrapMs;
    const isValid = !this.isHealthy && this.#settings.metadataRecoveryStrategy === "rebootstrap" &&
      (!this.isCaughtUp || nodes.length + topics.length === 0 && delayMs >= 800);
    this.#check(
      "a rebootstrap discards the metadata, respects its backoff and needs a cause",
      isValid,
      () => `${cause} after ${delayMs} ms`,
    );
    this.#lastRebootstrapMs = this.isCaughtUp ? this.#nowMs : -Infinity;
    this.#maySkipRefreshBackoff = true;
    this.#epochs.clear();
    for (const connection of this.#connections.values()) connection.isBeforeRebootstrap = true;
  }

  // State

  /** Checks the state after all effects have been polled. */
  checkState(): void {
    this.isCaughtUp = true;
    if (this.isClosed) return;
    for (const moved of this.#unreportedMoves.values()) {
      this.#check(
        "a node is reported as moved exactly if its host or port has changed",
        false,
        () => `no event for [${moved}]`,
      );
    }
    this.#unreportedMoves.clear();
    for (
      const { token, deadlineMs } of this.#nowMs < this.graceEndMs ? [] : this.#pending.values()
    ) {
      this.#check(
        "a call ends by its deadline, and times out no earlier",
        deadlineMs > this.#nowMs,
        () => `call ${token} is overdue`,
      );
    }
    const { metadataClusterCheckEnable, requestTimeoutMs, sasl } = this.#settings;
    // With SASL, connections also reconnect on their own when a session expires.
    if (this.usesAnyNodeOnly && !sasl) {
      const { length } = [...this.#connecting]
        // Calls do not wait for an attempt on a node that seems frozen.
        .filter(({ nodeId }) => !this.#frozenNodeIds.has(nodeId))
        .filter(({ attemptStartMs }) => this.#nowMs - attemptStartMs < requestTimeoutMs)
        // Nor do they wait long for a bootstrap server.
        .filter(({ nodeId, attemptStartMs }) =>
          nodeId >= 0 || this.#nowMs - attemptStartMs < BOOTSTRAP_WAIT_MS
        );
      this.#check(
        "calls for any node start one connection attempt at a time",
        length <= 2, // One for a node, and one for a bootstrap address.
        () => `${length}`,
      );
    }
    const view = this.#view!;
    if (metadataClusterCheckEnable) {
      const isMixed = new Set(view.nodes.map(({ host }) => host.startsWith("foreign"))).size > 1;
      const isSame = this.#clusterId === null || this.#clusterId === view.clusterId;
      this.#check(
        "metadata from another cluster is ignored",
        isSame && !isMixed,
        () => `${view.clusterId}`,
      );
      this.#clusterId = view.clusterId;
    }
    // A new leader in a Produce or Fetch response changes the view, but not its generation.
    if (view !== this.#epochView) this.#checkEpochs(view);
  }

  #checkEpochs(view: ClusterView): void {
    const previous = new Map(view.clusterId === this.#epochView?.clusterId ? this.#epochs : []);
    this.#epochView = view;
    this.#epochs.clear();
    for (const topic of view.topics) {
      for (const { partition, leaderEpoch } of view.partitionsOf(topic)) {
        const key = `${topic} ${view.topicIdOf(topic)} ${partition}`;
        const old = previous.get(key) ?? { epoch: -1, generation: 0 };
        const responses = view.topicIdOf(topic) === ZERO_UUID ? 4 : 30;
        const isValid = leaderEpoch === -1 || leaderEpoch >= old.epoch ||
          view.generation - old.generation >= responses;
        this.#check(
          "leader epochs decrease only if several responses agree",
          isValid,
          () => `${key} has ${leaderEpoch}`,
        );
        this.#epochs.set(
          key,
          leaderEpoch === old.epoch ? old : { epoch: leaderEpoch, generation: view.generation },
        );
      }
    }
  }

  /** Checks the whole run, once the cluster is closed and the network is empty. */
  checkEnd(): void {
    for (const [key, { isEnded, requiredAborts }] of this.#sockets) {
      this.#check(
        "every socket is opened once and closed once",
        isEnded && requiredAborts === 0,
        () => `${key} leaked`,
      );
    }
    for (const [token, { command, wasReportedUnsent }] of this.#callsByToken) {
      const receipts = this.#world.listReceipts(token);
      const describe = () => `call ${token}, receipts ${receipts}`;
      if (wasReportedUnsent) {
        this.#check(
          'no broker has processed a call that failed with sent: "no"',
          receipts.length === 0,
          describe,
        );
      }
      const isOnce = command.idempotent || !receipts.slice(0, -1).includes(true);
      this.#check(
        "a call is sent again only if that is safe and it has retries left",
        isOnce,
        describe,
      );
    }
    for (const { host, closeReasons } of this.#world.allNodes) {
      // Incidents can delay a request or a login for longer than a session lasts.
      const unexpected = closeReasons.filter((reason) =>
        !this.#hasIncidents || !reason.startsWith("The SASL session expired")
      );
      this.#check(
        "brokers receive only requests that they can read",
        unexpected.length === 0,
        () => `${host}: ${unexpected[0]}`,
      );
    }
  }

  #getConnection(id: string): TrackedConnection {
    const connection = this.#connections.get(id) ?? {
      nodeId: parseInt(id.slice(2)),
      attemptStartMs: 0,
      attempt: 0,
      address: "",
      obsoleteAttempt: 0,
      isBeforeRebootstrap: false,
      isClosed: false,
      throttledUntilMs: -Infinity,
    };
    this.#connections.set(id, connection);
    return connection;
  }
}

function readFrames(reader: FrameReader, bytes: Uint8Array): Uint8Array[] {
  const frames: Uint8Array[] = [];
  try {
    reader.push(bytes);
    for (let frame; (frame = reader.next());) frames.push(frame);
  } catch {
    // A broker has sent garbage, and the client is about to close the socket.
  }
  return frames;
}

/** Returns the IDs of the nodes that are in both views, at different addresses. */
function findMovedNodes(before: ClusterView | undefined, after: ClusterView): number[] {
  return after.nodes.filter(({ nodeId, host, port }) =>
    before?.nodes.some((old) => old.nodeId === nodeId && (old.host !== host || old.port !== port))
  ).map(({ nodeId }) => nodeId);
}
