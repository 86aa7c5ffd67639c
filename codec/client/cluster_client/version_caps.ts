import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { VersionTable } from "../connection/effects.ts";
import { ADVICE } from "../errors/advice.ts";
import { ClientError } from "../errors/client_error.ts";
import type { ClientSettings } from "./options.ts";

/** What limits a client's versions: its options, and also the broker once it has connected. */
export interface VersionCaps<Settings = Pick<ClientSettings, "maxApiVersions">> {
  readonly settings: Settings;
  readonly client?: { readonly versions: VersionTable };
}

/**
 * Checks that neither `maxApiVersions` nor the broker stops below the API versions that a feature
 * needs. An API that the broker lacks altogether passes, because its first request names it.
 *
 * Without this check, the feature could fail silently, because encoding a request in an earlier
 * version leaves out many fields without an error. For example, version 3 of Fetch leaves out the
 * isolation level, which `read_committed` needs.
 *
 * @param action What the feature does, as the `action` of the `ClientError`.
 * @param brokerAdvice What to do if the broker is too old.
 * @throws {ClientError} With the reason `UNSUPPORTED_VERSION`.
 */
export function checkVersionCaps(
  { settings, client }: VersionCaps,
  action: string,
  minVersions: ClientSettings["maxApiVersions"],
  brokerAdvice?: string,
): void {
  for (const [api, minVersion] of Object.entries(minVersions) as [keyof typeof ApiKey, number][]) {
    const cap = settings.maxApiVersions[api] ?? Infinity;
    const { max = Infinity } = client?.versions[ApiKey[api]] ?? {};
    if (Math.min(cap, max) >= minVersion) continue;
    const [obstacle, advice] = cap < minVersion
      ? [`the client caps it at ${cap}`, ADVICE.raiseCap]
      : [`the broker supports it only up to version ${max}`, brokerAdvice];
    const problem = `that needs ${api} version ${minVersion}, but ${obstacle}`;
    throw new ClientError(problem, { reason: "UNSUPPORTED_VERSION", action, advice });
  }
}
