import type { ClusterEngine } from "./engine.ts";

/** Where the parts of a cluster emit their events. */
export type EffectQueue = Pick<ClusterEngine, "emit">;
