// The instructions of the migration guide that involve offsets, sizes or concurrency.

import type { Comparison } from "./comparison.ts";
import { HANDLERS } from "./handlers.ts";
import { OFFSETS } from "./offsets.ts";
import { PRODUCING } from "./producing.ts";

export const COMPARISONS: readonly Comparison[] = [...OFFSETS, ...HANDLERS, ...PRODUCING];
