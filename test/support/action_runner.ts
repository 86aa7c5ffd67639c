import type { ClusterEffect, ClusterInput } from "../../codec/client/mod.ts";
import type { Network, Socket } from "./network.ts";

export type SocketReport = Extract<ClusterInput, { connection: string }>;
export type SocketId = Pick<SocketReport, "connection" | "attempt">;

/** Performs the actions of a cluster on a network, and queues the reports that follow from them. */
export class ActionRunner {
  reports: SocketReport[] = [];
  /** The connection ID of each socket. */
  readonly connections: Map<Socket, string> = new Map();
  readonly #network: Network;
  readonly #sockets = new Map<string, Socket>();

  constructor(network: Network) {
    this.#network = network;
  }

  /** Performs an effect if it is an action. */
  perform(effect: ClusterEffect): void {
    if (!("attempt" in effect)) return;
    const { connection, attempt } = effect;
    const key = toKey(effect);
    const report = (fields: object) =>
      void this.reports.push({ connection, attempt, ...fields } as SocketReport);
    switch (effect.type) {
      case "resolve":
        return void this.#network.lookUp(
          effect.host,
          (addresses) => report({ type: "resolved", addresses }),
          (code) => report({ type: "resolveFailed", code }),
        );
      case "open": {
        const socket = this.#network.connect({
          host: effect.host,
          address: effect.address,
          port: effect.port,
        }, {
          opened: () => report({ type: "opened", remote: `${effect.address}:${effect.port}` }),
          refused: (code) => report({ type: "openFailed", code }),
          received: (bytes) => report({ type: "received", bytes }),
          closed: (code) => report({ type: "peerClosed", ...(code && { code }) }),
        });
        this.connections.set(socket, connection);
        return void this.#sockets.set(key, socket);
      }
      case "secure":
        return report({ type: "secured" });
      case "write":
        return this.#sockets.get(key)!.write(
          effect.bytes,
          () => report({ type: "flushed", writeSeq: effect.writeSeq }),
        );
      case "close":
      case "abort":
        this.reports = this.reports.filter((report) => toKey(report) !== key);
        return this.#sockets.get(key)?.end();
    }
  }
}

/** Returns a string that identifies the socket of an action or a report. */
export function toKey({ connection, attempt }: SocketId): string {
  return `${connection} ${attempt}`;
}
