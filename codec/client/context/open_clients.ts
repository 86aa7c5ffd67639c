// The list from which `kafka-wire/telemetry` reads the metrics of all clients.

import type { ClientStatus } from "./status.ts";

export type ClientKind = "producer" | "consumer" | "share_consumer" | "admin";

/**
 * An entry in the list of open clients. Another version of the library in the same process may read
 * it, so fields may be added, but never changed or removed.
 */
export interface OpenClient {
  readonly kind: ClientKind;
  readonly clientId: string | null;
  readonly groupId: string | undefined;
  readonly source: MetricsSource;
}

export interface MetricsSource {
  metrics(): object;
  status(): ClientStatus;
  assignment?(): readonly { topic: string; partition: number; lag: bigint | undefined }[];
}

interface SharedState {
  /**
   * The open clients. The references are weak, so that the list does not keep alive a client that
   * is never closed, such as one whose request in a Cloudflare Worker has ended.
   */
  readonly references: Set<WeakRef<OpenClient>>;
  readonly closeListeners: ((client: OpenClient) => void)[];
}

/**
 * The key of the list in `globalThis`. A dependency can bring its own copy of the library, and
 * telemetry has to find the clients of that copy too.
 */
const KEY = /* @__PURE__ */ Symbol.for("kafka-wire.openClients");

function getState(): SharedState {
  const globals = globalThis as { [KEY]?: SharedState };
  return globals[KEY] ??= { references: new Set(), closeListeners: [] };
}

/**
 * Adds a client to the list, and returns the function to call when it has closed. The caller must
 * keep that function: it holds the only strong reference to the entry.
 */
export function addOpenClient(client: OpenClient): () => void {
  // Workers with an older compatibility date lack `WeakRef`.
  if (typeof WeakRef === "undefined") return () => {};
  const { references, closeListeners } = getState();
  for (const old of references) if (!old.deref()) references.delete(old);
  const reference = new WeakRef(client);
  references.add(reference);
  return () => {
    if (!references.delete(reference)) return;
    for (const listener of closeListeners) listener(client);
  };
}

export function listOpenClients(): OpenClient[] {
  return [...getState().references].flatMap((reference) => reference.deref() ?? []);
}

/** Calls `listener` once for each client that closes, when it has left the list. */
export function observeCloses(listener: (client: OpenClient) => void): void {
  getState().closeListeners.push(listener);
}
