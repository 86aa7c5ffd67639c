import type { SkippedCounts } from "../../capture/event.ts";
import type { CaptureTime } from "../../capture/packet.ts";
import type { GroupSummary } from "../groups/types.ts";
import type { ConsumerLag } from "../offsets/types.ts";

/**
 * Statistics for a capture, as plain data. `kafka-wire decode --summary --ndjson` prints this.
 *
 * @experimental
 */
export interface CaptureSummary {
  /**
   * The filter, if there is one. It selects what the statistics of APIs, brokers, clients, topics
   * and groups count. Packets, connections, gaps and warnings always describe the whole capture.
   */
  readonly filter?: string;
  /** The number of packets in the file. It is 0 for byte streams and logs. */
  readonly packets: number;
  /** The total captured size of those packets. */
  readonly bytes: number;
  /** The number of packets that the capture tool reports as dropped. */
  readonly lostPackets: number;
  /** The packets, connections and bytes that were not decoded, by reason. */
  readonly skipped: SkippedCounts;
  /** Packets that were skipped because their link type is not supported, most frequent first. */
  readonly skippedLinkTypes: readonly { readonly linkType: number; readonly packets: number }[];
  /** The time of the first packet, or without packets, of the earliest event. */
  readonly start?: CaptureTime;
  /** The time of the latest packet or event. */
  readonly end?: CaptureTime;
  /** Connection counts. */
  readonly connections: {
    /** All TCP connections. */
    readonly total: number;
    /** Connections with at least one Kafka frame. */
    readonly kafka: number;
    /** Connection attempts that were refused. */
    readonly refused: number;
    /** Connection attempts that got no response. */
    readonly unanswered: number;
    /**
     * Connections with another protocol, such as `tls`, `http` or `unknown`, most frequent first.
     */
    readonly notKafka: readonly { readonly protocol: string; readonly connections: number }[];
  };
  /** One entry for each API and version, sorted by API key and version. There are at most 500. */
  readonly apis: readonly (TrafficSummary & {
    /** The API key. */
    readonly apiKey: number;
    /** The name of the API, if the key is known. */
    readonly apiName?: string;
    /** The version of the requests. */
    readonly version: number;
    /** The number of requests and responses that could not be decoded. */
    readonly undecodable: number;
    /** The number of requests without a response, except for `acks=0` and gaps in the capture. */
    readonly unanswered: number;
    /** Whether Kafka 4 removed this version (KIP-896). */
    readonly removed: boolean;
  })[];
  /** The number of frames that are not counted in `apis`, usually responses without a request. */
  readonly otherFrames: number;
  /** Requests that did not get a response. */
  readonly unanswered: {
    /** The number of unanswered requests. */
    readonly requests: number;
  };
  /** One entry for each broker address, busiest first. There are at most 1,000. */
  readonly brokers: readonly (TrafficSummary & {
    /** The address that clients connected to, such as `10.0.0.2:9092` or `[::1]:9092`. */
    readonly address: string;
    /** The node ID, if the capture reveals it. */
    readonly nodeId?: number;
    /** The number of connection attempts that were refused or got no response. */
    readonly failedConnections: number;
  })[];
  /** The topics with records or errors, the one with the most bytes first. At most 10,000. */
  readonly topics: readonly (RecordTraffic & {
    /** The topic's name if the capture reveals it, and otherwise its ID. */
    readonly topic: string;
    /** The partitions with records or errors, in ascending order. */
    readonly partitions: readonly (RecordTraffic & {
      /** The partition index. */
      readonly partition: number;
    })[];
  })[];
  /** The history of each group, in the order in which they appeared. There are at most 10,000. */
  readonly groups: readonly GroupSummary[];
  /** The last known lag of each consumer on each partition, the largest first. */
  readonly lags: readonly ConsumerLag[];
  /** One entry for each client ID, busiest first. There are at most 10,000. */
  readonly clients: readonly ClientSummary[];
  /** The combined statistics of the clients that did not fit into `clients`. */
  readonly otherClients?: Omit<ClientSummary, "clientId">;
  /** Ranges of bytes that could not be assigned to a frame. */
  readonly gaps: {
    /** The number of gaps. */
    readonly count: number;
    /** The total size of the gaps in bytes. */
    readonly bytes: number;
    /** The number of bytes in the gaps that were not captured. */
    readonly missing: number;
  };
  /** The number of record batches in messages and logs. */
  readonly batches: number;
  /** The number of batches with a wrong checksum or header or, if opened, invalid records. */
  readonly corruptBatches: number;
  /** The number of records in the batches, including control records. */
  readonly records: number;
  /**
   * Set if `records` omits some records: those of a message that was not decoded, of a malformed
   * batch, or of a compressed legacy message in a capture, whose header has no count.
   */
  readonly hasUncountedRecords?: true;
  /** Warning counts by code, most frequent first. */
  readonly warnings: readonly { readonly code: string; readonly count: number }[];
  /** Whether some entries were omitted to keep memory use bounded. */
  readonly cut: boolean;
}

