// The events that a capture decodes to.

import type { ApiName, MessageTypes } from "../protocol/catalog/message_types.ts";
import type { BatchEvent, MetadataRecord, RecordEvent } from "../protocol/records/mod.ts";
import type { FieldIssue, SegmentWarningEvent } from "../protocol/records/segment_event.ts";
import type { DecodeReason, Path } from "../protocol/wire/mod.ts";
import type { CaptureTime, TcpEndpoint } from "./packet.ts";

/** Anything found in a capture, byte stream or log segment. Switch on `kind` to narrow it. */
export type CaptureEvent =
  | MessageEvent
  | UndecodableEvent
  | SaslEvent
  | TcpConnectionEvent
  | GapEvent
  | LogBatchEvent
  | LogRecordEvent
  | SegmentWarningEvent
  | WarningEvent;

/** `"request"` for bytes sent by the client, and `"response"` for bytes sent by the broker. */
export type Direction = "request" | "response";

/** The header of a request or response. A response inherits the fields of its request. */
export interface FrameHeader {
  /** The API key. Absent for a response whose request is unknown. */
  readonly apiKey?: number;
  /** The API version of the request. Absent for a response whose request is unknown. */
  readonly apiVersion?: number;
  /** The int32 that the client chose to match the response to the request. */
  readonly correlationId: number;
  /** The client ID of the request, which may be null. Absent if it could not be read. */
  readonly clientId?: string | null;
  /** The version of the header format. */
  readonly headerVersion: number;
  /** Set if `headerVersion` is a guess: the API or version is unknown, or the header is malformed. */
  readonly guessed?: true;
}

/** The location of an event's bytes. */
export interface ByteRange {
  /** The offset of the first byte within its direction of the connection, after any decryption. */
  readonly stream: number;
  /** The number of bytes, including the size prefix and any missing bytes. */
  readonly length: number;
  /** The number of bytes that were not captured, or that were discarded to save memory. */
  readonly missing: number;
  /** The ranges of the file that contain the bytes, in order. Empty if unknown or encrypted. */
  readonly file: readonly (readonly [offset: number, length: number])[];
}

/** The fields of every event that belongs to a connection. */
export interface ConnectionEventBase {
  /** The event's number, starting at 1. Suppressed events leave gaps in the sequence. */
  readonly id: number;
  /** The connection's number. For TCP captures, it equals Wireshark's `tcp.stream`. */
  readonly connection: number;
  /** The time of the packet that completed the event. Absent if the source has no timestamps. */
  readonly time?: CaptureTime;
  /**
   * For a response or the end of a connection, the periods since the previous response in which TCP
   * made no progress, if any. Of more than eight, only the longest are listed.
   */
  readonly stalls?: readonly {
    /** What was held up. */
    readonly direction: Direction;
    /**
     * What the packets show. The acknowledgements and windows may be those of a proxy.
     *
     * - `unacknowledged`: the sender retransmitted, and nothing more was acknowledged.
     * - `missing`: later packets arrived, but the receiver still lacked earlier bytes.
     * - `window-closed`: the receiver had no room for more, because it was not reading.
     * - `unsent`: in the middle of a frame, all was acknowledged and nothing followed for a second.
     */
    readonly cause: "unacknowledged" | "missing" | "window-closed" | "unsent";
    /** When it began. */
    readonly time: CaptureTime;
    /** How long it lasted. */
    readonly durationMs: number;
    /** For `unsent`, the number of bytes of the frame before it. */
    readonly bytes?: number;
    /** Set if it was not over when the connection or the capture ended. */
    readonly isOngoing?: true;
  }[];
}

/** A period in which one direction of a connection made no progress. */
export type Stall = NonNullable<ConnectionEventBase["stalls"]>[number];

