// A broker empties the response to a Fetch that exceeds a quota (KIP-219).

import { ClientError } from "./client_error.ts";

/** Returns whether a Fetch response is empty because the client has exceeded a quota. */
export function isEmptiedByQuota(
  response: { readonly throttleTimeMs: number; readonly responses: readonly unknown[] },
): boolean {
  return response.throttleTimeMs > 0 && response.responses.length === 0;
}

/**
 * Returns the error that explains why a consumer gets no records from a node: a quota has emptied
 * the node's last response.
 */
export function createEmptiedError(nodeId: number): ClientError {
  const problem = `node ${nodeId} returns empty responses, because the client has exceeded a quota`;
  const advice = "Raise the quota of this client's user or client ID. " +
    "A batch that is larger than about ten seconds of its consumer_byte_rate can never be read.";
  return new ClientError(problem, { reason: "THROTTLED", code: "THROTTLED", advice });
}
