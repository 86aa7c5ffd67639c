// The network loses packets. TCP hides that from the clients, but each retransmission after a
// timeout holds up a connection for a fifth of a second or more.

import { formatCount } from "../../../capture/format.ts";
import { isLongPoll } from "../../summary/traffic_statistics.ts";
import { Evidence, Names, Table } from "../evidence.ts";
import type { Closure, Observations, Report, Rule } from "../rule.ts";
import type { Connection } from "../traffic.ts";
import { joinSentences } from "../wording.ts";

const MIN_RETRANSMISSIONS = 10;
const MIN_RETRANSMISSIONS_PER_REQUEST = 0.02;

class Host {
  readonly evidence = new Evidence();
  readonly clients = new Names();
  readonly servers = new Names();
  requests = 0;
  retransmissions = 0;
}

export class PacketLoss implements Rule {
  readonly #hosts: Table<string, Host>;

  constructor({ budget }: Observations) {
    this.#hosts = new Table(budget, 10_000);
  }

  onClose(connection: Connection, closure: Closure): void {
    const { host: address, client, server, requests, openedAt, pending: [request] } = connection;
    // A connection whose peer has vanished retransmits too, and other rules report that.
    const isOverdue = request !== undefined &&
      (!isLongPoll(request) || closure.time - request.time > request.timeout!);
    const isDead = isOverdue && closure.retransmissions <= MIN_RETRANSMISSIONS;
    if (requests === 0 || isDead) return;
    const host = this.#hosts.getOrAdd(address, () => new Host());
    host.requests += requests;
    if (closure.retransmissions === 0) return;
    host.retransmissions += closure.retransmissions;
    host.evidence.add({ id: closure.id, time: openedAt }).add(closure);
    host.clients.add(client);
    host.servers.add(server.name);
  }

  read(): Report[] {
    const affected = [...this.#hosts].filter(([, { requests, retransmissions }]) =>
      retransmissions >= Math.max(MIN_RETRANSMISSIONS, MIN_RETRANSMISSIONS_PER_REQUEST * requests)
    );
    return affected.map(([address, { evidence, clients, servers, requests, retransmissions }]) => ({
      kind: "packet-loss",
      severity: "warning",
      title: `Packets are lost between ${address} and ${servers.after("broker")}`,
      detail: joinSentences(
        `The connections of ${clients.after("client")} needed ` +
          `${formatCount(retransmissions, "retransmission")} after a timeout, for ` +
          `${formatCount(requests, "request")}.`,
        this.#hosts.size > affected.length && "Other hosts are not affected.",
      ),
      advice: "Check the network path of this host for congestion and faulty links.",
      ...evidence.read(),
      explains: clients.toSubjects("client"),
      symptomOf: ["brokers", ...clients.toSubjects("client")],
    }));
  }
}
