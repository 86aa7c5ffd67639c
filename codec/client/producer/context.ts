import type { Context } from "../context/context.ts";
import type { ProducerSettings } from "./options.ts";

export type ProducerContext = Context<ProducerSettings>;
