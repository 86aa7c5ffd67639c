import { VERSION } from "../../platform/version.ts";
import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { ApiVersions, type ApiVersionsResponse } from "../../protocol/messages/api-versions.ts";
import { formatAddress } from "../machine/address.ts";
import type { AddressSelector, ClusterInfo } from "./address_selector.ts";
import { LENIENT_DECODING } from "./calls.ts";
import type { VersionTable } from "./effects.ts";
import { type Failure, isRoutine } from "./failure.ts";
import type { InFlightRequests, InternalResponse } from "./in_flight_requests.ts";
import type { ConnectionSettings } from "./options.ts";

/** The client's name and version, which brokers show in their metrics (KIP-511). */
export const SOFTWARE = {
  clientSoftwareName: "kafka-wire",
  clientSoftwareVersion: VERSION as string,
};
/** The first version of ApiVersions that carries the cluster and node IDs (KIP-1242). */
export const FIRST_VERSION_WITH_IDS = 5;
/**
 * The version of ApiVersions to send if there are no cluster and node IDs to verify. Later versions
 * add nothing else that the client reads, and they have a cost: an older broker rejects them, which
 * takes another round trip, and some other servers disconnect.
 */
const DEFAULT_VERSION = 3;

/** The result of one step of a handshake. `pending` means that it is waiting for more input. */
export type StepResult = "pending" | "done" | Failure;

/**
 * Sends ApiVersions to find out which versions the broker supports, and whether it is the expected
 * broker (KIP-1242). If the broker rejects our version of ApiVersions itself, this class tries once
 * more, in the version that the broker names. Unlike in Java, the next connection to that address
 * starts with a version that the broker has listed, which saves the rejected request.
 */
export class VersionNegotiator {
  versions: VersionTable = {};
  /** What the broker has rejected in this negotiation, until it responds to the second request. */
  private rejection: string | undefined;
  /** The version of the last request. */
  private version = 0;
  private readonly options: ConnectionSettings;
  private readonly requests: InFlightRequests;
  private readonly addresses: AddressSelector;
  private readonly limits: ClusterInfo["apiVersionsLimits"];

  constructor(
    options: ConnectionSettings,
    requests: InFlightRequests,
    addresses: AddressSelector,
    cluster: ClusterInfo | undefined,
  ) {
    this.options = options;
    this.requests = requests;
    this.addresses = addresses;
    this.limits = cluster?.apiVersionsLimits ?? new Map();
  }

  /**
   * The node and cluster IDs that we expect, and whether the broker has confirmed them (KIP-1242).
   */
  get identity(): { nodeId: number | null; clusterId: string | null; verified: boolean } {
    const { nodeId, clusterId } = this.addresses.identity;
    return { nodeId, clusterId, verified: this.version >= FIRST_VERSION_WITH_IDS };
  }

  private get ids(): { clusterId: string; nodeId: number } | undefined {
    const { nodeId, clusterId } = this.addresses.identity;
    return clusterId !== null && nodeId !== null && nodeId >= 0 ? { clusterId, nodeId } : undefined;
  }

  start(timeoutMs: number): void {
    const version = this.ids ? FIRST_VERSION_WITH_IDS : DEFAULT_VERSION;
    const limit = this.limits.get(formatAddress(this.addresses.advertised)) ??
      this.options.maxApiVersions.ApiVersions ?? version;
    this.send(Math.max(Math.min(version, limit), 0), timeoutMs);
  }

  /** Repeats the last request, only to see whether the broker still responds. */
  probe(timeoutMs: number): void {
    this.send(this.version, timeoutMs);
  }

  private send(version: number, timeoutMs: number): void {
    this.version = version;
    this.requests.sendInternal(ApiVersions, { ...SOFTWARE, ...this.ids }, version, timeoutMs);
  }

  /**
   * Decodes a response. If that fails, it tries version 0, as the Java client does, because some
   * brokers respond in version 0 whatever the version of the request.
   */
  private decode(body: Uint8Array, version: number): ApiVersionsResponse & { version: number } {
    try {
      return { version, ...ApiVersions.decodeResponse(body, version, LENIENT_DECODING) };
    } catch (error) {
      try {
        return { version: 0, ...ApiVersions.decodeResponse(body, 0) };
      } catch {
        throw error;
      }
    }
  }

