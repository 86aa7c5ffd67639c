import type { ApiKey } from "../../protocol/catalog/constants.ts";
import { ADVICE } from "../errors/advice.ts";
import { ClientError } from "../errors/client_error.ts";
import type { ClientSettings } from "./options.ts";

/**
 * Checks that `maxApiVersions` allows the versions that a feature needs. Many fields are left out of
 * an earlier version without an error, and a cap can combine versions as no release of Kafka does.
 *
 * @param action The feature, in the words of `ClientError.action`.
 * @throws {ClientError} With the same reason as for a broker that is too old.
 */
export function checkVersionCaps(
  { maxApiVersions }: Pick<ClientSettings, "maxApiVersions">,
  action: string,
  minVersions: ClientSettings["maxApiVersions"],
): void {
  for (const [api, minVersion] of Object.entries(minVersions)) {
    const cap = maxApiVersions[api as keyof typeof ApiKey] ?? Infinity;
    if (cap >= minVersion!) continue;
    const problem = `that needs ${api} version ${minVersion}, but the client caps it at ${cap}`;
    throw new ClientError(problem, {
      reason: "UNSUPPORTED_VERSION",
      action,
      advice: ADVICE.raiseCap,
    });
  }
}
