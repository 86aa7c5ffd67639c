/// <reference lib="dom" />

import { formatCount } from "../../../analysis/text/strings.ts";
import { formatNumber } from "../../../capture/format.ts";
import { formatSeconds } from "../../../capture/time.ts";
import type { Timeline } from "../protocol.ts";
import { type Attributes, createElement, setAttributes } from "./dom.ts";

// Lengths are in SVG user units.
const WIDTH = 1_000;
const TRACK_HEIGHT = 10;
const MIN_BAR_WIDTH = 1.5;
/** Requests on higher tracks share the last one. */
const MAX_TRACKS = 12;

/** Draws one bar for each request, from the request to its response. */
export function createTimeline(
  { requests, durationMs, omitted }: Timeline,
  onSelect: (id: number) => unknown,
): HTMLElement {
  const trackCount = Math.max(...requests.map(({ track }) => track)) + 1;
  const unanswered = requests.filter(({ endMs }) => endMs === null).length;
  const caption = [
    `${formatCount(requests.length, "request")} in ${formatSeconds(durationMs)}`,
    `up to ${trackCount} in flight`,
    unanswered > 0 && `${formatNumber(unanswered)} without a response`,
    omitted > 0 && `${formatNumber(omitted)} more not shown`,
  ].filter(Boolean).join(", ");

  const height = Math.min(MAX_TRACKS, trackCount) * TRACK_HEIGHT;
  const svg = createSvgElement("svg", {
    viewBox: `0 0 ${WIDTH} ${height}`,
    preserveAspectRatio: "none",
    role: "img",
    "aria-label": caption,
  });
  svg.style.height = `${height}px`;
  const unitsPerMs = durationMs === 0 ? 0 : (WIDTH - MIN_BAR_WIDTH) / durationMs;
  for (const { id, title, startMs, endMs, track } of requests) {
    const latencyMs = (endMs ?? startMs) - startMs;
    const bar = createSvgElement("rect", {
      x: startMs * unitsPerMs,
      y: Math.min(track, MAX_TRACKS - 1) * TRACK_HEIGHT + 1,
      width: Math.max(MIN_BAR_WIDTH, latencyMs * unitsPerMs),
      height: TRACK_HEIGHT - 2,
      class: endMs === null ? "unanswered" : undefined,
    });
    const outcome = endMs === null ? "no response" : `${latencyMs.toFixed(3)} ms`;
    bar.appendChild(createSvgElement("title", {})).append(`Event ${id}, ${title}: ${outcome}`);
    bar.addEventListener("click", () => onSelect(id));
    svg.append(bar);
  }
  return createElement("figure", {}, createElement("figcaption", {}, caption), svg);
}

function createSvgElement(tag: string, attributes: Attributes): SVGElement {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  setAttributes(element, attributes);
  return element;
}
