import type { ClusterClient } from "kafka-wire";
import type { BaseClient } from "../../../codec/client/cluster_client/client.ts";
import type { MachineEvent } from "../../../codec/client/cluster_client/events.ts";

/** Records the events of a client's machine. */
export class EventLog {
  readonly #events: MachineEvent[] = [];

  constructor(client: ClusterClient) {
    (client as unknown as BaseClient).observe((event) => this.#events.push(event));
  }

  /** Returns the events of one type. */
  filter<T extends MachineEvent["type"]>(type: T) {
    return this.#events.filter((event): event is Extract<MachineEvent, { type: T }> =>
      event.type === type
    );
  }
}
