import type { FakeNode } from "../metadata/cluster_state.ts";

/** The controller's view of a registered broker. */
export interface Registration {
  readonly node: FakeNode;
  readonly brokerEpoch: bigint;
  /** The offset of the RegisterBrokerRecord. A broker is caught up once it has read this far. */
  readonly offset: bigint;
  /** Changes each time the broker process starts. */
  readonly incarnationId: string;
  logDirs: readonly string[];
  /** The directories that accept no new replicas (KIP-1066), or `null` until they are reported. */
  cordonedLogDirs: readonly string[] | null;
  inControlledShutdown: boolean;
}

export type Registrations = ReadonlyMap<number, Registration>;

/** Returns whether a broker can be a leader or an in-sync replica. */
export function isActive(registration: Registration | undefined): boolean {
  return !!registration && !registration.node.isFenced && !registration.inControlledShutdown;
}
