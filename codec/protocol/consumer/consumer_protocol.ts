// The bytes that classic consumer groups exchange in JoinGroup and SyncGroup: an int16 version
// followed by the message. This follows Kafka's `ConsumerProtocol` class.

import {
  type ConsumerProtocolAssignment,
  ConsumerProtocolAssignmentCodec,
  type ConsumerProtocolAssignmentInit,
} from "../messages/consumer-protocol-assignment.ts";
import {
  type ConsumerProtocolSubscription,
  ConsumerProtocolSubscriptionCodec,
  type ConsumerProtocolSubscriptionInit,
} from "../messages/consumer-protocol-subscription.ts";
import { decodeAfterPrefix, readInt16Prefix } from "../records/prefixed.ts";
import type { Bytes, DecodeOptions, MessageCodec } from "../wire/mod.ts";

/** The topics that a member of a classic consumer group subscribes to. */
export interface Subscription extends ConsumerProtocolSubscription {
  /** The version that the member wrote, which may be newer than those that this library knows. */
  version: number;
}

/** The partitions that the leader of a classic consumer group assigned to a member. */
export interface Assignment extends ConsumerProtocolAssignment {
  /** The version that the leader wrote, which may be newer than those that this library knows. */
  version: number;
}

/**
 * Decodes the `metadata` of a member in JoinGroup, or its `memberMetadata` in DescribeGroups, for
 * groups with the protocol type `"consumer"`.
 *
 * Like Kafka, it reads an unknown version as the newest known one and ignores trailing bytes. It also
 * accepts the fields of an older version than the stated one, which kafka-go and others send.
 *
 * @throws {DecodeError} If the bytes are malformed or the version is negative.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { decodeSubscription } from "kafka-wire/client-parts";
 *
 * const metadata = Uint8Array.of(0, 0, 0, 0, 0, 1, 0, 1, 0x61, 0, 0, 0, 0);
 * assert.deepEqual(decodeSubscription(metadata).topics, ["a"]);
 * ```
 */
export function decodeSubscription(bytes: Uint8Array, options?: DecodeOptions): Subscription {
  return decodeVersioned(ConsumerProtocolSubscriptionCodec, bytes, options);
}

/**
 * Decodes the `assignment` of a member in SyncGroup, or its `memberAssignment` in DescribeGroups,
 * for groups with the protocol type `"consumer"`.
 *
 * Like Kafka, it reads an unknown version as the newest known one and ignores trailing bytes. A
 * broker returns no bytes for a member without an assignment, which decodes as version 0 with no
 * partitions.
 *
 * @throws {DecodeError} If the bytes are malformed or the version is negative.
 */
export function decodeAssignment(bytes: Uint8Array, options?: DecodeOptions): Assignment {
  if (bytes.length === 0) return { version: 0, assignedPartitions: [], userData: null };
  return decodeVersioned(ConsumerProtocolAssignmentCodec, bytes, options);
}

/**
 * Encodes the `metadata` of a protocol in a JoinGroup request.
 *
 * @param version The version to write. Defaults to the newest, which older members also accept.
 * @throws {EncodeError} If `subscription` is invalid or `version` is unknown.
 */
export function encodeSubscription(
  subscription: ConsumerProtocolSubscriptionInit,
  version?: number,
): Bytes {
  return encodeVersioned(ConsumerProtocolSubscriptionCodec, subscription, version);
}

/**
 * Encodes the `assignment` of a member in a SyncGroup request.
 *
 * @param version The version to write. Defaults to the newest, which older members also accept.
 * @throws {EncodeError} If `assignment` is invalid or `version` is unknown.
 */
export function encodeAssignment(
  assignment: ConsumerProtocolAssignmentInit,
  version?: number,
): Bytes {
  return encodeVersioned(ConsumerProtocolAssignmentCodec, assignment, version);
}

function decodeVersioned<T extends object>(
  codec: MessageCodec<T>,
  bytes: Uint8Array,
  options: DecodeOptions | undefined,
): T & { version: number } {
  const version = readInt16Prefix(codec.name, "version", bytes);
  const knownVersion = Math.min(version, codec.maxVersion);
  const decode = (as: number, allowTrailingBytes: boolean) => ({
    version,
    ...decodeAfterPrefix(2, codec, bytes.subarray(2), as, { ...options, allowTrailingBytes }),
  });
  try {
    return decode(knownVersion, true);
  } catch (error) {
    for (let older = knownVersion - 1; older >= 0; older--) {
      try {
        return decode(older, false);
      } catch { /* The error for the stated version is the one to report. */ }
    }
    throw error;
  }
}

function encodeVersioned<Init>(
  codec: MessageCodec<object, Init>,
  message: Init,
  version = codec.maxVersion,
): Bytes {
  const body = codec.encode(message, version);
  const bytes = new Uint8Array(2 + body.length);
  new DataView(bytes.buffer).setInt16(0, version);
  bytes.set(body, 2);
  return bytes;
}
