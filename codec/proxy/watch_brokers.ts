// A client that outlives the proxy may never return to the bootstrap port, and only retries the
// ports of the brokers that it knows. So the proxy requests the list of brokers itself. It keeps
// doing so, because the only broker that such a client knows may be down when the proxy starts.

import { type BrokerClient, connectBroker } from "../client/cluster_client/broker_client.ts";
import { FAILURE_KINDS } from "../client/connection/failure.ts";
import { createClientClock, sleep } from "../client/driver/clock.ts";
import { ClientError } from "../client/errors/client_error.ts";
import type { FailureReason } from "../client/machine/failure.ts";
import { Metadata } from "../protocol/messages/metadata.ts";
import { EncodeError } from "../protocol/wire/mod.ts";
import type { LinkSettings } from "./options.ts";
import type { Routes } from "./routes.ts";

export const POLL_INTERVAL_MS = 2_000;
/** Shorter than a client's, so that a frozen bootstrap server does not delay the next for long. */
const REQUEST_TIMEOUT_MS = 10_000;
const ACTION = "list the brokers";
const STOPPED = "A broker's port therefore opens only when a client bootstraps, so a client " +
  "that was running before the proxy started may need a restart.";

/**
 * Opens a port for each broker that the cluster lists, until `signal` aborts or a failure needs a
 * change of configuration. It reports that failure, and an outage that delays the first list.
 */
export async function watchBrokers(
  routes: Routes,
  settings: LinkSettings,
  signal: AbortSignal,
  onError: (error: ClientError) => void,
): Promise<void> {
  const clock = createClientClock();
  const pause = () => signal.aborted ? undefined : sleep(clock, POLL_INTERVAL_MS, signal);
  const servers = routes.bootstrapServers;
  let hasListed = false;
  for (let attempt = 1; !signal.aborted; attempt++) {
    let client: BrokerClient | undefined;
    try {
      client = await connectBroker({
        ...settings,
        ...servers[(attempt - 1) % servers.length]!,
        purpose: "bootstrap",
        requestTimeoutMs: REQUEST_TIMEOUT_MS,
        signal,
        onEvent: () => {}, // By default, it would print warnings during an outage.
      });
      while (!signal.aborted) {
        const options = { signal, timeoutMs: REQUEST_TIMEOUT_MS };
        await routes.openPorts(await client.call(Metadata, { topics: [] }, options));
        hasListed = true;
        await pause();
      }
    } catch (thrown) {
      if (signal.aborted) return;
      const error = toListingError(thrown);
      // A SASL listener responds to ApiVersions, and disconnects at the next request.
      const isDropped = client && ["PEER_CLOSED", "PEER_RESET"].includes(error.reason);
      if (isDropped && !hasListed && !settings.sasl) {
        const problem = "the listener seems to require a login, and the proxy has no credentials";
        const details = { reason: error.reason, action: ACTION, outcome: STOPPED };
        return onError(new ClientError(problem, details));
      }
      if (isPermanent(error)) return onError(addOutcome(error, STOPPED));
      if (!hasListed && attempt === servers.length) {
        const outcome = "The proxy keeps trying, and opens their ports when it succeeds.";
        onError(addOutcome(error, outcome));
      }
    } finally {
      await client?.close();
    }
    if (attempt % servers.length === 0) await pause();
  }
}

/** Accepts any error, because `openPorts` can fail too, and the next attempt may succeed. */
function toListingError(error: unknown): ClientError {
  if (error instanceof ClientError) return error;
  // A controller's listener does not support Metadata.
  const reason = error instanceof EncodeError ? "UNSUPPORTED_VERSION" : "PROTOCOL_ERROR";
  return new ClientError((error as Error).message, { reason, cause: error });
}

function addOutcome(error: ClientError, outcome: string): ClientError {
  return new ClientError(error.problem, { ...error, cause: error.cause, action: ACTION, outcome });
}

function isPermanent({ reason }: ClientError): boolean {
  return reason === "UNSUPPORTED_VERSION" || FAILURE_KINDS[reason as FailureReason] === "fatal";
}
