// Rewrites the broker addresses in a decoded response.

import { explainRedirect, type RedirectInput, type RedirectRules } from "kafka-wire";

interface Struct {
  readonly [field: string]: unknown;
}

/** A struct with an address. */
interface Address {
  host: string;
  port: number;
}

/** The properties of the node that an address belongs to. Rules can match on them. */
type Node = Pick<RedirectInput, "nodeId" | "rack" | "pod">;

/**
 * Rewrites the addresses of brokers in a decoded response, in place.
 *
 * It needs no list of APIs, because every address in Kafka's schemas is a pair of Host and Port
 * fields. The one pair that is not a broker is UserEndpoint, through which the instances of a Kafka
 * Streams application find each other, so that is skipped.
 *
 * @returns The number of addresses that changed.
 * @throws {Error} If the rules reject an address.
 */
export function rewriteAddresses(message: object, rules: RedirectRules): number {
  return walk(message, rules, { nodeId: null, rack: null, pod: null });
}

function walk(value: unknown, rules: RedirectRules, parent: Node): number {
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return 0;
  let changed = 0;
  if (Array.isArray(value)) {
    for (const element of value) changed += walk(element, rules, parent);
    return changed;
  }
  const struct = value as Struct;
  const node = getNode(struct, parent);
  if (isAddress(value) && rewrite(value, rules, node)) changed++;
  for (const field in struct) {
    if (field !== "userEndpoint") changed += walk(struct[field], rules, node);
  }
  return changed;
}

/** The node ID is next to the address, except in DescribeQuorum, where it is one level up. */
function getNode({ nodeId, brokerId, leaderId, rack, pod }: Struct, parent: Node): Node {
  const id = nodeId ?? brokerId ?? leaderId;
  return {
    nodeId: typeof id === "number" ? id : parent.nodeId,
    rack: typeof rack === "string" ? rack : parent.rack,
    pod: typeof pod === "string" ? pod : parent.pod,
  };
}

function isAddress(struct: object): struct is Address {
  if (!("host" in struct && "port" in struct)) return false;
  const { host, port } = struct;
  // On an error, FindCoordinator returns the placeholder "" and -1.
  return typeof host === "string" && host !== "" && typeof port === "number" && port > 0;
}

function rewrite(address: Address, rules: RedirectRules, node: Node): boolean {
  const { host, port } = address;
  // The purpose is always "broker", so that an address is rewritten the same way in every API.
  const { decision, targets } = explainRedirect(rules, { ...node, host, port, purpose: "broker" });
  if (decision.type === "keep") return false;
  if (decision.type === "reject") {
    throw new Error(`Cannot pass on the address ${host}:${port}: ${decision.message}`);
  }
  const target = targets[0]!; // The response can hold only one of the candidates.
  address.host = target.host;
  address.port = target.port;
  return target.host !== host || target.port !== port;
}
