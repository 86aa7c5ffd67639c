/**
 * Apache Kafka's wire protocol for Deno, Node, Bun and browsers.
 *
 * This entry has `connectProducer`, `connectConsumer`, `connectBroker` and `connectCluster`, the codecs for BrokerRegistration,
 * RegisterBrokerRecord, Metadata, DescribeCluster and DescribeConfigs, Kafka's constants, the
 * functions for frames and UUIDs, the error classes, the `Connection` state machine and redirect
 * rules. The other messages are in `kafka-wire/messages`.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { decodeMetadataRequest, encodeMetadataRequest } from "kafka-wire";
 *
 * const bytes = encodeMetadataRequest({ topics: [{ name: "orders" }] }, 12);
 * assert.equal(decodeMetadataRequest(bytes, 12).topics?.[0]?.name, "orders");
 * ```
 *
 * @module
 */

// Messages
export * from "./codec/protocol/messages/broker-registration.ts";
export * from "./codec/protocol/messages/describe-cluster.ts";
export * from "./codec/protocol/messages/describe-configs.ts";
export * from "./codec/protocol/messages/metadata.ts";
export * from "./codec/protocol/messages/register-broker-record.ts";
export { ApiKey, ErrorCode } from "./codec/protocol/catalog/constants.ts";
export * from "./codec/protocol/enums.ts";
export { randomUuid, toKafkaUuid, toStandardUuid, toUuidBytes } from "./codec/protocol/uuids.ts";
export {
  type Api,
  type Bytes,
  createRegistry,
  type DecodeLimits,
  type DecodeOptions,
  detach,
  encodeInto,
  type InvalidText,
  type MessageCodec,
  type Registry,
  type ServerApi,
  type TaggedField,
  type TopicList,
  ZERO_UUID,
} from "./codec/protocol/wire/mod.ts";

// Frames
export {
  type ApiInfo,
  apis,
  decodeRequestFrame,
  decodeResponseFrame,
  encodeRequestFrame,
  encodeResponseFrame,
  findApi,
  FrameReader,
  peekRequestFrame,
  peekResponseFrame,
  type RequestFrame,
  type RequestHeader,
  type ResponseFrame,
  type ResponseHeader,
  splitRequestFrame,
  splitResponseFrame,
} from "./codec/protocol/frame/mod.ts";

// Errors
export { type OptionIssue, OptionsError } from "./codec/protocol/options/options_error.ts";
export {
  DecodeError,
  type DecodeReason,
  EncodeError,
  formatPath,
  type Path,
} from "./codec/protocol/wire/errors.ts";

// Clients
export { ClientError, type ClientErrorReason } from "./codec/client/errors/client_error.ts";
export type { Dial, Dialer, DialTarget, Duplex } from "./codec/client/dialers/dialer.ts";
export type { TlsOptions } from "./codec/client/dialers/tls.ts";
export { webSocketDialer, type WebSocketLike } from "./codec/client/dialers/web_socket_dialer.ts";
export { workersDialer, type WorkersSocket } from "./codec/client/dialers/workers_dialer.ts";
export { type ClientProperties, readClientProperties } from "./codec/client/properties/read.ts";
export {
  type BrokerClient,
  type BrokerOptions,
  connectBroker,
} from "./codec/client/cluster_client/broker_client.ts";
export type { AsyncDisposal, Client, ClientEvent } from "./codec/client/cluster_client/client.ts";
export type { Clock } from "./codec/client/driver/clock.ts";
export {
  type ClusterClient,
  type ClusterClientOptions,
  connectCluster,
} from "./codec/client/cluster_client/cluster_client.ts";
export type { CallOptions, ClientOptions } from "./codec/client/cluster_client/options.ts";
export type { Route } from "./codec/client/cluster/inputs.ts";
export type { ClusterNode, ClusterPartition, ClusterView } from "./codec/client/cluster/view.ts";
export { throwOnError } from "./codec/client/errors/response_errors.ts";
export { findErrors, type ResponseError } from "./codec/protocol/response/find_errors.ts";

// The producer and the consumer
export type { CommonEvent } from "./codec/client/context/events.ts";
export type { CloseOptions, CommonOptions } from "./codec/client/context/options.ts";
export { connectConsumer } from "./codec/client/consumer/consumer.ts";
export type { ConsumerOptions, RebalanceListener } from "./codec/client/consumer/options.ts";
export type * from "./codec/client/consumer/types.ts";
export type { ProducerOptions } from "./codec/client/producer/options.ts";
export { connectProducer } from "./codec/client/producer/producer.ts";
export type * from "./codec/client/producer/types.ts";
export type { Assignor } from "./codec/client/consumer/assignors.ts";
export type { TopicPartition } from "./codec/client/cluster/partitions.ts";
export type { Partitioner } from "./codec/client/producer/partitioner.ts";

// Connection and redirect rules
export * from "./codec/client/connection/mod.ts";
export * from "./codec/client/redirect/mod.ts";
