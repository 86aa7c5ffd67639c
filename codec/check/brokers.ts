// Checks the bootstrap servers, and then the brokers that they advertise.

import { formatCount } from "../capture/format.ts";
import { describeConfigs } from "../client/admin/configs.ts";
import { listNodes } from "../client/admin/metadata.ts";
import { parseBootstrapList } from "../client/cluster/bootstrap.ts";
import type { ClusterNode } from "../client/cluster/view.ts";
import { toClientError } from "../client/errors/causes.ts";
import { formatAddress } from "../client/machine/address.ts";
import type { Endpoint } from "../client/redirect/decision.ts";
import { parseHost } from "../client/redirect/host.ts";
import { isShellSafe, toArgument } from "../platform/shell.ts";
import { ApiKey, ErrorCode } from "../protocol/catalog/constants.ts";
import {
  type Contact,
  contact,
  describeMisroute,
  formatProtocol,
  isObstacle,
  type Obstacle,
  toProblem,
} from "./connections.ts";
import type { Problem, Session } from "./session.ts";

/** The first version of ApiVersions with which a broker confirms its ID (KIP-1242). */
const FIRST_IDENTITY_VERSION = 5;

interface Visit extends Contact {
  /** Whether the broker has shown that it is the expected node. */
  readonly isConfirmed: boolean;
}

/** A problem of an advertised address, and a redirect rule around it that is safe in a shell. */
type ListenerProblem = Problem & { readonly rule?: string; readonly isGuess?: boolean };

/** Returns the brokers of the cluster, or `undefined` if no bootstrap server works. */
export async function checkBrokers(session: Session): Promise<ClusterNode[] | undefined> {
  const { addresses } = parseBootstrapList(session.settings.bootstrapServers, "");
  const attempts = addresses.map((it) => contact(session, { ...it, purpose: "bootstrap" }));
  const first = await findFirstContact(attempts);
  if (!first) {
    for (const [i, obstacle] of (await Promise.all(attempts)).filter(isObstacle).entries()) {
      passSteps(session, addresses[i]!, obstacle.step);
      session.report(toProblem(obstacle, "error"));
    }
    return undefined;
  }
  session.bootstrap = first.client;
  passSteps(session, first.endpoint);
  const { clusterId } = first.metadata;
  const nodes = listNodes(first.metadata);
  session.pass(`Cluster ${clusterId} has ${formatCount(nodes.length, "broker")}`);

  // Start connecting to the brokers now, so that a silent bootstrap server does not delay that.
  const visits = nodes.map((node) => visit(session, node, clusterId));
  const servers = compareServers(session, first, await Promise.all(attempts));
  const results = await Promise.all(nodes.map(async (node, i) => {
    const result = await visits[i]!;
    if (isObstacle(result)) return await explainListener(session, node, nodes, result, servers);
    if (result.isConfirmed || !isShared(node, nodes)) return result;
    const detail = "It was not confirmed which broker responds there.";
    const obstacle = describeMisroute(formatAddress(node), detail);
    return await explainListener(session, node, nodes, obstacle, servers);
  }));
  // A client needs every broker, so each workaround lists the redirect rules for all of them.
  const rules = results.flatMap((it) => "rule" in it ? it.rule : []).join("; ");
  for (const [i, node] of nodes.entries()) {
    const result = results[i]!;
    if ("severity" in result) session.report(addWorkaround(session, result, first.endpoint, rules));
    else {
      session.nodes.set(node.nodeId, result.client);
      const confirmation = result.isConfirmed ? ", and confirms its ID" : "";
      session.pass(`Broker ${node.nodeId} at ${formatAddress(node)} responds${confirmation}`);
    }
  }
  return nodes;
}

/**
 * Returns the first bootstrap server that responds. Like a client, it does not wait for the rest.
 */
