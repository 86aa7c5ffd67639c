import { FindCoordinator } from "../../protocol/messages/find-coordinator.ts";
import type { Api } from "../../protocol/wire/mod.ts";

/** The first version of FindCoordinator that takes a list of keys (KIP-699). */
const BATCHED_VERSION = 4;

export interface LookupResponse {
  readonly coordinators: readonly { readonly errorCode: number; readonly nodeId: number }[];
}

/** FindCoordinator for one key, with the same request and response in every version. */
export const COORDINATOR_LOOKUP: Api<{ keyType: number; key: string }, LookupResponse> =
  /* @__PURE__ */ (() => ({
    ...FindCoordinator,
    encodeRequest({ keyType, key }, version) {
      const keys = version >= BATCHED_VERSION ? { coordinatorKeys: [key] } : { key };
      return FindCoordinator.encodeRequest({ keyType, ...keys }, version);
    },
    decodeResponse(bytes, version, options) {
      const response = FindCoordinator.decodeResponse(bytes, version, options);
      return version >= BATCHED_VERSION ? response : { ...response, coordinators: [response] };
    },
  }))();