/**
 * The requests and responses of an API, a broker or a client.
 *
 * @experimental
 */
export interface TrafficSummary {
  /** The number of requests. */
  readonly requests: number;
  /** The number of responses. */
  readonly responses: number;
  /** The total size of the requests in bytes, including their size prefixes. */
  readonly requestBytes: number;
  /** The total size of the responses in bytes, including their size prefixes. */
  readonly responseBytes: number;
  /** The non-zero error codes in the responses, most frequent first. */
  readonly errors: readonly { readonly code: number; readonly count: number }[];
  /**
   * The time from request to response in milliseconds, over `count` pairs. Percentiles are accurate
   * to 1 % and the maximum is exact. Absent if no latency could be measured.
   *
   * For a broker or a client, it leaves out Fetch, ShareFetch, JoinGroup and SyncGroup, which the
   * broker delays on purpose.
   */
  readonly latencyMs?: Readonly<Record<"count" | "p50" | "p95" | "p99" | "max", number>>;
  /** The sum of `throttleTimeMs` over all responses. */
  readonly throttledMs: number;
}

/** Statistics for one version of one API. Undecodable frames are counted by their header. */
export type ApiSummary = CaptureSummary["apis"][number];

/**
 * The records and errors of a topic or a partition.
 *
 * @experimental
 */
export interface RecordTraffic {
  /**
   * The records in Produce requests, without those in `failed`, and the size of their batches on the
   * wire in bytes. `isLowerBound` is set if some records could not be counted.
   */
  readonly produced: {
    readonly records: number;
    readonly bytes: number;
    readonly isLowerBound?: true;
  };
  /**
   * The same for attempts that returned an error, or whose connection ended before the response. A
   * record counts once for each attempt. Absent if there are none.
   */
  readonly failed?: RecordTraffic["produced"];
  /** The same for Fetch and ShareFetch responses, including replication, without control records. */
  readonly fetched: RecordTraffic["produced"];
  /** The non-zero error codes in the responses of any API, most frequent first. */
  readonly errors: TrafficSummary["errors"];
}

/** Statistics for one topic, in total and by partition. */
export type TopicSummary = CaptureSummary["topics"][number];

/**
 * Statistics for all connections that use one client ID.
 *
 * @experimental
 */
export interface ClientSummary extends TrafficSummary {
  /** The client ID in the request headers. */
  readonly clientId: string | null;
  /** Set if it got a response to a request that only a broker or a controller sends. */
  readonly isBroker?: true;
  /** The first 20 IP addresses that used this client ID. */
  readonly addresses: readonly string[];
  /** The first 10 software names and versions in its ApiVersions requests (KIP-511). */
  readonly software: readonly { readonly name: string; readonly version: string }[];
  /** The APIs that it used, sorted by key. */
  readonly apis: readonly {
    /** The API key. */
    readonly apiKey: number;
    /** The name of the API, if the key is known. */
    readonly apiName?: string;
    /** The versions that the client used. */
    readonly versions: readonly number[];
    /** The versions used that Kafka 4 removed (KIP-896). */
    readonly removed: readonly number[];
    /** The version ranges that its brokers support, according to their ApiVersions responses. */
    readonly offered: readonly (readonly [min: number, max: number])[];
    /** The versions used that are outside the range that the receiving broker had reported. */
    readonly outside: readonly number[];
  }[];
}

/** The versions of one API that a client used. All arrays are in ascending order. */
export type ClientApiUsage = ClientSummary["apis"][number];
