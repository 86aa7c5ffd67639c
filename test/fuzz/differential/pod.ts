// The `Pod` fields of KIP-1095, which Kafka 4.4 keeps as unknown tagged fields (protocol.md 9.1, 9.5).

import type { StructShape } from "../../../codec/protocol/json/mod.ts";
import type { MessageVersion, Plan } from "../../support/plan.ts";
import type { Site } from "../../support/scan.ts";
import { varintAt } from "../../support/varint.ts";
import { sitesOf } from "./wire.ts";

const PODS: Readonly<Record<string, { path: string; tag: number; from: number }>> = {
  BrokerRegistrationRequest: { path: "", tag: 0, from: 0 },
  RegisterBrokerRecord: { path: "", tag: 2, from: 0 },
  DescribeClusterResponse: { path: ".brokers", tag: 0, from: 0 },
  MetadataResponse: { path: ".brokers", tag: 0, from: 11 },
};

/** Whether the version has such a field. */
export function hasPod({ codec, version }: MessageVersion): boolean {
  return version >= (PODS[codec.name]?.from ?? Infinity);
}

/** The tags of the pods in a body that is read as Kafka 4.4 reads it. */
export function podSites(place: MessageVersion, bytes: Uint8Array): Site[] {
  if (!hasPod(place)) return [];
  const pod = PODS[place.codec.name]!;
  return sitesOf(planWithoutPod(place.plan), bytes).filter(({ kind, path, offset }) =>
    kind === "tag" && path === pod.path && varintAt(bytes, offset).value === pod.tag
  );
}

function planWithoutPod(plan: Plan): Plan {
  const body = plan.body.map((f) => f.struct ? { ...f, struct: planWithoutPod(f.struct) } : f);
  return { ...plan, body, tagged: plan.tagged.filter(({ name }) => name !== "pod") };
}

/** The shape that Kafka 4.4 has. */
export function shapeWithoutPod<T extends StructShape>(shape: T): T {
  const fields = shape.fields.filter(({ name }) => name !== "pod")
    .map((f) => f.struct ? { ...f, struct: shapeWithoutPod(f.struct) } : f);
  return { ...shape, fields };
}
