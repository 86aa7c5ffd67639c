// The versions that a consumer's guarantees need. Each is the first that has the necessary fields.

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
    // This protocol's assignments have topic IDs, and its commits a member epoch (KIP-848).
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
 * Checks that OffsetFetch can wait for transactions. A consumer that does not wait for the offsets
 * in open transactions would process their input again.
 *
 * @throws {ClientError} If `maxApiVersions` rules out that wait (KIP-447).
 */
export function checkTransactionInputCaps(settings: ConsumerSettings): void {
  checkVersionCaps(settings, "use the consumer's records as the input of a transaction", {
    OffsetFetch: 7,
  });
}
