import type { ClusterEffect, ClusterInput } from "../../../codec/client/cluster/mod.ts";
import type { FakeAction, FakeBroker, FakeSession } from "../../../codec/testing/mod.ts";
import { Random } from "../random.ts";

export type NetworkReport = Extract<ClusterInput, { connection: string }>;
type Action<Type extends ClusterEffect["type"]> = Extract<ClusterEffect, { type: Type }>;
type SocketId = { readonly connection: string; readonly attempt: number };

/** The faults that occur at random. */
export const NETWORK_FAULTS = [
  "dnsFailure",
  "slowDns",
  "refused",
  "blackHole",
  "slowOpen",
  "halfOpen",
  "resetMidFrame",
  "reset",
  "stall",
  // Bytes arrive in several chunks, or together with the previous ones.
  "splitChunk",
  "joinChunks",
  // A report arrives after the client has closed the socket, or is repeated in a later attempt.
  "lateReport",
  "repeatedReport",
] as const;

/** The probability of each fault in percent. */
export type NetworkFaults = { readonly [Fault in typeof NETWORK_FAULTS[number]]?: number };

/** A condition that lasts until `heal`. A partition holds packets back; a firewall rejects new sockets. */
type Condition =
  & { readonly hosts: readonly string[] }
  & ({ readonly type: "partition" | "firewall" } | {
    readonly type: "delay";
    readonly delayMs: number;
  });

type SocketFault = "halfOpen" | "resetMidFrame" | "reset" | "stall";

interface Socket extends SocketId {
  readonly host: string;
  readonly address: string;
  readonly port: number;
  session?: FakeSession;
  /** The fault that occurs after `writesUntilFault` more writes. */
  fault: SocketFault | undefined;
  writesUntilFault: number;
  /** Whether the socket drops all traffic in both directions. */
  isDead: boolean;
  /** Whether the broker has stopped reading from the socket. */
  isIgnored: boolean;
  /** The arrival times of the last packets, so that bytes stay in order. */
  toClientMs: number;
  toBrokerMs: number;
  /** When the broker has sent its last response. */
  busyUntilMs: number;
  lastUsedMs: number;
  readonly held: Packet[];
}

interface Packet {
  atMs: number;
  readonly id: SocketId;
  /** The socket that carries the packet. Local reports, such as `flushed`, have none. */
  readonly socket: Socket | undefined;
  /** A report for the client, or a callback to run on the broker's side. */
  payload: NetworkReport | (() => void);
  readonly sentMs: number;
}

const RECENT_REPORTS = 16;

/**
 * An unreliable network between a `Cluster` and fake brokers, in virtual time. It performs the
 * cluster's actions and returns the resulting reports. The same seed always has the same result.
 */
export class NetworkEmulator {
  /** The idle time after which a load balancer silently drops a socket. */
  idleTimeoutMs = Infinity;
  readonly #random: Random;
  readonly #names: { readonly [host: string]: readonly string[] };
  readonly #listBrokers: () => readonly FakeBroker[];
  readonly #latencies: readonly number[];
  readonly #dnsOverrides = new Map<
    string,
    { addresses: readonly string[] | null; delayMs: number }
  >();
  /** For swapped addresses, the original address of the broker that now listens there. */
  readonly #swapped = new Map<string, string>();
  readonly #sockets = new Map<string, Socket>();
  readonly #latestAttempts = new Map<string, number>();
  readonly #recentReports = new Map<string, NetworkReport[]>();
  #faults: NetworkFaults;
  #conditions: Condition[] = [];
  #packets: Packet[] = [];
  #nowMs = -Infinity;

  constructor(options: {
    readonly seed: number;
    /** The addresses of each host name. */
    readonly names: { readonly [host: string]: readonly string[] };
    readonly listBrokers: () => readonly FakeBroker[];
    readonly faults: NetworkFaults;
    /** The one-way latencies to choose from, in milliseconds. */
    readonly latencies: readonly number[];
  }) {
    this.#random = new Random(options.seed);
    this.#names = options.names;
    this.#listBrokers = options.listBrokers;
    this.#faults = options.faults;
    this.#latencies = options.latencies;
  }

  /** When the next packet arrives, or `Infinity`. */
  get deadlineMs(): number {
    return this.#findFirstPacket()?.atMs ?? Infinity;
  }

  /** Advances the clock. All other methods act at this time. */
  advance(nowMs: number): void {
    this.#nowMs = nowMs;
  }

