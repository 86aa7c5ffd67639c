import type { Context } from "../context/context.ts";
import type { ProducerSettings } from "./options.ts";
import type { ProducerEvent } from "./types.ts";

export type ProducerContext = Context<ProducerSettings, ProducerEvent>;