/** The fields of every request and response, whether or not it could be decoded. */
export interface FrameEventBase extends ConnectionEventBase {
  /** Whether the frame is a request or a response. */
  readonly direction: Direction;
  /** The frame's header. */
  readonly header: FrameHeader;
  /** The API key. Absent for a response whose API could not be inferred. */
  readonly apiKey?: number;
  /** Kafka's name for the API, such as `Metadata`. Absent for an unknown API key. */
  readonly apiName?: string;
  /** The version with which the body was, or would have been, decoded. */
  readonly version?: number;
  /** The version of the request, if the response has a different one (see the `fallback` flag). */
  readonly requestedVersion?: number;
  /** The location of the frame. For a frame inside an Envelope, it is part of the Envelope's range. */
  readonly range: ByteRange;
  /** The offset of the body within the frame, after the size prefix and the header. */
  readonly bodyStart: number;
  /** The numbers of the packets that carried the frame, in ascending order and starting at 1. */
  readonly packets: readonly number[];
  /** For a response, the `id` of its request. That is always the earlier event. */
  readonly pairedWith?: number;
  /** The `id` of the Envelope message (KIP-590) that contained this frame. */
  readonly enclosedBy?: number;
  /** For a response, the milliseconds from the end of the request to the end of the response. */
  readonly latencyMs?: number;
  /** For a response, the milliseconds from its first byte to its last, if that is at least one. */
  readonly transferMs?: number;
  /**
   * For a response, what its request was about, if the request names a topic, group or transaction.
   * Many responses, such as Heartbeat, do not repeat it. The decoder keeps about 16 MiB of subjects
   * for requests in flight, and forgets the oldest ones beyond that.
   */
  readonly request?: {
    /** The topics, each by its name if that is known, and otherwise by its ID. */
    readonly topics: readonly string[];
    /** The group IDs. */
    readonly groups: readonly string[];
    /** The generation of a classic group or, in an offset commit, possibly the member epoch. */
    readonly generation?: number;
    /** The protocol type of a classic group, such as `consumer` or `connect`. */
    readonly protocolType?: string;
    /** The transactional ID. */
    readonly transactionalId?: string;
  };
  /**
   * Anything unusual about the frame.
   *
   * - `truncated`: some bytes were not captured, or were discarded (`limits.totalPendingBytes`).
   * - `fallback`: the broker rejected an ApiVersions request with a version 0 response.
   * - `inferred`: the request is not in the capture, and the API was inferred from the response.
   * - `trailing-bytes`: there are bytes after the last field.
   * - `late-pair`: the request was captured after the response, and is reported before it.
   * - `ambiguous`: the response may belong to another request, whose response would hold a secret.
   * - `deprecated-version`: Kafka 4 removed this version (KIP-896).
   * - `retransmitted`: some bytes were captured more than once.
   *
   * These are the server's fault. They are set only if its connection was captured from the start,
   * without a gap.
   *
   * - `out-of-order`: the response is not for the request that follows the last one answered.
   * - `unrequested`: no request awaits its correlation ID, which is wrong or was answered before.
   */
  readonly flags: readonly (
    | "truncated"
    | "fallback"
    | "inferred"
    | "trailing-bytes"
    | "late-pair"
    | "ambiguous"
    | "deprecated-version"
    | "retransmitted"
    | "out-of-order"
    | "unrequested"
  )[];
  /**
   * Set if more than the secret fields is masked, because the frame did not decode exactly as the
   * presumed message and so could have a secret anywhere. `"text"` means every string, UUID and
   * bytes field. `"body"` means that the event has no fields at all. Never set if `redact` is false.
   */
  readonly masked?: "text" | "body";
  /** The frame with its size prefix, if `keepRaw` selects it. Masked bytes are replaced by `*`. */
  readonly rawBytes?: Uint8Array;
  /**
   * Set if the event is a reading of `identifyBytes`. Its offsets and `rawBytes` are then those of
   * the identified bytes, which may lack a size prefix or a header.
   *
   * @internal
   */
  readonly reading?: {
    /** The name of the message, such as `MetadataResponse`. */
    readonly name: string;
    /** The versions that read the bytes alike, in ascending order. */
    readonly versions: readonly number[];
    /** The offset of the header, which is 0 without a size prefix. */
    readonly headerStart: number;
    /** What the sender has done wrong, if this reading is right and its body decodes. */
    readonly mistakes: readonly string[];
    /** The offset at which a malformed header fails. The last of `mistakes` describes it. */
    readonly headerFailure?: number;
  };
}

