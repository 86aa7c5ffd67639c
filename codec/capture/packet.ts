// The plain data that the file, link and TCP layers pass to each other.

export type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** A packet timestamp. It has two parts because a number cannot hold nanoseconds since 1970. */
export interface CaptureTime {
  /** Whole seconds since the Unix epoch. */
  readonly seconds: number;
  /** The fraction of the second, from 0 to 999,999,999. */
  readonly nanoseconds: number;
  /**
   * If files are merged that may come from different hosts, a number for the clock that took the
   * timestamp. Absent for the first clock. Timestamps of different clocks show no order.
   */
  readonly clock?: number | undefined;
}

/** One end of a TCP connection. */
export interface TcpEndpoint {
  /** An IPv4 address in dotted-decimal notation, or an IPv6 address in the form of RFC 5952. */
  readonly address: string;
  /** The TCP port. */
  readonly port: number;
}

/** A packet as it is stored in a capture file. */
export interface Packet {
  readonly kind: "packet";
  /** The packet's position in the file, starting at 1. */
  readonly number: number;
  readonly t?: CaptureTime | undefined;
  /** The interface's link type, such as 1 for Ethernet. */
  readonly linkType: number;
  /** A view of the captured bytes. */
  readonly data: Uint8Array;
  /** The length on the wire, which exceeds `data.length` if the packet was truncated. */
  readonly origLen: number;
  /** The offset of `data` in the file, after decompression. */
  readonly fileOffset: number;
  /** The index of its file, if several are merged. */
  readonly file?: number;
  /** The number of packets that the capture tool dropped just before this one. */
  readonly lost?: number;
}

/** A problem with a file, packet or stream. It becomes a `WarningEvent` with the same fields. */
export interface CaptureProblem {
  readonly kind: "problem";
  readonly code: string;
  /** A description, which must not contain captured bytes. */
  readonly text: string;
  readonly fileOffset?: number;
  /** The number of occurrences. */
  readonly count: number;
  /** For the code `link-type`, the unsupported link type. */
  readonly linkType?: number;
}

/** File metadata that is not a packet. */
export type CaptureNote =
  /** The capture tool dropped `count` packets. */
  | { readonly kind: "note"; readonly note: "lost"; readonly count: number }
  /** One of several files has ended. */
  | { readonly kind: "note"; readonly note: "end"; readonly file: number }
  /** A view of the TLS key log in a Decryption Secrets Block. */
  | { readonly kind: "note"; readonly note: "tls-keys"; readonly keyLog: Uint8Array };

/** One direction of a connection. */
export interface Flow {
  readonly source: TcpEndpoint;
  readonly destination: TcpEndpoint;
  /** Both endpoints as a string, such as `10.0.0.1:40000 > 10.0.0.2:9092`. */
  readonly key: string;
}

/** A TCP segment. */
export interface Segment {
  readonly kind: "segment";
  readonly flow: Flow;
  /** The sequence number, unsigned. */
  readonly seq: number;
  /** The acknowledgment number, unsigned. It is valid only if the ACK flag is set. */
  readonly ack: number;
  /** The header's flag bits: FIN 1, SYN 2, RST 4, PSH 8 and ACK 16. */
  readonly flags: number;
  /** The receive window, without its scale factor. */
  readonly window: number;
  /** A view of the captured payload. */
  readonly payload: Uint8Array;
  /** The number of bytes after `payload` that were not captured because of the snapshot length. */
  readonly hole: number;
  readonly t?: CaptureTime | undefined;
  /** The packet number. */
  readonly packet: number;
  /** The offset of `payload` in the file. */
  readonly fileOffset?: number;
}

/** An ICMP "destination unreachable" error that quotes a TCP segment. */
export interface Unreachable {
  readonly kind: "unreachable";
  /** The flow of the quoted segment. */
  readonly flow: Flow;
  /** The sequence number of the quoted segment. */
  readonly seq: number;
  /** `port` and `prohibited` are rejections. The others mean that the packet could not be routed. */
  readonly cause: "network" | "host" | "port" | "prohibited";
}

