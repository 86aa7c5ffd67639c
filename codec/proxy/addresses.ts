// Finds the addresses of brokers in a decoded response.
//
// This needs no list of APIs, because every address in Kafka's schemas is a pair of Host and Port
// fields. The only other pair is UserEndpoint, by which the instances of a Kafka Streams application
// find each other.

import type { Endpoint } from "../client/redirect/decision.ts";
import type { TaggedField } from "../protocol/wire/mod.ts";

/** What a response says about a broker. A field that the response lacks is absent. */
export interface AdvertisedBroker extends Endpoint {
  readonly nodeId: number | null;
  readonly rack?: string;
  readonly pod?: string;
}

/** The parts of a response that can hold an address. They are the response's own structs. */
export interface AddressFields {
  readonly known: { readonly struct: { host: string; port: number }; broker: AdvertisedBroker }[];
  /** The structs with tagged fields that only a newer schema describes. */
  readonly unknown: { unknownTaggedFields: readonly TaggedField[] }[];
}

export function findAddressFields(message: object): AddressFields {
  const fields: AddressFields = { known: [], unknown: [] };
  collect(message, null, fields);
  return fields;
}

// deno-lint-ignore no-explicit-any
function collect(struct: any, parentId: number | null, fields: AddressFields): void {
  const { host, port, rack, pod, unknownTaggedFields } = struct;
  // The node ID is next to the address, except in DescribeQuorum, where it is one level up.
  const nodeId = struct.nodeId ?? struct.brokerId ?? struct.leaderId ?? parentId;
  // Where there is no broker, as when FindCoordinator fails, the host is "" and the port -1 or 0.
  if (typeof port === "number" && typeof host === "string" && (host !== "" || port > 0)) {
    const broker = { nodeId, host, port, ...(rack && { rack }), ...(pod && { pod }) };
    fields.known.push({ struct, broker });
  }
  if (unknownTaggedFields) fields.unknown.push(struct);
  for (const name in struct) {
    const value = struct[name];
    if (name === "userEndpoint" || !isStruct(value)) continue;
    if (!Array.isArray(value)) collect(value, nodeId, fields);
    else if (isStruct(value[0])) { for (const element of value) collect(element, nodeId, fields); }
  }
}

function isStruct(value: unknown): boolean {
  return typeof value === "object" && value !== null && !ArrayBuffer.isView(value);
}

/**
 * The most work for searching one response, in bytes of tagged fields times hosts. Far more would
 * block the proxy for seconds. With far less, a large cluster would lose a vendor's harmless fields.
 */
const MAX_SEARCH_COST = 100_000_000;
/** Starting a search takes about as long as searching this many bytes. */
const SEARCH_OVERHEAD = 16;
/**
 * No schema has ten tagged fields in a struct. The encoder copies and sorts them each time that its
 * buffer grows, which takes seconds and 400 MiB for a million.
 */
const MAX_TAGS_PER_STRUCT = 1_000;

/**
 * Removes the unknown tagged fields that contain a broker's host, or that there is no time to search,
 * and returns whether there were any. Kafka has added addresses in tagged fields before (KIP-951),
 * and clients work without them.
 */
export function removeUnknownAddresses(
  { unknown }: AddressFields,
  brokers: readonly Endpoint[],
): boolean {
  if (unknown.length === 0) return false;
  const hosts = [...new Set(brokers.map(({ host }) => host))].filter((host) => host !== "");
  const minLength = Math.min(...hosts.map(({ length }) => length));
  const decoder = new TextDecoder();
  let cost = 0;
  let hasChanged = false;
  for (const struct of unknown) {
    const kept = struct.unknownTaggedFields.slice(0, MAX_TAGS_PER_STRUCT).filter(({ data }) => {
      if (data.length < minLength) return true;
      cost += (SEARCH_OVERHEAD + data.length) * hosts.length;
      if (cost > MAX_SEARCH_COST) return false;
      const text = decoder.decode(data);
      return !hosts.some((host) => text.includes(host));
    });
    hasChanged ||= kept.length < struct.unknownTaggedFields.length;
    struct.unknownTaggedFields = kept;
  }
  return hasChanged;
}