  /** Performs an effect if it is an action. */
  perform(effect: ClusterEffect): void {
    if (effect.type === "resolve" || effect.type === "open") {
      this.#latestAttempts.set(effect.connection, effect.attempt);
    }
    if (effect.type === "resolve") this.#resolve(effect);
    else if (effect.type === "open") this.#open(effect);
    else if (effect.type === "write") this.#write(effect);
    else if (effect.type === "close" || effect.type === "abort") this.#close(effect);
  }

  /** Returns the next report that has arrived, after running the brokers' work up to it. */
  poll(): NetworkReport | undefined {
    const nowMs = this.#nowMs;
    for (let packet; (packet = this.#findFirstPacket()) && packet.atMs <= nowMs;) {
      this.#packets.splice(this.#packets.indexOf(packet), 1);
      const { socket, payload } = packet;
      if (socket && this.#hasCondition("partition", socket)) socket.held.push(packet);
      else if (typeof payload === "object") return this.#deliver(payload);
      else if (!socket!.isDead) {
        // Brokers act on time, even if the client's process was paused.
        this.#nowMs = packet.atMs;
        payload();
        this.#nowMs = nowMs;
      }
    }
    return undefined;
  }

  // Faults that the simulation injects

  addCondition(condition: Condition): void {
    this.#conditions.push(condition);
  }

  /** Removes all conditions, and releases the packets that a partition has held back. */
  heal(): void {
    this.#conditions = [];
    for (const socket of this.#sockets.values()) {
      if (socket.held.length === 0) continue;
      this.#packets.unshift(...socket.held.splice(0));
      for (const packet of this.#packets) {
        if (packet.socket === socket) packet.atMs = Math.max(packet.atMs, this.#nowMs);
      }
    }
  }

  /** Ends all faults and conditions, and restores DNS and addresses. */
  repair(): void {
    this.#faults = {};
    this.idleTimeoutMs = Infinity;
    this.#dnsOverrides.clear();
    this.#swapped.clear();
    this.heal();
  }

  /** Breaks the open sockets to these hosts, or all of them. */
  breakSockets(how: "close" | SocketFault, hosts?: readonly string[]): void {
    for (const socket of this.#sockets.values()) {
      if (!socket.session || socket.isDead || hosts && !this.#leadsTo(socket, hosts)) continue;
      if (how === "close") this.#end(socket);
      else this.#applyFault(socket, how);
    }
  }

  /** Changes the addresses of a name, and the time that resolving it takes. */
  overrideDns(host: string, addresses: readonly string[] | null, delayMs = 0): void {
    this.#dnsOverrides.set(host, { addresses, delayMs });
  }

  /** Makes the brokers at two hosts exchange their addresses, as rescheduled containers may. */
  swapAddresses(firstHost: string, secondHost: string): void {
    const [first, second] = [this.#names[firstHost]![0]!, this.#names[secondHost]![0]!];
    const firstOrigin = this.#swapped.get(first) ?? first;
    this.#swapped.set(first, this.#swapped.get(second) ?? second).set(second, firstOrigin);
  }

  // The client's side

  #resolve(action: Action<"resolve">): void {
    const isSlow = this.#occurs("slowDns");
    if (isSlow && this.#random.chance(30)) return;
    const delayMs = this.#dnsOverrides.get(action.host)?.delayMs ??
      (isSlow ? this.#random.below(60_000) : this.#random.one(this.#latencies));
    const addresses = this.#lookUp(action.host);
    const fields = !addresses || this.#occurs("dnsFailure")
      ? { type: "resolveFailed", code: addresses ? "EAI_AGAIN" : "ENOTFOUND" }
      : { type: "resolved", addresses };
    this.#enqueue(action, toReport(action, fields), this.#nowMs + delayMs);
  }

  #open({ connection, attempt, host, address, port }: Action<"open">): void {
    const faults: SocketFault[] = ["halfOpen", "resetMidFrame", "reset", "stall"];
    const socket: Socket = {
      connection,
      attempt,
      host,
      address: address ?? this.#lookUp(host)?.[0] ?? host,
      port,
      fault: faults.find((fault) => this.#occurs(fault)),
      writesUntilFault: this.#random.one([0, 1, 2, 3, 5, 8, 13, 40]),
      isDead: false,
      isIgnored: false,
      toClientMs: -Infinity,
      toBrokerMs: -Infinity,
      busyUntilMs: -Infinity,
      lastUsedMs: this.#nowMs,
      held: [],
    };
    this.#sockets.set(toKey(socket), socket);
    this.#sendToBroker(socket, () => this.#accept(socket));
  }

  #write(action: Action<"write">): void {
    const socket = this.#sockets.get(toKey(action));
    if (!socket) return;
    if (this.#nowMs - socket.lastUsedMs > this.idleTimeoutMs) socket.isDead = true;
    socket.lastUsedMs = this.#nowMs;
    if (socket.fault && socket.writesUntilFault-- === 0) this.#applyFault(socket, socket.fault);
    // The kernel may still accept bytes for a dead socket.
    if (socket.isDead && this.#random.chance(50)) return;
    const flushed = toReport(action, { type: "flushed", writeSeq: action.writeSeq });
    this.#enqueue(action, flushed, Math.max(socket.toClientMs, this.#nowMs));
    socket.toBrokerMs = Math.max(socket.toBrokerMs, this.#nowMs + this.#pickLatency(socket));
    this.#sendToBroker(socket, () => {
      if (socket.isIgnored) return;
      for (const response of socket.session?.receive(action.bytes) ?? []) {
        this.#respond(socket, response);
      }
    });
  }

  #close(id: SocketId): void {
    const key = toKey(id);
    const socket = this.#sockets.get(key);
    this.#sockets.delete(key);
    this.#packets = this.#packets.filter((packet) =>
      typeof packet.payload === "function" || toKey(packet.id) !== key || this.#occurs("lateReport")
    );
    if (!socket) return;
    if (this.#occurs("lateReport")) {
      const opened = toReport(id, { type: "opened", remote: "late" });
      this.#enqueue(id, opened, this.#nowMs + this.#random.below(2_000));
    }
    this.#sendToBroker(socket, () => socket.session?.end());
  }

  #deliver(report: NetworkReport): NetworkReport {
    const { type, connection } = report;
    if (type === "openFailed" || type === "peerClosed") this.#sockets.delete(toKey(report));
    const recent = this.#recentReports.get(connection) ?? [];
    const old = this.#occurs("repeatedReport") ? this.#random.one(recent) : undefined;
    if (
      old && old.attempt < this.#latestAttempts.get(connection)! && !this.#sockets.has(toKey(old))
    ) {
      this.#enqueue(old, old, this.#nowMs + this.#random.below(100));
    }
    this.#recentReports.set(connection, [...recent.slice(1 - RECENT_REPORTS), report]);
    return report;
  }

  // The broker's side

  #accept(socket: Socket): void {
    if (!this.#sockets.has(toKey(socket)) || this.#occurs("blackHole")) return;
    const address = this.#swapped.get(socket.address) ?? socket.address;
    const brokers = this.#listBrokers().filter(({ host }) => this.#names[host]?.includes(address));
    const isRefused = this.#occurs("refused") || this.#hasCondition("firewall", socket);
    if (brokers.length === 0 && !isRefused) return;
    const session = isRefused
      ? undefined
      : brokers.find(({ port }) => port === socket.port)?.accept();
    if (session?.opening === "blackHole") return;
    const delayMs = this.#occurs("slowOpen")
      ? this.#random.below(20_000)
      : this.#pickLatency(socket);
    socket.toClientMs = socket.toBrokerMs = this.#nowMs + delayMs;
    if (!session || session.opening === "refuse") {
      const code = this.#random.one(["ECONNREFUSED", "ECONNREFUSED", "EHOSTUNREACH"]);
      return this.#sendToClient(socket, { type: "openFailed", code });
    }
    socket.session = session;
    session.drive((action) => this.#interrupt(socket, action));
    this.#sendToClient(socket, { type: "opened", remote: socket.address });
    if (session.opening === "hangUp") this.#end(socket);
  }

  /**
   * Performs an action that the broker initiated, such as a shutdown. Its unsent responses are
   * lost.
   */
  #interrupt(socket: Socket, action: FakeAction): void {
    if (socket.isDead || !this.#sockets.has(toKey(socket))) return socket.session?.end();
    this.#packets = this.#packets.filter((packet) =>
      packet.socket !== socket || packet.sentMs <= this.#nowMs
    );
    socket.busyUntilMs = this.#nowMs;
    socket.toClientMs = Math.max(this.#findLastReport(socket)?.atMs ?? this.#nowMs, this.#nowMs);
    this.#respond(socket, action);
  }

  #respond(socket: Socket, action: FakeAction): void {
    if (socket.isDead || !this.#sockets.has(toKey(socket))) return;
    if (action.type === "silence") return void (socket.isIgnored = true);
    socket.busyUntilMs = Math.max(socket.busyUntilMs, this.#nowMs) + action.afterMs;
    socket.lastUsedMs = this.#nowMs;
    socket.toClientMs = Math.max(socket.toClientMs, socket.busyUntilMs + this.#pickLatency(socket));
    if (action.type !== "send") return this.#end(socket, action.type === "reset");
    const isCut = socket.fault === "resetMidFrame" && socket.writesUntilFault < 0;
    this.#sendBytes(
      socket,
      isCut ? action.bytes.subarray(0, this.#random.below(action.bytes.length)) : action.bytes,
    );
    if (isCut) this.#end(socket, true);
  }

  #sendBytes(socket: Socket, bytes: Uint8Array): void {
    const last = this.#occurs("joinChunks") ? this.#findLastReport(socket) : undefined;
    if (typeof last?.payload === "object" && last.payload.type === "received") {
      last.atMs = socket.toClientMs;
      last.payload = { ...last.payload, bytes: Uint8Array.from([...last.payload.bytes, ...bytes]) };
      return;
    }
    for (
      let splits = this.#occurs("splitChunk") ? 1 + this.#random.below(3) : 0;
      splits > 0;
      splits--
    ) {
      const length = this.#random.below(bytes.length + 1);
      this.#sendToClient(socket, { type: "received", bytes: bytes.subarray(0, length) });
      socket.toClientMs += this.#random.one(this.#latencies);
      bytes = bytes.subarray(length);
    }
    this.#sendToClient(socket, { type: "received", bytes });
  }

  #applyFault(socket: Socket, fault: SocketFault): void {
    // A reset in the middle of a frame has to wait for the next response.
    socket.fault = fault;
    socket.writesUntilFault = -1;
    if (fault === "halfOpen") socket.isDead = true;
    else if (fault === "reset") this.#end(socket, true);
    else if (fault === "stall") {
      const delayMs = this.#random.one([50, 500, 5_000, 120_000]);
      for (const packet of this.#packets) if (packet.socket === socket) packet.atMs += delayMs;
      socket.toClientMs = Math.max(socket.toClientMs, this.#nowMs) + delayMs;
      socket.toBrokerMs = Math.max(socket.toBrokerMs, this.#nowMs) + delayMs;
    }
  }

  #end(socket: Socket, isReset = false): void {
    socket.isDead = true;
    socket.fault = undefined;
    this.#sendToClient(socket, { type: "peerClosed", ...(isReset && { code: "ECONNRESET" }) });
    socket.session?.end();
  }

  // Packets

  #sendToClient(socket: Socket, fields: object): void {
    const atMs = socket.toClientMs = Math.max(socket.toClientMs, this.#nowMs);
    this.#enqueue(
      socket,
      toReport(socket, fields),
      atMs,
      socket,
      Math.max(socket.busyUntilMs, this.#nowMs),
    );
  }

  #sendToBroker(socket: Socket, onArrival: () => void): void {
    this.#enqueue(socket, onArrival, Math.max(socket.toBrokerMs, this.#nowMs), socket);
  }

  #enqueue(
    id: SocketId,
    payload: Packet["payload"],
    atMs: number,
    socket?: Socket,
    sentMs = this.#nowMs,
  ): void {
    this.#packets.push({ atMs, id, socket, payload, sentMs });
  }

  /** Of packets with the same arrival time, the one that was sent first wins. */
  #findFirstPacket(): Packet | undefined {
    let first: Packet | undefined;
    for (const packet of this.#packets) if (!first || packet.atMs < first.atMs) first = packet;
    return first;
  }

  #findLastReport(socket: Socket): Packet | undefined {
    return this.#packets.findLast((packet) =>
      packet.socket === socket && typeof packet.payload === "object"
    );
  }

  #occurs(fault: keyof NetworkFaults): boolean {
    const percent = this.#faults[fault] ?? 0;
    return percent > 0 && this.#random.chance(percent);
  }

  #pickLatency(socket: Socket): number {
    let delayMs = this.#random.one(this.#latencies);
    for (const condition of this.#conditions) {
      if (condition.type === "delay" && this.#leadsTo(socket, condition.hosts)) {
        delayMs += condition.delayMs;
      }
    }
    return delayMs;
  }

  #hasCondition(type: Condition["type"], socket: Socket): boolean {
    return this.#conditions.some((condition) =>
      condition.type === type && this.#leadsTo(socket, condition.hosts)
    );
  }

  #leadsTo(socket: Socket, hosts: readonly string[]): boolean {
    return hosts.some((host) =>
      host === socket.host || this.#lookUp(host)?.includes(socket.address)
    );
  }

  #lookUp(host: string): readonly string[] | null | undefined {
    return this.#dnsOverrides.has(host)
      ? this.#dnsOverrides.get(host)!.addresses
      : this.#names[host];
  }
}

/** Returns a string that identifies the socket of an action or a report. */
export function toKey({ connection, attempt }: SocketId): string {
  return `${connection} ${attempt}`;
}

function toReport({ connection, attempt }: SocketId, fields: object): NetworkReport {
  return { connection, attempt, ...fields } as NetworkReport;
}
