// A client for a whole cluster, on Deno's own sockets. It asks each broker for a config.
// KAFKA_USERNAME and KAFKA_PASSWORD turn on SCRAM and TLS. KAFKA_TLS=true or false sets TLS
// alone. DENO_CERT names the PEM file of a private certificate authority.
//
//   deno run --allow-net --allow-env custom_cluster_client.ts kafka-1:9092 'kafka-1 => localhost'

import * as parts from "kafka-wire/client-parts";
import { type Api, ConfigResourceType, type Route, throwOnError } from "kafka-wire/client-parts";
import { DescribeConfigs } from "kafka-wire/messages/describe-configs";
import { Metadata } from "kafka-wire/messages/metadata";

const [bootstrapServers = "localhost:9092", redirector] = Deno.args;
const { KAFKA_USERNAME: username = "", KAFKA_PASSWORD: password = "" } = Deno.env.toObject();
const mechanism = "SCRAM-SHA-256" as const;
const sasl = username || password ? { mechanism, username, password } : undefined;
const tls = (Deno.env.get("KAFKA_TLS") ?? (sasl ? "true" : "false")) !== "false";

const cluster = new parts.Cluster({
  bootstrapServers,
  connectTimeoutMs: 1_000,
  defaultApiTimeoutMs: 10_000,
  redirector,
  sasl,
  tls,
  transport: { resolve: false }, // Deno.connect resolves the host name itself.
  seed: Math.floor(Math.random() * 2 ** 32),
});
const handleSasl = sasl && parts.createSaslHandler({ sasl, onReport: handle });
const sockets = new Map<string, Socket>();
const calls = new Map<number, PromiseWithResolvers<parts.CallCompletedEvent>>();
let timer: ReturnType<typeof setTimeout> | undefined;
let nextCallId = 0;

/** Passes an input to the cluster, acts on its effects, and sets a timer for its deadline. */
function handle<Req>(input: parts.ClusterInput<Req>): parts.CommandResult {
  const result = cluster.handle(input, performance.now());
  for (let effect; (effect = cluster.poll());) {
    handleSasl?.(effect);
    performAction(effect);
    handleEvent(effect);
  }
  clearTimeout(timer);
  if (cluster.deadlineMs !== undefined) {
    const delayMs = parts.timerDelayMs(cluster.deadlineMs, performance.now());
    timer = setTimeout(() => handle({ type: "tick" }), delayMs);
  }
  return result;
}

function performAction(action: parts.ClusterEffect): void {
  if (!("attempt" in action)) return;
  const { connection, attempt } = action;
  const key = `${connection}/${attempt}`;
  if (action.type === "open") {
    const socket = new Socket({ connection, attempt }, () => sockets.delete(key));
    sockets.set(key, socket);
    void socket.open(action.address ?? action.host, action.port);
  } else if (action.type === "secure") {
    void sockets.get(key)?.secureAndRead(action.verifyName);
  } else if (action.type === "write") {
    sockets.get(key)?.write(action.bytes, action.writeSeq);
  } else if (action.type === "close" || action.type === "abort") {
    sockets.get(key)?.close(); // A `close` follows the last `flushed`, so it need not wait.
  }
}

/** The socket of one connection attempt. It reports the outcome of each action to the cluster. */
class Socket {
  readonly #opening = new AbortController();
  #conn: Deno.Conn | undefined;
  #writer: WritableStreamDefaultWriter<Uint8Array> | undefined;
  readonly id: { connection: string; attempt: number };
  readonly onClose: () => void;

  constructor(id: Socket["id"], onClose: () => void) {
    this.id = id;
    this.onClose = onClose;
  }

