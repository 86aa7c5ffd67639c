// A proxy between a client and a broker that a test plays frame by frame.

import { onTestFinished } from "vitest";
import type { Endpoint } from "../../codec/client/redirect/mod.ts";
import { Metadata, MetadataServer } from "../../codec/protocol/catalog/mod.ts";
import { encodeRequestFrame, encodeResponseFrame } from "../../codec/protocol/frame/mod.ts";
import type { MetadataResponseInit } from "../../codec/protocol/messages/metadata.ts";
import { type RunningProxy, startProxy, type StartProxyOptions } from "../../codec/proxy/mod.ts";
import { findFreePort } from "../support/ports.ts";
import { Listener, Peer } from "../support/sockets.ts";

export interface ScriptedProxy {
  readonly proxy: RunningProxy;
  readonly listener: Listener;
  /** The messages of the errors that the proxy has reported. */
  readonly errors: readonly string[];
  /** Opens a connection, by default to the bootstrap address, and returns both of its ends. */
  connect(port?: number): Promise<[client: Peer, broker: Peer]>;
}

/** Starts a proxy and a listener, which are stopped when the test ends. */
export async function startScriptedProxy(
  options: Partial<StartProxyOptions> = {},
): Promise<ScriptedProxy> {
  const listener = await Listener.start();
  const errors: string[] = [];
  const proxy = await startProxy({
    bootstrapServers: `127.0.0.1:${listener.endpoint.port}`,
    onError: (error) => errors.push((error as Error).message),
    ...options,
  });
  const clients: Peer[] = [];
  onTestFinished(async () => {
    for (const { socket } of clients) socket.destroy();
    await Promise.all([proxy.close(), listener.stop()]);
  });
  return {
    proxy,
    listener,
    errors,
    async connect(port = toEndpoint(proxy).port) {
      clients.push(await Peer.connect({ host: "127.0.0.1", port }));
      return [clients.at(-1)!, await listener.accept()];
    },
  };
}

export function toEndpoint({ bootstrapServers }: RunningProxy): Endpoint {
  return { host: "127.0.0.1", port: Number(bootstrapServers.split(":")[1]) };
}

/** Returns a Metadata request. */
export function request(correlationId: number): Uint8Array {
  return encodeRequestFrame(Metadata, { correlationId }, { topics: null }, 12);
}

/** Returns a Metadata response, by default without brokers. */
export function response(
  correlationId: number,
  fields: Partial<MetadataResponseInit> = {},
): Uint8Array {
  const message = { brokers: [], topics: [], ...fields };
  return encodeResponseFrame(MetadataServer, { correlationId }, message, 12);
}

/** Sends a request and its response through the proxy, and returns what arrives of each. */
export async function exchange(
  [client, broker]: readonly [Peer, Peer],
  requestFrame: Uint8Array,
  responseFrame: Uint8Array,
): Promise<[request: Uint8Array | undefined, response: Uint8Array | undefined]> {
  client.send(requestFrame);
  const forwarded = await broker.readFrame();
  broker.send(responseFrame);
  return [forwarded, await client.readFrame()];
}

/** Returns a frame with this content after the size prefix. */
export function toFrame(content: Uint8Array | readonly number[] | string): Uint8Array {
  const bytes = typeof content === "string" ? new TextEncoder().encode(content) : content;
  const frame = new Uint8Array(4 + bytes.length);
  new DataView(frame.buffer).setInt32(0, bytes.length);
  frame.set(bytes, 4);
  return frame;
}

/** Makes the timers of this length expire after 100 ms, until the test ends. */
export function shortenTimers(lengthMs: number): void {
  const original = setTimeout;
  const shortened = (callback: () => void, ms: number) =>
    original(callback, ms === lengthMs ? 100 : ms);
  Object.assign(globalThis, { setTimeout: shortened });
  onTestFinished(() => void Object.assign(globalThis, { setTimeout: original }));
}

/** Returns a free port for a proxy, for which the ports of nodes 1 to 3 are free too. */
export function findFixedPort(): Promise<number> {
  return findFreePort([2, 3, 4, 1_002]);
}
