// The list from which `kafka-wire/telemetry` reads the metrics of all clients.

import type { ClientStatus } from "./status.ts";

export type ClientKind = "producer" | "consumer" | "share_consumer" | "admin";

/** What the list has of a client. Another version of the library may read it, so only add to it. */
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
   * The open clients. The references are weak, because a client can end without being closed, as
   * with the request of a Worker.
   */
  readonly references: Set<WeakRef<OpenClient>>;
  readonly closeListeners: ((client: OpenClient) => void)[];
}

/** The state is global, because a dependency can bring its own copy of the library. */
const KEY = /* @__PURE__ */ Symbol.for("kafka-wire.openClients");

function getState(): SharedState {
  const globals = globalThis as { [KEY]?: SharedState };
  return globals[KEY] ??= { references: new Set(), closeListeners: [] };
}

/** Lists a client while the returned function exists. Call that when the client has closed. */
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
