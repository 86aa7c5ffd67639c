// The broker's side of an exploration: valid and invalid responses to each request.

import { encodeResponseFrame, ErrorCode, peekRequestFrame } from "kafka-wire";
import { ApiKey } from "kafka-wire/messages";
import type { VersionTable } from "kafka-wire/client-parts";
import { ApiVersionsServer } from "kafka-wire/messages/api-versions";
import { SaslAuthenticateServer } from "kafka-wire/messages/sasl-authenticate";
import { SaslHandshakeServer } from "kafka-wire/messages/sasl-handshake";
import { responseFrame } from "../../support/connection_harness.ts";

/** The API of the application's requests. The connection never decodes their bodies. */
export const APPLICATION_API: number = ApiKey.Metadata;
export const APPLICATION_VERSION = 1;
/** A correlation ID that no exploration reaches. */
const UNUSED_ID = 1_000_000;

export const BROKER_VERSIONS: VersionTable = {
  [APPLICATION_API]: { min: 0, max: APPLICATION_VERSION },
  [ApiKey.SaslHandshake]: { min: 0, max: 1 },
  [ApiKey.ApiVersions]: { min: 0, max: 5 },
  [ApiKey.SaslAuthenticate]: { min: 0, max: 2 },
};

/** A frame that the connection has written. */
export interface Frame {
  /** -1 for a SASL token without a header. */
  readonly apiKey: number;
  readonly apiVersion: number;
  readonly correlationId: number;
}

export type Reply =
  | "good"
  | "throttling"
  | "trailing"
  | "error"
  | "unsupported"
  | "wrongCluster"
  | "challenge"
  | "undecodable"
  | "misnumbered";

export function readFrame(bytes: Uint8Array, raw: boolean): Frame {
  if (raw) return { apiKey: -1, apiVersion: -1, correlationId: 0 };
  const { apiKey, apiVersion, correlationId } = peekRequestFrame(bytes);
  return { apiKey, apiVersion, correlationId };
}

/** Returns the ways in which the broker may respond to a frame. */
export function listReplies({ apiKey, apiVersion }: Frame): readonly Reply[] {
  switch (apiKey) {
    case ApiKey.ApiVersions:
      return apiVersion > 0
        ? ["good", "throttling", "trailing", "error", "unsupported", "undecodable", "misnumbered"]
        : ["good", "error", "unsupported", "misnumbered"];
    case ApiKey.SaslHandshake:
      return ["good", "error", "undecodable", "misnumbered"];
    case ApiKey.SaslAuthenticate:
      return ["good", "error", "undecodable", "misnumbered"];
    case -1:
      return ["good"];
  }
  return ["good", "misnumbered"];
}

export interface BrokerTraits {
  /** The SASL session lifetime, or 0 for none. */
  readonly sessionMs: number;
  /** The throttle time of a `throttling` reply. */
  readonly throttleMs: number;
  /** The highest version of SaslHandshake. With 0, tokens are sent without a header. */
  readonly handshakeMax: number;
}

export function encodeReply(frame: Frame, reply: Reply, traits: BrokerTraits): Uint8Array {
  const correlationId = reply === "misnumbered" ? UNUSED_ID : frame.correlationId;
  switch (frame.apiKey) {
    case ApiKey.ApiVersions:
      return versionsReply({ ...frame, correlationId }, reply, traits);
    case ApiKey.SaslHandshake:
      return reply === "undecodable" ? responseFrame(correlationId, [0]) : encodeResponseFrame(
        SaslHandshakeServer,
        { correlationId },
        {
          errorCode: reply === "error" ? ErrorCode.UNSUPPORTED_SASL_MECHANISM : 0,
          mechanisms: ["PLAIN"],
        },
        frame.apiVersion,
      );
    case ApiKey.SaslAuthenticate:
      return reply === "undecodable" ? responseFrame(correlationId, [0, 0]) : encodeResponseFrame(
        SaslAuthenticateServer,
        { correlationId },
        {
          errorCode: reply === "error" ? ErrorCode.SASL_AUTHENTICATION_FAILED : 0,
          errorMessage: null,
          authBytes: new Uint8Array(reply === "challenge" ? 1 : 0),
          sessionLifetimeMs: BigInt(traits.sessionMs),
        },
        frame.apiVersion,
      );
    case -1:
      return new Uint8Array(4);
  }
  return responseFrame(correlationId, responseBody(correlationId));
}

/** Returns a body that identifies the request, so that a mismatched response is noticed. */
export function responseBody(correlationId: number): readonly number[] {
  return [correlationId >>> 8 & 0xff, correlationId & 0xff];
}

function versionsReply(
  { correlationId, apiVersion }: Frame,
  reply: Reply,
  { throttleMs, handshakeMax }: BrokerTraits,
): Uint8Array {
  if (reply === "undecodable") return responseFrame(correlationId, [0, 0, 9]);
  const unsupported = reply === "unsupported";
  const errorCode = {
    unsupported: ErrorCode.UNSUPPORTED_VERSION,
    error: ErrorCode.NOT_CONTROLLER,
    wrongCluster: ErrorCode.REBOOTSTRAP_REQUIRED,
  }[reply as string];
  const apiKeys = Object.entries(BROKER_VERSIONS).map(([apiKey, { min, max }]) => ({
    apiKey: Number(apiKey),
    minVersion: min,
    maxVersion: Number(apiKey) === ApiKey.SaslHandshake ? handshakeMax : max,
  }));
  const bytes = encodeResponseFrame(
    ApiVersionsServer,
    { correlationId },
    {
      errorCode: errorCode ?? 0,
      apiKeys,
      ...(reply === "throttling" && { throttleTimeMs: throttleMs }),
    },
    unsupported ? 0 : apiVersion,
  );
  return reply === "trailing" ? withTrailingByte(bytes) : bytes;
}

function withTrailingByte(frame: Uint8Array): Uint8Array {
  const longer = new Uint8Array(frame.length + 1);
  longer.set(frame);
  new DataView(longer.buffer).setInt32(0, longer.length - 4);
  return longer;
}

/** Bytes that a broker never sends. */
export const INVALID_BYTES: Readonly<Record<string, Uint8Array>> = {
  "negative size": Uint8Array.of(0xff, 0xff, 0xff, 0xff),
  "size 3": Uint8Array.of(0, 0, 0, 3),
  "size too large": Uint8Array.of(0x10, 0, 0, 0),
  "TLS": Uint8Array.of(0x16, 3, 1, 0),
  "unsolicited": responseFrame(UNUSED_ID),
};
