/** Something that a capture shows to be wrong, or that limits what it can show. */
export interface Finding {
  /**
   * The kind of problem.
   *
   * - `unreachable-advertised-listener`: clients cannot connect to an address that a broker advertises.
   * - `protocol-mismatch`: a client and a listener disagree about TLS or SASL.
   * - `authentication-failure`: a SASL exchange or a TLS certificate was rejected.
   * - `broker-down`: a broker stopped accepting connections.
   * - `unresponsive-broker`: a broker sent no responses although some were due.
   * - `authorization-failure`: an ACL denied a request.
   * - `message-too-large`: a broker rejected a record batch because of its size.
   * - `throttled`: a quota delayed a client.
   * - `rebalance-storm`: a group rebalances again and again.
   * - `error-responses`: responses contain an error code that no other kind covers.
   * - `hot-partition`: one partition receives most of a topic's records.
   * - `incomplete-capture`: some traffic could not be examined. Its severity is always `info`.
   */
  readonly kind:
    | "unreachable-advertised-listener"
    | "protocol-mismatch"
    | "authentication-failure"
    | "broker-down"
    | "unresponsive-broker"
    | "authorization-failure"
    | "message-too-large"
    | "throttled"
    | "rebalance-storm"
    | "error-responses"
    | "hot-partition"
    | "incomplete-capture";
  /**
   * `error` if requests failed or could not be sent, `warning` if clients were slowed down or the
   * evidence is weaker, and `info` for what may well be normal.
   */
  readonly severity: "error" | "warning" | "info";
  /** One line that states what happened and to whom. Like the other texts, it is already escaped. */
  readonly title: string;
  /** What the capture shows. It notes if the evidence is indirect. */
  readonly detail: string;
  /** What to check or change. */
  readonly advice: string;
  /** When it began, in seconds from the first packet. It is 0 if the input has no timestamps. */
  readonly start: number;
  /** When it was last seen, in seconds from the first packet. */
  readonly end: number;
  /** The `id`s of up to 20 events that show it, in ascending order. */
  readonly events: readonly number[];
}

/** How much traffic a diagnosis is based on. */
export interface ExaminedTraffic {
  /** The seconds from the first packet to the last. */
  readonly seconds: number;
  /** The number of requests that were decoded. */
  readonly requests: number;
  /** The number of responses that were decoded. */
  readonly responses: number;
  /** The number of connections with Kafka traffic. */
  readonly connections: number;
  /** The number of broker addresses that those connections went to. */
  readonly brokers: number;
}