/** What a request was about. */
export type RequestSubject = NonNullable<FrameEventBase["request"]>;

/** Something unusual about a frame. */
export type FrameFlag = FrameEventBase["flags"][number];

/**
 * A request or response that was decoded, or whose body the `decode` option skipped. Test `apiName`
 * and `direction` to narrow the type of `message`. {@linkcode MessageEventBase} lists the fields.
 *
 * The type arguments select some of the events, as in `MessageEvent<"Metadata", "response">`.
 */
export type MessageEvent<Name extends ApiName = ApiName, Side extends Direction = Direction> =
  Name extends unknown
    ? Side extends unknown
      ? MessageEventBase<Name, Side, Masked<MessageTypes[`${Name}${Capitalize<Side>}`]>>
    : never
    : never;

/**
 * A message as a capture shows it, in which a bytes field may be replaced by the string `«n bytes»`.
 * The `data` in `unknownTaggedFields` and `invalidText` may be replaced too. Its type does not say
 * so, because you could then not pass a captured Metadata response on as a `MetadataResponse`.
 */
export type Masked<Message> = {
  [Field in keyof Message]: Field extends "unknownTaggedFields" | "invalidText" ? Message[Field]
    : NonNullable<Message[Field]> extends Uint8Array ? Message[Field] | string
    : Masked<Message[Field]>;
};

/** The fields of a {@linkcode MessageEvent}. */
export interface MessageEventBase<
  Name extends string = string,
  Side extends Direction = Direction,
  Message = object,
> extends FrameEventBase {
  /** The type of the event. */
  readonly kind: "message";
  /** Whether the message is a request or a response. */
  readonly direction: Side;
  /** Kafka's name for the API, such as `Metadata`. */
  readonly apiName: Name;
  /** The API key. */
  readonly apiKey: number;
  /** The version of the body. */
  readonly version: number;
  /**
   * The decoded body, such as a `MetadataResponse`. Unless `redact` is false, each secret field is
   * replaced by the string `«n bytes»`. Absent if the `decode` option skipped the body, or if
   * `masked` is `"body"`.
   */
  readonly message?: Message;
  /** The number of bytes after the last field, if there are any. */
  readonly trailingBytes?: number;
  /** The contents of the non-empty `records` fields, in message order. */
  readonly records?: readonly RecordSet[];
  /** Maps the message's topic IDs to names that were found earlier in the capture. */
  readonly topicNames?: Readonly<Record<string, string>>;
  /** Problems that did not prevent decoding the rest of the message. */
  readonly issues: readonly FieldIssue[];
}

/** The contents of one `records` field. */
export interface RecordSet {
  /** The path of the field within the message. */
  readonly path: Path;
  /** The topic's name. Absent if the message has only an ID, and no earlier one has named that. */
  readonly topic?: string;
  /** The topic's ID, if the message has one. */
  readonly topicId?: string;
  /** The partition index. */
  readonly partition?: number;
  /** The batches, up to the first one that is malformed. */
  readonly batches: readonly RecordBatch[];
  /**
   * The size of the incomplete batch that follows `batches`, if there is one. A broker truncates a
   * Fetch response at the size limit, and the consumer fetches that batch again. In a Produce
   * request it is an error, which the message's `issues` report.
   */
  readonly partialBytes?: number;
  /**
   * The number of bytes after `batches` that were not read, if any. Either the message's `issues`
   * have the reason, or the field is a part of a snapshot that may start in the middle of a batch,
   * or it was masked when the capture was exported.
   * If `limits.messageRecords` ended the reading, it includes the message's later `records` fields.
   */
  readonly unreadBytes?: number;
}

/** A record batch within a message. Its `fileOffset` is relative to the `records` field. */
export interface RecordBatch extends Omit<LogBatchEvent, "kind" | "id"> {
  /** The records. Absent if the `records` option skipped them, or if `issues` reports an error. */
  readonly records?: readonly Omit<LogRecordEvent, "kind" | "id" | "batch">[];
}