function findFirstContact(attempts: Promise<Contact | Obstacle>[]): Promise<Contact | undefined> {
  const contacts = attempts.map(async (attempt) => {
    const result = await attempt;
    if (isObstacle(result)) throw result;
    return result;
  });
  return Promise.any(contacts).catch(() => undefined);
}

/** Reports the bootstrap servers that fail or are in another cluster, and returns the rest. */
function compareServers(
  session: Session,
  first: Contact,
  results: readonly (Contact | Obstacle)[],
): Contact[] {
  const { clusterId } = first.metadata;
  const servers: Contact[] = [];
  for (const result of results) {
    if (isObstacle(result)) {
      const detail = `${result.detail} Clients can still use another bootstrap server.`;
      session.report(toProblem({ ...result, detail }, "warning"));
    } else if (result.metadata.clusterId !== clusterId) {
      session.report({
        kind: "mixed-clusters",
        severity: "error",
        title: "The bootstrap servers belong to different clusters",
        detail: `${formatAddress(first.endpoint)} is in cluster ${clusterId}, and ` +
          `${formatAddress(result.endpoint)} is in ${result.metadata.clusterId}.`,
        advice: "Each client uses the one that responds first. List the brokers of one cluster.",
      });
    } else servers.push(result);
  }
  return servers;
}

/** Records as passed the connection steps before `failed`, or all of them. */
function passSteps(session: Session, endpoint: Endpoint, failed?: Obstacle["step"]): void {
  const { tls, sasl, redirector, dialer } = session.settings;
  const address = formatAddress(endpoint);
  const host = parseHost(endpoint.host);
  const isName = typeof host === "object" && host.kind === "name" && !redirector;
  // A dialer that connects by name may still have been looking it up.
  const isResolved = dialer.resolve !== undefined || failed !== "tcp";
  const titles = {
    dns: isName && isResolved && `${endpoint.host} has a DNS entry`,
    tcp: `${address} accepts connections`,
    tls: `${address} speaks Kafka's protocol with ${formatProtocol(!!tls, !!sasl)}` +
      (tls ? ", and its certificate is trusted" : ""),
    login: sasl && `The login with ${sasl.mechanism} has succeeded`,
  };
  for (const [step, title] of Object.entries(titles)) {
    if (step === failed) return;
    if (title) session.pass(title);
  }
}

/** Connects to a node as a client does, and finds out whether the broker there is that node. */
async function visit(
  session: Session,
  node: ClusterNode,
  clusterId: string | null,
  redirector?: string,
): Promise<Visit | Obstacle> {
  const result = await contact(session, { ...node, clusterId, ...redirector && { redirector } });
  if (isObstacle(result)) return result;
  const address = formatAddress(node);
  const { client, metadata } = result;
  if (metadata.clusterId !== clusterId) {
    return describeMisroute(address, `That broker is in cluster ${metadata.clusterId}.`);
  }
  let isConfirmed = metadata.brokers.length === 1 ||
    client.versions[ApiKey.ApiVersions]!.max >= FIRST_IDENTITY_VERSION;
  try {
    // A broker describes only its own configs, so a success also confirms its node ID.
    session.addBrokerConfigs(await describeConfigs(session.at(client), { broker: node.nodeId }));
    isConfirmed = true;
  } catch (thrown) {
    const error = toClientError(thrown);
    if (error.errorCode === ErrorCode.INVALID_REQUEST) {
      return describeMisroute(address, `${error.problem}.`);
    }
    session.addBrokerConfigs(error);
  }
  return { ...result, isConfirmed };
}

