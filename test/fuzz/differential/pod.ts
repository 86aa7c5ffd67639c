// The `Pod` fields of KIP-1095, which Kafka 4.4 keeps as unknown tagged fields.

import type { StructShape } from "../../../codec/protocol/json/mod.ts";
import type { MessageVersion, Plan } from "../../support/plan.ts";
import type { Site } from "../../support/scan.ts";
import { varintAt } from "../../support/varint.ts";
import { findSites } from "./wire.ts";

const PODS: Readonly<Record<string, { path: string; tag: number; from: number }>> = {
  BrokerRegistrationRequest: { path: "", tag: 0, from: 0 },
  RegisterBrokerRecord: { path: "", tag: 2, from: 0 },
  DescribeClusterResponse: { path: ".brokers", tag: 0, from: 0 },
  MetadataResponse: { path: ".brokers", tag: 0, from: 11 },
};

/** Returns whether the message version has a `Pod` field. */
export function hasPod({ codec, version }: MessageVersion): boolean {
  return version >= (PODS[codec.name]?.from ?? Infinity);
}

/** Returns the positions of the pod tags in a body, read with Kafka 4.4's schema. */
export function findPodSites(target: MessageVersion, bytes: Uint8Array): Site[] {
  if (!hasPod(target)) return [];
  const pod = PODS[target.codec.name]!;
  return findSites(planWithoutPod(target.plan), bytes).filter(({ kind, path, offset }) =>
    kind === "tag" && path === pod.path && varintAt(bytes, offset).value === pod.tag
  );
}

function planWithoutPod(plan: Plan): Plan {
  const body = plan.body.map((f) => f.struct ? { ...f, struct: planWithoutPod(f.struct) } : f);
  return { ...plan, body, tagged: plan.tagged.filter(({ name }) => name !== "pod") };
}

/** Returns the shape that the struct has in Kafka 4.4. */
export function shapeWithoutPod<T extends StructShape>(shape: T): T {
  const fields = shape.fields.filter(({ name }) => name !== "pod")
    .map((f) => f.struct ? { ...f, struct: shapeWithoutPod(f.struct) } : f);
  return { ...shape, fields };
}