/** A record batch in a log segment or snapshot. */
export interface LogBatchEvent extends Omit<BatchEvent, "bytes" | "block"> {
  /** The size of the batch in bytes. */
  readonly size: number;
  /** The whole batch. Present only if `redact` is false. */
  readonly bytes?: Uint8Array;
  /** The records, compressed with `codec`. Present only if `redact` is false. */
  readonly block?: Uint8Array;
}

/**
 * A record in a log segment or snapshot. Without `showRecords`, the key, the value and the header
 * values are replaced by the string `«n bytes»`. Kafka's own records are decoded either way.
 */
export interface LogRecordEvent
  extends Omit<RecordEvent, "key" | "value" | "headers" | "metadata"> {
  /** For the metadata log, the decoded record or, if decoding failed, its undecoded body. */
  readonly metadata?:
    | Masked<MetadataRecord>
    | Exclude<RecordEvent["metadata"], MetadataRecord | undefined>;
  /** The key, or null if the record has none. */
  readonly key: Uint8Array | string | null;
  /** The value, or null for a tombstone. */
  readonly value: Uint8Array | string | null;
  /** The headers, in order. */
  readonly headers: readonly { readonly key: string; readonly value: Uint8Array | string | null }[];
}

/** A request or response that could not be decoded. It is still paired with its counterpart. */
export interface UndecodableEvent extends Omit<FrameEventBase, "header"> {
  /** The type of the event. */
  readonly kind: "undecodable";
  /** The header fields that could be read. */
  readonly header: Partial<FrameHeader>;
  /**
   * Why the frame could not be decoded.
   *
   * - `unknown-api`: the registry has no codec for the API.
   * - `unsupported-version`: the codec does not support the version.
   * - `malformed`: the body is invalid, or exceeds a limit. See `failedAt`.
   * - `orphan`: the frame is a response whose request is not in the capture.
   * - `short-header`: the frame ends within its header.
   * - `invalid-header`: the frame does not start with a valid request header. It may be a raw SASL token.
   *
   * These reasons imply nothing about the sender, because part of the frame is missing:
   *
   * - `snaplen`: the capture tool truncated a packet.
   * - `lost-segment`: a TCP segment is missing from the capture.
   * - `discarded`: the decoder dropped data to stay within `limits.totalPendingBytes`.
   * - `masked`: a recording or an export has replaced it by `*`.
   */
  readonly reason:
    | "unsupported-version"
    | "unknown-api"
    | "malformed"
    | "orphan"
    | "short-header"
    | "invalid-header"
    | "snaplen"
    | "lost-segment"
    | "discarded"
    | "masked";
  /** For an invalid or incomplete body, the fields before the error. See also `masked`. */
  readonly partial?: object;
  /** For a malformed body, the location and cause of the error. */
  readonly failedAt?: {
    /** The machine-readable cause. */
    readonly reason: DecodeReason;
    /** The field that could not be decoded. It is empty if a limit was exceeded. */
    readonly path: Path;
    /** The position of the error, in bytes from the start of the body. */
    readonly offset: number;
    /** What the decoder expected, or `""` if there is nothing to compare. */
    readonly expected: string;
    /** What the decoder found, or `""` if there is nothing to compare. */
    readonly found: string;
    /** A description to show instead of "expected …, found …", if the error has one. */
    readonly problem?: string;
  };
}

/** The fields of a `DecodeError`, as plain data. */
export type DecodeFailure = NonNullable<UndecodableEvent["failedAt"]>;

/** A raw SASL token, as sent after SaslHandshake v0. Later versions use SaslAuthenticate instead. */
export interface SaslEvent extends ConnectionEventBase {
  /** The type of the event. */
  readonly kind: "sasl";
  /** Whether the client or the broker sent the token. */
  readonly direction: Direction;
  /** The mechanism, such as `PLAIN` or `GSSAPI`, if it is known. */
  readonly mechanism?: string;
  /** The number of the token within its direction, starting at 1. */
  readonly step: number;
  /** The string `«n bytes»`, or the token itself if `redact` is false. */
  readonly bytes: Uint8Array | string;
  /** The location of the token, including its size prefix. */
  readonly range: ByteRange;
  /** The numbers of the packets that carried the token. */
  readonly packets: readonly number[];
}

