import type { CaptureEvent, MessageEvent, UndecodableEvent } from "../capture/event.ts";
import type { TcpEndpoint } from "../capture/packet.ts";
import { formatLogJson } from "../protocol/json/format.ts";
import type { Shape } from "../protocol/json/shape.ts";
import { escapeControls } from "./text/strings.ts";

/**
 * Formats a captured request and response as one JSON line of Kafka's request log
 * (`kafka.request.logger`, KIP-673), without a newline.
 *
 * The line omits what a capture cannot show, such as the principal and the broker's internal
 * timings, and any body that was not decoded. Records appear as their size and secrets stay masked.
 * Unlike in Kafka's log, an int64 that `JSON.parse` would round is a string, and control characters
 * are escaped.
 *
 * @param event The response, or a request without one.
 * @param findShape Finds a message's shape by name, such as `findShape` of `kafka-wire/messages`.
 * @param context `pairedWith` is the request of a response. `client` and `server` are the
 *   connection's endpoints, and are used only together. `software` is what the client reported in
 *   ApiVersions.
 * @returns The line, or `undefined` if the event is not a request or response of a known API version.
 * @throws {EncodeError} If a message does not match its API and version, which does not happen for
 *   decoded captures.
 */
export function formatRequestLog(
  event: CaptureEvent,
  findShape: (name: string) => Shape | undefined,
  context: {
    readonly pairedWith?: MessageEvent | UndecodableEvent;
    readonly client?: TcpEndpoint;
    readonly server?: TcpEndpoint;
    readonly software?: { readonly name: string; readonly version: string };
  } = {},
): string | undefined {
  if (event.kind !== "message" && event.kind !== "undecodable") return undefined;
  const { apiKey, apiVersion, correlationId, clientId } = event.header;
  if (apiKey === undefined || apiVersion === undefined) return undefined;
  const { pairedWith, client, server, software } = context;
  const frames = pairedWith ? [event, pairedWith] : [event];

  const header = JSON.stringify({
    requestApiKey: apiKey,
    requestApiVersion: apiVersion,
    correlationId,
    clientId,
    // Kafka logs the enum constant, such as API_VERSIONS.
    requestApiKeyName: event.apiName?.replace(/[a-z0-9](?=[A-Z])/g, "$&_").toUpperCase(),
    requestApiVersionDeprecated: frames.some(({ flags }) => flags.includes("deprecated-version")) ||
      undefined,
  });
  const members = [`"isForwarded":${event.enclosedBy !== undefined}`, `"requestHeader":${header}`];
  for (const [direction, suffix] of [["request", "Request"], ["response", "Response"]]) {
    const frame = frames.find((frame) => frame.direction === direction);
    if (frame?.kind !== "message" || frame.message === undefined) continue;
    const shape = findShape(`${frame.apiName}${suffix}`);
    if (shape) members.push(`"${direction}":${formatLogJson(shape, frame.message, frame.version)}`);
  }
  if (client && server) {
    // As in Kafka, IPv6 addresses have no brackets.
    members.push(
      `"connection":"${server.address}:${server.port}-${client.address}:${client.port}"`,
    );
  }
  const latencyMs = event.latencyMs ?? pairedWith?.latencyMs;
  if (latencyMs !== undefined) members.push(`"totalTimeMs":${latencyMs}`);
  if (software) {
    const information = { softwareName: software.name, softwareVersion: software.version };
    members.push(`"clientInformation":${JSON.stringify(information)}`);
  }
  return escapeControls(`{${members.join(",")}}`);
}
