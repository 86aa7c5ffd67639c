import type { Context } from "../context/context.ts";
import type { ConsumerSettings } from "./options.ts";

export type ConsumerContext = Context<ConsumerSettings>;
