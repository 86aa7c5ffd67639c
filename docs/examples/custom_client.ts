// A client on Deno's own sockets. It follows redirect rules, gives up on an address after a connect
// timeout, and lists the brokers. To log in with SCRAM, set KAFKA_USERNAME and KAFKA_PASSWORD.
//
//   deno run --allow-net --allow-env docs/examples/custom_client.ts kafka-1:9092 'kafka-1 => localhost'

import * as parts from "kafka-wire/client-parts";
import { Metadata } from "kafka-wire/messages/metadata";

const [address = "localhost:9092", redirector] = Deno.args;
const { hostname, port } = new URL(address.replace(/^(\w+:\/\/)?/, "kafka://"));
const { KAFKA_USERNAME: username = "", KAFKA_PASSWORD: password = "" } = Deno.env.toObject();
const mechanism = "SCRAM-SHA-256" as const;
const sasl = username || password ? { mechanism, username, password } : undefined;

const connection = new parts.Connection({
  host: hostname,
  port: Number(port || 9092),
  connectTimeoutMs: 1_000,
  redirector,
  sasl,
  tls: false, // This example does not implement TLS.
  transport: { resolve: false }, // Deno.connect resolves the host name itself.
  seed: Math.floor(Math.random() * 2 ** 32),
});
const handleSasl = sasl && parts.createSaslHandler({ sasl, onReport: handle });
const sockets = new Map<number, { abort(): void; writer?: WritableStreamDefaultWriter }>();
let timer: ReturnType<typeof setTimeout> | undefined;
let attemptsLeft = 3;

/** Passes an input to the connection, acts on its effects, and sets a timer for its deadline. */
function handle(input: parts.ConnectionInput): parts.CommandResult {
  const result = connection.handle(input, performance.now());
  for (let effect; (effect = connection.poll());) {
    handleSasl?.(effect);
    performAction(effect);
    handleEvent(effect);
  }
  clearTimeout(timer);
  if (connection.deadlineMs !== undefined) {
    const delayMs = parts.timerDelayMs(connection.deadlineMs, performance.now());
    timer = setTimeout(() => handle({ type: "tick" }), delayMs);
  }
  return result;
}

function performAction(action: parts.ConnectionEffect): void {
  if (action.type === "open") {
    void openAndRead(action.attempt, action.address ?? action.host, action.port);
  } else if (action.type === "write") {
    const { attempt, writeSeq, bytes } = action;
    sockets.get(attempt)?.writer?.write(bytes).then(
      () => handle({ type: "flushed", attempt, writeSeq }),
      (error) => handle({ type: "peerClosed", attempt, code: error.code }),
    );
  } else if (action.type === "close") {
    sockets.get(action.attempt)?.writer?.close().catch(() => {}); // It may be closed already.
  } else if (action.type === "abort") {
    sockets.get(action.attempt)?.abort();
  }
}

async function openAndRead(attempt: number, hostname: string, port: number): Promise<void> {
  const controller = new AbortController();
  sockets.set(attempt, controller);
  const socket = await Deno.connect({ hostname, port, signal: controller.signal }).catch((e) => {
    handle({ type: "openFailed", attempt, code: e.code ?? e.message });
  });
  if (socket) {
    socket.setNoDelay(true);
    const reader = socket.readable.getReader();
    sockets.set(attempt, { abort: () => reader.cancel(), writer: socket.writable.getWriter() });
    handle({ type: "opened", attempt, remote: `${hostname}:${port}` });
    const read = () => reader.read().then(({ value }) => value, () => undefined);
    for (let bytes; (bytes = await read());) handle({ type: "received", attempt, bytes });
    const code = await reader.closed.catch((error) => error.code); // Set if a read has failed
    handle({ type: "peerClosed", attempt, code });
  }
  sockets.delete(attempt);
}

/** The application. It sends one request, and tries up to three times to connect. */
function handleEvent(event: parts.ConnectionEffect): void {
  if (event.type === "ready") {
    console.log(`${sasl ? "Logged in at" : "Connected to"} ${event.remote}`);
    const request = { id: 1, message: { topics: [] }, versions: event.versions };
    const result = handle(parts.createSendCommand(Metadata, request));
    if (!result.ok) throw new Error(`Cannot send the request: ${result.reason}`);
  } else if (event.type === "response") {
    const { brokers } = parts.readResponse(Metadata, event);
    for (const { nodeId, host, port } of brokers) console.log(`Broker ${nodeId}: ${host}:${port}`);
    handle({ type: "drain" });
  } else if (event.type === "disconnected") {
    console.error(`${event.reason}: ${event.detail.message}`);
    if (event.reason === "PEER_CLOSED" && !sasl) console.error("The listener may require SASL.");
    if (!parts.isRetriable(event.reason) || --attemptsLeft === 0) Deno.exit(1);
    handle({ type: "connect", asap: true });
  }
}

handle({ type: "connect" });