/**
 * The start or end of a connection, a failed attempt to connect, or the discovery that a connection
 * carries another protocol.
 *
 * `time` is when it happened: the first SYN of a failed attempt, and the first FIN or RST of a
 * close. The outcome may be known only later, so `time` can be earlier than that of the previous
 * event. `closed`, `reset`, `refused` and `unanswered` are always a connection's last event.
 *
 * Failed attempts and connections without data are events if a broker may use the server's port: it
 * is a common Kafka port, is in the options `ports` or `servers`, or serves Kafka or is advertised
 * anywhere in the capture. If the capture has no Kafka traffic, all failed attempts are events. The
 * others are counted in {@linkcode CaptureStatistics.skipped}.
 */
export interface TcpConnectionEvent extends ConnectionEventBase {
  /** The type of the event. */
  readonly kind: "connection";
  /**
   * The new state.
   *
   * - `open`: the connection was accepted.
   * - `midstream`: it was opened before the capture started.
   * - `tls`: it uses TLS. This replaces `open` and `midstream`, whether or not the connection is
   *   decrypted. It is repeated if the keys arrive late, and is followed by `not-kafka` if the
   *   plaintext is another protocol.
   * - `closed`: it ended with a FIN, even if an RST followed, or for the cause in `detail`.
   * - `reset`: it ended with an RST.
   * - `refused`: the server or a firewall rejected the SYN with an RST or an ICMP error.
   * - `unanswered`: the SYN got no response for at least a second, or a router reported the host as
   *   unreachable. Retransmitted SYNs are one attempt.
   * - `not-kafka`: it carries another protocol.
   */
  readonly state:
    | "open"
    | "midstream"
    | "tls"
    | "closed"
    | "reset"
    | "refused"
    | "unanswered"
    | "not-kafka";
  /** For `closed` and `reset`, the side that sent the first FIN or RST, if one was captured. */
  readonly closedBy?: "client" | "server";
  /**
   * For `closed` and `reset`, how often either side sent data again after 100 ms or more, which
   * shows packet loss. Absent if that never happened.
   */
  readonly retransmissions?: number;
  /** For `unanswered`, the milliseconds of capture time for which no response was seen. */
  readonly waitedMs?: number;
  /**
   * For `unanswered`, the milliseconds from the first SYN to the last one, or to an ICMP error. The
   * client waited at least that long. Absent if the capture has nothing but one SYN.
   */
  readonly triedMs?: number;
  /** The client's address, if it is known. */
  readonly client?: TcpEndpoint;
  /** The broker's address, if it is known. */
  readonly server?: TcpEndpoint;
  /**
   * More about the state.
   *
   * - `open` and `midstream`: a proxy's preamble. That of SOCKS or HTTP CONNECT has the broker's
   *   address, as in `socks5 kafka-1:9092`. A PROXY protocol header has the client's, as in
   *   `proxy-v2 203.0.113.7:4711`.
   * - `closed` and `reset`: the cause, such as `fin by client`, `idle` or `end of capture`.
   * - `refused` and `unanswered`: the evidence, such as `ICMP port unreachable`.
   * - `tls`: the contents of `tls` in words, and any preamble.
   * - `not-kafka`: the protocol, such as `http` or `unknown`, or a preamble that has failed.
   */
  readonly detail?: string;
  /** For the state `not-kafka`, the protocol. Absent if too much is missing to rule out Kafka. */
  readonly protocol?: "http" | "ssh" | "unknown";
  /** For the state `tls`, the parameters of the connection and whether it is decrypted. */
  readonly tls?: TlsInfo;
  /** At the end of a TLS connection, the number of bytes that were not decrypted, if any. */
  readonly encryptedBytes?: number;
  /** What to do about a TLS connection that is not decrypted. It depends only on `tls.reason`. */
  readonly advice?: string;
  /** The location of the client's part of a preamble, if there is one. */
  readonly range?: ByteRange;
}

