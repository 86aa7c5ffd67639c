// Checks that the option `maxApiVersions` does not rule out an API version that the consumer needs.
// An older version would silently leave out fields, such as the isolation level of a Fetch. Each
// number below is the first version that has the necessary fields.

import { checkVersionCaps } from "../cluster_client/version_caps.ts";
import type { ConsumerSettings } from "./options.ts";

/** @throws {ClientError} If `maxApiVersions` rules out what the other options promise. */
export function checkConsumerCaps(settings: ConsumerSettings): void {
  if (settings.isolationLevel === "read_committed") {
    checkVersionCaps(settings, "use read_committed", { Fetch: 4, ListOffsets: 2 });
  }
  checkVersionCaps(settings, "read records with their headers", { Fetch: 4 });
  checkVersionCaps(settings, "look up offsets", { ListOffsets: 1 });
  if (settings.groupId === undefined) return;
  checkVersionCaps(settings, "fence the commits of former members", { OffsetCommit: 1 });
  checkVersionCaps(settings, "read committed offsets", { OffsetFetch: 1 });
  if (settings.partitions) return;
  if (settings.groupProtocol === "consumer") {
    // The `consumer` protocol (KIP-848) assigns partitions by topic ID, which Metadata must return.
    // Its commits carry a member epoch instead of a generation.
    checkVersionCaps(settings, 'use the group protocol "consumer"', {
      Metadata: 10,
      OffsetCommit: 9,
    });
  } else if (settings.groupInstanceId !== undefined) {
    checkVersionCaps(settings, "join as a static member", {
      JoinGroup: 5,
      SyncGroup: 3,
      Heartbeat: 3,
      OffsetCommit: 7,
    });
  }
  checkVersionCaps(settings, "make a rebalance wait for the records in progress", { JoinGroup: 1 });
}

/**
 * Checks that OffsetFetch can wait for offsets that an open transaction is committing (KIP-447).
 * Without that wait, a partition's new owner would start at the older offset, and process the
 * transaction's input again.
 *
 * @throws {ClientError} If `maxApiVersions` rules out that version of OffsetFetch.
 */
export function checkTransactionInputCaps(settings: ConsumerSettings): void {
  checkVersionCaps(settings, "use the consumer's records as the input of a transaction", {
    OffsetFetch: 7,
  });
}