  /** @throws {DecodeError} If the response is malformed. */
  handleResponse({ request, body }: InternalResponse): StepResult {
    // A broker that does not know the request's version responds with version 0 (KIP-511).
    const isUnsupported = readErrorCode(body) === ErrorCode.UNSUPPORTED_VERSION;
    if (isUnsupported && request.apiVersion > 0 && !this.rejection) {
      const limit = Math.max(Math.min(readMaxVersion(body), request.apiVersion), 0);
      this.rejection =
        `ApiVersions version ${request.apiVersion}, so the client tried version ${limit}`;
      this.limits.set(formatAddress(this.addresses.advertised), limit);
      this.send(limit, request.timeoutMs);
      return "pending";
    }
    this.rejection = undefined;
    const { version, errorCode, apiKeys, throttleTimeMs } = this.decode(
      body,
      isUnsupported ? 0 : request.apiVersion,
    );
    // From version 2, the client has to wait out a throttle itself. With earlier versions, the
    // broker has already delayed the response (KIP-219).
    if (version >= 2) this.requests.throttle(throttleTimeMs);
    if (errorCode === ErrorCode.REBOOTSTRAP_REQUIRED) {
      const problem = "the address belongs to a different cluster or node than expected";
      return { reason: "CLUSTER_MISMATCH", errorCode, problem };
    }
    if (errorCode !== ErrorCode.NONE) {
      const problem = `ApiVersions failed with error code ${errorCode}`;
      return { reason: "NEGOTIATION_FAILED", errorCode, problem };
    }
    this.versions = createVersionTable(apiKeys, this.options.maxApiVersions);
    this.limits.set(formatAddress(this.addresses.advertised), this.versions[ApiVersions.key]?.max);
    return "done";
  }

  /** Ends the negotiation. Some servers hang up after a rejection, which is then the real cause. */
  explain(failure: Failure): Failure {
    const { rejection } = this;
    this.rejection = undefined;
    const isOurFault = failure.code === "DRIVER" || failure.code === "EXCEPTION";
    if (!rejection || isOurFault || isRoutine(failure.reason)) return failure;
    const problem = `${failure.problem}. The broker had rejected ${rejection}`;
    return { ...failure, code: "VERSION_REJECTED", problem };
  }
}

/** Returns the error code of an ApiVersions response, which comes first in every version. */
export function readErrorCode(body: Uint8Array): number | undefined {
  return body.length >= 2 ? body[0]! << 8 | body[1]! : undefined;
}

/**
 * Returns the versions in an ApiVersions response that the client may use. The caps are applied here,
 * so all other code treats a capped broker like an old one, and needs no special case.
 */
export function createVersionTable(
  apiKeys: ApiVersionsResponse["apiKeys"],
  maxApiVersions: ConnectionSettings["maxApiVersions"],
): VersionTable {
  const caps = new Map<number, number | undefined>(
    Object.entries(maxApiVersions).map(([api, cap]) => [ApiKey[api as keyof typeof ApiKey], cap]),
  );
  return Object.fromEntries(apiKeys.map(({ apiKey, minVersion: min, maxVersion: max }) => {
    const cap = caps.get(apiKey) ?? max;
    return [apiKey, cap < max ? { min, max: cap, uncappedMax: max } : { min, max }];
  }));
}

/**
 * Returns the highest version of ApiVersions that the broker supports, according to its
 * UNSUPPORTED_VERSION response, or 0 if the response does not say.
 */
function readMaxVersion(body: Uint8Array): number {
  try {
    const { apiKeys } = ApiVersions.decodeResponse(body, 0, LENIENT_DECODING);
    return apiKeys.find(({ apiKey }) => apiKey === ApiVersions.key)?.maxVersion ?? 0;
  } catch {
    return 0; // librdkafka's mock cluster sends a body that is valid in no version.
  }
}
