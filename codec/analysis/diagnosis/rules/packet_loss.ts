// The network loses packets. TCP hides that from the clients, but each retransmission after a
// timeout holds up a connection for a fifth of a second or more.

import { formatCount } from "../../../capture/format.ts";
import { isLongPoll } from "../../event_fields.ts";
import { type Connection, Evidence, type Request } from "../../traffic/evidence.ts";
import { conclude, findBrevity, type Result, Rule } from "../rule.ts";
import type { Closure } from "../../traffic/connections.ts";

const MIN_RETRANSMISSIONS = 10;
const MIN_RETRANSMISSIONS_PER_REQUEST = 0.02;

class Host {
  readonly evidence = new Evidence();
  readonly requests = new Evidence();
  retransmissions = 0;
}

export class PacketLoss extends Rule {
  readonly check = "packet loss";
  readonly #hosts = this.createTable<string, Host>(10_000);

  onRequest({ host }: Connection, request: Request): void {
    if (host) this.#hosts.getOrAdd(host, () => new Host()).requests.add(request);
  }

  onClose(connection: Connection, closure: Closure): void {
    const { host: address, requests, openedAt, pending: [request] } = connection;
    // Skip a connection whose peer has vanished. It retransmits too, but other rules report it.
    const isOverdue = request !== undefined &&
      (!isLongPoll(request) || closure.time - request.time > request.timeout!);
    const isDead = isOverdue && closure.retransmissions <= MIN_RETRANSMISSIONS;
    if (requests === 0 || isDead || closure.retransmissions === 0) return;
    const host = this.#hosts.getOrAdd(address, () => new Host());
    host.retransmissions += closure.retransmissions;
    host.evidence.add({ id: closure.id, time: openedAt }).add(closure);
  }

  read(): Result[] {
    return [...this.#hosts].map(([address, { evidence, requests, retransmissions }]) => {
      const isFrequent = retransmissions >= MIN_RETRANSMISSIONS_PER_REQUEST * requests.count;
      if (!isFrequent || retransmissions < MIN_RETRANSMISSIONS) {
        const obstacle = isFrequent && "it has retransmissions, but too few to tell";
        return conclude(`host ${address}`, findBrevity(requests.duration), obstacle);
      }
      return {
        kind: "packet-loss",
        severity: "warning",
        title: `Packets are lost between ${address} and ${evidence.servers.after("broker")}`,
        detail: `The connections of ${evidence.clients.after("client")} needed ` +
          `${formatCount(retransmissions, "retransmission")} after a timeout, for ` +
          `${formatCount(requests.count, "request")}.`,
        advice: "Check the network path of this host for congestion and faulty links.",
        evidence,
        refutableBy: [],
        explains: ["connections"],
        symptomOf: ["brokers", `host ${address}`],
      };
    });
  }
}
