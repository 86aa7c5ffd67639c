// A gateway that gives one tenant its own topics, groups and transactional IDs in a shared cluster.
// See docs/guide/gateways.md. The arguments after the port give brokers a pod.
//
//   deno run --allow-net main.ts acme localhost:9092 19092 1=canary

import * as kafka from "kafka-wire";
import { ConfigResourceType, type KnownApi, registry } from "kafka-wire/messages";
import { MAX_VERSIONS, rewrite, type Rewriter } from "./rewrite.ts";

const [name = "", bootstrapServer = "", port = "0", ...pods] = Deno.args;
// With a dot in its name, one tenant's prefix could be the start of another's.
if (!/^[a-z0-9-]+$/.test(name) || !bootstrapServer || pods.some((it) => !/^\d+=./.test(it))) {
  throw new Error("Usage: main.ts TENANT HOST:PORT [PORT [NODE_ID=POD ...]]");
}
const HOST = "127.0.0.1";
/** The gateway's port for each address of a broker. */
const ports = new Map<string, number>();

const prefix = `${name}.`;
const inbound: Rewriter = { rename: (name) => prefix + name };
const outbound: Rewriter = {
  // A request for all topics or groups also returns those of other tenants.
  rename: (name) => name.startsWith(prefix) ? name.slice(prefix.length) : undefined,
  advertise({ brokerId, nodeId = brokerId, host, port, unknownTaggedFields = [] }) {
    const address = `${host}:${port}`;
    if (!ports.has(address)) ports.set(address, listen(0, { hostname: host, port }));
    const pod = pods.find((it) => it.startsWith(`${nodeId}=`))?.replace(/^\d+=/, "");
    // Another kind of broker may use the tag of `pod`, which is 0, for a field of its own.
    const hasPod = pod && !unknownTaggedFields.some(({ tag }) => tag === 0);
    return { host: HOST, port: ports.get(address), ...hasPod && { pod } };
  },
};

/** Relays the connections to a local port, or to a free one for 0. Returns that port. */
function listen(port: number, broker: Deno.ConnectOptions): number {
  const listener = Deno.listen({ hostname: HOST, port });
  void (async () => {
    const warn = (error: Error) => console.warn(`Disconnected: ${error.message}`);
    for (;;) {
      // Accepting fails if the client has gone already, or while no file descriptor is free.
      const client = await listener.accept().catch(warn);
      if (client) relay(client, broker).catch(warn);
      else await new Promise((resolve) => setTimeout(resolve, 10));
    }
  })();
  return listener.addr.port;
}

/** Relays one connection until either side ends it, or a frame cannot be rewritten. */
async function relay(accepted: Deno.TcpConn, address: Deno.ConnectOptions): Promise<void> {
  using client = accepted;
  using broker = await Deno.connect(address);
  for (const socket of [client, broker]) socket.setNoDelay(true);
  const [toClient, toBroker] = [client.writable.getWriter(), broker.writable.getWriter()];
  // A response has neither an API key nor a version, but responses have the order of the requests.
  const pending: { api: KnownApi; version: number }[] = [];

  const requests = forEachFrame(client, (frame) => {
    const { apiKey, apiVersion: version, correlationId } = kafka.peekRequestFrame(frame);
    const api = registry.api(apiKey);
    const maxVersion = MAX_VERSIONS[api?.name ?? ""] ?? -1;
    if (api?.name === "ApiVersions" && version > maxVersion && pending.length === 0) {
      // A newer client tries again with a version from this response (KIP-511).
      const apiKeys = [{ apiKey, minVersion: 0, maxVersion }];
      const body = { errorCode: kafka.ErrorCode.UNSUPPORTED_VERSION, apiKeys };
      return toClient.write(kafka.encodeResponseFrame(api, { correlationId }, body, 0));
    }
    if (!api || version > maxVersion) throw new Error(`API ${apiKey} v${version} is not allowed`);
    const { apiName, header, body } = kafka.decodeRequestFrame(api, frame);
    if (apiName === "JoinGroup" && body.protocolType !== "consumer") {
      throw new Error("only consumers may join a group");
    }
    if (apiName === "DescribeConfigs" || apiName === "IncrementalAlterConfigs") {
      const isAllowed = body.resources.every((it) => it.resourceType === ConfigResourceType.TOPIC);
      if (!isAllowed) throw new Error("only the configs of topics are allowed");
    }
    if (apiName !== "Produce" || body.acks !== 0) pending.push({ api, version });
    const rewritten = rewrite(`${apiName}Request`, body, version, inbound);
    return toBroker.write(kafka.encodeRequestFrame(api, header, rewritten, version));
  });

  const responses = forEachFrame(broker, (frame) => {
    const { api, version: requested } = pending.shift()!;
    const { apiName, header, body, version } = kafka.decodeResponseFrame(api, frame, requested);
    if (apiName === "ApiVersions") {
      body.apiKeys = body.apiKeys.flatMap((range) => {
        const allowed = MAX_VERSIONS[registry.api(range.apiKey)?.name ?? ""] ?? -1;
        const maxVersion = Math.min(range.maxVersion, allowed);
        return range.minVersion <= maxVersion ? [{ ...range, maxVersion }] : [];
      });
    }
    const rewritten = rewrite(`${apiName}Response`, body, version, outbound);
    return toClient.write(kafka.encodeResponseFrame(api, header, rewritten, version));
  });
  await Promise.race([requests, responses]);
}

/** Reads on only when `handle` has written its frame, so that a slow peer fills no buffer here. */
async function forEachFrame(socket: Deno.Conn, handle: (frame: Uint8Array) => Promise<void>) {
  const reader = new kafka.FrameReader();
  for await (const chunk of socket.readable) {
    reader.push(chunk);
    for (let frame; (frame = reader.next());) await handle(frame);
  }
}

const target = new URL(`kafka://${bootstrapServer}`);
const bootstrap = { hostname: target.hostname, port: Number(target.port || 9092) };
console.log(`Tenant ${name} can connect to ${HOST}:${listen(Number(port), bootstrap)}`);
