import type { Data } from "../../../codec/proposals/dynamic_config/context.ts";
import type { DynamicConfig } from "../../../codec/proposals/dynamic_config/mod.ts";
import { cloneMachine, listTimers } from "../../support/machine_state.ts";

/** The private state of a `DynamicConfig` as plain data. */
export interface Snapshot {
  readonly data: Data;
  readonly engine: {
    readonly nowMs: number | null;
    readonly timers: { readonly deadlines: Readonly<Record<string, number>> };
    readonly random: number;
    readonly effects: readonly unknown[];
  };
}

export function takeSnapshot(machine: DynamicConfig): Snapshot {
  const { data, engine } = machine["context"];
  return {
    data: cloneMachine(data),
    engine: {
      nowMs: engine.nowMs === -Infinity ? null : engine.nowMs,
      timers: { deadlines: listTimers(engine.timers) },
      random: engine.random.state,
      effects: engine.peekAfter(-1),
    },
  };
}
