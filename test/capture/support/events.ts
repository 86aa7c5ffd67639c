// Decodes captures, and describes each event in one line so that tests can compare whole sequences.

import {
  type CaptureEvent,
  type CaptureOptions,
  decodeCapture,
  type MessageEvent,
  type UndecodableEvent,
} from "../../../codec/capture/mod.ts";
import { registry } from "../../../codec/protocol/catalog/mod.ts";
import type { ByteSource } from "../../../codec/protocol/records/mod.ts";
import type { Registry } from "../../../codec/protocol/wire/mod.ts";
import { conversation, type ConversationOptions, pcapFile } from "../../support/capture_writer.ts";

export async function decodeAll(
  source: ByteSource | string,
  options: CaptureOptions = {},
  codecs: Registry = registry,
): Promise<CaptureEvent[]> {
  const events: CaptureEvent[] = [];
  for await (const event of decodeCapture(source, codecs, options)) events.push(event);
  return events;
}

/** Decodes a source, and returns one line for each event. */
export async function describeCapture(
  source: ByteSource | string,
  options: CaptureOptions = {},
  codecs: Registry = registry,
): Promise<string[]> {
  return (await decodeAll(source, options, codecs)).map(describeEvent);
}

/**
 * Describes an event. For example, `5 1 < Metadata 12 #7 of 4, truncated` is event 5 on connection
 * 1: a Metadata v12 response with correlation ID 7, paired with event 4.
 */
export function describeEvent(event: CaptureEvent): string {
  return `${event.id} ${describeContent(event)}`;
}

function describeContent(event: CaptureEvent): string {
  switch (event.kind) {
    case "message":
    case "undecodable": {
      const api = `${event.apiName ?? event.apiKey ?? "?"} ${formatVersion(event)}`;
      const reason = event.kind === "undecodable" ? ` ${event.reason}` : "";
      return `${formatDirection(event)} ${api} ${formatPairing(event)}${
        formatFlags(event)
      }${reason}`;
    }
    case "sasl":
      return `${formatDirection(event)} ${event.mechanism} token ${event.step} ${event.bytes}`;
    case "connection":
      return `${event.connection} ${event.state}${event.detail ? ` ${event.detail}` : ""}`;
    case "gap":
      return `${formatDirection(event)} gap ${event.cause} ${event.bytes} ` +
        `(${event.range.missing} missing), found after ${event.resyncedAfter}`;
    case "warning":
      return `warning ${event.code} ${event.count}`;
    case "batch":
      return `batch ${event.baseOffset}`;
    case "record":
      return `record ${event.offset}`;
  }
}

function formatDirection(
  event: { readonly connection: number; readonly direction: string },
): string {
  return `${event.connection} ${event.direction === "request" ? ">" : "<"}`;
}

function formatVersion(
  event: { readonly version?: number; readonly requestedVersion?: number },
): string {
  const { version, requestedVersion } = event;
  return requestedVersion === undefined
    ? `${version}`
    : `${version} (requested ${requestedVersion})`;
}

function formatPairing(event: CaptureEvent & { kind: "message" | "undecodable" }): string {
  const { header, pairedWith, enclosedBy } = event;
  const pair = pairedWith === undefined ? "" : ` of ${pairedWith}`;
  return `#${header.correlationId}${pair}${enclosedBy === undefined ? "" : ` in ${enclosedBy}`}`;
}

function formatFlags(event: CaptureEvent & { kind: "message" | "undecodable" }): string {
  const trailing = "trailingBytes" in event ? ` ${event.trailingBytes}` : "";
  return event.flags.map((flag) => `, ${flag}${flag === "trailing-bytes" ? trailing : ""}`).join(
    "",
  );
}

/** Returns a pcap file with a single TCP connection. */
export function createCapture(options: ConversationOptions): Uint8Array<ArrayBuffer> {
  return pcapFile(conversation(options));
}

export type FrameEvent = MessageEvent | UndecodableEvent;

export function selectFrames(events: readonly CaptureEvent[]): FrameEvent[] {
  return events.filter((event): event is FrameEvent =>
    event.kind === "message" || event.kind === "undecodable"
  );
}

export function selectMessages(events: readonly CaptureEvent[]): MessageEvent[] {
  return events.filter((event): event is MessageEvent => event.kind === "message");
}
