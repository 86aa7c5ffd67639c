// What a client reports when a quota holds it up (KIP-219).
//
// A broker enforces a quota by reading no request for a while, which looks just like a frozen
// broker or a broken network. It also empties the response to a Fetch that exceeds the quota.

import { ClientError } from "./client_error.ts";

/**
 * For this long after a throttle has ended, a stall or a timeout is still blamed on the quota,
 * because the next response takes a while to arrive. The value must stay below the ten seconds
 * after which a client reports a stall. Otherwise, if a broker froze after a short throttle, the
 * first warning would blame the quota instead of the broker.
 */
export const THROTTLE_GRACE_MS = 5_000;

/** The fields that a stall or a timeout gets if a quota has caused it. */
export type QuotaDetails = Pick<ClientError, "problem" | "code" | "advice">;

/** Describes a wait for the end of a throttle. */
export function describeThrottle(nodeId: number | undefined): QuotaDetails {
  const node = nodeId === undefined ? "the broker" : `node ${nodeId}`;
  return {
    problem: `${node} is throttling the client, because it has exceeded a quota`,
    code: "THROTTLED",
    advice: "Raise the quota of this client's user or client ID, or reduce the traffic under it.",
  };
}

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
