// `--pod NAME=IDS`, which gives brokers the pods that no Kafka release reports yet.

import { formatString } from "../../../analysis/text/strings.ts";
import type { PodBroker, PodCluster } from "../../../proposals/pods/mod.ts";
import type { Arguments, Option } from "../arguments.ts";
import { CliError } from "../errors.ts";

/** The pod of each broker that `--pod` names, by node ID. */
export type Pods = ReadonlyMap<number, string>;

export const POD_OPTION: Option = {
  name: "pod",
  value: "NAME=ID,...",
  isRepeatable: true,
  description: "Put these brokers in a pod (KIP-1095).",
};

export function parsePods(args: Arguments): Pods {
  const pods = new Map<number, string>();
  for (const text of args.getAll("pod")) {
    const [, pod, ids] = /^([^=]+)=(\d{1,9}(?:,\d{1,9})*)$/.exec(text) ?? [];
    if (!pod || !ids) {
      throw args.invalidValue("pod", text, "a name and broker IDs, such as blue=1,2");
    }
    for (const id of ids.split(",").map(Number)) {
      if (pods.has(id)) throw args.usageError(`Invalid --pod: broker ${id} is listed twice.`);
      pods.set(id, pod);
    }
  }
  return pods;
}

/** Returns the pod of a broker. Throws if it reports another one than `--pod` gives it. */
export function choosePod(pods: Pods, id: number, reported: string | null): string | null {
  const given = pods.get(id) ?? reported;
  if (reported === null || given === reported) return given;
  throw new CliError(
    `Invalid --pod: broker ${id} reports the pod ${formatString(reported)}, not ${
      formatString(given!)
    }.`,
  );
}

/** Returns the cluster with these pods. Throws if it lacks one of their brokers. */
export function applyPods<Cluster extends PodCluster>(cluster: Cluster, pods: Pods): Cluster {
  const brokers = new Map(cluster.brokers.map((broker) => [broker.id, broker]));
  // Before Kafka 4.0, only its replicas show that a broker exists while it is down.
  const hosts = new Set(cluster.topics.flatMap((it) => it.partitions).flatMap((it) => it.replicas));
  for (const id of pods.keys()) {
    const broker: PodBroker | false = brokers.get(id) ?? (hosts.has(id) && { id, isFenced: true });
    if (!broker) throw new CliError(`Invalid --pod: the cluster has no broker ${id}.`);
    brokers.set(id, {
      ...broker,
      pod: choosePod(pods, id, broker.pod ?? null),
      confidence: "seen",
    });
  }
  return { ...cluster, brokers: [...brokers.values()].sort((a, b) => a.id - b.id) };
}
