import { checkVersionCaps } from "../cluster_client/version_caps.ts";
import { FIRST_RENEWAL_VERSION } from "./coordinator.ts";
import type { ProducerSettings } from "./options.ts";
import { FIRST_ZSTD_VERSION } from "./sender.ts";

/**
 * Checks that `maxApiVersions` allows the API versions that the producer's other options need.
 *
 * @throws {ClientError} If a cap is too low, for example for zstd or for transactions.
 */
export function checkProducerCaps(settings: ProducerSettings): void {
  checkVersionCaps(settings, "write record batches, which idempotence needs too", { Produce: 3 });
  if (settings.compressionType === "zstd") {
    checkVersionCaps(settings, "compress with zstd", { Produce: FIRST_ZSTD_VERSION });
  }
  if (settings.transactionalId !== undefined) {
    checkVersionCaps(settings, "fence the late requests of an aborted transaction", {
      InitProducerId: FIRST_RENEWAL_VERSION,
    });
  }
}
