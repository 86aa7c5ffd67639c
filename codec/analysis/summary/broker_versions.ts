import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { type FrameEvent, getFrameBody, isStruct } from "../event_fields.ts";

/** The versions of one API that a broker supports. */
export type VersionRange = readonly [min: number, max: number];

/** The version ranges of a broker, by API key. */
export type SupportedVersions = ReadonlyMap<number, VersionRange>;

const MAX_APIS_PER_RESPONSE = 1_000;
const MAX_DISTINCT_RESPONSES = 1_000;
const MAX_BROKERS = 10_000;

/**
 * Remembers each broker's latest ApiVersions response, so that requests can be checked against it
 * on connections whose own ApiVersions exchange was not captured.
 */
export class BrokerVersions {
  readonly #byAddress = new Map<string, SupportedVersions>();
  /** Identical responses share one object, because every open connection holds a reference. */
  readonly #interned = new Map<string, SupportedVersions>();

  /** Returns the versions that the broker at `address` last reported. */
  get(address: string | undefined): SupportedVersions | undefined {
    return address === undefined ? undefined : this.#byAddress.get(address);
  }

  /**
   * Stores and returns the versions in a successful ApiVersions response. Ignores other responses.
   */
  update(address: string | undefined, response: FrameEvent): SupportedVersions | undefined {
    // The partial list of a truncated response would make the other APIs look unsupported.
    if (response.apiKey !== ApiKey.ApiVersions || response.kind !== "message") return undefined;
    const { errorCode, apiKeys } = getFrameBody(response) ?? {};
    if (errorCode !== ErrorCode.NONE || !Array.isArray(apiKeys)) return undefined;
    const entries = apiKeys.slice(0, MAX_APIS_PER_RESPONSE).filter(isStruct).map((api) =>
      [api["apiKey"], [api["minVersion"], api["maxVersion"]]] as [number, VersionRange]
    );
    const key = entries.join();
    const versions = this.#interned.get(key) ?? new Map(entries);
    if (this.#interned.size < MAX_DISTINCT_RESPONSES) this.#interned.set(key, versions);
    if (
      address !== undefined && (this.#byAddress.has(address) || this.#byAddress.size < MAX_BROKERS)
    ) {
      this.#byAddress.set(address, versions);
    }
    return versions;
  }
}
