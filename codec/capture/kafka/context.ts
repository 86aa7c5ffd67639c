// The state that all connections of a capture share.

import type { Registry } from "../../protocol/wire/mod.ts";
import type { CaptureOptions, DecoderLimits } from "../options.ts";
import type { BufferBudget } from "./buffer_budget.ts";
import type { EventQueue, Slot } from "./event_queue.ts";
import type { FrameDecoder } from "./frame_decoder.ts";
import type { RequestHistory } from "./inference.ts";

export interface CaptureContext {
  readonly registry: Registry;
  readonly options: CaptureOptions;
  readonly limits: DecoderLimits;
  readonly decoder: FrameDecoder;
  readonly events: EventQueue;
  readonly budget: BufferBudget;
  readonly history: RequestHistory;
  /** The responses of all connections whose requests may still arrive, oldest first. */
  readonly earlyResponses: {
    readonly slot: Slot;
    readonly conversation: { expireOldestResponse(): void };
  }[];
}
