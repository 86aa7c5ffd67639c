import { checkVersionCaps } from "../cluster_client/version_caps.ts";
import { FIRST_RENEWAL_VERSION } from "./coordinator.ts";
import type { ProducerSettings } from "./options.ts";
import { FIRST_ZSTD_VERSION } from "./sender.ts";

/** @throws {ClientError} If `maxApiVersions` rules out what the other options promise. */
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