/** What the handshake of a TLS connection shows, and whether its messages are decoded. */
export interface TlsInfo {
  /** The version, such as `1.3`. Without a ServerHello, it is the highest that the client offers. */
  readonly version?: string;
  /** IANA's name, such as `TLS_AES_128_GCM_SHA256`, or the number of a rare suite, such as `0xc0ac`. */
  readonly cipherSuite?: string;
  /** The host name that the client requested (SNI, RFC 6066). */
  readonly serverName?: string;
  /** Whether the application data is decrypted. If it is, its messages follow as ordinary events. */
  readonly decrypted: boolean;
  /**
   * Why the connection is not decrypted. These reasons are problems of the client or the broker:
   *
   * - `no-server-hello`: the server closed the connection after the ClientHello, without sending
   *   anything. A plaintext listener does that.
   * - `other-protocol`: the server responded with HTTP or SSH. A warning with this code follows.
   * - `handshake-failed`: a fatal alert ended the handshake. A `tls-alert` warning follows.
   *
   * The others concern only the capture and the keys:
   *
   * - `no-key-log`: no key log was supplied, and the capture contains none.
   * - `no-crypto`: there is a key log, but the runtime or the `tlsCrypto` option lacks the cipher.
   * - `no-key`: the key log has no secrets for this connection.
   * - `key-log-full`: like `no-key`, but the key log is so large that its start was dropped.
   * - `wrong-key`: the secrets for this connection do not decrypt it.
   * - `unsupported`: it does not use TLS 1.2 or 1.3 with AES-GCM or ChaCha20-Poly1305.
   * - `no-handshake`: the ClientHello or the ServerHello was not captured.
   * - `no-data`: the connection or the capture ended before any application data.
   */
  readonly reason?:
    | "no-server-hello"
    | "other-protocol"
    | "handshake-failed"
    | "no-key-log"
    | "no-crypto"
    | "no-key"
    | "key-log-full"
    | "wrong-key"
    | "unsupported"
    | "no-handshake"
    | "no-data";
}

/** Why a TLS connection is not decrypted. */
export type TlsFailure = NonNullable<TlsInfo["reason"]>;

/** A TLS alert (RFC 8446, section 6). The alerts of a normal shutdown are not reported. */
export type TlsAlert = NonNullable<WarningEvent["alert"]>;

/** The protocol of a server that is not a broker. */
export type OtherProtocol = NonNullable<WarningEvent["protocol"]>;

/** Bytes of a Kafka connection that are not part of any frame that could be found. */
export interface GapEvent extends ConnectionEventBase {
  /** The type of the event. */
  readonly kind: "gap";
  /** Whether the client or the broker sent the bytes. */
  readonly direction: Direction;
  /** The number of bytes, including those that were not captured (`range.missing`). */
  readonly bytes: number;
  /**
   * Why the frame boundaries were lost.
   *
   * - `lost-segment`: a TCP segment is missing from the capture.
   * - `snaplen`: the capture tool truncated a packet.
   * - `bad-length`: a size prefix is negative or exceeds `limits.frameBytes`.
   * - `other-protocol`: the server did not respond with plaintext Kafka. A warning has the details.
   * - `capture-start`: the capture starts in the middle of a frame.
   * - `capture-end`: the capture ends in the middle of a frame.
   * - `stream-end`: the connection or the byte stream ends in the middle of a frame.
   * - `encrypted`: TLS records could not be decrypted. Their bytes count as not captured.
   */
  readonly cause:
    | "lost-segment"
    | "snaplen"
    | "bad-length"
    | "other-protocol"
    | "capture-start"
    | "capture-end"
    | "stream-end"
    | "encrypted";
  /** The number of contiguous bytes scanned before the next frame, or null if none was found. */
  readonly resyncedAfter: number | null;
  /** The location of the bytes. */
  readonly range: ByteRange;
}

