// Decodes the subscriptions and assignments that classic consumer groups exchange as bytes.

import { decodeAssignment, decodeSubscription } from "../../protocol/consumer/consumer_protocol.ts";
import type { Struct } from "./fields.ts";
import { tryDecode } from "./header.ts";
import { isStruct, toName } from "./resources.ts";

/** The messages with such bytes. The schemas declare them only as `bytes`. */
const MESSAGES = ["JoinGroup", "SyncGroup", "DescribeGroups", "GroupMetadata"];

/** The bytes that are decoded in one message. Decoded, they can take 30 times as much memory. */
const MAX_BYTES = 4 * 1024 * 1024;
/** Creating an error is slow, so a message may have only a few fields with invalid bytes. */
const MAX_FAILURES = 16;

const SUBSCRIPTION = { name: "consumerSubscription", decode: decodeSubscription } as const;
const ASSIGNMENT = { name: "consumerAssignment", decode: decodeAssignment } as const;

/** For each field with such bytes, the field that receives their contents. */
export const CONSUMER_PROTOCOL_FIELDS: ReadonlyMap<
  string,
  { readonly name: string; readonly decode: (bytes: Uint8Array) => object }
> = new Map(Object.entries({
  metadata: SUBSCRIPTION,
  memberMetadata: SUBSCRIPTION,
  subscription: SUBSCRIPTION,
  assignment: ASSIGNMENT,
  memberAssignment: ASSIGNMENT,
}));

/**
 * Returns a message with a `consumerSubscription` or `consumerAssignment` next to each field whose
 * bytes contain one. Invalid bytes and those of other protocol types, such as `connect`, get none.
 * Neither do fields that exceed 4 MiB together with the earlier ones.
 * SyncGroup has no protocol type before version 5, so there it depends on whether the bytes decode.
 *
 * @param name The name of the API or coordinator record.
 * @param protocolType The protocol type of the request, for a response that lacks it.
 */
export function expandConsumerProtocol(
  name: string | undefined,
  message: Struct,
  protocolType = "consumer",
): Struct {
  if (!MESSAGES.includes(name!)) return message;
  return expandStruct(message, protocolType, { bytes: MAX_BYTES, failures: MAX_FAILURES });
}

function expandStruct(
  struct: Struct,
  outerType: string,
  remaining: { bytes: number; failures: number },
): Struct {
  const protocolType = toName(struct["protocolType"]) ?? outerType;
  if (protocolType !== "consumer") return struct;
  const expanded: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(struct)) {
    expanded[name] = Array.isArray(value)
      ? value.map((item) => isStruct(item) ? expandStruct(item, protocolType, remaining) : item)
      : value;
    const target = CONSUMER_PROTOCOL_FIELDS.get(name);
    if (!target || !(value instanceof Uint8Array) || value.length === 0) continue;
    if (value.length > remaining.bytes || remaining.failures === 0) continue;
    remaining.bytes -= value.length;
    const contents = tryDecode(() => target.decode(value));
    if (contents) expanded[target.name] = contents;
    else remaining.failures--;
  }
  return expanded;
}
