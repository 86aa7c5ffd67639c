import { checkVersionCaps, type VersionCaps } from "../cluster_client/version_caps.ts";
import { ADVICE } from "../errors/advice.ts";
import { FIRST_RENEWAL_VERSION } from "./coordinator.ts";
import type { ProducerSettings } from "./options.ts";
import { FIRST_ZSTD_VERSION } from "./sender.ts";

/**
 * Checks that `maxApiVersions` and the broker allow the API versions that the options need.
 *
 * @throws {ClientError} If a cap is too low, for example for zstd or for transactions.
 */
export function checkProducerCaps(caps: VersionCaps<ProducerSettings>): void {
  const { settings } = caps;
  checkVersionCaps(caps, "write record batches, which idempotence needs too", { Produce: 3 });
  if (settings.compressionType === "zstd") {
    const versions = { Produce: FIRST_ZSTD_VERSION };
    checkVersionCaps(caps, "compress with zstd", versions, ADVICE.changeCompression);
  }
  if (settings.transactionalId !== undefined) {
    // Only a cap counts. On a broker before Kafka 2.5, the producer works until a write fails.
    checkVersionCaps({ settings }, "fence the late requests of an aborted transaction", {
      InitProducerId: FIRST_RENEWAL_VERSION,
    });
  }
}
