import type { ApiKey } from "../../protocol/catalog/constants.ts";
import { ADVICE } from "../errors/advice.ts";
import { ClientError } from "../errors/client_error.ts";
import type { ClientSettings } from "./options.ts";

/**
 * Checks that `maxApiVersions` allows the API versions that a feature needs.
 *
 * Without this check, the feature could fail silently, because encoding a request in an earlier
 * version leaves out many fields without an error. For example, version 3 of Fetch leaves out the
 * isolation level, which `read_committed` needs.
 *
 * @param action What the feature does, as the `action` of the `ClientError`.
 * @throws {ClientError} With the reason `UNSUPPORTED_VERSION`, as for a broker that is too old.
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
