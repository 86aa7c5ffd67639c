import {
  type ClientKind,
  listOpenClients,
  observeCloses,
  type OpenClient,
} from "../client/context/open_clients.ts";

export type Labels = { readonly [name: string]: string };

/** The clients of one kind that have the same labels, and so share their series. */
export interface LabelledClients {
  readonly kind: ClientKind;
  readonly labels: Labels;
  readonly open: OpenClient["source"][];
  /** The sums of the last `metrics()` of those that have closed. */
  readonly closed: { readonly [name: string]: number };
}

/** Limits the series of an application that uses a new ID or group for each client. */
const MAX_CLOSED_LABELS = 100;

/**
 * Groups the clients by their labels. It keeps the totals of those that have closed, so that a scrape
 * sees their last records, and a counter does not decrease when one of several clients closes.
 */
export class ClientsByLabels {
  /** Ordered by when a client last closed, oldest first. */
  readonly #closed = new Map<string, LabelledClients>();

  constructor() {
    observeCloses((client) => this.#handleClose(client));
  }

  list(kind: ClientKind): LabelledClients[] {
    const entries = new Map<string, LabelledClients>();
    for (const [key, entry] of this.#closed) {
      if (entry.kind === kind) entries.set(key, { ...entry, open: [] });
    }
    for (const client of listOpenClients()) {
      if (client.kind !== kind) continue;
      const key = getKey(client);
      if (!entries.has(key)) entries.set(key, createEntry(client));
      entries.get(key)!.open.push(client.source);
    }
    return [...entries.values()];
  }

  #handleClose(client: OpenClient): void {
    const key = getKey(client);
    const closed = { ...this.#closed.get(key)?.closed };
    for (const [name, value] of Object.entries(client.source.metrics())) {
      closed[name] = (closed[name] ?? 0) + value;
    }
    this.#closed.delete(key);
    this.#closed.set(key, { ...createEntry(client), closed });

    if (this.#closed.size <= MAX_CLOSED_LABELS) return;
    const inUse = new Set(listOpenClients().map(getKey));
    const unused = [...this.#closed.keys()].filter((it) => !inUse.has(it));
    for (const old of unused.slice(0, -MAX_CLOSED_LABELS)) this.#closed.delete(old);
  }
}

export function isConsumer(kind: ClientKind): boolean {
  return kind === "consumer" || kind === "share_consumer";
}

function createEntry(client: OpenClient): LabelledClients {
  return { kind: client.kind, labels: getLabels(client), open: [], closed: {} };
}

function getLabels({ kind, clientId, groupId }: OpenClient): Labels {
  return { client_id: clientId ?? "", ...isConsumer(kind) && { group_id: groupId ?? "" } };
}

function getKey(client: OpenClient): string {
  return JSON.stringify([client.kind, getLabels(client)]);
}