/** A connection attempt that was not accepted. */
export interface FailedAttempt {
  /** `undecided` if the capture cannot show whether there was a response. */
  readonly outcome: "refused" | "unanswered" | "undecided";
  /** The number of times that the SYN was sent. */
  readonly syns: number;
  /** The time from the first SYN until the attempt was given up. */
  readonly waitedMs: number;
  /** As in `TcpConnectionEvent`. */
  readonly triedMs?: number;
  /** The ICMP error that ended the attempt, if any. */
  readonly icmp?: Unreachable["cause"];
}

/** A side of a connection. Side 0 sent the first captured packet, and need not be the client. */
export type Side = 0 | 1;

export interface TcpConnection {
  /** Counts from 0 in order of first appearance, like Wireshark's `tcp.stream`. */
  readonly number: number;
  /** The endpoints, indexed by side. */
  readonly ends: readonly [TcpEndpoint, TcpEndpoint];
  /** The side that sent the SYN, if it was captured. */
  readonly opener?: Side;
  /** For each side, whether its SYN has been captured so far, and its stream starts there. */
  readonly hasSyn?: readonly boolean[];
}

/** A period without progress, before it is known which side is the client. See `Stall`. */
export interface TcpStall {
  readonly cause: "unacknowledged" | "missing" | "window-closed" | "unsent";
  readonly time: CaptureTime;
  readonly durationMs: number;
  readonly isOngoing?: true;
}

/** The output of TCP reassembly. The chunks of each side are in stream order. */
export type TcpChunk =
  /** The next bytes of a stream, without duplicates. */
  | {
    readonly kind: "bytes";
    readonly connection: TcpConnection;
    readonly side: Side;
    readonly t?: CaptureTime | undefined;
    readonly bytes: Uint8Array;
    readonly packet: number;
    readonly fileOffset?: number | undefined;
    /** Part of the segment had already been received. */
    readonly retransmitted?: true;
    /** The length of the hole that follows in the same segment, because of the snap length. */
    readonly cutBytes?: number;
    /** The sender may have received data that the capture has not shown yet. */
    readonly isAhead?: true;
  }
  /** Bytes that were not captured. */
  | {
    readonly kind: "hole";
    readonly connection: TcpConnection;
    readonly side: Side;
    readonly t?: CaptureTime | undefined;
    readonly bytes: number;
    readonly cause: "lost-segment" | "snaplen";
  }
  /** A period without progress in what `side` sends. It comes before the bytes that end it. */
  | {
    readonly kind: "stall";
    readonly connection: TcpConnection;
    readonly side: Side;
    readonly stall: TcpStall;
  }
  /** The first packet of a connection. */
  | { readonly kind: "open"; readonly connection: TcpConnection; readonly t?: CaptureTime }
  /** The end of a connection. */
  | {
    readonly kind: "close";
    readonly connection: TcpConnection;
    /** The time of the first FIN or RST, of a failed attempt's SYN, or else of the last packet. */
    readonly t?: CaptureTime;
    /**
     * - `fin`: one side sent a FIN, whatever happened afterwards.
     * - `reset`: one side sent an RST.
     * - `idle`: it had no packet for ten minutes.
     * - `reused`: a new connection has the same endpoints.
     * - `end`: the file ended.
     * - `evicted`: there were more than `limits.connections`.
     */
    readonly how: "fin" | "reset" | "idle" | "reused" | "end" | "evicted";
    /** Without a FIN or RST, when the end was detected. That may be at another connection's packet. */
    readonly found?: CaptureTime;
    /** The side that sent the first FIN or RST. */
    readonly by?: Side;
    /** The number of retransmissions after a timeout, in both directions, if there were any. */
    readonly retransmissions?: number;
    /** Present if the connection was never established. */
    readonly attempt?: FailedAttempt;
  }
  | (CaptureProblem & { readonly connection: TcpConnection });

/** Why a connection is considered closed. */
export type CloseCause = Extract<TcpChunk, { kind: "close" }>["how"];