/** A problem with the file, a packet or a connection that did not stop the decoding. */
export interface WarningEvent {
  /** The type of the event. */
  readonly kind: "warning";
  /** The event's number, starting at 1. */
  readonly id: number;
  /** The capture time. Absent if the source has no timestamps. */
  readonly time?: CaptureTime;
  /** The affected connection, if there is one. */
  readonly connection?: number;
  /** A machine-readable code, such as `unanswered`, `folded` or `capture-truncated`. */
  readonly code: string;
  /** A human-readable description. It never contains payload data. */
  readonly text: string;
  /** The position of the problem, in bytes from the start of the file. */
  readonly fileOffset?: number;
  /** The number of occurrences that this warning represents. */
  readonly count: number;
  /** For `folded`, the size of the suppressed frames. For `given-up`, the bytes discarded. */
  readonly bytes?: number;
  /**
   * For `tls-alert`, an alert on a TLS connection. For `tls-required`, the alert with which a TLS
   * listener responded to a plaintext Kafka client.
   */
  readonly alert?: {
    /** The side that sent the alert. */
    readonly sender: "client" | "server";
    /**
     * The name in the RFC, such as `unknown_ca`, `certificate_required` or `handshake_failure`. It is
     * `encrypted` if a client without a key log ended a TLS 1.3 handshake, which nearly always means
     * that it rejected the server's certificate.
     */
    readonly name: string;
    /** Whether the alert ends the connection. */
    readonly fatal: boolean;
  };
  /** For `other-protocol`, what the server sent instead of a Kafka response or a ServerHello. */
  readonly protocol?: "http" | "ssh" | "unknown";
  /** For `responses-missing`, the requests whose responses may be in a gap, by API and version. */
  readonly requests?: readonly {
    /** The API key. */
    readonly apiKey: number;
    /** The version of the requests. */
    readonly version: number;
    /** The number of requests. */
    readonly count: number;
  }[];
  /** For `link-type`, the unsupported link type. `count` is then the number of packets. */
  readonly linkType?: number;
}

/** Totals that cannot be derived from the events. */
export interface CaptureStatistics {
  /** The number of packets read, or 0 if the source has no packets. */
  readonly packets: number;
  /** The captured size of those packets in bytes. */
  readonly bytes: number;
  /** The number of packets that the capture tool reported as dropped. */
  readonly lostPackets: number;
  /** The number of connections and connection attempts, including those that have no events. */
  readonly connections: number;
  /** The time of the first packet. Absent if the source has no timestamps. */
  readonly start?: CaptureTime;
  /** The latest time of any packet so far. Absent if the source has no timestamps. */
  readonly end?: CaptureTime;
  /** What was read but is not part of any event, by reason. */
  readonly skipped: SkippedCounts;
}

/** The packets, connections and bytes of a capture that were not decoded, by reason. */
export interface SkippedCounts {
  /** Packets of a link type that is not supported. */
  readonly unsupportedLinkPackets: number;
  /** Packets whose link, IP or TCP headers are invalid or incomplete, including `ipFragments`. */
  readonly unreadablePackets: number;
  /** IP fragments that may carry TCP. They are not reassembled. */
  readonly ipFragments: number;
  /** Packets that do not contain IP, such as ARP. */
  readonly nonIpPackets: number;
  /** IP packets that do not contain TCP, such as DNS or an encrypted tunnel. */
  readonly nonTcpPackets: number;
  /** Failed attempts and connections without data, to ports that no broker is known to use. */
  readonly otherPortConnections: number;
  /** Connections that neither opened, closed nor carried data during the capture. */
  readonly idleConnections: number;
  /** Attempts whose outcome is unknown, because the capture ends or has only one direction. */
  readonly undecidedAttempts: number;
  /** The payload of connections with another protocol, including TLS that was not decrypted. */
  readonly otherProtocolBytes: number;
  /** TCP payload that was retransmitted or captured twice, as with `tcpdump -i any`. */
  readonly duplicateBytes: number;
  /** TCP payload from before the first captured byte of its connection, or after its end. */
  readonly outOfStreamBytes: number;
}
