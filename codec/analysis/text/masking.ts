// Explains why a frame shows less than usual.

import type { FrameEvent } from "../event_fields.ts";
import { DETAIL_INDENT, type TextSettings } from "./layout.ts";

/** Returns a sentence that states what is masked, and why. */
export function describeMasking(masked: NonNullable<FrameEvent["masked"]>): string {
  return `${masked === "body" ? "The body" : "Text"} is masked because it could contain a secret.`;
}

/** Returns the line that explains how to unmask a frame, if it is masked and has details. */
export function formatMaskingHint(event: FrameEvent, { details }: TextSettings): string[] {
  // Orphans and unknown APIs show their bytes only with all details.
  const hasDetails = details === "all" ||
    details === "errors" && (event.kind === "message" || event.failedAt !== undefined);
  if (!event.masked || !hasDetails) return [];
  return [`${DETAIL_INDENT}${describeMasking(event.masked)} Use --no-redact to show it.`];
}