  async open(hostname: string, port: number): Promise<void> {
    try {
      const conn = await Deno.connect({ hostname, port, signal: this.#opening.signal });
      this.#conn = conn;
      conn.setNoDelay(true); // Otherwise, TCP can hold back the end of a request for 40 ms.
      this.#opening.signal.throwIfAborted();
    } catch (error) {
      return this.#fail({ ...this.id, type: "openFailed", code: getCode(error) });
    }
    const opened = { ...this.id, type: "opened", remote: `${hostname}:${port}` } as const;
    if (tls) handle(opened); // The handshake needs a socket that nobody reads.
    else await this.#reportAndRead(opened);
  }

  async secureAndRead(hostname: string): Promise<void> {
    try {
      const secured = await Deno.startTls(this.#conn as Deno.TcpConn, { hostname });
      this.#conn = secured;
      await secured.handshake();
    } catch (error) {
      const code = getCode(error);
      const authentication = /certificate/i.test(code); // Deno has no class for these errors.
      return this.#fail({ ...this.id, type: "secureFailed", code, authentication });
    }
    await this.#reportAndRead({ ...this.id, type: "secured" });
  }

  async #reportAndRead(report: parts.ClusterInput): Promise<void> {
    this.#writer = this.#conn!.writable.getWriter();
    const reader = this.#conn!.readable.getReader();
    handle(report);
    const read = () => reader.read().then(({ value }) => value, () => undefined);
    for (let bytes; (bytes = await read());) handle({ ...this.id, type: "received", bytes });
    const code = await reader.closed.then(() => undefined, getCode); // Set if a read has failed
    this.#fail({ ...this.id, type: "peerClosed", code });
  }

  write(bytes: Uint8Array, writeSeq: number): void {
    this.#writer!.write(bytes).then(
      () => handle({ ...this.id, type: "flushed", writeSeq }),
      (error) => this.#fail({ ...this.id, type: "peerClosed", code: getCode(error) }),
    );
  }

  /** If the TLS handshake or a write has stalled, Deno keeps the socket until that ends. */
  close(): void {
    this.#opening.abort();
    this.#conn?.[Symbol.dispose](); // Unlike close(), this accepts a socket that has closed.
    this.onClose();
  }

  /** Closes the socket too, because the cluster emits no `abort` after `peerClosed`. */
  #fail(report: parts.ClusterInput): void {
    this.close();
    handle(report);
  }
}

function getCode(error: unknown): string {
  const { code, message } = error as Error & { code?: unknown };
  return typeof code === "string" ? code : message;
}

function handleEvent(event: parts.ClusterEffect): void {
  if (event.type === "callCompleted") {
    calls.get(event.id)?.resolve(event);
  } else if (event.type === "callFailed") {
    const { id, reason, detail, advice = "" } = event;
    calls.get(id)?.reject(new Error(`${reason}: ${detail}. ${advice}`.trim()));
  } else if (event.type === "disconnected") {
    console.warn(`${event.reason}: ${event.detail.message}`);
    if (event.reason === "PEER_CLOSED" && !sasl) console.warn("The listener may require SASL.");
  }
}

/** Sends a request that is safe to repeat, and returns its response. */
async function query<Req, Res>(api: Api<Req, Res>, message: NoInfer<Req>, route: Route) {
  const id = nextCallId++;
  const call = Promise.withResolvers<parts.CallCompletedEvent>();
  calls.set(id, call);
  const result = handle({ type: "call", id, api, message, route, idempotent: true });
  if (!result.ok) call.reject(new Error(`Cannot start the call: ${result.reason}`));
  return parts.readResponse(api, await call.promise.finally(() => calls.delete(id)));
}

const { brokers } = throwOnError(await query(Metadata, { topics: [] }, "any"));
await Promise.all(brokers.map(async ({ nodeId, host, port }) => {
  const resources = [{
    resourceType: ConfigResourceType.BROKER,
    resourceName: String(nodeId),
    configurationKeys: ["message.max.bytes"],
  }];
  const { results } = throwOnError(await query(DescribeConfigs, { resources }, { node: nodeId }));
  const config = results[0]?.configs[0];
  if (!config) throw new Error("Kafka has left the config out, so it does not know that name.");
  console.log(`Broker ${nodeId} at ${host}:${port} accepts ${config.value} bytes`);
}));
handle({ type: "drain" });