/** Explains an advertised address that does not work, although a bootstrap server does. */
async function explainListener(
  session: Session,
  node: ClusterNode,
  nodes: readonly ClusterNode[],
  obstacle: Obstacle,
  servers: readonly Contact[],
): Promise<ListenerProblem> {
  const { nodeId } = node;
  const address = formatAddress(node);
  const subject = obstacle.subject ? `the ${obstacle.subject} that address` : "that address";
  const title = `Broker ${nodeId} advertises ${address}, but ${subject} ${obstacle.state}`;
  const detail = `${obstacle.detail} A client uses a bootstrap server only to fetch the ` +
    "advertised addresses, and then connects to those.";
  if (obstacle.isLocal) {
    const { detail, advice } = obstacle;
    return { kind: "unreachable-advertised-listener", severity: "error", title, detail, advice };
  }
  // The address is right if a broker there has rejected the client, is slow, or responds badly.
  if (
    ["authentication-failure", "unresponsive-broker", "malformed-message"].includes(obstacle.kind)
  ) {
    return { kind: obstacle.kind, severity: "error", title, detail, advice: obstacle.advice };
  }
  const isDuplicate = isShared(node, nodes);
  // A broker can advertise any text, which must not become part of a shell command.
  const isSafe = isShellSafe(address);
  const target = isSafe ? await findWorkingAddress(session, node, servers) : undefined;
  const problem: Problem = {
    kind: "unreachable-advertised-listener",
    severity: "error",
    title,
    detail: isDuplicate ? `${detail} Another broker advertises the same address.` : detail,
    advice: target
      ? `Change ${address} to ${target} in the advertised.listeners of broker ${nodeId}.`
      : `Check that broker ${nodeId} is running: one that has crashed is advertised for some ` +
        "seconds more. Set its advertised.listeners to an address of its own that clients can " +
        "reach.",
  };
  const destination = target ?? guessAddress(node, nodes, servers[0]!.endpoint);
  if (!isSafe || !isShellSafe(destination)) return problem;

  const source = isDuplicate ? `node:${nodeId}` : address;
  return { ...problem, rule: `${source} => ${destination}`, isGuess: !target };
}

function addWorkaround(
  { settings: { tls, sasl } }: Session,
  { rule, isGuess, ...problem }: ListenerProblem,
  bootstrap: Endpoint,
  rules: string,
): Problem {
  if (!rule) return problem;
  const { text: server = "HOST:PORT" } = toArgument`${formatAddress(bootstrap)}`;
  const flags = `-b ${server}${tls || sasl ? " --command-config FILE" : ""}`;
  return {
    ...problem,
    advice: `${problem.advice} Until then, a kafka-wire client can set broker.redirector to ` +
      `"${rules}"${isGuess ? " with the broker's real address" : ""}, and any other client can ` +
      "connect through the proxy.",
    command: `kafka-wire proxy ${flags} --port 0 --redirect "${rules}"`,
  };
}

/** Returns the address of a bootstrap server that confirms that it is this node. */
async function findWorkingAddress(
  session: Session,
  node: ClusterNode,
  servers: readonly Contact[],
): Promise<string | undefined> {
  const address = formatAddress(node);
  const targets = await Promise.all(servers.map(async ({ endpoint, metadata }) => {
    const target = formatAddress(endpoint);
    if (target === address) return undefined;
    const result = await visit(session, node, metadata.clusterId, `${address} => ${target}`);
    return !isObstacle(result) && result.isConfirmed ? target : undefined;
  }));
  return targets.find(Boolean);
}

/**
 * Guesses an address at which a node can be reached. Brokers that differ by port usually share the
 * bootstrap server's host, such as one that publishes their ports.
 */
function guessAddress(node: ClusterNode, nodes: readonly ClusterNode[], server: Endpoint): string {
  const ports = nodes.map(({ port }) => port);
  const hasOwnPort = ports.filter((port) => port === node.port).length === 1;
  const isLikely = hasOwnPort && ports.includes(server.port) && node.host !== server.host;
  return isLikely ? formatAddress({ host: server.host, port: node.port }) : "HOST:PORT";
}

function isShared(node: ClusterNode, nodes: readonly ClusterNode[]): boolean {
  return nodes.some((other) => other !== node && formatAddress(other) === formatAddress(node));
}
