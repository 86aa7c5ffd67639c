import type { Context } from "../context/context.ts";
import type { ConsumerSettings } from "./options.ts";
import type { ConsumerEvent } from "./types.ts";

export type ConsumerContext = Context<ConsumerSettings, ConsumerEvent>;
